"""The operator portal's main menu: which entries each role gets, and in which order."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

from gateway.platform.manifests import AdministrationEntry, MenuEntry, MenuGroup, manifests
from gateway.platform.modules import is_served
from services.chassis.messages import Actor

MAX_IN_BAR = 7
"""A user with more entries gets them in groups."""
GROUP_LABELS: dict[MenuGroup | None, str] = {
    "field": "staff_frame.field",
    "registers": "staff_frame.registers",
    "archive": "staff_frame.archive",
    "content": "staff_frame.content",
}
ENTRIES = sorted((x for each in manifests() for x in each.menu), key=lambda x: x.position)
ADMINISTRATION = sorted(
    (x for each in manifests() for x in each.administration), key=lambda x: x.position
)


@dataclass(frozen=True)
class Menu:
    """One user's main menu on one page."""

    bar: dict[str, list[MenuEntry]]
    """The entries behind each label in the bar. A single entry is shown as a link."""
    current: MenuEntry | None
    """The entry that the page belongs to."""


def menu_for(actor: Actor, path: str, modules_off: Collection[str] = ()) -> Menu:
    """Return the menu for the actor's roles, with the entry that `path` belongs to."""
    own = [x for x in ENTRIES if _is_for(actor, x) and is_served(x.href, modules_off)]
    groups = GROUP_LABELS if len(own) > MAX_IN_BAR else {}
    bar: dict[str, list[MenuEntry]] = {}
    for entry in own:
        bar.setdefault(groups.get(entry.group, entry.label), []).append(entry)
    return Menu(bar, _entry_of(path, own))


def administration_for(actor: Actor) -> list[AdministrationEntry]:
    """Return the links on the administration page that the actor may open."""
    return [entry for entry in ADMINISTRATION if _is_for(actor, entry)]


def _is_for(actor: Actor, entry: MenuEntry | AdministrationEntry) -> bool:
    return not entry.roles or actor.has(*entry.roles)


def _entry_of(path: str, entries: list[MenuEntry]) -> MenuEntry | None:
    """Return the entry with the longest path that equals `path` or is a parent of it."""
    owners = {x.href: e for e in entries if e.href == "/administrasjon" for x in ADMINISTRATION}
    owners |= {prefix: entry for entry in entries for prefix in entry.covers}
    owners |= {entry.href: entry for entry in entries}
    matching = [prefix for prefix in owners if path == prefix or path.startswith(f"{prefix}/")]
    return owners[max(matching, key=len)] if matching else None
