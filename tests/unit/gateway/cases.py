"""Fake service replies for rendering a case page."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from services.cases.contract.operations.catalogue import GetCaseType
from services.cases.contract.operations.reading import GetCase, GetTimeline
from services.cases.contract.types.case import CaseView, Timeline, TimelineEntry
from services.cases.contract.types.catalogue import CaseTypeView, FieldView, StepView
from services.chassis import clock
from tests.unit.gateway.bus import Bus

WEEKS = 5
"""The case type's deadline for answering a deficiency letter."""
WORDS = {"nb": "Melding", "nn": "Melding", "en": "Notice"}


def show_case(
    bus: Bus, *timeline: TimelineEntry, fields: Sequence[FieldView] = (), **changes: Any
) -> CaseView:
    """Stub a case with a one-step form, in progress unless `changes` overrides that."""
    nothing = dict.fromkeys(
        ("zone", "caseworker", "expected_by", "due_at", "received_at", "complete_at",
         "zone_contact", "proposal", "decision"),
    )  # fmt: skip
    view = CaseView.model_validate(
        {
            **nothing,
            "case_id": "case-1",
            "number": "2026/1",
            "type": "X",
            "type_title": WORDS,
            "title": "",
            "status": "in_progress",
            "waiting_on": "utility",
            "firm": {"firm_id": "firm-1", "name": "Rør AS", "orgnr": "999999999"},
            "place": "",
            "submitted_at": clock.now(),
            "updated_at": clock.now(),
            "created_at": clock.now(),
            "version": 1,
            "utility": "fjordby",
            "type_version": 1,
            "case_class": "application",
            "values": {},
            "origin": {},
            "properties": [],
            "deficiencies": [],
            "actions": [],
            "sequence": 1,
            "approval": {
                "meaning": "permit_to_build",
                "has_work": bool(changes.get("order_kinds")),
            },
            **changes,
        }
    )
    steps = [StepView(key="form", title=WORDS, fields=list(fields))] if fields else []
    type_view = CaseTypeView(
        code="X", version=1, title=WORDS, class_="application", topic="mains", summary=WORDS,
        for_whom=WORDS, how_long=WORDS, professions=[], steps=steps, preconditions=[],
        json_schema={}, answer_weeks=WEEKS,
    )  # fmt: skip
    bus.answer(GetCase, view)
    bus.answer(GetTimeline, Timeline(items=list(timeline)))
    bus.answer(GetCaseType, type_view)
    return view
