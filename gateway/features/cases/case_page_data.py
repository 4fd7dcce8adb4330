"""Fetches the data of a case page, with one call to each service."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from functools import cache
from importlib import import_module
from typing import Any

from fastapi import Response
from starlette.background import BackgroundTask

from gateway.features.cases.changes import changes_by_item, sketch
from gateway.features.cases.progress import ENDED, HANDLED, is_closed_unapproved, progress_steps
from gateway.platform.resources import GATEWAY
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.ui.case_type import fields_of, type_of
from gateway.ui.form_answers import answers_by_step
from services.cases.contract.operations.overview import MarkCaseSeen
from services.cases.contract.operations.pages import LoadCasePage
from services.cases.contract.types.case import CaseView, TimelineEntry
from services.cases.contract.types.catalogue import CaseTypeView
from services.cases.contract.types.completion import built_remark
from services.cases.contract.types.deficiencies import SubmissionView
from services.cases.contract.types.dialogue import Dialogue
from services.cases.contract.types.pages import CasePageContent
from services.chassis.clock import OSLO
from services.documents.contract.operations import ListDocuments
from services.documents.contract.types import DocumentView

DRAWN = frozenset({"line", "area"})
"""Field types whose answers are drawn on the map."""


@dataclass(frozen=True)
class CasePageData:
    """A case with its type, timeline, messages and documents. Unavailable parts are None."""

    case: CaseView
    type: CaseTypeView
    timeline: list[TimelineEntry]
    dialogue: Dialogue | None
    documents: list[DocumentView] | None
    added: dict[str, Any] = field(default_factory=dict)
    """The context that other features add for their parts of the page."""
    versions: Sequence[SubmissionView] = ()
    has_news: bool = False
    firm_id: str = ""
    """The reader's firm."""

    @property
    def values(self) -> dict[str, Any]:
        """The template context shared by both portals' case pages."""
        by_id = {each.document_id: each for each in self.documents or []}
        sent = self._sent_document_ids
        unsent = [name for name, each in by_id.items() if not each.sent_at and name not in sent]
        by_purpose = _by_purpose([by_id[name] for name in unsent])
        return {
            "case": self.case,
            "type": self.type,
            "timeline": self.timeline,
            "supplemented": any(entry.action == "supplement" for entry in self.timeline),
            "built_remark": built_remark(
                ((each.at, each.action, each.facts) for each in self.timeline), self.case.checklist
            ),
            "is_completed_before_decision": self._is_completed_before_decision,
            "sent_later": self._sent_later,
            "is_handled": self.case.status in HANDLED,
            "is_set_aside": self._is_set_aside,
            "own_followers": self._own_followers,
            "names_no_permit": self._names_no_permit,
            "dialogue": self.dialogue,
            "asked_by": self._requested_by,
            "documents": None
            if self.documents is None
            else [each for each in self.documents if each.document_id not in unsent],
            "unsent": by_purpose,
            "unsent_items": [
                each
                for each in self.case.checklist.items
                if each.item in by_purpose and each.status != "approved"
            ],
            "by_id": by_id,
            **self.added,
            "fields": fields_of(self.type),
            "steps": answers_by_step(self.type, self.case.values, by_id),
            "item_changes": changes_by_item(
                self.case, self.versions, self.type.name_of("own_reference")
            ),
            "sketch": sketch,
            "on_map": self._is_on_map,
            "way": progress_steps(self.case, self.timeline),
            "closed_unapproved": is_closed_unapproved(self.case, self.timeline),
            "has_ended": self.case.status in ENDED,
            "closed_because": self._closed_because,
            "manholes": self.count_manholes(),
            "actions": {action.name: action for action in self.case.actions},
        }

    @property
    def _is_completed_before_decision(self) -> bool:
        day, decision = self.case.checklist.completed_on, self.case.decision
        decided_at = decision.decided_at if decision else None
        return bool(day and decided_at and day < decided_at.astimezone(OSLO).date())

    @property
    def _sent_later(self) -> list[TimelineEntry]:
        """Timeline entries for material sent unasked and for later cases that refer to this one."""
        appeal_case = self.case.appeal.case_number if self.case.appeal else None
        return [
            entry
            for entry in self.timeline
            if (entry.action == "supplement" and not entry.facts.get("letter"))
            or (entry.action == "refer" and entry.facts.get("number") != appeal_case)
        ]

    @property
    def _is_set_aside(self) -> bool:
        """Whether the case is handled again, after its decision or acceptance was taken back."""
        is_undone = any(each.action == "reopen_notice" for each in self.timeline)
        return self.case.status in HANDLED and bool(is_undone or self.case.earlier_decisions)

    @property
    def _own_followers(self) -> set[str]:
        """The ids of the later cases that the reader's firm has sent, and so can open."""
        referring = (each.facts for each in self.timeline if each.action == "refer")
        applicant = self.case.firm.firm_id
        return {
            facts.get("case_id", "")
            for facts in referring
            if facts.get("firm_id", applicant) == self.firm_id
        }

    @property
    def _names_no_permit(self) -> bool:
        """Whether the form asked which permit it replaces or ends, and got no answer."""
        asked = (each for each in fields_of(self.type).values() if each.effect)
        values = self.case.values
        return any(
            each.name not in values
            and all(values.get(name) in allowed for name, allowed in each.shown_when.items())
            for each in asked
        )

    @property
    def _requested_by(self) -> str:
        """Who asked the latest unanswered question (firm or utility), or an empty string."""
        entries = self.dialogue.items if self.dialogue else []
        content = [each for each in entries if each.kind != "internal_note"]
        if not content or content[-1].kind != "question":
            return ""
        answered = [entry for entry in self.timeline if entry.action == "supplement"]
        return "" if answered and answered[-1].at > content[-1].at else content[-1].side

    @property
    def _closed_because(self) -> str:
        """The reason given to the firm if staff closed the case manually."""
        closings = [entry for entry in self.timeline if entry.action == "close"]
        ended = self.case.status == "closed" and closings
        return str(closings[-1].facts.get("reason", "")) if ended else ""

    def count_manholes(self) -> int:
        """Count the manholes in the delivered surveys. Each one has its own manhole card."""
        delivered = {name for item in self.case.checklist.items for name in item.document_ids}
        surveys = [
            document.survey
            for document in self.documents or []
            if document.survey and document.document_id in delivered
        ]
        return sum(survey.objects.get("kum", 0) for survey in surveys)

    @property
    def _is_on_map(self) -> bool:
        """Whether the case has a property with coordinates or a drawing."""
        drawn = [name for name, view in fields_of(self.type).items() if view.type in DRAWN]
        placed = any(each.lat is not None for each in self.case.properties)
        return placed or any(self.case.values.get(name) for name in drawn)

    @property
    def _sent_document_ids(self) -> set[str]:
        """Ids of files that the cases service records as sent; the documents service may lag."""
        sent = [each.document_ids for each in self.dialogue.items] if self.dialogue else []
        sent += [entry.facts.get("document_ids", []) for entry in self.timeline]
        sent += [self.case.appeal.document_ids] if self.case.appeal else []
        return {document_id for ids in sent for document_id in ids}


