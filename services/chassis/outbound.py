"""Which URLs a webhook or a WMS may have: the guard against request forgery (SSRF)."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv6Address, ip_address, ip_network
from urllib.parse import urlsplit

DEFAULT_PORTS = {"https": 443, "http": 80}
_VISIBLE_ASCII = re.compile(r"[!-\[\]-~]+")
_LABEL = re.compile(r"[a-z0-9_-]{1,63}")
_GLOBAL_UNICAST = ip_network("2000::/3")
_NAT64 = ip_network("64:ff9b::/96")
_SPECIAL = tuple(
    map(ip_network, ("192.0.0.0/24", "192.88.99.0/24", "2001::/23", "2002::/16", "3fff::/20"))
)
"""Protocol assignments and tunnels, which some versions of Python count as global."""


class TargetRefused(ValueError):
    """A URL cannot be a webhook's target. `code` is the field error that names the cause."""

    def __init__(self, code: str) -> None:
        super().__init__(code)
        self.code = code


@dataclass(frozen=True)
class Target:
    """The parts of a webhook's URL. `path` includes the query."""

    scheme: str
    host: str
    port: int
    path: str

    @property
    def authority(self) -> str:
        """The value of the Host header."""
        host = f"[{self.host}]" if ":" in self.host else self.host
        return host if self.port == DEFAULT_PORTS[self.scheme] else f"{host}:{self.port}"

    @property
    def origin(self) -> str:
        """Scheme, host and port, in the form that the allow-list is compared in."""
        return f"{self.scheme}://{self.authority}"


def parse(url: str) -> Target:
    """Split an HTTP or HTTPS URL. Raises TargetRefused."""
    try:
        parts = urlsplit(url)
        host, port = parts.hostname or "", parts.port
    except ValueError:
        raise TargetRefused("webhook_url_invalid") from None
    is_host = all(map(_LABEL.fullmatch, host.split("."))) or _as_address(host) is not None
    is_plain = _VISIBLE_ASCII.fullmatch(url) and not parts.fragment and "%" not in host
    if parts.scheme not in DEFAULT_PORTS or not is_host or not is_plain or port == 0:
        raise TargetRefused("webhook_url_invalid")
    if "@" in parts.netloc:
        raise TargetRefused("webhook_url_credentials")
    path = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    return Target(parts.scheme, host, port or DEFAULT_PORTS[parts.scheme], path)


def check(url: str, allowed: Collection[str]) -> Target:
    """Return the target if it is allow-listed or may be public. Raises TargetRefused.

    A name is not resolved here: what it points to can change, so each delivery checks that.
    """
    target = parse(url)
    if target.origin in allowed:
        return target
    if (target.scheme, target.port) != ("https", DEFAULT_PORTS["https"]):
        raise TargetRefused("webhook_url_not_https")
    if _as_address(target.host) is not None:
        may_be_public = is_public(target.host)
    else:
        ending = target.host.rpartition(".")[2]
        may_be_public = ending not in {target.host, "localhost"} and ending[0].isalpha()
    if not may_be_public:
        raise TargetRefused("webhook_url_not_public")
    return target


def is_public(written: str) -> bool:
    """Return whether an IP address is a unicast address on the public internet."""
    address = _as_address(written)
    if address is None:
        return False
    if isinstance(address, IPv6Address):
        if address in _NAT64:
            return is_public(str(IPv4Address(address.packed[-4:])))
        if address not in _GLOBAL_UNICAST:
            return False
    is_special = any(address in network for network in _SPECIAL)
    return address.is_global and not address.is_multicast and not is_special


def normalise_origin(written: str) -> str:
    """Return an entry of the allow-list as `Target.origin` gives it. Raises ValueError."""
    target = parse(written)
    if target.path != "/":
        raise ValueError("an origin is a scheme, a host and a port, without a path")
    return target.origin


def _as_address(host: str) -> IPv4Address | IPv6Address | None:
    try:
        return ip_address(host)
    except ValueError:
        return None
