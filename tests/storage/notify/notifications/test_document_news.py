"""Notifications about case documents, which reveal nothing that the firm may not see."""

from __future__ import annotations

import pytest

from services.cases.contract.events.life import CaseCreated
from services.documents.contract.events import (
    DocumentPublished,
    DocumentRejected,
    DocumentWithdrawn,
)
from services.notify.delivery.enqueue import RecipientUnknown
from tests.storage.notify.case_events import CASE, FIRM_EMAIL, NUMBER, happened
from tests.storage.notify.desk import NORAS_EMAIL, Desk
from tests.storage.notify.notifications.test_case_news import mailed

FILE = {"case_id": CASE, "document_id": "d1", "filename": "kvikksølv.pdf", "kind": "ANNET"}


def test_contact_and_firm_are_notified_once(known: Desk) -> None:
    known.hear(happened(CaseCreated, number=NUMBER, revision=1))
    known.hear(DocumentPublished(**FILE))
    known.hear(DocumentPublished(**FILE))
    told = mailed(known)
    assert told.keys() == {NORAS_EMAIL, FIRM_EMAIL}
    assert NUMBER in told[NORAS_EMAIL]
    assert f"/saker/{CASE}" in told[NORAS_EMAIL]
    assert len(known.post.mails) == len(told)


def test_file_name_appears_in_no_message(known: Desk) -> None:
    known.hear(happened(CaseCreated, number=NUMBER, revision=1))
    known.hear(DocumentPublished(**FILE))
    assert "kvikksølv" not in str(known.post.mails)


def test_a_document_of_an_unknown_case_waits(known: Desk) -> None:
    with pytest.raises(RecipientUnknown):
        known.hear(DocumentPublished(**FILE))


def test_rejected_outgoing_file_sends_no_notification(known: Desk) -> None:
    known.hear(happened(CaseCreated, number=NUMBER, revision=1))
    known.hear(DocumentRejected(**FILE, reason="encrypted", direction="outgoing"))
    assert known.post.mails == []


def test_rejected_file_is_reported_to_the_uploader_not_the_contact(known: Desk) -> None:
    known.hear(happened(CaseCreated, number=NUMBER, revision=1))
    known.know_nora(person_id="per", name="Per Kum", email="per@muffe.example", mobile=None)
    known.hear(DocumentRejected(**FILE, reason="encrypted", uploader_id="per"))
    assert mailed(known).keys() == {"per@muffe.example"}


@pytest.mark.parametrize(
    ("sent_to_firm", "others"), [(False, set()), (True, {NORAS_EMAIL, FIRM_EMAIL})]
)
def test_virus_found_later_is_reported_to_everyone_with_access(
    known: Desk, sent_to_firm: bool, others: set[str]
) -> None:
    known.hear(happened(CaseCreated, number=NUMBER, revision=1))
    known.know_nora(person_id="sara", name="Sara Sak", email="sara@vann.example", mobile=None)
    withdrawn = {"case_id": CASE, "document_id": "d1", "finding": "Late.Finding"}
    known.hear(DocumentWithdrawn(**withdrawn, sent_to_firm=sent_to_firm))
    told = mailed(known)
    assert told.keys() == {"sara@vann.example"} | others
    assert all("virus" in text and NUMBER in text for text in told.values())
    assert "operator." in told["sara@vann.example"]
