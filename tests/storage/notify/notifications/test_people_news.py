"""Notifications about invitations, memberships and lost phones, and erasure of personal data."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import update

from services.chassis import clock
from services.chassis.db import inbox
from services.chassis.db.tables import Inbox
from services.chassis.db.transaction import begin
from services.chassis.seal import seal
from services.identity.contract.events.invitations import InvitationSent
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.events.privacy import InactivityWarned, PersonErased
from services.identity.contract.events.standing import (
    PhoneReleaseAsked,
    PhoneReleased,
    StandingChanged,
)
from services.notify.directory.model import Contact
from tests.storage.notify.case_events import approved
from tests.storage.notify.driver import NORA, NORAS_EMAIL, NORAS_MOBILE, SYSTEM, Driver

TOKEN = "xxTOKENxxTOKENxx"
CHECKED = "Møtte opp på kontoret"


def invitation(**changes: Any) -> InvitationSent:
    reported: dict[str, Any] = {
        "invitation_id": "i1",
        "person_id": "per",
        "firm_id": "muffe",
        "place": "Muffe og Kran AS",
        "roles": ["applicant"],
        "inviter": "Nora Nordvik",
        "portal": "contractor",
        "email": "per@muffe.example",
        "path": "/invitasjon/{token}",
        "sealed_token": seal(TOKEN),
        "expires_at": clock.now() + timedelta(hours=48),
        "language": "nn",
        **changes,
    }
    return InvitationSent(**reported)


def standing(what: str, **changes: Any) -> StandingChanged:
    return StandingChanged.model_validate(
        {
            "person_id": NORA,
            "what": what,
            "firm_id": "muffe",
            "place": "Muffe og Kran AS",
            "roles": ["applicant", "reader"],
            "email": NORAS_EMAIL,
            "language": "nb",
            **changes,
        }
    )


def person(revision: int = 1) -> PersonChanged:
    return PersonChanged(
        person_id=NORA,
        revision=revision,
        name="Nora Nordvik",
        email=NORAS_EMAIL,
        mobile=NORAS_MOBILE,
        language="nb",
        firm_ids=["muffe"],
        staff_of=[],
        staff_roles=[],
    )


def test_invitation_names_inviter_and_firm_and_its_token_is_not_stored(driver: Driver) -> None:
    driver.consume(invitation())
    assert TOKEN not in driver.everything_stored()
    driver.deliver()
    ((to, mail),) = driver.post.mails
    assert to == "per@muffe.example"
    assert mail.subject == "Du er invitert til Entreprenørportalen"
    assert "Nora Nordvik inviterer deg til å bli brukar" in mail.text
    assert f"/invitasjon/{TOKEN}" in mail.text
    assert TOKEN not in driver.everything_stored()


def test_staff_are_invited_to_the_operator_portal(driver: Driver) -> None:
    driver.consume(invitation(portal="operator", firm_id="", place="Bergen Vann"))
    found = driver.delivery()
    assert found.message == "staff_invitation"
    assert "operator." in found.values["link"]


@pytest.mark.parametrize(
    ("what", "words"),
    [
        ("joined", "Du er nå bruker hos Muffe og Kran AS, med rollene: søker, leser."),
        ("roles", "Rollene dine hos Muffe og Kran AS er nå: søker, leser."),
        ("locked", "Du er sperret hos Muffe og Kran AS"),
        ("unlocked", "Du er ikke lenger sperret hos Muffe og Kran AS."),
        ("removed", "Du er ikke lenger bruker hos Muffe og Kran AS."),
        ("left", "Du har meldt deg ut av Muffe og Kran AS."),
    ],
)
def test_person_is_notified_of_access_changes(driver: Driver, what: str, words: str) -> None:
    driver.consume(standing(what))
    driver.deliver()
    ((to, mail),) = driver.post.mails
    assert to == NORAS_EMAIL
    assert words in mail.text


def test_phone_release_is_notified_by_sms_and_mail(driver: Driver) -> None:
    who = {"person_id": NORA, "email": NORAS_EMAIL, "checked": CHECKED, "language": "nb"}
    requested = PhoneReleaseAsked.model_validate({**who, "release_id": "r", "mobile": NORAS_MOBILE})
    driver.consume(requested)
    driver.consume(PhoneReleased.model_validate({**who, "old_mobile": NORAS_MOBILE}))
    driver.deliver()
    assert [to for to, _ in driver.telephone.texts] == [NORAS_MOBILE] * 2
    assert [to for to, _ in driver.post.mails] == [NORAS_EMAIL] * 2
    assert "er fjernet" in driver.telephone.texts[1][1]


def test_inactivity_warning_gives_the_date(driver: Driver) -> None:
    rests_at = clock.now() + timedelta(days=30)
    driver.consume(
        InactivityWarned(person_id=NORA, email=NORAS_EMAIL, language="nb", rests_at=rests_at)
    )
    driver.deliver()
    ((_, mail),) = driver.post.mails
    assert "/logg-inn" in mail.text
    assert str(rests_at.year) in mail.text


def test_an_erased_person_is_found_nowhere(driver: Driver) -> None:
    driver.consume(person())
    driver.consume(standing("roles"))
    driver.deliver()
    driver.consume(standing("locked"))
    driver.consume(PersonErased(person_id=NORA, revision=2))
    assert NORAS_EMAIL not in driver.everything_stored()
    assert NORAS_MOBILE not in driver.everything_stored()
    assert [each.state for each in driver.deliveries()] == ["sent", "expired"]
    driver.deliver()
    assert len(driver.post.mails) == 1


def test_erasure_also_clears_the_address_on_unlinked_deliveries(
    driver: Driver,
) -> None:
    """An invitation predates the account. Its delivery row remains, without the address."""
    driver.consume(invitation(email=NORAS_EMAIL.upper()))
    driver.deliver()
    driver.consume(invitation(email="andre@muffe.example", invitation_id="i2"))
    driver.consume(person())
    for envelope in (driver.envelope(invitation(email=NORAS_EMAIL)), driver.envelope(person())):
        with begin(SYSTEM) as work:
            inbox.store(work.session, envelope, work.now)
            work.session.execute(update(Inbox).values(handled_at=work.now))
    driver.consume(PersonErased(person_id=NORA, revision=2))
    everything = driver.everything_stored().lower()
    assert NORAS_EMAIL not in everything
    assert "andre@muffe.example" in everything
    assert [each.state for each in driver.deliveries()] == ["sent", "waiting"]


def test_erasure_spares_other_recipients_and_pending_mail_to_a_firm(
    driver: Driver,
) -> None:
    driver.know_nora()
    driver.consume(invitation())
    driver.deliver()
    driver.consume(approved(emails={"post": NORAS_EMAIL}))

    driver.consume(PersonErased(person_id=NORA, revision=2))

    assert [(each.recipient, each.state) for each in driver.deliveries()] == [
        ("per@muffe.example", "sent"),
        (NORAS_EMAIL, "waiting"),
    ]


def test_pending_inbox_event_is_not_scrubbed(driver: Driver) -> None:
    """An unhandled inbox event keeps its personal data when `PersonErased` arrives after it."""
    with begin(SYSTEM) as work:
        inbox.store(work.session, driver.envelope(person()), work.now)
    driver.consume(PersonErased(person_id=NORA, revision=2))
    assert NORAS_EMAIL in driver.everything_stored()


def test_older_event_does_not_restore_an_erased_person(driver: Driver) -> None:
    driver.consume(PersonErased(person_id=NORA, revision=2))
    driver.consume(person(revision=1))
    with begin(SYSTEM) as work:
        known = work.session.get(Contact, NORA)
        assert known is not None
        assert (known.email, known.active) == ("", False)
