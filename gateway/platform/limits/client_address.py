"""Where a request comes from, as limits count it."""

from __future__ import annotations

from ipaddress import IPv6Address, IPv6Network, ip_address

from starlette.requests import Request

_IPV6_PREFIX = 64
"""What a provider gives one customer at least (RFC 6177): its 2^64 addresses are one caller."""


def client_network(request: Request) -> str:
    """The caller's IPv4 address, or the /64 network of an IPv6 one.

    Behind a trusted proxy the server has already put the address the proxy states in its place.
    """
    return network_of(request.client.host if request.client else "")


def network_of(address: str) -> str:
    """Empty for what is no address (a socket file, a test without a connection)."""
    try:
        known = ip_address(address)
    except ValueError:
        return ""
    if not isinstance(known, IPv6Address):
        return str(known)
    if known.ipv4_mapped is not None:
        return str(known.ipv4_mapped)
    return str(IPv6Network((int(known), _IPV6_PREFIX), strict=False))
