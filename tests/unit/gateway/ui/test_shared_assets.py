"""During a rolling upgrade, every gateway serves the assets of both releases."""

from __future__ import annotations

import pytest

from gateway.ui import assets
from gateway.ui.assets import PREFIX, Assets
from gateway.ui.shared_assets import SharedAssets
from tests.unit.gateway.bus import Bus

FONT = bytes(range(256))
OLD = {"portal.css": b"old", "inter.woff2": FONT}
NEW = {"portal.css": b"new", "inter.woff2": FONT, "added.woff2": FONT[::-1]}


def connected(*releases: Assets) -> None:
    """Start a gateway for each index, one after the other."""
    running: list[Bus] = []
    for index in releases:
        bus = Bus()
        SharedAssets(lambda index=index: index, bus)  # type: ignore[misc]  # binds the loop variable
        bus.others = list(running)
        for other in running:
            other.others.append(bus)
        running.append(bus)
        bus.connect()


def served(by: Assets, page_from: Assets, name: str) -> tuple[bytes, str] | None:
    found = by.find(page_from.url(name).removeprefix(PREFIX))
    return (found.body, found.media_type) if found else None


def test_old_and_new_gateways_serve_each_others_assets() -> None:
    old, new = Assets(OLD), Assets(NEW)
    connected(old, new)
    assert served(old, new, "portal.css") == (b"new", "text/css")
    assert served(new, old, "portal.css") == (b"old", "text/css")
    assert served(old, new, "added.woff2") == served(new, new, "added.woff2")
    assert served(old, old, "portal.css") == (b"old", "text/css"), "its own pages are unchanged"


def test_only_the_latest_assets_of_other_releases_are_retained(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(assets, "MAX_FOREIGN", 1)
    old, new = Assets(OLD), Assets(NEW)
    connected(old, new)
    assert served(old, new, "portal.css") is None
    assert served(old, new, "added.woff2") is not None
