"""A message that has waited goes to whoever holds its capacity when it is sent."""

from __future__ import annotations

import pytest

from services.cases.contract.events.deficiencies import SupplementAccepted
from services.cases.contract.events.firms_on_case import ContactChanged
from services.cases.contract.events.waiting import LapseWarned
from services.cases.contract.types.parties import PersonRef
from services.chassis.db.transaction import begin
from services.notify.contract.operations.deliveries import ResendDelivery
from services.notify.contract.operations.preferences import SetPreferences
from services.notify.delivery.rules.outcome import NotTaken, Refused
from services.notify.delivery.sweeps import send_digests
from tests.storage.notify.case_events import FIRM_EMAIL, happened, local
from tests.storage.notify.delivery.test_preferences import AS_NORA
from tests.storage.notify.driver import NORAS_MOBILE, SYSTEM, staff
from tests.storage.notify.public_notices.residents import at, set_time

PER = "per@muffe.example"


def retry(driver):
    driver.post.planned.append(NotTaken("busy"))
    driver.consume(happened(SupplementAccepted, letter=1))
    driver.deliver()
    yield


def resend(driver):
    driver.post.planned.append(Refused("mailbox full"))
    driver.consume(happened(SupplementAccepted, letter=1))
    driver.deliver()
    yield
    driver.request(ResendDelivery(delivery_id=driver.deliveries()[-1].id), staff("administrator"))


def digest(driver):
    driver.request(SetPreferences(gathered=True), AS_NORA)
    driver.consume(happened(SupplementAccepted, letter=1))
    yield
    with begin(SYSTEM) as work:
        send_digests(work)


def quiet_hours(driver):
    driver.request(SetPreferences(quiet_from=21, quiet_until=7), AS_NORA)
    driver.consume(happened(LapseWarned, lapses_at=local(2040, 1, 1, 12)))
    driver.deliver()
    assert driver.telephone.texts == []
    yield


@pytest.mark.parametrize("wait", [retry, resend, digest, quiet_hours])
@pytest.mark.parametrize("holder", ["the same", "the new contact", "the firm"])
def test_a_message_that_has_waited_goes_to_the_present_holder(known, wait, holder):
    set_time(known, at(3, 23))
    steps = wait(known)
    next(steps)
    tried = len(known.post.mails)
    if holder == "the new contact":
        known.know_nora(person_id="per", email=PER, mobile=None)
        known.consume(
            happened(ContactChanged, revision=6, contact=PersonRef(person_id="per", name="Per"))
        )
    known.know_nora(
        revision=2, **({"email": "ny@muffe.example"} if holder == "the same" else {"firms": []})
    )
    set_time(known, at(4, 9))
    next(steps, None)
    known.deliver()

    sent = [to for to, _ in (*known.post.mails[tried:], *known.telephone.texts)]
    is_text = wait is quiet_hours  # the person and the firm got its mail at once
    assert (
        sent
        == {
            "the same": [NORAS_MOBILE if is_text else "ny@muffe.example"],
            "the new contact": [PER],
            "the firm": [] if is_text else [FIRM_EMAIL],
        }[holder]
    )


@pytest.mark.parametrize("wait", [retry, digest, quiet_hours])
def test_a_message_is_passed_on_before_a_later_one_can_outdate_it(known, wait):
    set_time(known, at(3, 23))
    next(wait(known))
    tried = len(known.post.mails)
    known.know_nora(person_id="per", email=PER, mobile=None)
    known.consume(
        happened(ContactChanged, revision=6, contact=PersonRef(person_id="per", name="Per"))
    )
    known.know_nora(revision=2, firms=[])
    known.deliver()
    assert [to for to, _ in known.post.mails[tried:]] == [PER]
