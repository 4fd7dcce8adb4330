"""The reporter's own page: whoever has its address sees how far the report has come."""

from __future__ import annotations

import asyncio
import hmac
from datetime import datetime
from typing import Literal

from gateway.emergency.keyed import keyed
from gateway.emergency.spool import Spool, instant_of
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import CallFailed, RemoteRefusal, Services
from services.chassis.messages import Message
from services.notify.contract.operations.reporting import FollowReport
from services.notify.contract.references import is_reference

ReceiptState = Literal["received", "unsure", "taken", "closed"]
LONGEST_WAIT = 1.0
SECRET_DIGITS = 32


class Receipt(Message):
    """What a reporter may know; never who took it."""

    reference: str
    reported_at: datetime | None
    """None when neither this gateway nor notify can say now."""
    acknowledged_at: datetime | None
    resolved_at: datetime | None = None
    up_to_date: bool
    """False while notify does not answer."""
    photos_refused: int = 0
    """How many of the reporter's photos could not be used."""

    @property
    def state(self) -> ReceiptState:
        """The furthest it is known to have come; `unsure` when only this gateway can be asked."""
        if self.resolved_at:
            return "closed"
        if self.acknowledged_at:
            return "taken"
        return "received" if self.up_to_date else "unsure"

    @property
    def news(self) -> str:
        """Another one when a page that shows this has more to tell."""
        return f"{self.state}{self.photos_refused or ''}"


def secret_of(reference: str) -> str:
    """What the reporter's address ends with; nobody can work it out from the reference."""
    return keyed("emergency-receipt", reference, SECRET_DIGITS)


def ensure_own(reference: str, secret: str) -> None:
    """Refuses PageNotFound unless the secret is the report's."""
    is_right = hmac.compare_digest(secret.encode(), secret_of(reference).encode())
    if not (is_reference(reference) and is_right):
        raise PageNotFound


async def read_receipt(spool: Spool, services: Services, reference: str, secret: str) -> Receipt:
    """What notify says, and with it away what lies here. Refuses PageNotFound."""
    ensure_own(reference, secret)
    report = spool.report(reference)
    here = Receipt(
        reference=reference,
        reported_at=report.reported_at if report else None,
        acknowledged_at=instant_of(spool.marked(reference, "acked")),
        up_to_date=False,
    )
    try:
        async with asyncio.timeout(LONGEST_WAIT):
            told = await services.call(FollowReport(reference=reference), trace=reference)
    except RemoteRefusal:  # it has not heard of it yet
        return here.model_copy(update={"up_to_date": True})
    except (CallFailed, TimeoutError):
        return here
    return Receipt(
        reference=reference,
        reported_at=told.reported_at,
        acknowledged_at=told.acknowledged_at or here.acknowledged_at,
        resolved_at=told.resolved_at,
        up_to_date=True,
        photos_refused=told.photos_refused,
    )
