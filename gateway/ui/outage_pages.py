"""Static error pages with the duty number, which the proxy serves while the gateway is down."""

from __future__ import annotations

from itertools import product
from pathlib import Path
from typing import get_args
from urllib.parse import urlsplit

from gateway.platform.portal_addresses import PortalAddresses
from gateway.platform.texts import texts
from gateway.settings import Portal
from gateway.ui.rendering import render
from services.chassis.disk import write_atomically
from services.chassis.i18n import LANGUAGES
from services.chassis.logging import logger
from services.identity.contract.types.utilities import Utilities

log = logger(__name__)


def write_outage_pages(folder: Path, portals: PortalAddresses, utilities: Utilities) -> None:
    """Write `HOST.html` for each portal's host; deploy/proxy/Caddyfile has the same path."""
    for view, portal in product(utilities.items, get_args(Portal)):
        url = urlsplit(portals.url_of(portal, view.utility))
        if portals.place_of(url.netloc) != (portal, view.utility):
            continue  # it shares the host of the installation's main utility
        values = {"utility": view, "languages": LANGUAGES, "text": texts().text}
        page = render("shared/outage.html", "nb", values)
        try:
            folder.mkdir(exist_ok=True)
            write_atomically(folder / f"{url.hostname}.html", page)
        except OSError as problem:
            log.warning("outage_page_not_written", problem=type(problem).__name__)
