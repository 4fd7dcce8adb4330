"""The reporter's two SMS, and the limits that stop them being used to spam others."""

from __future__ import annotations

import pytest

from services.notify.contract.operations.reporting import FollowReport, SendStatusLink
from services.notify.contract.operations.taking import AcknowledgeIncident
from tests.storage.notify.desk import OTHER_UTILITY, Desk
from tests.storage.notify.incidents.test_incidents import DUTY, FIRST, REFERENCE, report, watch

__all__ = ["watch"]
LETTERS = "23456789ABCDEFGHJKMNPQRSTVWXYZ"


def told(desk: Desk) -> list[tuple[str, str]]:
    """Return the number and body of each SMS sent to a reporter."""
    desk.deliver()
    return [(to, words) for to, words in desk.telephone.texts if "Svar 1" not in words]


def take(desk: Desk, number: int, phone: str, *, source: str = "", count: int = 1) -> None:
    """Submit a report with this phone number and acknowledge it as the duty officer."""
    reference = f"A-2222{LETTERS[number // 30]}{LETTERS[number % 30]}"
    who = {"name": "Kari Forbi", "phone": phone}
    desk.ask(report(reference=reference, reporter=who, source=source, source_count=count))
    desk.ask(AcknowledgeIncident(reference=reference), DUTY)


def test_reporter_sms_is_in_their_language_and_has_no_user_input(watch: Desk) -> None:
    watch.know_nora()
    watch.ask(report(language="nn"))
    assert told(watch) == []
    watch.ask(AcknowledgeIncident(reference=REFERENCE, phone=FIRST))
    watch.ask(AcknowledgeIncident(reference=REFERENCE), DUTY)
    words = (
        f"Eksempel vann og avløp: Vakta har teke meldinga di, {REFERENCE}. "
        "Ring 55 56 78 15 om det blir verre."
    )
    assert told(watch) == [("+4799900009", words)]


def test_a_number_is_texted_once_an_hour(watch: Desk) -> None:
    watch.know_nora()
    take(watch, 0, "+4790000010")
    take(watch, 1, "+4790000010")
    assert len(told(watch)) == 1
    watch.later(minutes=61)
    take(watch, 2, "+4790000010")
    assert len(told(watch)) == 2


def test_reporter_sms_are_limited_per_source(watch: Desk) -> None:
    watch.know_nora()
    for number in range(6):
        take(watch, number, f"+479000001{number}", source="one", count=number % 3 + 1)
    take(watch, 6, "+4790000020", source="other", count=4)
    take(watch, 7, "+4790000021", source="other")
    assert [to[-2:] for to, _ in told(watch)] == ["10", "11", "12", "21"]


def test_reporter_sms_are_limited_to_thirty_in_total(watch: Desk) -> None:
    watch.know_nora()
    for number in range(32):
        take(watch, number, f"+47900001{number:02}", source=f"source {number}")
    assert len(told(watch)) == 30


@pytest.mark.parametrize("phone", ["+4755567815", "+46701740605"])
def test_only_norwegian_mobiles_are_texted(watch: Desk, phone: str) -> None:
    watch.know_nora()
    take(watch, 0, phone)
    assert told(watch) == []


def test_a_report_is_followed_without_learning_who_took_it(watch: Desk) -> None:
    watch.ask(report())
    assert watch.ask(FollowReport(reference=REFERENCE)).acknowledged_at is None
    watch.ask(AcknowledgeIncident(reference=REFERENCE, phone=FIRST))
    assert watch.ask(FollowReport(reference=REFERENCE)).acknowledged_at is not None
    assert watch.refused(FollowReport(reference="A-999999")) == "IncidentNotFound"


def test_another_utilitys_sms_does_not_count_towards_the_limit(watch: Desk) -> None:
    watch.know_nora()
    watch.know_neighbour()
    watch.ask(report(utility=OTHER_UTILITY))
    watch.ask(AcknowledgeIncident(reference=REFERENCE, phone=FIRST))
    take(watch, 0, "+4799900009")
    assert [to for to, _ in told(watch)] == ["+4799900009"] * 2


def test_only_the_acknowledged_incidents_reporter_is_texted(watch: Desk) -> None:
    watch.know_nora()
    watch.ask(report(source="other"))

    take(watch, 0, "+4790000010")

    assert [to for to, _ in told(watch)] == ["+4790000010"]


def link(desk: Desk, number: int, phone: str, *, source: str = "") -> str:
    """Submit a report with this phone number, ask for its status link and return its reference."""
    reference = f"A-3333{LETTERS[number // 30]}{LETTERS[number % 30]}"
    desk.ask(report(reference=reference, reporter={"phone": phone}, source=source))
    desk.ask(SendStatusLink(reference=reference, secret="0123456789abcdef" * 2))
    return reference


def test_the_status_link_is_sent_once_and_the_acknowledgement_follows(watch: Desk) -> None:
    watch.know_nora()
    reference = link(watch, 0, "+4790000010")
    watch.ask(SendStatusLink(reference=reference, secret="0123456789abcdef" * 2))
    [(to, words)] = told(watch)
    assert to == "+4790000010"
    assert words.endswith(f"/akutt/{reference}/{'0123456789abcdef' * 2}")
    watch.ask(AcknowledgeIncident(reference=reference), DUTY)
    assert "Vakten har tatt" in told(watch)[1][1]
    assert watch.refused(SendStatusLink(reference="A-999999", secret="00")) == "IncidentNotFound"


def test_status_links_are_limited_per_number_and_source(watch: Desk) -> None:
    watch.know_nora()
    for number, phone in enumerate(["+4790000010", "+4790000010", "+4755567815", "+46701740605"]):
        link(watch, number, phone, source=f"source {number}")
    for number in range(4, 8):
        link(watch, number, f"+479000001{number}", source="one")
    assert [to[-2:] for to, _ in told(watch)] == ["10", "14", "15", "16"]


def test_both_kinds_of_sms_share_the_utilitys_limit(watch: Desk) -> None:
    watch.know_nora()
    for number in range(16):
        reference = link(watch, number, f"+47900001{number:02}", source=f"source {number}")
        watch.ask(AcknowledgeIncident(reference=reference), DUTY)
    assert len(told(watch)) == 30
