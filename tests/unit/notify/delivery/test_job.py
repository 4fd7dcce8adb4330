"""The job at the start of an SMS or subject: its length, alphabet and links."""

from __future__ import annotations

import pytest

from services.chassis.i18n import LANGUAGES
from services.notify.delivery.messages.catalogue import messages
from services.notify.delivery.messages.rendering import email_of, sms_of
from services.notify.delivery.rules.text_length import parts
from tests.unit.notify.delivery.test_messages import values

ABOUT_CASES = [
    key for key, kind in messages().items() if kind.is_about_case and "sms" in kind.channels
]


def decided(**job: str) -> dict[str, str]:
    usual = {"place": "Storgata 1", "customer": "Kari Kunde", "own_reference": "Ordre 4471"}
    return values("decision_recorded", **{**usual, **job})


@pytest.mark.parametrize("key", ABOUT_CASES)
def test_every_sms_about_a_case_names_the_address_once_and_stays_short(key: str) -> None:
    job = {"place": "Øvre Kvernhusvei 114 B", "customer": "K" * 120, "own_reference": "R" * 100}
    for language in LANGUAGES:
        text = sms_of(key, language, values(key, **job))
        assert text.startswith(job["place"])
        assert text.count(job["place"]) == 1
        assert parts(text) <= 2


def test_a_name_outside_the_gsm_alphabet_is_left_out_of_the_sms_only() -> None:
    given = decided(customer="Áilu Čohkka")
    assert sms_of("decision_recorded", "nb", given).startswith("Storgata 1, Ordre 4471. Sak ")
    assert "Áilu Čohkka" in email_of("decision_recorded", "nb", given).subject


@pytest.mark.parametrize(
    "bait",
    ["fjordby-id.no", "fjordby-id.\u200bno", "https://fjordby-id", "Logg inn her på fjordby-id.no"],
)
def test_a_part_with_a_link_is_left_out(bait: str) -> None:
    given = decided(own_reference=bait)
    assert sms_of("decision_recorded", "nb", given).startswith("Storgata 1, Kari Kunde. Sak ")
    assert "fjordby-id" not in email_of("decision_recorded", "nb", given).subject


def test_a_case_without_an_address_or_a_customer_gets_no_lead() -> None:
    given = decided(place="–", customer="", own_reference="")
    assert sms_of("decision_recorded", "nb", given).startswith("Sak ")
    assert email_of("decision_recorded", "nb", given).subject.startswith("Vedtak ")
