"""Control of eventlet's DNS cache, which honours the name server's TTL."""

from __future__ import annotations

from contextlib import suppress

from dns.exception import DNSException
from eventlet.support import greendns


def clear_dns_cache() -> None:
    """Clear the DNS cache.

    A replaced broker has a new address, and container networks let the old one be cached for ten
    minutes.
    """
    with suppress(DNSException):  # no name server configured, so nothing is cached
        greendns.resolver.clear()
