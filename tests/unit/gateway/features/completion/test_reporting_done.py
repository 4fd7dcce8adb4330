"""Reporting the work as complete first delivers the files that were uploaded but not sent."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.as_built import GetAsBuiltBasis
from services.cases.contract.operations.completion import DeliverCompletion, DeliverItem
from services.chassis.messages.as_built import AsBuiltBasis
from services.documents.contract.as_built import SurveyComparison
from services.documents.contract.operations import ListDocuments
from services.documents.contract.operations.as_built import CompareSurvey
from services.documents.contract.types import DocumentList
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.ui.test_document_names import document

pytestmark = pytest.mark.anyio
PATH = "/saker/case-1/ferdig"


def upload(bus, *items, **changes):
    """Stub a case with these checklist items, and an unsent file for the item `survey`."""
    checklist = {"items": [{"label": WORDS, **each} for each in items]}
    case = show_case(bus, status="under_construction", checklist=checklist)
    file = document(1, "ledning.sos", "INNMALING", b"", answers="survey")
    bus.answer(ListDocuments, DocumentList(items=[file.model_copy(update=changes)]))
    bus.answer(DeliverItem, case.checklist)
    bus.answer(DeliverCompletion, case)


async def test_only_open_items_with_a_file_or_a_note_are_delivered(as_firm, bus):
    upload(
        bus,
        {"item": "survey"},
        {"item": "noted"},
        {"item": "empty"},
        {"item": "done", "status": "approved"},
    )
    await as_firm.post(PATH, data={"noted.text": "Tett", "done.text": "Tett"})
    assert [each.request.item for each in bus.of(DeliverItem)] == ["survey", "noted"]


@pytest.mark.parametrize(
    ("outcome", "message"),
    [("match", ""), ("difference", "men innmålingen avviker"), (None, "er ikke sammenlignet ennå")],
)
async def test_a_new_survey_stops_the_report_unless_it_matches_the_permit(
    as_firm, bus, outcome, message
):
    upload(bus, {"item": "survey", "kind": "INNMALING", "document_ids": ["earlier"]})
    bus.answer(GetAsBuiltBasis, AsBuiltBasis.model_construct(approved_at=None, files=[]))
    if outcome:
        aspect = {"aspect": "material", "outcome": outcome, "findings": []}
        bus.answer(CompareSurvey, SurveyComparison(outcome=outcome, aspects=[aspect], files=[]))
    assert message in (await as_firm.post(PATH)).text
    assert bool(bus.of(DeliverCompletion)) == (outcome == "match")
