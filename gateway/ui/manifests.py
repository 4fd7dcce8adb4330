"""The format of a feature's `feature.yaml`: its menu entries, manual chapters and help links.

Entries of all features are ordered by `position`.
"""

from __future__ import annotations

from functools import cache
from typing import Literal

import yaml

from gateway.platform.resources import GATEWAY
from gateway.settings import Portal
from services.chassis.messages import Message
from services.chassis.messages.modules import Module
from services.identity.contract.types.enums import StaffRole

AdministrationGroup = Literal["casework", "content", "access", "fees", "integrations", "portal"]


class MenuEntry(Message):
    """An entry in the operator portal's main menu."""

    href: str
    label: str
    """A translation key."""
    position: int
    daily: tuple[StaffRole, ...] = ()
    """The roles that get the entry in the bar."""
    occasional: tuple[StaffRole, ...] = ()
    """The roles that get the entry under "More"."""
    covers: tuple[str, ...] = ()
    """Other paths that belong to the entry, with everything below them."""
    count: str = ""
    """The field of `GET /api/v1/operator/menu-counts` that is shown beside the label."""
    counted_for: tuple[StaffRole, ...] = ()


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


class Manifest(Message):
    """One `feature.yaml`."""

    menu: list[MenuEntry] = []
    administration: list[AdministrationEntry] = []
    chapters: list[ChapterEntry] = []
    help: dict[Portal, dict[str, str]] = {}
    """The section that explains each route, as `slug#fragment` of the bokmål heading."""


@cache
def manifests() -> list[Manifest]:
    """Read the manifests of all features."""
    files = sorted(GATEWAY.glob("features/*/feature.yaml"))
    return [Manifest.model_validate(yaml.safe_load(file.read_text("utf-8"))) for file in files]
