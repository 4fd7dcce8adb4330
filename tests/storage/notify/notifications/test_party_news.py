"""Notifications to firms about invitations to a case, removal from it and case transfers."""

from __future__ import annotations

from typing import Any

import pytest

from services.cases.contract.events.firms_on_case import (
    ContactChanged,
    FirmChangedOnCase,
    NewApplicationNeeded,
    PartyAnswered,
    PartyEnded,
    PartyInvited,
)
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.identity.contract.types.firms import FirmEmails
from services.notify.delivery.recipients import RecipientUnknown
from tests.storage.notify.case_events import CASE, FIRM_EMAIL, approved, happened
from tests.storage.notify.driver import NORAS_EMAIL, Driver
from tests.storage.notify.notifications.test_case_news import mailed

SLUK = FirmRef(firm_id="sluk", name="Sluk AS", orgnr="312124718")
MUFFE = FirmRef(firm_id="muffe", name="Muffe & Sønn AS", orgnr="311153056")
SLUKS_EMAIL = "post@sluk.example"


@pytest.fixture
def both(known: Driver) -> Driver:
    """Test fixture: the service with a second approved firm, Sluk AS."""
    emails = FirmEmails(post=SLUKS_EMAIL)
    fields: dict[str, Any] = {"firm_id": "sluk", "name": "Sluk AS", "orgnr": SLUK.orgnr}
    known.consume(approved(emails=emails, language="nb", **fields))
    known.deliver()
    known.post.mails.clear()
    return known


def test_invitation_names_the_inviting_firm(both: Driver) -> None:
    both.consume(happened(PartyInvited, party_id="p", party=SLUK, role="PRO", right="read"))
    reported = mailed(both)
    assert list(reported) == [SLUKS_EMAIL]
    assert "Muffe & Sønn AS vil ha dere med" in reported[SLUKS_EMAIL]
    assert "/saker/invitasjoner" in reported[SLUKS_EMAIL]
    assert f"/saker/{CASE}" not in reported[SLUKS_EMAIL], "it cannot open the case yet"


@pytest.mark.parametrize(("accepted", "words"), [(True, "sagt ja"), (False, "sagt nei")])
def test_applicants_contact_is_notified_of_the_answer(
    both: Driver, accepted: bool, words: str
) -> None:
    both.consume(happened(PartyAnswered, party=SLUK, role="PRO", accepted=accepted))
    reported = mailed(both)
    assert list(reported) == [NORAS_EMAIL]
    assert words in reported[NORAS_EMAIL]


def test_firm_removed_from_a_case_is_notified(both: Driver) -> None:
    both.consume(happened(PartyEnded, party=SLUK, role="PRO"))
    assert list(mailed(both)) == [SLUKS_EMAIL]


def test_both_firms_are_notified_of_a_transfer(both: Driver) -> None:
    event = happened(
        FirmChangedOnCase,
        firm=SLUK,
        former=MUFFE,
        former_contact=PersonRef(person_id="nora", name="Nora Muffe"),
        contact=None,
        reason="Konkurs hos Muffe",
    )
    both.consume(event)
    reported = mailed(both)
    assert set(reported) == {FIRM_EMAIL, NORAS_EMAIL, SLUKS_EMAIL}, (
        "who had the case is told as well"
    )
    assert all("Konkurs hos Muffe" in words for words in reported.values())
    assert "til Sluk AS" in reported[FIRM_EMAIL]


def test_each_firm_gets_its_own_case_link_when_a_new_application_is_needed(both: Driver) -> None:
    both.consume(happened(NewApplicationNeeded, taken_by=SLUK, new_case_id="new", reason="Byttet"))
    reported = mailed(both)
    assert "/saker/new" in reported[SLUKS_EMAIL]
    assert f"/saker/{CASE}" in reported[FIRM_EMAIL]


def test_event_for_an_unknown_firm_is_retried(known: Driver) -> None:
    event = happened(PartyInvited, party_id="p", party=SLUK, role="PRO", right="read")
    with pytest.raises(RecipientUnknown):
        known.consume(event)


def test_later_notifications_go_to_the_new_contact(both: Driver) -> None:
    odd = PersonRef(person_id="odd", name="Odd Kobling")
    both.consume(happened(ContactChanged, revision=9, contact=odd))
    fields: dict[str, Any] = {"party": SLUK, "role": "PRO", "accepted": True}
    both.consume(happened(PartyAnswered, revision=10, contact=odd, **fields))
    assert list(mailed(both)) == [FIRM_EMAIL], "nobody of that name is known, so the firm is told"
