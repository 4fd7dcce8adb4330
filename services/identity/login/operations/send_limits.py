"""Apply the limits on codes and links to messages that other services send."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.identity.contract.operations.send_limits import ClaimResidentMessage
from services.identity.store import sends


def claim_resident_message(request: ClaimResidentMessage, work: Work) -> Nothing:
    """Count a message per client address, per recipient and per day. Raises TooManySends."""
    sends.claim_before_password(work, request.client_address)
    if request.mobile:
        sends.claim_sms(work, request.mobile, "resident")
    if request.email:
        sends.claim_mail(work, request.email, "resident")
    return Nothing()
