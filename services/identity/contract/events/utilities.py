"""Utility events."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event
from services.identity.contract.types.utilities import Letterhead, MapCentre, Theme


class UtilityConfigured(Event):
    """A utility was created or changed."""

    aggregate_kind: ClassVar[str] = "utility"
    aggregate_field: ClassVar[str] = "utility_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"logo"})

    utility_id: str
    name: str
    short_name: str
    duty_phone: str
    training: bool
    contractor_url: str = ""
    operator_url: str = ""
    """Base URL of the utility's operator portal.

    Either portal URL is empty for the installation default.
    """
    coordinate_system: int = 25832
    """EPSG code of the coordinate system in which surveys must be delivered."""
    professions: list[str] = []
    """Professions that firms may select at this utility; empty means all."""
    modules_off: list[str] = []
    centre: MapCentre | None = None
    letterhead: Letterhead | None = None
    theme: Theme = "fjord"
    logo: str = ""
    """The uploaded picture in base64, if there is one."""
