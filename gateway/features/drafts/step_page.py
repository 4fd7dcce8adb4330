"""Renders one step of the case form."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from fastapi import Request, Response

from gateway.features.addresses.form_rows import AddressLookup, pick_value
from gateway.features.cases.case_page_data import documents_by_id
from gateway.platform.problem import Problem
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.ui.case_type import fields_of
from gateway.ui.form_fields import answers_from_other_steps, shown_fields
from gateway.ui.page import page
from services.cases.contract.operations.drafts import CheckCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import CaseTypeView, StepView
from services.cases.contract.types.drafts import Duplicate
from services.cases.contract.types.forms import CheckView
from services.chassis import clock

RECENT_EDIT_WINDOW = timedelta(minutes=15)


@dataclass(frozen=True)
class DraftStep:
    """A draft, its case type and the form step being edited."""

    case: CaseView
    type: CaseTypeView
    step: StepView

    @property
    def keys(self) -> list[str]:
        """The keys of the form's steps, in order."""
        return [each.key for each in self.type.steps]

    @property
    def next(self) -> str:
        """The URL of the next step, or of the summary after the last step."""
        at = self.keys.index(self.step.key) + 1
        if at < len(self.keys):
            return f"/saker/{self.case.case_id}/skjema/{self.keys[at]}"
        return f"/saker/{self.case.case_id}/oppsummering"


async def step_page(
    request: Request,
    caller: Caller,
    here: DraftStep,
    *,
    problem: Problem | None = None,
    typed: dict[str, Any] | None = None,
    lookup: AddressLookup | None = None,
    asked: bool = False,
) -> Response:
    """Render a step with its saved answers, overlaid with any rejected input.

    `asked` means that the input is valid but the user must confirm it before continuing.
    """
    case = here.case
    check, documents = await asyncio.gather(
        or_none(caller.call(CheckCase(case_id=case.case_id))),
        documents_by_id(caller, case.case_id),
    )
    values = {**case.values, **case.unfinished, **(typed or {})}
    at = here.keys.index(here.step.key)
    return await page(
        request,
        caller,
        "contractor/wizard.html",
        problem=problem,
        case=case,
        type=here.type,
        step=here.step,
        at=at,
        fields=shown_fields(here.step, values, documents, problem),
        known=answers_from_other_steps(here.step, values),
        complete=check.steps_complete if check else [],
        before=here.type.steps[at - 1] if at else None,
        after=here.next,
        lookup=lookup,
        pick_value=pick_value,
        is_recent=is_recent,
        duplicates=_duplicates(here, check),
        elsewhere=check.elsewhere if check else [],
        asked=asked,
        labels={name: view.label for name, view in fields_of(here.type).items()},
    )


def is_recent(at: datetime) -> bool:
    """Return whether a save is recent enough that its author may still be editing."""
    return clock.now() - at < RECENT_EDIT_WINDOW


def _duplicates(here: DraftStep, check: CheckView | None) -> list[Duplicate]:
    """Return possible duplicate cases, but only on the step that has the property field."""
    places = any(view.type == "properties" for view in here.step.fields)
    return check.duplicates if check and places else []
