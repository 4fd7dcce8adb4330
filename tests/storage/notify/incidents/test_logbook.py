"""After an emergency: the firm's follow-up duties, response statistics and the logbook."""

from __future__ import annotations

from datetime import date, timedelta

import pytest

from services.cases.contract.events.orders import UrgentOrderRegistered
from services.cases.contract.events.urgent_work import ApplicationOwed, DocumentationOwed
from services.cases.contract.types.parties import FirmRef
from services.chassis import clock
from services.notify.contract.operations.closing import ReopenIncident, ResolveIncident
from services.notify.contract.operations.handling import DescribeIncident, RecordStep
from services.notify.contract.operations.incident_summary import SummariseIncidents
from services.notify.contract.operations.incidents import GetIncident
from services.notify.contract.operations.joining import JoinIncidents
from services.notify.contract.operations.logbook import CountIncidents, ReadLogbook
from services.notify.contract.operations.taking import AcknowledgeIncident
from tests.storage.notify.case_events import FIRM_EMAIL, approved, happened, local
from tests.storage.notify.driver import OTHER_UTILITY, Driver, staff
from tests.storage.notify.incidents.test_incidents import DUTY, REFERENCE, report, watch
from tests.storage.notify.notifications.test_work_news import order

__all__ = ["watch"]
CLOSE = ResolveIncident(reference=REFERENCE, cause="service_pipe", note="Reparert av Muffe")


def handled_by_muffe(driver: Driver) -> None:
    """Report an incident, record that the firm Muffe handled it, and close it."""
    driver.know_nora()
    driver.consume(approved())
    driver.consume(approved(3), utility=OTHER_UTILITY)
    driver.request(report())
    driver.request(DescribeIncident(reference=REFERENCE, severity=1, orgnr="311153056"), DUTY)
    driver.request(CLOSE, DUTY)


def test_handling_firm_is_asked_once_for_its_documentation(watch: Driver) -> None:
    handled_by_muffe(watch)
    watch.request(ReopenIncident(reference=REFERENCE), DUTY)
    watch.request(CLOSE, DUTY)
    [reported] = watch.emitted("firm_handled_incident")
    assert (reported["orgnr"], reported["place"]) == ("311153056", "Storgata 1")
    watch.deliver()
    watch.post.mails.clear()
    watch.consume(happened(ApplicationOwed, incident=REFERENCE, number=None, contact=None))
    watch.deliver()
    ((to, mail),) = watch.post.mails
    assert to == FIRM_EMAIL
    assert "graveløyve i ettertid" in mail.text
    page = watch.request(GetIncident(reference=REFERENCE), DUTY)
    assert (page.log[-1].kind, page.log[-1].text) == ("application", "Muffe & Sønn AS")
    elsewhere = happened(ApplicationOwed, incident=REFERENCE, number=None, contact=None)
    watch.consume(elsewhere, utility=OTHER_UTILITY)
    assert watch.request(GetIncident(reference=REFERENCE), DUTY).log == page.log


def test_firm_that_cannot_submit_is_told_what_to_retain_and_for_whom(watch: Driver) -> None:
    handled_by_muffe(watch)
    watch.deliver()
    watch.post.mails.clear()
    owed = DocumentationOwed(
        incident=REFERENCE,
        firm=FirmRef(firm_id="muffe", orgnr="311153056", name="Muffe & Sønn AS"),
        place="Storgata 1",
        type_title=in_all("Rørleggermelding"),
        for_whom=in_all("Godkjente rørleggerforetak."),
        manual="/hjelp/rorleggermelding",
        parts=[in_all("Bilder fra åpen grøft"), in_all("Ledningsplan")],
    )
    watch.consume(owed)
    watch.deliver()
    ((to, mail),) = watch.post.mails
    assert to == FIRM_EMAIL
    assert "– Bilder fra åpen grøft\n– Ledningsplan" in mail.text
    assert "/hjelp/rorleggermelding" in mail.text
    page = watch.request(GetIncident(reference=REFERENCE), DUTY)
    assert (page.log[-1].kind, page.log[-1].text) == ("documentation", "Muffe & Sønn AS")
    watch.consume(owed, utility=OTHER_UTILITY)
    assert watch.request(GetIncident(reference=REFERENCE), DUTY).log == page.log


