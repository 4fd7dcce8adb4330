"""Checking a survey file without storing it."""

from __future__ import annotations

import pytest

from gateway.features.surveys import contractor
from services.cases.contract.operations.maps import GetCaseMap
from services.cases.contract.types.map import CaseMap
from services.documents.contract.operations import CheckSurvey, ListDocuments
from services.documents.contract.surveys import SurveyPlace, SurveyView
from services.documents.contract.types import DocumentList
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.ui.test_document_names import document

pytestmark = pytest.mark.anyio
FILE = {"file": ("ledning.sos", b".HODE")}


@pytest.fixture(autouse=True)
def _valid(bus):
    bus.answer(
        CheckSurvey,
        SurveyView(
            ok=True, coordinate_system="EPSG:25832", points=2, lines=1, objects={}, faults=[]
        ),
    )


@pytest.mark.parametrize(("limit", "status"), [(5, 200), (4, 413)])
async def test_an_oversized_file_is_refused(as_firm, monkeypatch, limit, status):
    monkeypatch.setattr(contractor, "MOST_SURVEY_BYTES", limit)
    assert (await as_firm.post("/sjekk-innmaling", files=FILE)).status_code == status


async def test_an_empty_case_id_means_no_case(as_firm):
    answer = await as_firm.post("/api/v1/survey-checks", data={"case_id": ""}, files=FILE)
    assert answer.json()["ok"]


async def test_only_properties_with_a_position_are_compared(as_firm, bus):
    plot = {"kommunenr": "4601", "gnr": 1, "bnr": 1, "lat": 60.39}
    show_case(bus, properties=[plot, plot | {"lon": 5.32}])
    await as_firm.post("/sjekk-innmaling?sak=case-1", files=FILE)
    assert bus.of(CheckSurvey)[0].request.case.places == [SurveyPlace(lat=60.39, lon=5.32)]


@pytest.mark.parametrize("points", [0, 2])
async def test_the_case_map_lists_only_surveys_with_points(as_firm, bus, points):
    survey = SurveyView(
        ok=True, coordinate_system=None, points=points, lines=0, objects={}, faults=[]
    )
    show_case(bus)
    facts = {"kind": "nearby", "label": "", "case_id": "c2", "number": "2", "type_title": WORDS}
    point = {"type": "Point", "coordinates": (5.32, 60.39)}
    bus.answer(GetCaseMap, CaseMap(features=[{"geometry": point, "properties": facts}]))
    bus.answer(
        ListDocuments, DocumentList(items=[document(1, "a.sos", "INNMALING", b"", survey=survey)])
    )
    assert ('id="innmaling"' in (await as_firm.get("/saker/case-1/kart")).text) == bool(points)
