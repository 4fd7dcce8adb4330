"""The reporter's two SMS, and the limits that stop them being used to spam others."""

from __future__ import annotations

import pytest

from services.notify.contract.operations.reporting import FollowReport, SendStatusLink
from services.notify.contract.operations.taking import AcknowledgeIncident
from tests.storage.notify.driver import OTHER_UTILITY, Driver
from tests.storage.notify.incidents.test_incidents import DUTY, FIRST, REFERENCE, report, watch

__all__ = ["watch"]
LETTERS = "23456789ABCDEFGHJKMNPQRSTVWXYZ"


def texts_sent(driver: Driver) -> list[tuple[str, str]]:
    """Return the number and body of each SMS sent to a reporter."""
    driver.deliver()
    return [(to, words) for to, words in driver.telephone.texts if "Svar 1" not in words]


def take(driver: Driver, number: int, phone: str, *, source: str = "", count: int = 1) -> None:
    """Submit a report with this phone number and acknowledge it as the duty officer."""
    reference = f"A-2222{LETTERS[number // 30]}{LETTERS[number % 30]}"
    who = {"name": "Kari Forbi", "phone": phone}
    driver.request(report(reference=reference, reporter=who, source=source, source_count=count))
    driver.request(AcknowledgeIncident(reference=reference), DUTY)


def test_reporter_sms_is_in_their_language_and_has_no_user_input(watch: Driver) -> None:
    watch.know_nora()
    watch.request(report(language="nn"))
    assert texts_sent(watch) == []
    watch.request(AcknowledgeIncident(reference=REFERENCE, phone=FIRST))
    watch.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    words = (
        f"Eksempel vann og avløp: Vakta har teke meldinga di, {REFERENCE}. "
        "Ring 55 56 78 15 om det blir verre."
    )
    assert texts_sent(watch) == [("+4799900009", words)]


def test_a_number_is_texted_once_an_hour(watch: Driver) -> None:
    watch.know_nora()
    take(watch, 0, "+4790000010")
    take(watch, 1, "+4790000010")
    assert len(texts_sent(watch)) == 1
    watch.later(minutes=61)
    take(watch, 2, "+4790000010")
    assert len(texts_sent(watch)) == 2


def test_reporter_sms_are_limited_per_source(watch: Driver) -> None:
    watch.know_nora()
    for number in range(6):
        take(watch, number, f"+479000001{number}", source="one", count=number % 3 + 1)
    take(watch, 6, "+4790000020", source="other", count=4)
    take(watch, 7, "+4790000021", source="other")
    assert [to[-2:] for to, _ in texts_sent(watch)] == ["10", "11", "12", "21"]


def test_reporter_sms_are_limited_to_thirty_in_total(watch: Driver) -> None:
    watch.know_nora()
    for number in range(32):
        take(watch, number, f"+47900001{number:02}", source=f"source {number}")
    assert len(texts_sent(watch)) == 30


@pytest.mark.parametrize("phone", ["+4755567815", "+46701740605"])
def test_only_norwegian_mobiles_are_texted(watch: Driver, phone: str) -> None:
    watch.know_nora()
    take(watch, 0, phone)
    assert texts_sent(watch) == []


def test_a_report_is_followed_without_learning_who_took_it(watch: Driver) -> None:
    watch.request(report())
    assert watch.request(FollowReport(reference=REFERENCE)).acknowledged_at is None
    watch.request(AcknowledgeIncident(reference=REFERENCE, phone=FIRST))
    assert watch.request(FollowReport(reference=REFERENCE)).acknowledged_at is not None
    assert watch.refused(FollowReport(reference="A-999999")) == "IncidentNotFound"


def test_another_utilitys_sms_does_not_count_towards_the_limit(watch: Driver) -> None:
    watch.know_nora()
    watch.know_neighbour()
    watch.request(report(utility=OTHER_UTILITY))
    watch.request(AcknowledgeIncident(reference=REFERENCE, phone=FIRST))
    take(watch, 0, "+4799900009")
    assert [to for to, _ in texts_sent(watch)] == ["+4799900009"] * 2


def test_only_the_acknowledged_incidents_reporter_is_texted(watch: Driver) -> None:
    watch.know_nora()
    watch.request(report(source="other"))

    take(watch, 0, "+4790000010")

    assert [to for to, _ in texts_sent(watch)] == ["+4790000010"]


def link(driver: Driver, number: int, phone: str, *, source: str = "") -> str:
    """Submit a report with this phone number, ask for its status link and return its reference."""
    reference = f"A-3333{LETTERS[number // 30]}{LETTERS[number % 30]}"
    driver.request(report(reference=reference, reporter={"phone": phone}, source=source))
    driver.request(SendStatusLink(reference=reference, secret="0123456789abcdef" * 2))
    return reference


def test_the_status_link_is_sent_once_and_the_acknowledgement_follows(watch: Driver) -> None:
    watch.know_nora()
    reference = link(watch, 0, "+4790000010")
    watch.request(SendStatusLink(reference=reference, secret="0123456789abcdef" * 2))
    [(to, words)] = texts_sent(watch)
    assert to == "+4790000010"
    assert words.endswith(f"/akutt/{reference}/{'0123456789abcdef' * 2}")
    watch.request(AcknowledgeIncident(reference=reference), DUTY)
    assert "Vakten har tatt" in texts_sent(watch)[1][1]
    assert watch.refused(SendStatusLink(reference="A-999999", secret="00")) == "IncidentNotFound"


def test_status_links_are_limited_per_number_and_source(watch: Driver) -> None:
    watch.know_nora()
    for number, phone in enumerate(["+4790000010", "+4790000010", "+4755567815", "+46701740605"]):
        link(watch, number, phone, source=f"source {number}")
    for number in range(4, 8):
        link(watch, number, f"+479000001{number}", source="one")
    assert [to[-2:] for to, _ in texts_sent(watch)] == ["10", "14", "15", "16"]


def test_both_kinds_of_sms_share_the_utilitys_limit(watch: Driver) -> None:
    watch.know_nora()
    for number in range(16):
        reference = link(watch, number, f"+47900001{number:02}", source=f"source {number}")
        watch.request(AcknowledgeIncident(reference=reference), DUTY)
    assert len(texts_sent(watch)) == 30


def test_a_number_gets_another_status_link_after_an_hour(watch: Driver) -> None:
    watch.know_nora()
    for number, (minutes, links) in enumerate([(0, 1), (59, 1), (2, 2)]):
        watch.later(minutes=minutes)
        link(watch, number, "+4790000010")
        assert [each.message for each in watch.deliveries()].count("report_received") == links
