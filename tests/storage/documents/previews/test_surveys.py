"""Survey files are parsed on arrival, and the result is stored with the document."""

from __future__ import annotations

import base64

import pytest

from services.chassis.messages import Busy, InvalidRequest
from services.chassis.objects import ObjectStore
from services.documents.contract.errors import (
    DocumentNotFound,
    FileEmpty,
    FileTooLarge,
    FileTypeNotAllowed,
    NotAccepted,
    NotASurvey,
)
from services.documents.contract.operations import CheckSurvey, GetDocument, GetSurveyMap
from services.documents.contract.surveys import (
    MOST_SURVEY_BYTES,
    SurveyCase,
    SurveyPlace,
    SurveyView,
)
from services.documents.inspection import concurrency
from services.documents.inspection.isolation import InspectionFailed
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.previews.operations import surveys as operation
from services.identity.contract.events.utilities import UtilityConfigured
from tests.storage.documents.stories import (
    STRANGER,
    UTILITY,
    audit_log,
    consume,
    created,
    journal,
    run_operation,
    uploaded,
)
from tests.support.inputs import exe_named_pdf, oversized
from tests.support.surveys import GOOD, PLACE, geojson, kof, sosi

HERE = SurveyPlace(lat=PLACE[0], lon=PLACE[1])
AWAY = SurveyPlace(lat=61.5, lon=5.33)


@pytest.fixture(autouse=True)
def _case(store: ObjectStore) -> None:
    consume(created())


def checked(filename: str, content: bytes, case: SurveyCase | None = None) -> SurveyView:
    encoded = base64.b64encode(content).decode()
    return run_operation(CheckSurvey(filename=filename, content=encoded, case=case))


def test_survey_contents_are_stored_with_the_document(store: ObjectStore) -> None:
    document = uploaded(store, GOOD["sosi"].encode(), "innmåling.sos")
    assert document.survey is None
    inspect_next_file()

    kept = run_operation(GetDocument(document_id=document.document_id)).survey
    assert kept is not None
    assert (kept.ok, kept.coordinate_system) == (True, "EPSG:25832")
    assert kept.objects == {"kum": 1, "ledning": 1}
    assert [each.survey for each in journal()] == [kept]


def test_a_faulty_survey_is_accepted_with_its_faults(store: ObjectStore) -> None:
    """The file is still a case document, and the caseworker sees its errors."""
    uploaded(store, sosi(system="99").encode(), "innmåling.sos")
    inspect_next_file()

    (document,) = journal()
    assert document.state == "accepted"
    assert document.survey is not None
    assert [fault.code for fault in document.survey.faults] == ["system_unknown"]


def test_survey_is_checked_against_the_case_as_of_the_upload(store: ObjectStore) -> None:
    case = SurveyCase(type="HOVED", places=[AWAY])
    uploaded(store, kof([]).encode(), "innmåling.kof", survey_case=case)
    inspect_next_file()

    (document,) = journal()
    assert document.survey is not None
    assert {fault.code for fault in document.survey.faults} == {"far_away", "object_missing"}


def test_survey_map_is_available_to_the_documents_readers(store: ObjectStore) -> None:
    document_id = uploaded(store, GOOD["kof"].encode(), "innmåling.kof").document_id
    with pytest.raises(NotAccepted):
        run_operation(GetSurveyMap(document_id=document_id))
    inspect_next_file()

    shown = run_operation(GetSurveyMap(document_id=document_id))
    assert [feature.geometry.type for feature in shown.features] == ["LineString", "Point"]
    assert [entry.facts["document_id"] for entry in audit_log("document_read")] == [document_id]
    with pytest.raises(DocumentNotFound):
        run_operation(GetSurveyMap(document_id=document_id), STRANGER)


def test_other_files_have_no_survey(store: ObjectStore) -> None:
    document_id = uploaded(store, oversized(2048)).document_id
    inspect_next_file()

    assert journal()[0].survey is None
    with pytest.raises(NotASurvey):
        run_operation(GetSurveyMap(document_id=document_id))


def test_survey_can_be_checked_without_uploading_it() -> None:
    assert checked("innmåling.gmi", GOOD["gmi"].encode()).ok
    case = SurveyCase(type="RORM", places=[HERE])
    assert checked("innmåling.gmi", GOOD["gmi"].encode(), case).ok

    faults = checked("innmåling.kof", kof(system="").encode(), case).faults
    assert [(fault.line, fault.code) for fault in faults] == [(None, "system_missing")]
    assert journal() == []


def test_executable_named_as_a_survey_is_reported_as_the_wrong_format() -> None:
    (fault,) = checked("innmåling.sos", exe_named_pdf()).faults
    assert fault.code == "wrong_format"


def test_each_utility_has_its_own_coordinate_system() -> None:
    facts = {"name": "Nordvik Vann", "short_name": "Nordvik", "duty_phone": "110"}
    consume(UtilityConfigured(utility_id=UTILITY, training=False, coordinate_system=25833, **facts))

    survey = checked("innmåling.sos", sosi(system="22").encode())
    assert (survey.coordinate_system, survey.checked_in) == ("EPSG:25832", "EPSG:25833")


def test_a_transformed_survey_is_on_the_map_where_it_was_measured(store: ObjectStore) -> None:
    in_degrees = geojson([("KUM", PLACE[1], PLACE[0], 4.0)], [], system="")
    document = uploaded(store, in_degrees.encode(), "innmåling.geojson")
    inspect_next_file()

    (manhole,) = run_operation(GetSurveyMap(document_id=document.document_id)).features
    assert manhole.geometry.coordinates == pytest.approx([PLACE[1], PLACE[0], 4.0], abs=1e-7)


def test_non_survey_file_is_refused() -> None:
    with pytest.raises(FileTypeNotAllowed) as refused:
        checked("plan.pdf", oversized(2048))
    assert refused.value.facts == {"allowed": ["geojson", "gmi", "json", "kof", "sos", "sosi"]}
    with pytest.raises(FileEmpty):
        checked("innmåling.sos", b"")
    with pytest.raises(FileTooLarge):
        checked("innmåling.sos", bytes(MOST_SURVEY_BYTES + 1))
    with pytest.raises(InvalidRequest):
        run_operation(CheckSurvey(filename="innmåling.sos", content="ø"))


def test_check_is_refused_as_retryable_when_all_slots_are_busy(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(concurrency, "MAX_WAIT_SECONDS", 0.05)
    for _ in range(2):
        concurrency.SLOTS.acquire()
    try:
        with pytest.raises(Busy):
            checked("innmåling.sos", GOOD["sosi"].encode())
    finally:
        for _ in range(2):
            concurrency.SLOTS.release()


def test_parser_timeout_is_not_a_permanent_rejection(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def hang(_: object) -> None:
        raise InspectionFailed("deadline")

    monkeypatch.setattr(operation, "inspect_isolated", hang)
    with pytest.raises(Busy):
        checked("innmåling.sos", GOOD["sosi"].encode())
