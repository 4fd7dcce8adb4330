"""The client address under which rate limits are counted."""

from __future__ import annotations

from functools import lru_cache
from ipaddress import IPv6Address, IPv6Network, ip_address

from starlette.requests import Request

_IPV6_PREFIX = 64
"""The smallest IPv6 prefix assigned to one customer (RFC 6177), counted as one client."""


def client_network(request: Request) -> str:
    """Return the client's IPv4 address, or the /64 network of its IPv6 address.

    Behind a trusted proxy, uvicorn has already substituted the forwarded address.
    """
    return network_of(request.client.host if request.client else "")


@lru_cache(maxsize=1024)
def network_of(address: str) -> str:
    """Return an address's rate limit key; empty if it is not an IP address (Unix socket, tests)."""
    try:
        known = ip_address(address)
    except ValueError:
        return ""
    if not isinstance(known, IPv6Address):
        return str(known)
    if known.ipv4_mapped is not None:
        return str(known.ipv4_mapped)
    return str(IPv6Network((int(known), _IPV6_PREFIX), strict=False))
