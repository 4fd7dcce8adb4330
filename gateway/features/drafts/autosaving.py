"""Autosave of a form step, which never silently overwrites another user's changes."""

from __future__ import annotations

from fastapi import Response
from fastapi.responses import JSONResponse

from gateway.features.drafts.saving import PostedAnswers, compare_with_saved, save, save_and_merge
from gateway.features.drafts.step_page import DraftStep
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from gateway.ui.forms import FAILURES, problem_for
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.drafts import DraftComparison
from services.chassis import clock
from services.chassis.i18n import show_time

CONFLICT = 409


async def autosave(caller: Caller, here: DraftStep, written: PostedAnswers) -> Response:
    """Save a step and return the status message to show beside the form, as JSON.

    Other users' changes to other steps are merged. If they changed this step, nothing is saved and
    the response is 409 until the user has seen those changes.
    """
    try:
        try:
            return _saved_response(caller, here, await save(caller, written))
        except RemoteRefusal as refusal:
            if refusal.code != "StaleVersion":
                raise
        others = await compare_with_saved(caller, written)
        if {view.name for view in here.step.fields}.isdisjoint(others.theirs):
            saved = await save_and_merge(caller, written)
            return _saved_response(caller, here, saved.case)
        return _stale_response(caller, others)
    except FAILURES as failure:
        problem = problem_for(caller, failure)
        return JSONResponse({"words": problem.title}, problem.status)


def _saved_response(caller: Caller, here: DraftStep, case: CaseView) -> Response:
    """Return the autosave confirmation, mentioning any answers that are still unfinished."""
    say = texts().bound(caller.language)
    at = show_time(clock.now(), caller.language)
    is_whole = {view.name for view in here.step.fields}.isdisjoint(case.unfinished)
    words = say("wizard.saved" if is_whole else "wizard.saved_but", time=at)
    return JSONResponse({"words": words, "version": case.version})


def _stale_response(caller: Caller, others: DraftComparison) -> Response:
    by = others.edited.by.name if others.edited else ""
    words = texts().text("draft.behind", caller.language, name=by)
    return JSONResponse({"words": words, "behind": True}, CONFLICT)
