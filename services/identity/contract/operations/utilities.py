"""Utilities."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import Command, Edit, Lines, OneLine, Query
from services.chassis.norway import Instant, NoNationalId
from services.identity.contract.types.enums import Language, Name
from services.identity.contract.types.trades import TradeCode
from services.identity.contract.types.utilities import (
    CoordinateSystem,
    InactivityTimes,
    InactivityView,
    Logo,
    MapCentre,
    Theme,
    TwoFactorPolicy,
    Utilities,
    UtilityView,
    WebAddress,
)

MOST_LOGO = 140_000
Explanation = Annotated[str, Field(min_length=1, max_length=1000), NoNationalId, Lines]


class ListUtilities(Query[Utilities]):
    """Every utility of the installation (public)."""


class ConfigureUtility(Command[UtilityView]):
    """Create or change a utility (system)."""

    view: UtilityView


class DescribeUtility(Edit[UtilityView]):
    """An administrator says what the utility is called, how it looks and what it uses.

    What is not named stays. Its addresses are set up by whoever runs the installation. Refuses
    RoleMissing, Overtaken.
    """

    name: Name | None = None
    short_name: Name | None = None
    logo_text: Annotated[str, Field(max_length=40), OneLine] | None = None
    """Beside the logo; empty: the name."""
    theme: Theme | None = None
    languages: list[Language] | None = Field(default=None, min_length=1, max_length=3)
    private_forms: WebAddress | None = None
    centre: MapCentre | None = None
    coordinate_system: CoordinateSystem | None = None
    professions: list[TradeCode] | None = Field(default=None, max_length=100)
    """What firms may call themselves from now on; empty: every profession. They keep what they
    are."""


class SetLogo(Edit[UtilityView]):
    """An administrator gives the utility a picture, shown on every page (PNG, JPEG or WebP).

    Refuses RoleMissing, NotAPicture, Overtaken.
    """

    picture: str = Field(max_length=MOST_LOGO)
    """In base64, 100 KiB before that; empty takes it away."""


class GetLogo(Query[Logo]):
    """The picture of that name (public). Refuses NoSuchLogo."""

    utility: str = Field(max_length=40)
    name: str = Field(max_length=64)


class SetTwoFactorPolicy(Edit[TwoFactorPolicy]):
    """An administrator says from when, and why, everybody logs in with two factors.

    It is what people are told, before the instant and after it. It opens no way past the second
    factor, which every login asks for whatever stands here.

    `seen` is the version of the utility. Refuses RoleMissing, ExplanationMissing, Overtaken.
    """

    since: Instant | None = None
    why: dict[Language, Explanation] = {}
    """Empty: the portal's own words."""


class GetInactivityTimes(Query[InactivityView]):
    """When unused accounts of the utility are deactivated and erased (staff)."""


class SetInactivityTimes(InactivityTimes, Edit[InactivityView]):
    """An administrator says when; never off. Refuses RoleMissing, Overtaken.

    An account with places at several utilities follows the longest of each time.
    """
