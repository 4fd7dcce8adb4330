"""The letters, photos and files that a case page picks out."""

from __future__ import annotations

from datetime import timedelta

import pytest

from gateway.features.cases.case_page_data import CasePageData
from gateway.features.cases.contractor.case_highlights import (
    current_letters,
    document_names,
    photos_of,
)
from gateway.features.cases.operator.case import targets_of
from gateway.features.cases.photo_distances import photo_distances
from services.chassis import clock
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.features.cases.test_next_step import DECISION
from tests.unit.gateway.features.drafts.test_starting import NOTICE
from tests.unit.gateway.ui.test_document_names import document


def file(number, **facts):
    return document(number, f"fil{number}.pdf", "ANNET", b"", **facts)


def checklist(**item):
    return {"items": [{"item": "photos", "label": WORDS, **item}]}


def test_a_decided_case_shows_neither_an_acceptance_nor_a_replaced_letter(bus):
    letters = [
        file(1, letter="acceptance"),
        file(2, letter="decision"),
        file(3, letter="decision", replaced_by="document-2"),
    ]
    case = show_case(bus, status="closed", decision=DECISION, checklist=checklist())
    assert current_letters(case, letters) == [letters[1]]
    assert current_letters(show_case(bus, status="closed"), letters) == [letters[0]]


def test_the_completion_letter_is_that_of_the_latest_closing(bus, set_clock):
    earlier = file(1, letter="completion")
    set_clock(earlier.created_at + timedelta(days=1))
    replaced, current = (
        file(2, letter="completion", replaced_by="document-3"),
        file(3, letter="completion"),
    )
    case = show_case(bus, status="closed", completion_letter_at=clock.now())
    assert current_letters(case, [earlier, replaced, current]) == [current]


def test_photos_are_the_current_images_that_have_a_preview():
    changes = [{}, {"media_type": "application/pdf"}, {"pages": 0}, {"replaced_by": "document-9"}]
    files = [file(1, **{"media_type": "image/jpeg"} | each) for each in changes]
    assert photos_of(files) == files[:1]


@pytest.mark.parametrize(
    ("old", "name"),
    [
        ({"title": "Grøft"}, "Grøft"),
        ({"title": "Grøft", "direction": "outgoing"}, "Ny"),
        ({"kind": "UKJENT"}, "Ny"),
    ],
)
def test_a_new_version_inherits_only_a_name_that_the_firm_chose(bus, old, name):
    files = [file(1, replaced_by="document-2").model_copy(update=old), file(2, title="Ny")]
    assert document_names(show_case(bus), files, "nb", None)["document-2"] == name


def test_a_deficiency_cannot_point_at_a_generated_record(bus):
    files = [file(1, record="application"), file(2)]
    targets = targets_of(show_case(bus), NOTICE.view(clock.now()), files)
    assert targets.files == [("document-2", "fil2.pdf", 2)]


def page_values(case, *documents):
    return CasePageData(
        case, NOTICE.view(clock.now()), [], None, list(documents), {}, [], False
    ).values


@pytest.mark.parametrize(("status", "unsent"), [("returned", 1), ("approved", 0)])
def test_an_approved_item_has_nothing_left_to_send(bus, status, unsent):
    case = show_case(bus, checklist=checklist(status=status))
    assert len(page_values(case, file(1, answers="photos"))["unsent_items"]) == unsent


@pytest.mark.parametrize(
    ("decided_at", "is_flagged"),
    [(None, False), ("2026-03-02T22:59Z", False), ("2026-03-02T23:00Z", True)],
)
def test_work_that_ended_before_the_day_of_the_decision_is_flagged(bus, decided_at, is_flagged):
    case = show_case(
        bus,
        decision=DECISION | {"decided_at": decided_at},
        checklist={"items": [], "completed_on": "2026-03-02"},
    )
    assert page_values(case)["is_completed_before_decision"] == is_flagged


def test_a_distance_needs_both_coordinates_of_the_photo_and_the_property(bus):
    positions = {"both": {"lat": 60.39, "lon": 5.32}, "lat": {"lat": 60.39}, "lon": {"lon": 5.32}}
    properties = [{"kommunenr": "4601", "gnr": 1, "bnr": 1, **each} for each in positions.values()]
    taken = [{"document_id": name, **each} for name, each in positions.items()]
    assert photo_distances(
        show_case(bus, properties=properties, checklist=checklist(taken=taken))
    ) == {"both": 0}
