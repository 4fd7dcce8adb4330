"""The priority of a request when the services are overloaded."""

from __future__ import annotations

from random import randint

from starlette.requests import ClientDisconnect, Request

from gateway.platform.limits.admission import RELEASE
from gateway.platform.manifests import is_urgent
from gateway.platform.refusals import Overloaded
from gateway.platform.session.csrf import SAFE_METHODS
from gateway.platform.session.recognise import is_background
from gateway.platform.state import gateway_of

RETRY_SECONDS = (3, 8)
"""The range of `Retry-After`, so that refused clients do not all return at once."""


async def admit(request: Request) -> None:
    """Wait until the request may call the services.

    Raises Overloaded, or ClientDisconnect if the client has left meanwhile.
    """
    admission, is_read = gateway_of(request).admission, request.method in SAFE_METHODS
    background = is_background(request)
    if not (is_read or background) or is_urgent(request.scope["path"]):
        return
    release = admission.try_admit()
    must_wait = release is None
    if must_wait and is_read:
        await request.body()  # or the check for a disconnection would consume its empty body
    release = release or admission.try_admit() or await admission.wait(background=background)
    if release is None:
        raise Overloaded(retry_after=randint(*RETRY_SECONDS))  # noqa: S311 - not a secret
    if not is_read:
        release()
        return
    request.scope[RELEASE] = release
    if must_wait and await request.is_disconnected():
        raise ClientDisconnect