def in_all(text: str) -> dict[str, str]:
    """Return the same text for every language."""
    return dict.fromkeys(("nb", "nn", "en"), text)


def test_related_order_is_shown_on_the_incident_page(watch: Driver) -> None:
    watch.know_nora()
    watch.consume(approved())
    watch.request(report())
    registered = order(urgent=True, starts_at=None, ends_at=None, contact=None, status="accepted")
    event = happened(UrgentOrderRegistered, order=registered, incident=REFERENCE, contact=None)
    watch.consume(event)
    watch.request(CLOSE, DUTY)
    page = watch.request(GetIncident(reference=REFERENCE), DUTY)
    assert (page.facts.order_id, page.facts.firm) == ("order-1", "Muffe & Sønn AS")
    assert page.facts.case_number == event.number
    assert [each.text for each in page.log if each.kind == "order"] == [
        "Stenge vann, B-2026-000012"
    ]
    assert watch.emitted("firm_handled_incident") == [], "it has a draft to complete already"


def test_response_times_are_counted_by_month_and_severity(watch: Driver) -> None:
    watch.request(report())
    watch.later(minutes=4)
    watch.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    for minutes, step in ((26, "shut_off"), (60, "turn_on")):
        watch.later(minutes=minutes)
        watch.request(RecordStep(reference=REFERENCE, step=step), DUTY)
    watch.request(report(reference="A-222222", severity=3, source="other"))
    watch.request(ResolveIncident(reference="A-222222", cause="false_report", note="Tull"), DUTY)
    [counted] = watch.request(CountIncidents(), DUTY).items
    spent = (counted.minutes_to_taken, counted.minutes_to_water_off, counted.minutes_to_water_on)
    assert (counted.severity, counted.count, spent) == (1, 1, (4, 30, 90))
    assert counted.month.day == 1
    summary = SummariseIncidents(since=counted.month, until=clock.today())
    total = watch.request(summary, staff("approver")).total
    assert (total.median_minutes_to_water_off, total.median_minutes_without_water) == (30, 60)
    neighbour = staff("duty_officer", utility=OTHER_UTILITY)
    assert watch.request(CountIncidents(), neighbour).items == []
    assert watch.refused(CountIncidents(), staff("caseworker")) == "RoleMissing"


def test_logbook_is_paginated(watch: Driver) -> None:
    references = [f"A-{number:06}" for number in range(52)]
    for reference in references:
        watch.request(report(reference=reference, source=reference, severity=4))
    request = ReadLogbook(since=clock.today(), until=clock.today())
    first = watch.request(request, DUTY)
    assert first.next is not None
    rest = watch.request(request.model_copy(update={"cursor": first.next}), DUTY)
    read = [*first.items, *rest.items]
    assert ([each.reference for each in read], rest.next) == (references, None)
    assert read[0].log[0].kind == "report"
    assert watch.refused(request, staff("caseworker")) == "RoleMissing"
    assert watch.request(request, staff("duty_officer", utility=OTHER_UTILITY)).items == []


def test_logbook_filters_by_date_and_lists_joined_reports_once(watch: Driver) -> None:
    day = date(2026, 3, 10)
    for reference, days in (("A-222222", -1), (REFERENCE, 0), ("A-333333", 0), ("A-444444", 1)):
        at = local(2026, 3, 10 + days, 12)
        watch.request(report(reference=reference, source=reference, reported_at=at))
    watch.request(JoinIncidents(reference="A-333333", into=REFERENCE), DUTY)
    noon = local(2026, 3, 10, 12)
    watch.request(report(reference="A-555555", utility=OTHER_UTILITY, reported_at=noon))

    read = watch.request(ReadLogbook(since=day, until=day), DUTY).items

    assert [each.reference for each in read] == [REFERENCE]


@pytest.mark.parametrize(("within", "beyond"), [(0, -1), (3650, 3651)])
def test_a_period_runs_forwards_and_for_ten_years_at_most(
    driver: Driver, within: int, beyond: int
) -> None:
    since = date(2015, 1, 1)
    assert (
        driver.request(CountIncidents(since=since, until=since + timedelta(within)), DUTY).items
        == []
    )
    wrong = CountIncidents(since=since, until=since + timedelta(beyond))
    assert driver.refused(wrong, DUTY) == "InvalidRequest"
