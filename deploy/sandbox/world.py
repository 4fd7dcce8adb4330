"""The sandbox's shared state, created once per process."""

from collections import deque
from datetime import datetime
from typing import Annotated, Any

from fastapi import Depends, Request

from . import clock
from .accounts import TelephoneAccounts
from .agenda import Agenda
from .callbacks import Callbacks
from .exchange import Exchange
from .faults import Fault, Faults, Target
from .journal import Journal
from .ledger import Ledger
from .message import Call, Carrier
from .metrics import Metrics
from .oidc_people import People
from .oidc_tokens import Tokens
from .portal_mailbox import PortalMailbox
from .settings import Settings
from .sveve_callbacks import SveveCallbacks
from .texting import Texting
from .vonage_callbacks import VonageCallbacks

MAX_WEBHOOKS = 500


class World:
    """Holds the sandbox's components. Call `open` and `close` in the same event loop."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.metrics = Metrics()
        self.faults = Faults()
        self.accounts = TelephoneAccounts()
        self.heartbeats = 0
        self.last_heartbeat: datetime | None = None
        self.webhooks: deque[dict[str, Any]] = deque(maxlen=MAX_WEBHOOKS)
        self.people = People()
        self.tokens = Tokens()
        self.ansattporten_tokens = Tokens(key=self.tokens.key)
        self.agenda = Agenda()
        self.ledger = Ledger(Journal(settings.folder) if settings.folder else None)
        self.portal_mailbox = PortalMailbox()
        second = settings.vonage.signature_secret if settings.vonage else ""
        self.callbacks: dict[Carrier, Callbacks] = {
            "twilio": Callbacks(settings.auth_token, self.metrics),
            "sveve": SveveCallbacks("", self.metrics),
            "vonage": VonageCallbacks(second, self.metrics),
        }
        self.exchange = Exchange(
            self.ledger,
            self.callbacks,
            settings.account_sid,
            lambda number: self.fault_for("call", number),
        )
        self.texting = Texting(settings, self.ledger, self.agenda, self.callbacks)

    def open(self) -> None:
        for each in self.callbacks.values():
            each.open()
        self.agenda.open()
        self.texting.resume()
        for message in self.ledger.newest():
            if isinstance(message, Call) and not message.over:
                self.ledger.change(message, status="failed", ended_at=clock.now(), listening=None)

    async def close(self) -> None:
        await self.exchange.close()
        await self.agenda.close()
        for each in self.callbacks.values():
            await each.close()
        self.ledger.close()

    def fault_for(self, target: Target, to: str | None = None) -> Fault | None:
        """Return the fault that applies to this message, if any, and count it in the metrics."""
        fault = self.faults.take(target, to)
        if fault is not None:
            self.metrics.faults.labels(target, fault.mode).inc()
        return fault


async def _world_of(request: Request) -> World:
    world: World = request.app.state.world
    return world


TheWorld = Annotated[World, Depends(_world_of)]
"""The FastAPI dependency that gives a route the sandbox's shared state."""
