"""Fault injection for the simulated services.

A fault applies to one target. It affects every message, the next `count` messages, or only those to
one recipient, and it expires after `seconds`.
"""

import asyncio
import time
from dataclasses import dataclass, field
from typing import Any, Literal

Target = Literal["sms", "call", "vonage", "registry", "addresses", "smtp", "oidc"]
Mode = Literal[
    "429",
    "500",
    "hang",
    "accept-then-drop",
    "answer-lost",
    "late-callback",
    "duplicate-callback",
    "undelivered",
    "no-answer",
    "busy",
    "failed",
    "wrong-nonce",
    "wrong-aud",
    "wrong-issuer",
    "wrong-key",
    "unknown-kid",
    "expired",
    "alg-none",
]

_ANY: frozenset[Mode] = frozenset({"429", "500", "hang"})
_SENDING: frozenset[Mode] = _ANY | {"accept-then-drop", "answer-lost"}
_CALLBACK_MODES: frozenset[Mode] = frozenset({"late-callback", "duplicate-callback"})
_FORGED: frozenset[Mode] = frozenset(
    {
        "wrong-nonce",
        "wrong-aud",
        "wrong-issuer",
        "wrong-key",
        "unknown-kid",
        "expired",
        "alg-none",
    }
)

MODES: dict[Target, frozenset[Mode]] = {
    "sms": _SENDING | _CALLBACK_MODES | {"undelivered", "failed"},
    "call": _SENDING | _CALLBACK_MODES | {"no-answer", "busy", "failed"},
    "vonage": _SENDING | _CALLBACK_MODES | {"undelivered", "no-answer", "busy", "failed"},
    "registry": _ANY,
    "addresses": _ANY,
    "smtp": _ANY | {"accept-then-drop", "undelivered", "failed"},
    "oidc": _ANY | _FORGED,
}
LIFETIME = 600.0
"""The maximum lifetime of a fault, in seconds."""
MAX_HOLD_SECONDS = 30.0
"""The maximum time that a `hang` fault holds a request, in seconds."""
DEFAULT_DELAY = 20.0
"""The default delay of a late callback, in seconds. An emergency is resent after 15 seconds."""
MAX_DELAY = 120.0


@dataclass(slots=True, kw_only=True)
class Fault:
    """An injected fault. `until` is its expiry time on the monotonic clock."""

    target: Target
    mode: Mode
    until: float
    remaining: int | None = None
    delay: float = DEFAULT_DELAY
    to: str | None = None
    code: int | None = None
    """The vendor's error code in the status callback, for ``undelivered`` and ``failed``."""
    lifted: asyncio.Event = field(default_factory=asyncio.Event)

    @property
    def seconds_left(self) -> float:
        return max(0.0, self.until - time.monotonic())

    async def hold(self) -> None:
        """Block the request until the fault ends, for at most `MAX_HOLD_SECONDS`."""
        try:
            async with asyncio.timeout(min(MAX_HOLD_SECONDS, self.seconds_left)):
                await self.lifted.wait()
        except TimeoutError:
            return

    def view(self) -> dict[str, Any]:
        return {
            "target": self.target,
            "mode": self.mode,
            "count": self.remaining,
            "seconds_left": round(self.seconds_left, 1),
            "to": self.to,
        }


class Faults:
    """The active faults, at most one per target."""

    def __init__(self) -> None:
        self._set: dict[Target, Fault] = {}

    def set(
        self,
        target: Target,
        mode: Mode,
        *,
        count: int | None = None,
        seconds: float | None = None,
        to: str | None = None,
        code: int | None = None,
    ) -> Fault:
        """Inject a fault, replacing the target's previous one.

        In `late-callback` mode, `seconds` is also the delay of each callback.
        """
        self.lift(target)
        fault = Fault(
            target=target,
            mode=mode,
            until=time.monotonic() + min(LIFETIME, LIFETIME if seconds is None else seconds),
            remaining=count,
            delay=DEFAULT_DELAY if seconds is None else min(MAX_DELAY, seconds),
            to=to,
            code=code,
        )
        self._set[target] = fault
        return fault

    def lift(self, target: Target) -> None:
        """Clear the target's fault and release any requests that it is holding."""
        fault = self._set.pop(target, None)
        if fault is not None:
            fault.lifted.set()

    def take(self, target: Target, to: str | None = None) -> Fault | None:
        """Return the fault that applies to this message, if any, and decrement its count."""
        fault = self._current(target)
        if fault is None or (fault.to is not None and fault.to != to):
            return None
        if fault.remaining is not None:
            fault.remaining -= 1
            if fault.remaining <= 0:
                del self._set[target]
        return fault

    def active(self) -> list[Fault]:
        return [fault for target in MODES if (fault := self._current(target)) is not None]

    def _current(self, target: Target) -> Fault | None:
        fault = self._set.get(target)
        if fault is not None and not fault.seconds_left:
            self.lift(target)
            return None
        return fault
