"""The public journal's page and XML file, which need no login."""

from __future__ import annotations

from typing import Annotated
from urllib.parse import urlencode

from anyio import to_thread
from fastapi import Query, Request, Response
from pydantic import BaseModel

from gateway.features.public_journal.noark import journal_xml
from gateway.platform.problem import Problem
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import Caller, Public
from gateway.ui.forms import problem_for, validate
from gateway.ui.page import page
from gateway.ui.routes import shared_pages
from services.chassis.messages import FieldError, InvalidRequest
from services.documents.contract.journals import PublicJournalOff, PublicJournalPage
from services.documents.contract.operations.journal import ListPublicJournal

router = shared_pages()
MAX_ENTRIES = 10_000
"""The most entries in one XML file, which is built in memory because it begins with their count."""


class Asked(BaseModel):
    """The period, search words and pagination cursor."""

    since: str = ""
    until: str = ""
    q: str = ""
    cursor: str = ""

    def request(self, caller: Caller) -> ListPublicJournal:
        """Return the request for the caller's utility. Raises InvalidRequest."""
        given = {name: value for name, value in self if value}
        return validate(ListPublicJournal, {**given, "utility": caller.utility})


@router.get("/offentlig-journal")
async def show_public_journal(
    request: Request, caller: Public, asked: Annotated[Asked, Query()]
) -> Response:
    """Show the published entries, or that the utility publishes no journal here."""
    found: PublicJournalPage | None = None
    problem: Problem | None = None
    try:
        found = await caller.call(asked.request(caller))
    except InvalidRequest as invalid:
        problem = problem_for(caller, invalid)
    except RemoteRefusal as refusal:
        if refusal.code != PublicJournalOff.__name__:
            problem = problem_for(caller, refusal)
    return await page(
        request,
        caller,
        "shared/public_journal.html",
        found=found,
        problem=problem,
        asked=asked,
        query=urlencode(asked.model_dump(exclude={"cursor"}, exclude_defaults=True)),
    )


@router.get("/public-journal.xml")
async def export_public_journal(caller: Public, asked: Annotated[Asked, Query()]) -> Response:
    """Return a period as Noark 5 XML, or 204 if it is empty, which the schema does not allow."""
    wanted = asked.request(caller).model_copy(update={"cursor": "", "limit": 500})
    head = await caller.call(wanted)
    entries, following = [*head.items], head.next
    while following:
        if len(entries) >= MAX_ENTRIES:
            error = FieldError(field="until", code="too_many_entries", facts={"most": MAX_ENTRIES})
            raise InvalidRequest(errors=[error])
        more = await caller.call(wanted.model_copy(update={"cursor": following}))
        entries, following = entries + more.items, more.next
    if not entries:
        return Response(status_code=204)
    xml = await to_thread.run_sync(journal_xml, head, entries)
    return Response(xml, media_type="application/xml", headers={"X-Robots-Tag": "noindex"})
