"""Notifications about case documents, which reveal nothing that the firm may not see."""

from __future__ import annotations

import pytest

from services.cases.contract.events.life import CaseCreated
from services.documents.contract.events import (
    DocumentPublished,
    DocumentRejected,
    DocumentWithdrawn,
)
from services.notify.delivery.recipients import RecipientUnknown
from tests.storage.notify.case_events import CASE, FIRM_EMAIL, NUMBER, happened
from tests.storage.notify.driver import NORAS_EMAIL, Driver
from tests.storage.notify.notifications.test_case_news import mailed

FILE = {"case_id": CASE, "document_id": "d1", "filename": "kvikksølv.pdf", "kind": "ANNET"}


def test_contact_and_firm_are_notified_once(known: Driver) -> None:
    known.consume(happened(CaseCreated, number=NUMBER, revision=1))
    known.consume(DocumentPublished(**FILE))
    known.consume(DocumentPublished(**FILE))
    reported = mailed(known)
    assert reported.keys() == {NORAS_EMAIL, FIRM_EMAIL}
    assert NUMBER in reported[NORAS_EMAIL]
    assert f"/saker/{CASE}" in reported[NORAS_EMAIL]
    assert len(known.post.mails) == len(reported)


def test_file_name_appears_in_no_message(known: Driver) -> None:
    known.consume(happened(CaseCreated, number=NUMBER, revision=1))
    known.consume(DocumentPublished(**FILE))
    assert "kvikksølv" not in str(known.post.mails)


def test_a_document_of_an_unknown_case_waits(known: Driver) -> None:
    with pytest.raises(RecipientUnknown):
        known.consume(DocumentPublished(**FILE))


def test_rejected_outgoing_file_sends_no_notification(known: Driver) -> None:
    known.consume(happened(CaseCreated, number=NUMBER, revision=1))
    known.consume(DocumentRejected(**FILE, reason="encrypted", direction="outgoing"))
    assert known.post.mails == []


def test_rejected_file_is_reported_to_the_uploader_not_the_contact(known: Driver) -> None:
    known.consume(happened(CaseCreated, number=NUMBER, revision=1))
    known.know_nora(person_id="per", name="Per Kum", email="per@muffe.example", mobile=None)
    known.consume(DocumentRejected(**FILE, reason="encrypted", uploader_id="per"))
    assert mailed(known).keys() == {"per@muffe.example"}


@pytest.mark.parametrize(
    ("sent_to_firm", "others"), [(False, set()), (True, {NORAS_EMAIL, FIRM_EMAIL})]
)
def test_virus_found_later_is_reported_to_everyone_with_access(
    known: Driver, sent_to_firm: bool, others: set[str]
) -> None:
    known.consume(happened(CaseCreated, number=NUMBER, revision=1))
    known.know_nora(person_id="sara", name="Sara Sak", email="sara@vann.example", mobile=None)
    withdrawn = {"case_id": CASE, "document_id": "d1", "finding": "Late.Finding"}
    known.consume(DocumentWithdrawn(**withdrawn, sent_to_firm=sent_to_firm))
    reported = mailed(known)
    assert reported.keys() == {"sara@vann.example"} | others
    assert all("virus" in text and NUMBER in text for text in reported.values())
    assert "operator." in reported["sara@vann.example"]
