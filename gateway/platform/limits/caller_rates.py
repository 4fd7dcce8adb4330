"""The gateway's rate limits, configured from the settings."""

from __future__ import annotations

from gateway.platform.limits.rates import Rate
from gateway.platform.limits.tarpit import Tarpit
from gateway.settings import GatewaySettings
from services.chassis.messages import Actor


class CallerRates:
    """Rate limiters per anonymous address, user, firm and API key.

    The identity service limits one-time codes and messages separately, in its database. Emergency
    reports are never limited.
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
        """Limit on firm searches per address, which prevents scraping of the business register."""
        self.wrong_secrets = _a_minute(settings.wrong_secrets_a_minute)
        """Limit on invalid sessions and API keys, per address."""
        self.keys = Rate(at_once=settings.key_burst, a_minute=settings.key_requests_a_minute)
        """Limit on requests per API key."""
        self._refusals = Rate(
            at_once=settings.refusals_at_once, a_minute=settings.refusals_a_minute
        )
        self.late = Tarpit(self._refusals)
        """Response delay for addresses with many refused requests or over ten emergency reports."""

    def count_anonymous(self, address: str, *, writes: bool) -> None:
        """Count an anonymous request. Raises TooManyRequests."""
        (self._writes if writes else self._reads).count(address)

    def count_person(self, actor: Actor) -> None:
        """Count a signed-in request against the user's and the firm's limits.

        Raises TooManyRequests.
        """
        self._people.count(actor.user_id)
        if actor.firm_id:
            self._firms.count(actor.firm_id)

    @property
    def by_name(self) -> dict[str, Rate]:
        """All limiters, keyed by the names that gateways use when they exchange counts."""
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
    """Return a limiter whose burst equals its rate per minute."""
    return Rate(at_once=requests, a_minute=requests)
