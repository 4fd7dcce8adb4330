"""Failover between two telephone providers, without unnecessary duplicates."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field

import pytest
from prometheus_client import REGISTRY

from services.chassis import clock
from services.notify.delivery.providers.telephone import COOLDOWN_SECONDS, Telephone
from services.notify.delivery.rules.outcome import (
    Accepted,
    Found,
    NeverSeen,
    NotTaken,
    Outcome,
    Refused,
    Unknown,
)

DOWN, LOST, NO = NotTaken("not reached"), Unknown("answer lost"), Refused("no such number")
PHONE = "+4799900001"


@dataclass
class Provider:
    """Fake telephone provider that returns a fixed outcome."""

    name: str
    answer: Outcome
    found: Found = field(default_factory=NeverSeen)
    asked: int = 0

    def text(self, *about: object) -> Outcome:
        """Count the request and return the fixed outcome."""
        del about
        self.asked += 1
        return self.answer

    ring = text

    def status_of(self, provider_id: str) -> Found:
        """Return the fixed result of a look-up by provider id."""
        del provider_id
        return self.found

    end_ringing = status_of

    def find(self, to: str, body: str, known: Collection[str]) -> Found:
        """Return the preset result of looking up an SMS by its text."""
        del to, body, known
        return self.found


def two(first: Outcome, second: Outcome) -> tuple[Telephone, Provider, Provider]:
    """Return a telephone client and its two fake providers."""
    one, other = Provider("first", first), Provider("second", second)
    return Telephone([one, other]), one, other


@pytest.mark.parametrize("first", [DOWN, NO])
@pytest.mark.parametrize("urgent", [True, False])
def test_definite_failure_fails_over_to_the_second_provider(first: Outcome, urgent: bool) -> None:
    telephone, *_ = two(first, Accepted("2"))
    assert telephone.text(PHONE, "Hei", urgent=urgent) == Accepted("2")
    assert telephone.ring(PHONE, "A-7K3M9Q") == Accepted("2")


def test_unknown_outcome_fails_over_only_in_an_emergency() -> None:
    telephone, _, second = two(LOST, Accepted("2"))
    assert telephone.text(PHONE, "Koden er 824615") == LOST
    assert second.asked == 0
    assert two(LOST, Accepted("2"))[0].text(PHONE, "Brudd", urgent=True) == Accepted("2")
    assert two(LOST, Accepted("2"))[0].ring(PHONE, "A-7K3M9Q") == Accepted("2")


@pytest.mark.parametrize(
    ("first", "second", "outcome"), [(LOST, DOWN, LOST), (NO, DOWN, DOWN), (NO, NO, NO)]
)
def test_least_certain_outcome_wins_when_both_providers_fail(
    first: Outcome, second: Outcome, outcome: Outcome
) -> None:
    assert two(first, second)[0].ring(PHONE, "A-7K3M9Q") == outcome


def test_failed_provider_is_skipped_for_a_while_and_then_restored(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    now = clock.monotonic()
    monkeypatch.setattr(clock, "monotonic", lambda: now)
    telephone, first, second = two(LOST, Accepted("2"))
    telephone.text(PHONE, "Koden er 824615")
    first.answer = Accepted("1")
    assert telephone.text(PHONE, "Koden er 111222") == Accepted("2")
    now += COOLDOWN_SECONDS
    assert telephone.text(PHONE, "Koden er 333444") == Accepted("1")
    assert (first.asked, second.asked) == (2, 1)


def test_repeated_attempts_alternate_between_providers() -> None:
    telephone, *_ = two(Accepted("1"), Accepted("2"))
    outcomes = [telephone.ring(PHONE, "A-7K3M9Q", attempt=number) for number in (1, 2, 3)]
    assert outcomes == [Accepted("1"), Accepted("2"), Accepted("1")]


def test_lost_sms_is_looked_up_at_both_providers() -> None:
    telephone, first, second = two(LOST, LOST)
    assert telephone.find(PHONE, "Hei", ()) == NeverSeen()
    first.found = LOST
    assert telephone.find(PHONE, "Hei", ()) == LOST
    second.found = Accepted("2", "submitted")
    assert telephone.status_of("2") == second.found


def test_requests_are_counted_per_provider() -> None:
    def count(provider: str, outcome: str) -> float:
        labels = {"provider": provider, "kind": "call", "outcome": outcome}
        return REGISTRY.get_sample_value("telephone_requests_total", labels) or 0

    before = count("first", "nottaken"), count("second", "accepted")
    two(DOWN, Accepted("2"))[0].ring(PHONE, "A-7K3M9Q")
    assert (count("first", "nottaken"), count("second", "accepted")) == tuple(
        each + 1 for each in before
    )
