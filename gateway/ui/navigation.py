"""The operator portal's main menu: which entries each role gets, and in which order."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

from gateway.platform.manifests import AdministrationEntry, MenuEntry, manifests
from gateway.platform.modules import is_served
from services.chassis.messages import Actor

MAX_IN_BAR = 6
"""The number of entries that fit on one line at 1280 px. Further entries go under "More"."""
ENTRIES = sorted((x for each in manifests() for x in each.menu), key=lambda x: x.position)
ADMINISTRATION = sorted(
    (x for each in manifests() for x in each.administration), key=lambda x: x.position
)


@dataclass(frozen=True)
class Menu:
    """One user's main menu on one page."""

    bar: list[MenuEntry]
    more: list[MenuEntry]
    current: MenuEntry | None
    """The entry that the page belongs to."""
    counted: list[MenuEntry]
    """The entries that show a count."""


def menu_for(actor: Actor, path: str, modules_off: Collection[str] = ()) -> Menu:
    """Return the menu for the actor's roles, with the entry that `path` belongs to."""
    served = [entry for entry in ENTRIES if is_served(entry.href, modules_off)]
    bar = [entry for entry in served if actor.has(*entry.daily)][:MAX_IN_BAR]
    more = [
        entry for entry in served if entry not in bar and actor.has(*entry.daily, *entry.occasional)
    ]
    counted = [entry for entry in served if actor.has(*entry.counted_for)]
    return Menu(bar, more, _entry_of(path, [*bar, *more]), counted)


def administration_for(actor: Actor) -> list[AdministrationEntry]:
    """Return the links on the administration page that the actor may open."""
    return [entry for entry in ADMINISTRATION if not entry.roles or actor.has(*entry.roles)]


def _entry_of(path: str, entries: list[MenuEntry]) -> MenuEntry | None:
    """Return the entry with the longest path that equals `path` or is a parent of it."""
    owners = {x.href: e for e in entries if e.href == "/administrasjon" for x in ADMINISTRATION}
    owners |= {prefix: entry for entry in entries for prefix in entry.covers}
    owners |= {entry.href: entry for entry in entries}
    matching = [prefix for prefix in owners if path == prefix or path.startswith(f"{prefix}/")]
    return owners[max(matching, key=len)] if matching else None
