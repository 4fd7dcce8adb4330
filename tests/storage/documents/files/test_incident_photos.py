"""Incident photos: anonymous uploads are limited, and only the utility's duty centre sees them."""

from __future__ import annotations

from typing import Any

import pytest

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, RoleMissing
from services.chassis.messages.photos import Taken
from services.chassis.objects import ObjectStore
from services.documents.contract.errors import (
    CaseUnknown,
    DocumentNotFound,
    EnoughPhotos,
    FileTooLarge,
    FileTypeNotAllowed,
)
from services.documents.contract.operations import (
    DrawPage,
    ListDocuments,
    OpenContent,
    StartPhoto,
    StartUpload,
)
from services.documents.contract.parts import MOST_PHOTO_BYTES
from services.documents.contract.types import DocumentView
from services.documents.files.rules import anonymous_quota
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.store import documents
from services.notify.contract.events.incidents import IncidentPhotoRemoved
from services.notify.contract.events.issues import IssueForgotten
from tests.storage.documents.stories import (
    ADMINISTRATOR,
    KARI,
    NOBODY,
    NOON,
    SIRI,
    SYSTEM,
    UTILITY,
    complete,
    consume,
    later,
    run_operation,
    send,
    sent_events,
)
from tests.support.inputs import jpeg_trench_photo

REFERENCE = "A-7K3M9Q"
VERA = SIRI.model_copy(
    update={"user_id": "vera", "name": "Vera Vakt", "roles": frozenset({"duty_officer"})}
)
ELSEWHERE = VERA.model_copy(update={"utility": "utility-2"})
PHOTO = jpeg_trench_photo()


def photo(**more: Any) -> StartPhoto:
    """Build the gateway's request for an anonymous photo upload."""
    facts = {"filename": "foto.jpg", "size": len(PHOTO), "utility": UTILITY, "source": "home"}
    return StartPhoto(**{"reference": REFERENCE, **facts, **more})


def taken(store: ObjectStore, request: StartPhoto, sender: Actor = NOBODY) -> DocumentView:
    """Upload and inspect a photo."""
    upload = run_operation(request, sender)
    send(store, upload, PHOTO)
    document = complete(upload, sender)
    assert document.state == "quarantined"
    assert inspect_next_file() == 1
    return document


def test_anonymous_photo_is_inspected_and_visible_only_to_the_duty_centre(
    store: ObjectStore,
) -> None:
    at = Taken(at=NOON, lat=60.39, lon=5.32)
    document = taken(store, photo(taken=at))
    [reported] = sent_events("photo_accepted.v1")
    assert (reported["reference"], reported["document_id"]) == (REFERENCE, document.document_id)
    assert (reported["by"], Taken.model_validate(reported["taken"])) == ("", at)
    look = OpenContent(document_id=document.document_id)
    for reader in (VERA, ADMINISTRATOR):
        assert run_operation(look, reader).media_type == "image/jpeg"
        assert run_operation(DrawPage(document_id=document.document_id), reader).key
    of_no_firm = KARI.model_copy(update={"firm_id": ""})
    for outsider in (SIRI, KARI, of_no_firm, ELSEWHERE, NOBODY):
        with pytest.raises(DocumentNotFound):
            run_operation(look, outsider)
    with pytest.raises(CaseUnknown):
        run_operation(ListDocuments(case_id=REFERENCE), of_no_firm)


def test_invalid_photo_is_reported_and_an_unwanted_one_is_erased(store: ObjectStore) -> None:
    upload = run_operation(photo(), NOBODY)
    send(store, upload, bytes(len(PHOTO)))
    complete(upload, NOBODY)
    assert inspect_next_file() == 1
    [refused] = sent_events("photo_refused.v1")
    assert (refused["reference"], refused["by"]) == (REFERENCE, "")
    kept, unwanted = (taken(store, photo()).document_id for _ in range(2))
    gone = IncidentPhotoRemoved(reference=REFERENCE, document_id=unwanted, by="Vera Vakt")
    consume(gone)
    assert run_operation(OpenContent(document_id=kept), VERA)
    with pytest.raises(DocumentNotFound):
        run_operation(OpenContent(document_id=unwanted), VERA)
    with begin(SYSTEM) as work:
        assert [each.id for each in documents.lock_removed(work.session, 9)] == [unwanted]


def test_duty_officers_photo_is_attributed_and_stays_in_their_utility(store: ObjectStore) -> None:
    taken(store, photo(utility="utility-2"), VERA)
    assert [each["by"] for each in sent_events("photo_accepted.v1")] == ["Vera Vakt"]
    with pytest.raises(CaseUnknown):
        run_operation(photo(utility=UTILITY), ELSEWHERE)
    for other in (SIRI, KARI):
        with pytest.raises(RoleMissing):
            run_operation(photo(), other)


def test_photo_uploads_are_limited_by_type_size_and_entry_point(
    store: ObjectStore,
) -> None:
    with pytest.raises(FileTypeNotAllowed):
        run_operation(photo(filename="plan.pdf"), NOBODY)
    with pytest.raises(FileTooLarge):
        run_operation(photo(size=MOST_PHOTO_BYTES + 1), NOBODY)
    taken(store, photo())
    everything = VERA.model_copy(update={"roles": frozenset({"duty_officer", "caseworker"})})
    with pytest.raises(RoleMissing):
        run_operation(
            StartUpload(case_id=REFERENCE, filename="a.jpg", size=1, kind="FOTO"), everything
        )


@pytest.mark.parametrize(
    ("limit", "most", "next_one"),
    [
        ("MAX_PER_INCIDENT", 2, {"source": "another"}),
        ("MAX_PER_SOURCE", 2, {"reference": "A-222222"}),
        ("MAX_BYTES", 2 * len(PHOTO), {"source": "another", "reference": "A-222222"}),
    ],
)
def test_anonymous_uploads_are_subject_to_quotas(
    store: ObjectStore,
    monkeypatch: pytest.MonkeyPatch,
    limit: str,
    most: int,
    next_one: dict[str, str],
) -> None:
    del store
    monkeypatch.setattr(anonymous_quota, limit, most)
    run_operation(photo(), VERA)  # duty officers' photos do not count
    for _ in range(2):
        run_operation(photo(), NOBODY)
    with pytest.raises(EnoughPhotos):
        run_operation(photo(**next_one), NOBODY)
    run_operation(photo(utility="utility-2", reference="A-333333", source="third"), NOBODY)
    run_operation(photo(), VERA)
    tomorrow = later(hours=25)
    monkeypatch.setattr("services.chassis.clock.now", lambda: tomorrow)
    run_operation(photo(**next_one), NOBODY)


def test_fault_screenshot_is_for_administrators_until_the_report_is_purged(
    store: ObjectStore,
) -> None:
    document = taken(store, photo(reference="F-7K3M9Q"))
    assert sent_events("photo_accepted.v1") == []
    look = OpenContent(document_id=document.document_id)
    assert run_operation(look, ADMINISTRATOR).media_type == "image/jpeg"
    assert run_operation(ListDocuments(case_id="F-7K3M9Q"), ADMINISTRATOR).items
    for other in (VERA, SIRI, KARI, NOBODY, ADMINISTRATOR.model_copy(update={"utility": "x"})):
        with pytest.raises(DocumentNotFound):
            run_operation(look, other)
    consume(IssueForgotten(reference="F-7K3M9Q"))
    with begin(SYSTEM) as work:
        assert len(documents.lock_removed(work.session, 9)) == 1