def _by_purpose(unsent: Sequence[DocumentView]) -> dict[str, list[DocumentView]]:
    """Group unsent files by the form in which they were uploaded."""
    purposes = {each.answers for each in unsent if each.answers}
    return {name: [each for each in unsent if each.answers == name] for name in purposes}


async def case_page_data(caller: Caller, case_id: str) -> CasePageData:
    """Fetch the data for a case page. Raises CaseNotFound."""
    content, documents = await asyncio.gather(
        caller.call(LoadCasePage(case_id=case_id)), list_documents(caller, case_id)
    )
    return await with_type_and_parts(caller, content, documents)


async def with_type_and_parts(
    caller: Caller, content: CasePageContent, documents: list[DocumentView] | None
) -> CasePageData:
    """Add the case's type, and the context of the other features' parts."""
    case = content.case
    return CasePageData(
        case,
        await type_of(caller, case),
        content.timeline,
        content.dialogue,
        documents,
        {name: x for load in _loaders() for name, x in (await load(caller, case)).items()},
        content.versions,
        content.has_news,
        caller.actor.firm_id,
    )


@cache
def _loaders() -> list[Callable[[Caller, CaseView], Awaitable[dict[str, Any]]]]:
    """Return the function `load` of each feature that has a module `case_page`."""
    found = sorted(GATEWAY.glob("features/*/case_page.py"))
    return [import_module(f"gateway.features.{each.parent.name}.case_page").load for each in found]


async def list_documents(caller: Caller, case_id: str) -> list[DocumentView] | None:
    """Return a case's documents, or None if the documents service is down or lacks the case."""
    found = await or_none(caller.call_with_retry(ListDocuments(case_id=case_id), "CaseUnknown"))
    return found.items if found else None


async def documents_by_id(caller: Caller, case_id: str) -> dict[str, DocumentView]:
    """Return a case's documents by id, or an empty dict if they are unavailable."""
    return {each.document_id: each for each in await list_documents(caller, case_id) or []}


def mark_case_seen(response: Response, caller: Caller, data: CasePageData) -> Response:
    """If the case has news, mark it as seen after the response is sent."""

    async def remember() -> None:
        await or_none(caller.call(MarkCaseSeen(case_id=data.case.case_id), step="seen"))

    if data.has_news:
        response.background = BackgroundTask(remember)
    return response
