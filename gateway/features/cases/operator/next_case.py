"""Where the main action leads: the next case of the user's list, with a confirmation."""

from __future__ import annotations

from typing import get_origin
from urllib.parse import parse_qs, urlencode

from pydantic import ValidationError

from gateway.features.cases.operator.case_context import FINISHED
from gateway.features.cases.operator.queue import NextQuery, open_next
from gateway.platform.session import Caller
from gateway.ui.forms import FAILURES


async def address_after(caller: Caller, case_id: str, list_query: str) -> str:
    """Return the page to show when the user has finished a case.

    `list_query` is the query string of the "next case" link. The action has already succeeded, so
    if the list is empty, invalid or unavailable, this is the finished case itself.
    """
    try:
        following = (await open_next(caller, _parse(case_id, list_query))).headers["location"]
    except (ValidationError, *FAILURES):
        following = ""
    path = following if following.startswith("/saker/") else f"/saker/{case_id}"
    return f"{path}{'&' if '?' in path else '?'}{urlencode({FINISHED: case_id})}"


def _parse(case_id: str, list_query: str) -> NextQuery:
    given = parse_qs(list_query.removeprefix("?"))
    values = {
        name: given[name] if get_origin(field.annotation) is list else given[name][0]
        for name, field in NextQuery.model_fields.items()
        if name in given
    }
    return NextQuery.model_validate({**values, "sak": case_id})
