"""HTTP requests to a WMS, behind the guard against request forgery."""

from __future__ import annotations

import socket
import ssl
from base64 import b64encode
from functools import lru_cache
from http import HTTPStatus

import aiohttp
from aiohttp.abc import ResolveResult
from anyio import to_thread

from gateway.features.map_layers.wms import protocol
from gateway.features.map_layers.wms.protocol import Connection, WmsFailed
from gateway.settings import InternalTargets
from services.cases.contract.types.map_layers import Bounds
from services.chassis import outbound

TIMEOUT_SECONDS = 10.0
"""For a whole request, so that a server cannot drip bytes for ever."""
MAX_RESPONSE_BYTES = 8 * 1024 * 1024
_TRIAL_BOUNDS = (10.75, 59.91, 10.752, 59.911)
"""Any small extent will do: a server draws an empty picture where it has no data."""


class PublicResolver(aiohttp.ThreadedResolver):
    """Resolves only names whose addresses are all public. The connection uses these addresses."""

    async def resolve(
        self, host: str, port: int = 0, family: socket.AddressFamily = socket.AF_INET
    ) -> list[ResolveResult]:
        """Return a host's addresses. Raises WmsFailed, OSError."""
        found = await super().resolve(host, port, family)
        if not all(outbound.is_public(each["host"]) for each in found):
            raise WmsFailed("wms_not_public")
        return found


async def connect(wanted: Connection, internal: InternalTargets) -> Connection:
    """Negotiate with a WMS and try to get a picture. Raises WmsFailed."""
    _check(wanted.url, internal)
    capabilities = await _get(protocol.capabilities_url(wanted.url), wanted, internal)
    connection = protocol.negotiated(wanted, capabilities)
    await get_picture(connection, internal, _TRIAL_BOUNDS, (256, 256))
    return connection


async def get_picture(
    connection: Connection, internal: InternalTargets, bounds: Bounds, size: tuple[int, int]
) -> bytes:
    """Return a PNG of the given width and height. Raises WmsFailed."""
    if connection.system not in protocol.UTM:
        return await _get_map(connection, internal, bounds, size)
    from gateway.features.map_layers.wms.reprojection import Reprojection  # loads Pillow and PROJ

    plan = Reprojection(connection.system, bounds, size)
    served = await _get_map(connection, internal, plan.bounds, plan.size)
    return await to_thread.run_sync(plan.apply, served)


async def _get_map(
    connection: Connection, internal: InternalTargets, bounds: Bounds, size: tuple[int, int]
) -> bytes:
    body = await _get(protocol.map_url(connection, bounds, *size), connection, internal)
    protocol.ensure_picture(body)
    return body


def _check(url: str, internal: InternalTargets) -> bool:
    """Return whether the address is allow-listed. Raises WmsFailed if it cannot be used."""
    try:
        return outbound.check(url, internal.utility).origin in internal.utility
    except outbound.TargetRefused as refused:
        codes = {"webhook_url_invalid": "wms_url", "webhook_url_credentials": "wms_url"}
        raise WmsFailed(codes.get(refused.code, "wms_not_public")) from None


async def _get(url: str, connection: Connection, internal: InternalTargets) -> bytes:
    is_listed = _check(url, internal)
    headers = {"User-Agent": "Entreprenorportalen", "Accept-Encoding": "identity"}
    if connection.username:
        credentials = b64encode(f"{connection.username}:{connection.password}".encode()).decode()
        headers["Authorization"] = f"Basic {credentials}"
    connector = aiohttp.TCPConnector(
        resolver=aiohttp.ThreadedResolver() if is_listed else PublicResolver(),
        ssl=_tls_context(internal.ca if is_listed else ""),
    )
    timeout = aiohttp.ClientTimeout(total=TIMEOUT_SECONDS)
    try:
        async with (
            aiohttp.ClientSession(connector=connector, timeout=timeout) as session,
            session.get(url, headers=headers, allow_redirects=False, auto_decompress=False) as got,
        ):
            return await _body_of(got)
    except TimeoutError:
        raise WmsFailed("wms_timeout") from None
    except aiohttp.ClientSSLError:
        raise WmsFailed("wms_tls") from None
    except aiohttp.ClientError, OSError, UnicodeError:
        raise WmsFailed("wms_unreachable") from None


async def _body_of(response: aiohttp.ClientResponse) -> bytes:
    if response.status in (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN):
        raise WmsFailed("wms_credentials", "username")
    body = bytearray()
    async for chunk in response.content.iter_any():
        body += chunk
        if len(body) > MAX_RESPONSE_BYTES:
            raise WmsFailed("wms_too_large")
    if response.status != HTTPStatus.OK and b"ServiceExceptionReport" not in body:
        raise WmsFailed("wms_status", status=str(response.status))
    return bytes(body)


@lru_cache(maxsize=2)
def _tls_context(private_ca: str) -> ssl.SSLContext:
    context = ssl.create_default_context()
    if private_ca:
        context.load_verify_locations(cadata=private_ca.replace("\\n", "\n"))
    return context
