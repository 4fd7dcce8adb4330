"""The outcomes of one attempt to submit a message to a provider."""

from __future__ import annotations

from dataclasses import dataclass, field

NOT_AN_ADDRESS = "not an address"


@dataclass(frozen=True)
class Accepted:
    """The provider accepted the message under `provider_id`.

    `status` is the provider's own term.
    """

    provider_id: str
    status: str = "queued"


@dataclass(frozen=True)
class NotTaken:
    """The provider certainly did not accept the message, so a retry is safe and may succeed."""

    problem: str
    retry_after: int = field(default=0, kw_only=True)
    """Seconds that the provider asks us to wait."""


@dataclass(frozen=True)
class AccountFault(NotTaken):
    """The provider rejected our account, not the recipient: login, permission or quota.

    `setting` is the environment variable that the operator should check.
    """

    setting: str


@dataclass(frozen=True)
class Refused:
    """The provider rejected the message permanently; a retry would fail too."""

    problem: str
    bad_address: bool = False
    """The recipient's e-mail address does not exist, so it is marked as bouncing."""


@dataclass(frozen=True)
class Unknown:
    """The provider's response was lost, so the message may have been sent."""

    problem: str


@dataclass(frozen=True)
class NeverSeen:
    """A look-up found no record of the message at the provider."""


Outcome = Accepted | NotTaken | Refused | Unknown
FAILURES = (NotTaken, Refused, Unknown)
Found = Accepted | NeverSeen | Unknown
