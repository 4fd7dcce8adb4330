"""The format of a feature's `feature.yaml`: its menu entries, page parts, modules and help.

Entries of all features are ordered by `position`.
"""

from __future__ import annotations

from collections.abc import Mapping
from fnmatch import fnmatchcase
from functools import cache
from typing import Literal

import yaml

from gateway.platform.resources import GATEWAY
from gateway.settings import Portal
from services.chassis.messages import Message
from services.chassis.messages.modules import Module
from services.identity.contract.types.enums import FirmRole, StaffRole

MenuGroup = Literal["field", "registers", "archive", "content"]
AdministrationGroup = Literal["casework", "content", "access", "fees", "integrations", "portal"]
Slot = Literal[
    "contractor_status",  # inside the status box of a firm's case page
    "contractor_main",  # below that box; not refreshed, so it can hold a form
    "operator_status",  # inside the status box of the staff case page, and in the queue's preview
    "operator_task",  # below that box; not refreshed
    "operator_side",
    "operator_documentation",  # above the final documentation
    "facts",  # entries of the definition list, on both portals
    "objection",  # an objection, as `each`, that has `aspects`
    "receipt",
    "draft",  # above each step of the form, and above its summary
    "no_hits",  # below a firm's search without hits, whose text is `q`
]


class MenuEntry(Message):
    """An entry in the operator portal's main menu."""

    href: str
    label: str
    """A translation key."""
    position: int
    roles: tuple[StaffRole, ...] = ()
    """Empty for all staff."""
    group: MenuGroup | None = None
    covers: tuple[str, ...] = ()
    """Other paths that belong to the entry, with everything below them."""


class AdministrationEntry(Message):
    """A link on the administration page. `title` and `lead` are translation keys."""

    href: str
    title: str
    lead: str
    group: AdministrationGroup
    position: int
    roles: tuple[StaffRole, ...] = ()
    """Empty for all staff."""


class ChapterEntry(Message):
    """The place of `chapters/<language>/<slug>.md` in a group of `manual/groups.yaml`."""

    slug: str
    portal: Portal
    group: str
    position: int
    module: Module | None = None
    """The module without which the chapter is left out of the contents."""
    is_for_case_types: bool = False
    """Whether the chapter is left out unless an offered case type names it as its `manual`."""


class CasePart(Message):
    """A template that is included in a slot, with the page's context."""

    slot: Slot
    template: str
    position: int


class Manifest(Message):
    """One `feature.yaml`."""

    menu: list[MenuEntry] = []
    administration: list[AdministrationEntry] = []
    case_page: list[CasePart] = []
    modules: dict[Module, list[str]] = {}
    """The path patterns that each module closes when it is off."""
    always_open: list[str] = []
    """Exceptions to `modules`, such as unsubscribe links."""
    urgent: list[str] = []
    """The path patterns that are never refused because of load."""
    chapters: list[ChapterEntry] = []
    help: dict[Portal, dict[str, str]] = {}
    """The section that explains each route, as `slug#fragment` of the bokmål heading."""
    permissions: dict[str, list[StaffRole | FirmRole]] = {}
    """The roles for which templates show a control, as `may.<name>`. Routes check access anew."""


@cache
def manifests() -> list[Manifest]:
    """Read the manifests of all features."""
    files = sorted(GATEWAY.glob("features/*/feature.yaml"))
    return [Manifest.model_validate(yaml.safe_load(file.read_text("utf-8"))) for file in files]


@cache
def parts_in(slot: Slot) -> list[str]:
    """Return the templates that the features have put in a slot."""
    parts = [part for each in manifests() for part in each.case_page if part.slot == slot]
    return [part.template for part in sorted(parts, key=lambda part: part.position)]


@cache
def permissions_of(roles: frozenset[str]) -> Mapping[str, bool]:
    """Return whether these roles have each permission that a feature declares."""
    declared = (entry for each in manifests() for entry in each.permissions.items())
    return {name: not roles.isdisjoint(allowed) for name, allowed in declared}


def is_urgent(path: str) -> bool:
    """Return whether a feature exempts the path from admission control."""
    return any(fnmatchcase(path, pattern) for each in manifests() for pattern in each.urgent)
