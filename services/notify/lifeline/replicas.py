"""Coordination with the lifelines of other gateways, through files that the gateway maintains.

It only ever delays a call by a bounded time. Without the files, the lifeline acts alone.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from threading import Lock
from typing import Literal

from services.chassis import clock
from services.chassis.disk import replace_file
from services.chassis.logging import logger
from services.notify.contract.types.lifelines import (
    CONTACTS,
    STANDBY,
    Contact,
    Contacts,
    Standby,
    recent,
)
from services.notify.delivery.rules.call_limits import RATE_WINDOW
from services.notify.lifeline.policy import PAUSE_BETWEEN_TRIES, standby_delay

log = logger(__name__)


@dataclass(frozen=True)
class Others:
    """The other lifelines at one instant."""

    now: datetime
    delay: timedelta = timedelta(0)
    """How long a due report is left to them."""
    contacts: tuple[Contact, ...] = ()

    def calls(self, phone: str) -> list[datetime]:
        """Return the times of their calls that count towards the phone's limit.

        A standby counts them for longer, so that the first lifeline gets a freed slot first.
        """
        window = RATE_WINDOW + (self.delay + PAUSE_BETWEEN_TRIES if self.delay else timedelta(0))
        return [each.at for each in self._of("call", phone) if self.now - each.at < window]

    def text_count(self, phone: str) -> int:
        """Return how many of their SMS count towards the phone's limit."""
        return sum(self.now - each.at < RATE_WINDOW for each in self._of("sms", phone))

    def texted(self, phone: str) -> set[str]:
        """Return the references about which they have recently sent the phone an SMS."""
        return {each.reference for each in self._of("sms", phone)}

    def _of(self, kind: str, phone: str) -> list[Contact]:
        return [each for each in self.contacts if (each.kind, each.phone) == (kind, phone)]


class Replicas:
    """Reads the gateway's `Standby` file, and publishes this lifeline's calls and SMS."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._lock = Lock()
        self._published: list[Contact] = []

    @property
    def exist(self) -> bool:
        """Whether this lifeline's gateway replicates its spool."""
        return (self._folder / STANDBY).exists()

    def others(self, now: datetime) -> Others:
        """Return the state of the other lifelines; none if the file is missing or unreadable."""
        try:
            standby = Standby.model_validate_json((self._folder / STANDBY).read_bytes())
        except OSError, ValueError:
            return Others(now)
        return Others(now, standby_delay(standby, now), tuple(recent(standby.contacts, now)))

    def publish(self, kind: Literal["call", "sms"], phone: str, reference: str) -> None:
        """Share an accepted call or SMS. Failed attempts must not limit a lifeline that works."""
        if not self.exist:
            return
        with self._lock:
            now = clock.now()
            contact = Contact(kind=kind, phone=phone, reference=reference, at=now)
            self._published = [*recent(self._published, now), contact]
            try:
                content = Contacts(items=self._published).model_dump_json()
                replace_file(self._folder / CONTACTS, content)
            except OSError as problem:
                log.error("contacts_not_published", problem=type(problem).__name__)
