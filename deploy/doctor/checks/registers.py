"""Enhetsregisteret and Kartverket's address API, each with one look-up by the portal's client."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from typing import Any
from urllib.parse import urlsplit

import requests

from deploy.doctor.check import TIMEOUT_SECONDS, Problem
from gateway.platform.addresses.kartverket import Kartverket
from gateway.platform.addresses.models import AddressQuery
from gateway.settings import GatewaySettings
from services.identity.settings import identity_settings
from services.identity.store import enhetsregisteret

_FAILURES = (requests.RequestException, ValueError, LookupError, TypeError)
_OLD_ADDRESS_HOST = "ws.geonorge.no"


def check_firm_register() -> Iterator[Problem]:
    """Check Enhetsregisteret by looking up a firm that it lists.

    The firm must exist, because a wrong URL and an unknown firm both return 404.
    """
    url = identity_settings().registry_url
    try:
        orgnr = _get(f"{url}/enheter", size=1)["_embedded"]["enheter"][0]["organisasjonsnummer"]
    except _FAILURES as error:
        yield Problem("no_answer", {"url": url, "reason": _reason(error)})
        return
    if not enhetsregisteret.look_up(orgnr).found:
        yield Problem("look_up_failed", {"url": url})


def check_addresses() -> Iterator[Problem]:
    """Check that Kartverket's address search responds, and does so within the portal's timeout."""
    settings = GatewaySettings()
    url = settings.addresses_url.rstrip("/")
    if urlsplit(url).hostname == _OLD_ADDRESS_HOST:
        yield Problem("old_host", level="warning")
    try:
        _get(f"{url}/sok", sok="Storgata 1")["adresser"]
    except _FAILURES as error:
        yield Problem("no_answer", {"url": url, "reason": _reason(error)})
        return
    client = Kartverket(url, settings.addresses_seconds)
    if asyncio.run(client.find(AddressQuery(q="Storgata 1"))).source == "unavailable":
        yield Problem("look_up_failed", {"url": url})


class _StatusError(ValueError):
    """A response other than 200; the message is safe to print."""


def _get(url: str, **query: str | int) -> Any:
    response = requests.get(url, query, timeout=TIMEOUT_SECONDS, allow_redirects=False)
    if response.status_code != requests.codes.ok:
        moved = f" → {response.headers['Location']}" if response.is_redirect else ""
        raise _StatusError(f"HTTP {response.status_code}{moved}")
    return response.json()


def _reason(error: Exception) -> str:
    return str(error) if isinstance(error, _StatusError) else type(error).__name__
