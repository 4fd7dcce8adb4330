"""Staff API routes that switch the public journal on and off."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.json_types import STRICT_JSON
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.documents.contract.journals import PublicJournalSettings
from services.documents.contract.operations.journal import (
    GetPublicJournalSettings,
    SetPublicJournal,
)

router = resource("operator: journal", *WRITES)

router.forward("GET", "/operator/public-journal", GetPublicJournalSettings)


@router.put("/operator/public-journal", summary="Switch the public journal on or off")
async def set_public_journal(
    caller: Annotated[Caller, access_to(SetPublicJournal)],
    request: Annotated[SetPublicJournal, STRICT_JSON],
) -> PublicJournalSettings:
    return await caller.call(request)
