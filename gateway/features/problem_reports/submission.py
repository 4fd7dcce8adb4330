"""What somebody reported of the portal is theirs by the secret in its address: no login is needed
to follow it, or to add a picture.
"""

from __future__ import annotations

import hmac

from fastapi import Request

from gateway.emergency.keyed import keyed
from gateway.emergency.sources import source_of
from gateway.features.incidents.photos import Photographed, take_photo
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller
from services.notify.contract.operations.issues import FollowIssue
from services.notify.contract.types.issues import IssueProgress

SECRET_DIGITS = 32


def secret_of(reference: str) -> str:
    """What the reporter's address ends with; nobody can work it out from the reference."""
    return keyed("issue", reference, SECRET_DIGITS)


async def follow_own(caller: Caller, reference: str, secret: str) -> IssueProgress:
    """How far it has come. Refuses PageNotFound unless the secret is the report's."""
    if not hmac.compare_digest(secret.encode(), secret_of(reference).encode()):
        raise PageNotFound
    return await caller.call(FollowIssue(reference=reference))


async def add_picture(request: Request, caller: Caller, issue: IssueProgress) -> None:
    """The `photo` of the posted form, to an issue of the caller's own. Refuses as `take_photo`.

    Whoever is logged in sends it as anybody does: no firm has a place where it lies.
    """
    pictured = Photographed(issue.reference, issue.utility, source_of(caller.address))
    await take_photo(request, caller.signed_out(), pictured)
