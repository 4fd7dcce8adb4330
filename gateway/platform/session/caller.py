"""The `Caller` passed to handlers: user, portal, language and access to the services."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field, replace

from pydantic import BaseModel

from gateway.platform.rpc import RemoteRefusal, Services
from gateway.platform.session.csrf import csrf_token
from gateway.settings import Portal
from services.chassis import clock
from services.chassis.i18n import Language
from services.chassis.messages import Actor, Request, RoleMissing
from services.identity.contract.operations.origin import Caller as Origin
from services.identity.contract.types.login import CheckedSession

RETRY_SECONDS = 2.0
_FIRST_PAUSE, _LONGEST_PAUSE = 0.05, 0.4


@dataclass(frozen=True)
class Caller:
    """The context of one request. `session` is None for an anonymous client."""

    services: Services = field(repr=False)
    portal: Portal
    default_utility: str
    language: Language
    trace: str
    key: str
    """The request's Idempotency-Key, generated if the client sent none."""
    address: str
    device: str
    secret: str = field(default="", repr=False)
    known_as: str = field(default="", repr=False)
    """The device identifier that this browser received at an earlier login."""
    by_cookie: bool = False
    session: CheckedSession | None = field(default=None, repr=False)

    @property
    def actor(self) -> Actor:
        """The authenticated user; an anonymous actor if there is no session."""
        return self.session.actor if self.session else Actor(language=self.language)

    @property
    def utility(self) -> str:
        """The code of the current utility: the session's, otherwise the portal's default."""
        return self.actor.utility or self.default_utility

    @property
    def whose(self) -> str:
        """The user, firm and utility that a page is for, and that own what a device stores.

        The host's own utility is left out, as it is in what devices have stored.
        """
        elsewhere = [] if self.utility == self.default_utility else [self.utility]
        return ".".join([self.actor.user_id, self.actor.firm_id, *elsewhere])

    @property
    def idle_seconds(self) -> int:
        """The seconds until the session's idle timeout; 0 without a session."""
        if self.session is None:
            return 0
        return max(0, int((self.session.idle_until - clock.now()).total_seconds()))

    @property
    def csrf(self) -> str:
        """The CSRF token for this session's forms; empty without a session."""
        return csrf_token(self.secret) if self.session else ""

    @property
    def origin(self) -> Origin:
        """The client's address and device, for rate limits and the list of sessions."""
        return Origin(address=self.address, device=self.device, known_as=self.known_as)

    def signed_out(self) -> Caller:
        """Return a copy of the caller without a session."""
        return replace(self, secret="", by_cookie=False, session=None)

    def may_send[Reply: BaseModel](self, request: Request[Reply]) -> bool:
        """Return whether the caller has a role for the request. The service checks it anew."""
        try:
            request.access.ensure(self.actor)
        except RoleMissing:
            return False
        return True

    async def call[Reply: BaseModel](self, request: Request[Reply], *, step: str = "") -> Reply:
        """Call a service as this caller. Raises RemoteRefusal, ServiceUnavailable, CallTimedOut.

        `step` is appended to the idempotency key, to distinguish two calls of one operation.
        """
        return await self.services.call(
            request,
            token=self.session.token if self.session else "",
            key=f"{self.key}.{step}" if step else self.key,
            trace=self.trace,
        )

    async def call_with_retry[Reply: BaseModel](
        self, request: Request[Reply], *codes: str
    ) -> Reply:
        """Call a service, retrying for up to two seconds while it refuses with one of `codes`.

        This covers the delay before one service has consumed another's event. Such a refusal
        changes nothing and leaves the idempotency key unused.
        """
        until = clock.monotonic() + RETRY_SECONDS
        pause = _FIRST_PAUSE
        while True:
            try:
                return await self.call(request)
            except RemoteRefusal as refusal:
                if refusal.code not in codes or clock.monotonic() + pause > until:
                    raise
            await asyncio.sleep(pause)
            pause = min(pause * 2, _LONGEST_PAUSE)
