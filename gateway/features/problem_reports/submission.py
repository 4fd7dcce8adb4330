"""Access to a problem report by the secret in its URL, without a login."""

from __future__ import annotations

import hmac

from fastapi import Request

from gateway.emergency.hashing import keyed_hash
from gateway.emergency.sources import source_of
from gateway.features.incidents.photos import PhotoTarget, upload_photo
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller
from services.notify.contract.operations.issues import FollowIssue
from services.notify.contract.types.issues import IssueProgress

SECRET_DIGITS = 32


def secret_of(reference: str) -> str:
    """Return the secret of a report's URL. It cannot be derived without the gateway's key."""
    return keyed_hash("issue", reference, SECRET_DIGITS)


async def follow_own(caller: Caller, reference: str, secret: str) -> IssueProgress:
    """Return a problem report's status. Raises PageNotFound if the secret is wrong."""
    if not hmac.compare_digest(secret.encode(), secret_of(reference).encode()):
        raise PageNotFound
    return await caller.call(FollowIssue(reference=reference))


async def add_picture(request: Request, caller: Caller, issue: IssueProgress) -> None:
    """Upload the form's `photo` to a problem report. Raises the errors of `upload_photo`.

    The upload is always anonymous, because the picture belongs to no firm.
    """
    pictured = PhotoTarget(issue.reference, issue.utility, source_of(caller.address))
    await upload_photo(request, caller.signed_out(), pictured)
