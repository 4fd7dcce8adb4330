"""Messages to a firm begin with the job: its address, customer and the firm's own reference."""

from __future__ import annotations

from typing import Any

from services.cases.contract.events.dialogue import MessagesWaiting
from services.cases.contract.events.orders import OrderRejected
from services.cases.contract.types.parties import FirmRef
from tests.storage.notify.case_events import happened
from tests.storage.notify.driver import Driver
from tests.storage.notify.notifications.test_work_news import order

JOB: dict[str, Any] = {"customer": "Kari Kunde", "own_reference": "Ordre 4471"}


def sent(driver: Driver) -> tuple[list[str], list[str]]:
    """Send the due deliveries, and return the SMS texts and the subjects."""
    driver.deliver()
    return [text for _, text in driver.telephone.texts], [
        mail.subject for _, mail in driver.post.mails
    ]


def test_sms_and_subject_begin_with_the_job(known: Driver) -> None:
    known.consume(happened(MessagesWaiting, to="firm", count=1, **JOB))
    [text], [subject] = sent(known)
    assert text.startswith("Storgata 1, Kari Kunde, Ordre 4471. Eksempel vann og avløp har skrevet")
    assert subject == "Storgata 1, Kari Kunde, Ordre 4471 – Ny beskjed i sak VA-2026-000123"


def test_an_event_of_an_earlier_release_gives_the_address_alone(known: Driver) -> None:
    stored = happened(MessagesWaiting, to="firm", count=1).model_dump(exclude=set(JOB))
    known.consume(MessagesWaiting.model_validate(stored))
    [text], _ = sent(known)
    assert text.startswith("Storgata 1. Eksempel vann og avløp har skrevet")


def test_staff_get_no_subject_that_a_firm_has_typed(known: Driver) -> None:
    known.consume(happened(MessagesWaiting, to="utility", count=1, **JOB))
    assert sent(known) == ([], ["Foretaket har skrevet i sak VA-2026-000123"])


def test_another_firm_that_ordered_work_gets_the_address_alone(known: Driver) -> None:
    applicant = FirmRef(firm_id="sluk", name="Sluk AS", orgnr="312124718")
    rejected = order(status="rejected")
    known.consume(happened(OrderRejected, order=rejected, reason="Frost", firm=applicant, **JOB))
    [text], [subject] = sent(known)
    assert text.startswith("Storgata 1. Stenge vann, ")
    assert "Storgata" not in subject
