"""The priority of a request when the services are overloaded."""

from __future__ import annotations

from random import randint

from starlette.requests import ClientDisconnect, Request

from gateway.platform.manifests import is_urgent
from gateway.platform.refusals import Overloaded
from gateway.platform.session.csrf import SAFE_METHODS
from gateway.platform.session.recognise import UNATTENDED
from gateway.platform.state import gateway_of

RETRY_SECONDS = (3, 8)
"""The range of `Retry-After`, so that refused clients do not all return at once."""


async def admit(request: Request) -> None:
    """Wait until the request may call the services.

    Raises Overloaded, or ClientDisconnect if the client has left meanwhile.
    """
    admission, background = gateway_of(request).services.admission, UNATTENDED in request.headers
    is_submission = request.method not in SAFE_METHODS and not background
    if is_submission or admission.try_admit() or is_urgent(request.scope["path"]):
        return
    if not await admission.wait(background=background):
        raise Overloaded(retry_after=randint(*RETRY_SECONDS))  # noqa: S311 - not a secret
    if request.method in SAFE_METHODS:
        await request.body()  # or the next line would consume its empty body
        if await request.is_disconnected():
            raise ClientDisconnect
