"""What stands on every page of a utility: its name and duty number, freezes, contact points.

Remembered a little while and shown as last known when a service is away, so that an error page,
too, has the emergency number on it.
"""

from __future__ import annotations

import asyncio
from dataclasses import dataclass
from datetime import datetime

from gateway.platform.last_known import LastKnown
from gateway.platform.portal_addresses import PortalAddresses
from gateway.platform.rpc import Services
from gateway.settings import Portal
from services.cases.contract.events.freezes import FreezeChanged
from services.cases.contract.operations.freezes import GetNotices
from services.cases.contract.types.freezes import FreezeView, FreezeWindows
from services.chassis.messages import Envelope, utility_shown
from services.identity.contract.events.utilities import UtilityConfigured
from services.identity.contract.operations.utilities import ListUtilities
from services.identity.contract.types.utilities import Utilities, UtilityView
from services.notify.contract.events.contacts import ContactPointChanged
from services.notify.contract.operations.contacts import ListContacts
from services.notify.contract.types.contacts import ContactPoint, ContactPoints, ContactPurpose

UTILITY_SECONDS = 60.0
NOTICE_SECONDS = 2.0
CONTACT_SECONDS = 30.0
NAMELESS = "Vann og avløp"


@dataclass(frozen=True)
class SiteContext:
    """What one page needs to know of the utility it belongs to."""

    utility: UtilityView
    notices: list[FreezeView]
    opens_at: datetime | None
    """Go-live, while it lies ahead."""
    contacts: list[ContactPoint]
    utilities: list[UtilityView]

    def name_of(self, utility: str) -> str:
        """What a utility calls itself; its code while nobody has said."""
        return next((view.name for view in self.utilities if view.utility == utility), utility)

    @property
    def practice(self) -> UtilityView | None:
        """The utility at which everybody may practise; None when the installation has none."""
        return next((view for view in self.utilities if view.training), None)

    def contact(self, purpose: ContactPurpose) -> ContactPoint | None:
        """Whom one turns to for it; None when nobody is set."""
        return next((each for each in self.contacts if each.purpose == purpose), None)


class SiteContextCache:
    """The context of each utility, for one gateway process."""

    def __init__(self, services: Services, portals: PortalAddresses, duty_phone: str) -> None:
        self._services = services
        self._portals = portals
        self._duty_phone = duty_phone
        self._utilities = LastKnown(self._ask_utilities, UTILITY_SECONDS, Utilities(items=[]))
        self._notices: dict[str, LastKnown[FreezeWindows]] = {}
        self._contacts: dict[str, LastKnown[ContactPoints]] = {}

    def on_event(self, envelope: Envelope) -> None:
        """A freeze that is moved, another number or words of the utility: each shows at once."""
        cached = {
            FreezeChanged.type_name(): self._notices.get(envelope.utility),
            ContactPointChanged.type_name(): self._contacts.get(envelope.utility),
            UtilityConfigured.type_name(): self._utilities,
        }.get(envelope.type)
        if cached is not None:
            cached.expire()

    def last_known(self, utility: str) -> UtilityView:
        """The utility without asking anybody, so it is never late; of a practice the one for it."""
        utility = utility_shown(utility)
        for view in self._utilities.last.items:
            if view.utility == utility:
                return view
        return UtilityView.model_construct(
            utility=utility,
            name=NAMELESS,
            short_name=NAMELESS,
            duty_phone=self._duty_phone,
        )

    async def find_place(self, host: str) -> tuple[Portal, str] | None:
        """The portal and utility of a host name; None for a stranger.

        One that nobody knows may be of a utility set up just now: waits a second at most.
        """
        place = self._portals.place_of(host)
        if place is None:
            await self._utilities.get()
            place = self._portals.place_of(host)
        return place

    async def may_exist(self, utility: str) -> bool:
        """False only when the utilities are known and it is none; waits a second at most."""
        known = (await self._utilities.get()).items
        return not known or any(view.utility == utility for view in known)

    async def get(self, utility: str) -> SiteContext:
        """The context of a page of the utility; never fails."""
        utility = utility_shown(utility)
        if utility not in self._notices:
            self._notices[utility] = LastKnown(
                lambda: self._services.call(GetNotices(utility=utility)),
                NOTICE_SECONDS,
                FreezeWindows(items=[]),
            )
            self._contacts[utility] = LastKnown(
                lambda: self._services.call(ListContacts(utility=utility)),
                CONTACT_SECONDS,
                ContactPoints(items=[]),
            )
        utilities, notices, contacts = await asyncio.gather(
            self._utilities.get(), self._notices[utility].get(), self._contacts[utility].get()
        )
        return SiteContext(
            self.last_known(utility),
            notices.items,
            notices.opens_at,
            contacts.items,
            utilities.items,
        )

    async def _ask_utilities(self) -> Utilities:
        found = await self._services.call(ListUtilities())
        self._portals.learn(found)
        return found
