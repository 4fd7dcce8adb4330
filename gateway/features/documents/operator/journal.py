"""The archivist's page: the document journal across all cases."""

from __future__ import annotations

from typing import Annotated
from urllib.parse import urlencode

from fastapi import Query, Request, Response
from pydantic import BaseModel, Field

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import validate
from gateway.ui.page import page
from gateway.ui.routes import operator_pages
from services.documents.contract.journals import JournalView
from services.documents.contract.operations import ListJournal

router = operator_pages()
VIEWS: dict[str, JournalView] = {
    "i-dag": "today",
    "uken": "week",
    "dager": "period",
    "skjerming": "ending",
    "oppfolging": "follow_up",
}
"""Maps each tab's URL slug to its journal view."""


class Asked(BaseModel):
    """The query of the journal page: tab, date range, search words and pagination cursor."""

    vis: str = ""
    fra: str = Field(default="", max_length=10)
    til: str = Field(default="", max_length=10)
    q: str = ""
    cursor: str = ""


@router.get("/journal")
async def show_journal(
    request: Request,
    caller: Annotated[Caller, access_to(ListJournal)],
    asked: Annotated[Asked, Query()],
) -> Response:
    """Show one tab of the journal, by default today's entries. A search covers all days."""
    view = VIEWS.get(asked.vis, "period" if asked.q else "today")
    days = {"since": asked.fra or None, "until": asked.til or None}
    wanted = validate(ListJournal, {"view": view, "q": asked.q, "cursor": asked.cursor, **days})
    found = await caller.call(wanted)
    return await page(
        request,
        caller,
        "operator/journal.html",
        found=found,
        view=view,
        views=VIEWS,
        since=asked.fra,
        until=asked.til,
        q=asked.q,
        query=urlencode(asked.model_dump(exclude={"cursor"}, exclude_defaults=True)),
        file=_csv_url(wanted),
    )


def _csv_url(wanted: ListJournal) -> str:
    """Return the URL of the tab's CSV export."""
    whole = wanted.model_copy(update={"cursor": ""})
    requested = whole.model_dump(mode="json", exclude_defaults=True)
    return f"/api/v1/operator/journal.csv?{urlencode({**requested, 'limit': 100})}"
