"""The telephone: whichever provider takes a text or a call first, the usual one when it can."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from typing import Protocol

from prometheus_client import Counter

from services.chassis import clock
from services.notify.delivery.providers.rejected_accounts import note_accepted, note_rejected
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
from services.notify.settings import addresses, twilio_settings, vonage_account

TIMEOUT_SECONDS = 6.0
"""To connect, and again to answer: two providers that hang must not outlast a delivery's lease."""
REST_SECONDS = 30.0
"""How long a provider that failed is asked after the other, so that nobody waits for it again."""
SENT = Counter(
    "telephone_requests", "What providers were asked to carry", ["provider", "kind", "outcome"]
)


class Provider(Protocol):
    """Carries texts and calls; every answer is one of our outcomes."""

    name: str

    def text(self, to: str, body: str, delivery_id: str, valid_for: int | None = None) -> Outcome:
        """Send an SMS. The provider drops it after `valid_for` seconds in its queue."""

    def ring(self, to: str, words: str, reference: str, delivery_id: str, more: int) -> Outcome:
        """Call a person about an incident; the words are said before anybody else is asked."""

    def status_of(self, provider_id: str) -> Found:
        """How a text message of that name is doing."""

    def find(self, to: str, body: str, known: Collection[str]) -> Found:
        """A text message whose name was lost."""

    def end_ringing(self, provider_id: str) -> Found:
        """End one of its calls that nobody has answered; another's it has never seen."""


class Telephone:
    """Asks its providers in turn until one takes it.

    A lost answer means that it may have arrived. Then only an emergency goes to the next provider
    as well: a phone that rings twice is better than one that does not ring.
    """

    def __init__(self, providers: Sequence[Provider]) -> None:
        self._providers = providers
        self._rests_until = dict.fromkeys((each.name for each in providers), float("-inf"))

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
        return self._ask(
            "text", urgent, attempt, lambda by: by.text(to, body, delivery_id, valid_for)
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
        """Call a person about an incident; `more` is how many further ones the call tells of.

        The call brings `words` with it, so they are heard with the gateway away.
        """
        return self._ask(
            "call", True, attempt, lambda by: by.ring(to, words, reference, delivery_id, more)
        )

    def status_of(self, provider_id: str) -> Found:
        """How a text message we know the name of is doing."""
        return _found([each.status_of(provider_id) for each in self._providers])

    def find(self, to: str, body: str, known: Collection[str]) -> Found:
        """A text message whose name was lost: these words to that number, by no name we know."""
        return _found([each.find(to, body, known) for each in self._providers])

    def end_ringing(self, provider_id: str) -> Found:
        """A phone that rings falls silent, and the call is over; one in which somebody talks goes
        on. Who rests is not asked: a phone that rings on does no harm."""
        now = clock.monotonic()
        awake = [each for each in self._providers if self._rests_until[each.name] <= now]
        return _found([each.end_ringing(provider_id) for each in awake])

    def _ask(
        self, kind: str, urgent: bool, attempt: int, request: Callable[[Provider], Outcome]
    ) -> Outcome:
        outcomes: list[Outcome] = []
        for provider in self._in_turn(attempt):
            outcome = request(provider)
            _measure(provider.name, kind, outcome)
            if isinstance(outcome, Accepted):
                return outcome
            if not isinstance(outcome, Refused):
                self._rests_until[provider.name] = clock.monotonic() + REST_SECONDS
            if isinstance(outcome, Unknown) and not urgent:
                return outcome
            outcomes.append(outcome)
        return _combined(outcomes)

    def _in_turn(self, attempt: int) -> list[Provider]:
        """The usual one first; the next one for what it took and nobody heard of again."""
        turn, now = (attempt - 1) % len(self._providers), clock.monotonic()
        turned = [*self._providers[turn:], *self._providers[:turn]]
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
    """Where one has it, that counts; where one could not say, nobody knows."""
    for kind in (Accepted, Unknown):
        for answer in answers:
            if isinstance(answer, kind):
                return answer
    return NeverSeen()


def open_telephone(*, pooled: bool, timeout: float = TIMEOUT_SECONDS) -> Telephone:
    """Return a telephone over the configured providers."""
    return Telephone(open_providers(pooled=pooled, timeout=timeout))


def open_providers(*, pooled: bool, timeout: float) -> list[Provider]:
    """Return Twilio, and then Vonage if it is configured."""
    home = addresses().public_url
    providers: list[Provider] = [Twilio(twilio_settings(), home, pooled=pooled, timeout=timeout)]
    if account := vonage_account():
        providers.append(Vonage(account, home, timeout=timeout))
    return providers
