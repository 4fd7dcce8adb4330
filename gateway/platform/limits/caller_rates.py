"""Which limit on how often a request counts against, from the settings."""

from __future__ import annotations

from gateway.platform.limits.late_answers import LateAnswers
from gateway.platform.limits.rates import Rate
from gateway.settings import GatewaySettings
from services.chassis.messages import Actor


class CallerRates:
    """One caller costs one caller's share: strangers by address, people, firms, and keys.

    Codes and messages have limits of their own in identity, counted in its database; an emergency
    report has none.
    """

    def __init__(self, settings: GatewaySettings) -> None:
        self._reads = Rate(
            at_once=settings.strangers_reads_at_once, a_minute=settings.strangers_reads_a_minute
        )
        self._writes = Rate(
            at_once=settings.strangers_writes_at_once, a_minute=settings.strangers_writes_a_minute
        )
        self._people = _a_minute(settings.person_requests_a_minute)
        self._firms = _a_minute(settings.firm_requests_a_minute)
        self.searches = _a_minute(settings.firm_searches_a_minute)
        """Searches for firms, by address: a plumber makes a few, a robot reads the register."""
        self.wrong_secrets = _a_minute(settings.wrong_secrets_a_minute)
        """Sessions and keys that were none, by address."""
        self.keys = Rate(at_once=settings.key_burst, a_minute=settings.key_requests_a_minute)
        """Requests of a firm's own software, by key."""
        self._refusals = Rate(
            at_once=settings.refusals_at_once, a_minute=settings.refusals_a_minute
        )
        self.late = LateAnswers(self._refusals)
        """Refusals by address, and emergencies beyond the tenth: counted to answer them late."""

    def count_stranger(self, address: str, *, writes: bool) -> None:
        """A request without a session. Refuses TooManyRequests."""
        (self._writes if writes else self._reads).count(address)

    def count_person(self, actor: Actor) -> None:
        """A request in a session. Refuses TooManyRequests, for the person or for the firm."""
        self._people.count(actor.user_id)
        if actor.firm_id:
            self._firms.count(actor.firm_id)

    @property
    def by_name(self) -> dict[str, Rate]:
        """All of them, as gateways name them to each other."""
        return {
            "reads": self._reads,
            "writes": self._writes,
            "people": self._people,
            "firms": self._firms,
            "searches": self.searches,
            "wrong_secrets": self.wrong_secrets,
            "keys": self.keys,
            "refusals": self._refusals,
        }


def _a_minute(requests: int) -> Rate:
    """A minute's worth may come at once."""
    return Rate(at_once=requests, a_minute=requests)
