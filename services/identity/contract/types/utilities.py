"""Utilities as configuration."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message, version_of
from services.chassis.norway import Latitude, Longitude, ShownPhone
from services.identity.contract.types.enums import Language
from services.identity.contract.types.trades import TradeCode

WebAddress = Annotated[
    str, Field(pattern=r"^https?://[^\s/?#]+(/[^\s]*)?$|^$", max_length=300, strict=True)
]


Theme = Literal["fjord", "furu", "lyng", "hav", "tegl", "skifer"]
"""A utility's colours; each is a class of the portals' stylesheet."""
CoordinateSystem = Literal[
    25832, 25833, 25835, 5105, 5106, 5107, 5108, 5109, 5110, 5111, 5112, 5113, 5114, 5115, 5116,
    5117, 5118, 5119, 5120, 5121, 5122, 5123, 5124, 5125, 5126, 5127, 5128, 5129, 5130,
]  # fmt: skip
"""EPSG codes of EUREF89 in UTM zones 32, 33 and 35, and in the NTM zones 5 to 30."""


class TwoFactorPolicy(Message):
    """Since when everybody logs in with two factors, and why, in the utility's own words.

    The instant is told to people, while it lies ahead at login too. It opens no way past the second
    factor: no operation that opens a session reads it.
    """

    since: datetime | None = None
    why: dict[Language, str] = {}


class InactivityTimes(Message):
    """When an account nobody uses is warned, deactivated and erased, in days after one another."""

    warn_days: int = Field(ge=90, le=3650)
    """Without a login so long, its owner is warned."""
    rest_days: int = Field(ge=14, le=365)
    """From the warning until it is locked."""
    erase_days: int = Field(ge=30, le=3650)
    """From then until it is erased."""


class InactivityView(InactivityTimes):
    """The times that count at a utility."""

    version: str = Field(default_factory=version_of)


class MapCentre(Message):
    """Where a map of the utility's area begins, in degrees."""

    lat: Latitude
    lon: Longitude


class UtilityView(Message):
    """A utility as configuration; the urls are those of its two portals, empty for the default."""

    utility: str
    name: str
    short_name: str
    languages: list[Language] = ["nb", "nn", "en"]
    """Those it offers; the first is its own."""
    duty_phone: ShownPhone
    training: bool = False
    logo_text: str = ""
    theme: Theme = "fjord"
    contractor_url: WebAddress = ""
    operator_url: WebAddress = ""
    private_forms: WebAddress = ""
    """Where private persons find their forms."""
    two_factor: TwoFactorPolicy = TwoFactorPolicy()
    centre: MapCentre | None = None
    coordinate_system: CoordinateSystem = 25832
    """What surveys are delivered in."""
    professions: list[TradeCode] = []
    """What firms may call themselves there; empty: every profession."""
    logo: str = ""
    """Names its picture; empty for the portal's own. Set in the portal alone."""
    version: str = ""
    """Another one as soon as something else stands above; a file has none."""


class Logo(Message):
    """A utility's picture."""

    media_type: str
    content: str
    """In base64."""


class Utilities(Message):
    """Every utility of the installation."""

    items: list[UtilityView]
