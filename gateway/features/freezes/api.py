"""Public API routes for current and upcoming freeze windows, and contact points."""

from __future__ import annotations

from gateway.platform.api.bodies import UtilityQuery
from gateway.platform.api.router import resource
from gateway.platform.session import Public
from services.cases.contract.operations.freezes import GetNotices
from services.cases.contract.types.freezes import FreezeWindows
from services.notify.contract.operations.contacts import ListContacts
from services.notify.contract.types.contacts import ContactPoints

router = resource("notices")


@router.get("/notices", summary="List current and upcoming freeze windows")
async def get_notices(caller: Public, utility: UtilityQuery = None) -> FreezeWindows:
    return await caller.call(GetNotices(utility=utility or caller.utility))


@router.get("/contacts", summary="List contact points by purpose")
async def list_contacts(caller: Public, utility: UtilityQuery = None) -> ContactPoints:
    return await caller.call(ListContacts(utility=utility or caller.utility))
