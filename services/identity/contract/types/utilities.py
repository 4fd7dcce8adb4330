"""Types for a utility's configuration."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Email, Message, version_of
from services.chassis.messages.modules import Module
from services.chassis.messages.restores import LostPeriod
from services.chassis.norway import Latitude, Longitude, PostalAddress, ShownPhone
from services.chassis.norway.utm import utm_zone_of
from services.identity.contract.types.enums import Language
from services.identity.contract.types.trades import TradeCode

WebAddress = Annotated[
    str, Field(pattern=r"^https?://[^\s/?#]+(/[^\s]*)?$|^$", max_length=300, strict=True)
]


Theme = Literal["fjord", "furu", "lyng", "hav", "tegl", "skifer"]
"""A utility's colour theme. Each value is a class in the portals' stylesheet."""
CoordinateSystem = Literal[
    25832, 25833, 25835, 5105, 5106, 5107, 5108, 5109, 5110, 5111, 5112, 5113, 5114, 5115, 5116,
    5117, 5118, 5119, 5120, 5121, 5122, 5123, 5124, 5125, 5126, 5127, 5128, 5129, 5130,
]  # fmt: skip
"""EPSG codes of EUREF89 in UTM zones 32, 33 and 35, and in the NTM zones 5 to 30."""


class TwoFactorPolicy(Message):
    """A utility's announcement of when and why two-factor login is required.

    `since` is only displayed, including on the login page while it is in the future. No login
    operation reads it, so it cannot bypass the second factor.
    """

    since: datetime | None = None
    why: dict[Language, str] = {}


class InactivityTimes(Message):
    """Consecutive periods in days until an inactive account is warned, deactivated and erased."""

    warn_days: int = Field(ge=90, le=3650)
    """Days without a login before the owner is warned."""
    rest_days: int = Field(ge=14, le=365)
    """Days from the warning until deactivation."""
    erase_days: int = Field(ge=30, le=3650)
    """Days from deactivation until erasure."""


class InactivityView(InactivityTimes):
    """The account inactivity periods in effect at a utility."""

    version: str = Field(default_factory=version_of)


class RememberPolicy(Message):
    """How long a firm's user stays logged in on a device that they chose to remember."""

    days: int = Field(ge=0, le=90)
    """Days from the login; 0 turns the option off."""


class RememberPolicyView(RememberPolicy):
    """The period for remembered devices in effect at a utility."""

    version: str = Field(default_factory=version_of)


class MapCentre(Message):
    """The initial centre of the utility's maps, in degrees."""

    lat: Latitude
    lon: Longitude


class Letterhead(Message):
    """How the recipient of a letter reaches the utility."""

    postal_address: PostalAddress
    phone: ShownPhone
    email: Email


class UtilityView(Message):
    """A utility's configuration. An empty portal URL means the installation's default."""

    utility: str
    name: str
    short_name: str
    languages: list[Language] = ["nb", "nn", "en"]
    """The languages that the utility offers; the first is its default."""
    duty_phone: ShownPhone
    training: bool = False
    logo_text: str = ""
    theme: Theme = "fjord"
    contractor_url: WebAddress = ""
    operator_url: WebAddress = ""
    private_forms: WebAddress = ""
    """URL of the utility's forms for private individuals."""
    letterhead: Letterhead | None = None
    two_factor: TwoFactorPolicy = TwoFactorPolicy()
    centre: MapCentre | None = None
    coordinate_system: CoordinateSystem = 25832
    """Coordinate system of surveys. Zones and forms use the same or the nearest UTM zone."""
    professions: list[TradeCode] = []
    """Professions that firms may select at this utility; empty means all."""
    modules_off: list[Module] = []
    """The modules that the utility has switched off. Only `SetModules` changes them."""
    guided_opening: bool = False
    """Whether administrators start on the go-live checklist until the portal has opened."""
    logo: str = ""
    """Name of the uploaded logo; empty for the default. Can only be set in the portal."""
    version: str = ""
    """Version tag that changes whenever another field does; empty in a configuration file."""

    @property
    def utm_zone(self) -> int:
        """The UTM zone in which coordinates are typed."""
        return utm_zone_of(self.coordinate_system)


class Logo(Message):
    """A utility's logo image."""

    media_type: str
    content: str
    """The image, base64-encoded."""


class Utilities(Message):
    """Every utility of the installation."""

    items: list[UtilityView]
    lost_periods: list[LostPeriod] = []
    """What restores of a backup have undone in the last week."""
