"""The number of manhole cards required follows from the delivered surveys."""

from __future__ import annotations

from gateway.features.cases.case_page_data import CasePageData
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import CaseTypeView
from services.cases.contract.types.completion import Checklist, ChecklistItem
from services.documents.contract.surveys import SurveyView
from services.documents.contract.types import DocumentView


def survey(name: str, manholes: int) -> DocumentView:
    found = SurveyView(
        ok=True,
        coordinate_system="EPSG:25832",
        points=manholes,
        lines=0,
        objects={"kum": manholes},
        faults=[],
    )
    return DocumentView.model_construct(document_id=name, survey=found)


def test_only_delivered_surveys_count() -> None:
    part = ChecklistItem(
        item="survey", label={"nb": "Innmåling"}, document_ids=["north", "south", "photo"]
    )
    photo = DocumentView.model_construct(document_id="photo", survey=None)
    data = CasePageData(
        case=CaseView.model_construct(checklist=Checklist(items=[part])),
        type=CaseTypeView.model_construct(),
        timeline=[],
        dialogue=None,
        documents=[survey("north", 3), survey("south", 2), survey("draft", 9), photo],
    )
    assert data.count_manholes() == 5
