"""Data shown on every page of a utility: name, duty number, planned downtime and contacts.

It is cached briefly, and the last known value is used while a service is down, so that error pages
still show the emergency number.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime

from gateway.platform.last_known import LastKnown
from gateway.platform.portal_addresses import PortalAddresses
from gateway.platform.rpc import Services, or_none
from gateway.settings import Portal
from services.cases.contract.events.freezes import FreezeChanged
from services.cases.contract.events.reference_data import ReferenceDataChanged
from services.cases.contract.operations.freezes import GetNotices
from services.cases.contract.types.freezes import FreezeView, FreezeWindows
from services.chassis import clock
from services.chassis.messages import Envelope, utility_shown
from services.chassis.messages.restores import LostPeriod
from services.identity.contract.events.utilities import UtilityConfigured
from services.identity.contract.operations.utilities import ListUtilities
from services.identity.contract.types.utilities import Utilities, UtilityView
from services.notify.contract.events.contacts import ContactPointChanged
from services.notify.contract.operations.contacts import ListContacts
from services.notify.contract.types.contacts import ContactPoint, ContactPoints, ContactPurpose

UTILITY_SECONDS = 60.0
NOTICE_SECONDS = 30.0
CONTACT_SECONDS = 30.0
RETRY_SECONDS = 5.0
NAMELESS = "Vann og avløp"


@dataclass(frozen=True)
class SiteContext:
    """The utility's details, freeze notices and contact points, as needed by the page layout."""

    utility: UtilityView
    notices: list[FreezeView]
    opens_at: datetime | None
    """The go-live time, if it is in the future."""
    contacts: list[ContactPoint]
    utilities: list[UtilityView]
    opening_unset: bool = False
    lost_periods: Sequence[LostPeriod] = ()

    @property
    def is_opening(self) -> bool:
        """Whether administrators are guided through the go-live checklist."""
        return self.utility.guided_opening and (self.opening_unset or self.opens_at is not None)

    def name_of(self, utility: str) -> str:
        """Return a utility's name, or its code if the name is not known."""
        return next((view.name for view in self.utilities if view.utility == utility), utility)

    @property
    def practice(self) -> UtilityView | None:
        """The training utility; None if the installation has none, or the module is off."""
        if "practice" in self.utility.modules_off:
            return None
        return next((view for view in self.utilities if view.training), None)

    def contact(self, purpose: ContactPurpose) -> ContactPoint | None:
        """Return the contact point for a purpose; None if none is set."""
        return next((each for each in self.contacts if each.purpose == purpose), None)


class SiteContextCache:
    """A per-process cache of each utility's `SiteContext`."""

    def __init__(self, services: Services, portals: PortalAddresses) -> None:
        self._services = services
        self._portals = portals
        self._utilities = LastKnown(self._request_utilities, UTILITY_SECONDS, Utilities(items=[]))
        self._notices: dict[str, LastKnown[FreezeWindows]] = {}
        self._contacts: dict[str, LastKnown[ContactPoints]] = {}
        self._preload_due = asyncio.Event()
        services.on_connect(self._preload_due.set)

    async def preload(self, on_loaded: Callable[[Utilities], None]) -> None:
        """Fetch the utilities after each broker connection and each change, until cancelled.

        A replica that has served no page yet must know their hosts and duty numbers too, to accept
        emergency reports during an outage. `on_loaded` runs in a thread.
        """
        while await self._preload_due.wait():
            self._preload_due.clear()
            if found := await or_none(self._request_utilities(), within=RETRY_SECONDS):
                self._utilities.last = found
                await asyncio.to_thread(on_loaded, found)
            else:
                self._preload_due.set()
                await asyncio.sleep(RETRY_SECONDS)

    def on_event(self, envelope: Envelope) -> None:
        """Expire cached data when a freeze, a contact point or a utility's configuration
        changes.
        """
        cached = {
            FreezeChanged.type_name(): self._notices.get(envelope.utility),
            ReferenceDataChanged.type_name(): self._notices.get(envelope.utility),
            ContactPointChanged.type_name(): self._contacts.get(envelope.utility),
            UtilityConfigured.type_name(): self._utilities,
        }.get(envelope.type)
        if cached is not None:
            cached.expire()
        if cached is self._utilities:
            self._preload_due.set()

    async def refresh(self, utility: str) -> None:
        """Reload a utility's settings, so that the page after a change does not show the old."""
        self._utilities.expire()
        if utility in self._notices:
            self._notices[utility].expire()
        await self.get(utility)

    def last_known(self, utility: str) -> UtilityView:
        """Return a utility from the cache, without a service call; a placeholder if it is unknown.

        A practice utility resolves to the training utility.
        """
        utility = utility_shown(utility)
        for view in self._utilities.last.items:
            if view.utility == utility:
                return view
        return UtilityView.model_construct(
            utility=utility,
            name=NAMELESS,
            short_name=NAMELESS,
            duty_phone=self._portals.duty_phone(utility),
        )

    async def resolve_host(self, host: str) -> tuple[Portal, str] | None:
        """Return the portal and utility for a host name; None if it is unknown.

        An unknown host may belong to a new utility, so a stale list is refreshed (1 s at most).
        """
        place = self._portals.place_of(host)
        if place is None:
            await self._utilities.get()
            place = self._portals.place_of(host)
        return place

    async def may_exist(self, utility: str) -> bool:
        """Return False only if the list of utilities is known and lacks this one.

        Waits up to 1 s.
        """
        known = (await self._utilities.get()).items
        return not known or any(view.utility == utility for view in known)

    async def get(self, utility: str) -> SiteContext:
        """Return a utility's page context, using cached or empty values if a service is down."""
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
            [each for each in notices.items if each.ends_at > clock.now()],
            notices.opens_at if notices.opens_at and notices.opens_at > clock.now() else None,
            contacts.items,
            utilities.items,
            notices.opening_unset,
            utilities.lost_periods,
        )

    async def _request_utilities(self) -> Utilities:
        found = await self._services.call(ListUtilities())
        self._portals.learn(found)
        return found
