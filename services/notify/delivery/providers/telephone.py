"""Send SMS and calls through the primary provider, with failover to the secondary."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from typing import Protocol

from prometheus_client import Counter

from services.chassis import clock
from services.notify.delivery.providers.rejected_accounts import note_accepted, note_rejected
from services.notify.delivery.providers.sveve import Sveve
from services.notify.delivery.providers.twilio import Twilio
from services.notify.delivery.providers.vonage import Vonage
from services.notify.delivery.rules.outcome import (
    Accepted,
    AccountFault,
    Found,
    NeverSeen,
    NotTaken,
    Outcome,
    Refused,
    Unknown,
)
from services.notify.settings import addresses, sveve_account, twilio_settings, vonage_account

TIMEOUT_SECONDS = 6.0
"""The connect timeout and the read timeout.

Two hung providers must not outlast a delivery's lease.
"""
COOLDOWN_SECONDS = 30.0
"""How long a provider that failed is tried last, so that deliveries do not wait for it again."""
SENT = Counter(
    "telephone_requests", "Requests to telephony providers", ["provider", "kind", "outcome"]
)


class SmsProvider(Protocol):
    """The interface of an SMS provider. Errors are returned as outcomes, not raised."""

    name: str

    def text(self, to: str, body: str, delivery_id: str, valid_for: int | None = None) -> Outcome:
        """Send an SMS. The provider drops it after `valid_for` seconds in its queue."""

    def status_of(self, provider_id: str) -> Found:
        """Look up the status of an SMS by its provider id."""

    def find(self, to: str, body: str, known: Collection[str]) -> Found:
        """Search for an SMS whose provider id was lost, excluding the ids in `known`."""


class Provider(SmsProvider, Protocol):
    """The interface of a provider that also places calls."""

    def ring(self, to: str, words: str, reference: str, delivery_id: str, more: int) -> Outcome:
        """Call a person about an incident. `words` are spoken before the gateway is contacted."""

    def end_ringing(self, provider_id: str) -> Found:
        """Cancel an unanswered call. Returns `NeverSeen` for another provider's call."""


class Telephone:
    """Failover across telephony providers: each is tried until one accepts.

    After a lost response the message may have been sent. Only an emergency then goes to the next
    provider too, because a duplicate call is better than none.
    """

    def __init__(self, providers: Sequence[Provider], sms_only: Sequence[SmsProvider] = ()) -> None:
        self._callers = providers
        self._providers = [*providers, *sms_only]
        self._rests_until = dict.fromkeys((each.name for each in self._providers), float("-inf"))

    def text(
        self,
        to: str,
        body: str,
        delivery_id: str = "",
        *,
        urgent: bool = False,
        attempt: int = 1,
        valid_for: int | None = None,
    ) -> Outcome:
        """Send an SMS. If `urgent`, a lost response also fails over, at the risk of a duplicate."""
        return self._request(
            "text",
            urgent,
            self._in_turn(self._providers, attempt),
            lambda by: by.text(to, body, delivery_id, valid_for),
        )

    def ring(
        self,
        to: str,
        reference: str,
        delivery_id: str = "",
        *,
        words: str = "",
        more: int = 0,
        attempt: int = 1,
    ) -> Outcome:
        """Call a person about an incident; `more` is the number of other incidents in the call.

        `words` are sent with the request, so they are spoken even if the gateway is down.
        """
        return self._request(
            "call",
            True,
            self._in_turn(self._callers, attempt),
            lambda by: by.ring(to, words, reference, delivery_id, more),
        )

    def status_of(self, provider_id: str) -> Found:
        """Look up the status of an SMS by its provider id, at every provider."""
        return _found([each.status_of(provider_id) for each in self._providers])

    def find(self, to: str, body: str, known: Collection[str]) -> Found:
        """Search every provider for an SMS with this recipient and body whose id is not in
        `known`.
        """
        return _found([each.find(to, body, known) for each in self._providers])

    def end_ringing(self, provider_id: str) -> Found:
        """Cancel a call that is still ringing.

        Providers that failed recently are skipped, because a call that keeps ringing is harmless.
        """
        now = clock.monotonic()
        awake = [each for each in self._callers if self._rests_until[each.name] <= now]
        return _found([each.end_ringing(provider_id) for each in awake])

    def _request[P: SmsProvider](
        self, kind: str, urgent: bool, providers: Sequence[P], request: Callable[[P], Outcome]
    ) -> Outcome:
        outcomes: list[Outcome] = []
        for provider in providers:
            outcome = request(provider)
            _measure(provider.name, kind, outcome)
            if isinstance(outcome, Accepted):
                return outcome
            if not isinstance(outcome, Refused):
                self._rests_until[provider.name] = clock.monotonic() + COOLDOWN_SECONDS
            if isinstance(outcome, Unknown) and not urgent:
                return outcome
            outcomes.append(outcome)
        return _combined(outcomes) if outcomes else Refused("no provider")

    def _in_turn[P: SmsProvider](self, providers: Sequence[P], attempt: int) -> list[P]:
        """Order the providers: primary first, rotated on each retry, with recently failed ones
        last.
        """
        turn, now = (attempt - 1) % max(1, len(providers)), clock.monotonic()
        turned = [*providers[turn:], *providers[:turn]]
        return sorted(turned, key=lambda each: self._rests_until[each.name] > now)


def _measure(provider: str, kind: str, outcome: Outcome) -> None:
    label = "nottaken" if isinstance(outcome, NotTaken) else type(outcome).__name__.lower()
    SENT.labels(provider, kind, label).inc()
    channel = "sms" if kind == "text" else kind
    if isinstance(outcome, AccountFault):
        note_rejected(provider, channel, outcome.setting)
    elif isinstance(outcome, Accepted):
        note_accepted(provider, channel)


def _combined(outcomes: Sequence[Outcome]) -> Outcome:
    """Return the least final of the providers' outcomes.

    An `AccountFault` pauses the whole channel, so it is returned only if every provider gave one.
    """
    order = [Unknown, NotTaken, AccountFault, Refused]
    outcome = min(outcomes, key=lambda each: order.index(type(each)))
    if isinstance(outcome, AccountFault) and any(isinstance(each, Refused) for each in outcomes):
        return NotTaken(outcome.problem)
    return outcome


def _found(answers: Sequence[Found]) -> Found:
    """Combine look-up results: `Accepted` wins over `Unknown`, which wins over `NeverSeen`."""
    for kind in (Accepted, Unknown):
        for answer in answers:
            if isinstance(answer, kind):
                return answer
    return NeverSeen()


def open_telephone(*, timeout: float = TIMEOUT_SECONDS) -> Telephone:
    """Return a `Telephone` that uses the configured providers."""
    return Telephone(open_providers(timeout=timeout), open_sms_only(timeout))


def open_sms_only(timeout: float) -> list[SmsProvider]:
    """Return Sveve if it is configured."""
    account = sveve_account()
    return [Sveve(account, timeout=timeout)] if account else []


def open_providers(*, timeout: float) -> list[Provider]:
    """Return Twilio and then Vonage, each if it is configured."""
    home = addresses().public_url
    providers: list[Provider] = []
    if twilio_settings().twilio_account_sid:
        providers.append(Twilio(twilio_settings(), home, timeout=timeout))
    if account := vonage_account():
        providers.append(Vonage(account, home, timeout=timeout))
    return providers
