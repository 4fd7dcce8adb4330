"""The receipt of an emergency report: its progress, shown to anyone with the secret URL."""

from __future__ import annotations

import asyncio
import hmac
from datetime import datetime
from typing import Literal

from gateway.emergency.hashing import keyed_hash
from gateway.emergency.spool import Spool, instant_of
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import CallFailed, RemoteRefusal, Services
from services.chassis.messages import Message
from services.notify.contract.operations.reporting import FollowReport
from services.notify.contract.references import is_reference

ReceiptState = Literal["received", "unsure", "taken", "closed"]
MAX_WAIT = 1.0
SECRET_DIGITS = 32
_NO_CREW = ("reported", "acknowledged", "resolved")
_NOT_SHOWN = ("false_report", "other", "unknown")


class Receipt(Message):
    """The status of a report as shown to the reporter. It never names who took the incident."""

    reference: str
    reported_at: datetime | None
    """Time of the report; None if it is not in this gateway's spool and notify is unavailable."""
    acknowledged_at: datetime | None
    resolved_at: datetime | None = None
    up_to_date: bool
    """False while notify is unavailable."""
    work_state: str | None = None
    """What the crew is doing, between the acknowledgement and the closing."""
    water_left_off: bool = False
    """Whether the water is still off after the closing."""
    cause: str | None = None
    """The cause that a closed incident was found to have."""
    photos_refused: int = 0
    """Number of the reporter's photos that were rejected."""

    @property
    def state(self) -> ReceiptState:
        """The report's latest known state; `unsure` if unacknowledged while notify is
        unavailable.
        """
        if self.resolved_at:
            return "closed"
        if self.acknowledged_at:
            return "taken"
        return "received" if self.up_to_date else "unsure"

    @property
    def news(self) -> str:
        """A version string that changes whenever the receipt page needs to be refreshed."""
        return f"{self.work_state or self.state}{self.photos_refused or ''}"


def secret_of(reference: str) -> str:
    """Return the secret in a receipt's URL. It cannot be derived without the gateway's key."""
    return keyed_hash("emergency-receipt", reference, SECRET_DIGITS)


def check_receipt_secret(reference: str, secret: str) -> None:
    """Raise PageNotFound unless the secret belongs to the report."""
    is_right = hmac.compare_digest(secret.encode(), secret_of(reference).encode())
    if not (is_reference(reference) and is_right):
        raise PageNotFound


async def read_receipt(spool: Spool, services: Services, reference: str, secret: str) -> Receipt:
    """Return the receipt from notify, or from the spool if notify is down. Raises PageNotFound."""
    check_receipt_secret(reference, secret)
    report = spool.report(reference)
    here = Receipt(
        reference=reference,
        reported_at=report.reported_at if report else None,
        acknowledged_at=instant_of(spool.marked(reference, "acked")),
        up_to_date=False,
    )
    try:
        async with asyncio.timeout(MAX_WAIT):
            progress = await services.call(FollowReport(reference=reference), trace=reference)
    except RemoteRefusal:  # notify has not received the report yet
        return here.model_copy(update={"up_to_date": True})
    except CallFailed, TimeoutError:
        return here
    return Receipt(
        reference=reference,
        reported_at=progress.reported_at,
        acknowledged_at=progress.acknowledged_at or here.acknowledged_at,
        resolved_at=progress.resolved_at,
        up_to_date=True,
        work_state=None if progress.work_state in _NO_CREW else progress.work_state,
        water_left_off=progress.water_left_off,
        cause=None if progress.cause in _NOT_SHOWN else progress.cause,
        photos_refused=progress.photos_refused,
    )
