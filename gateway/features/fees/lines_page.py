"""The page of a period's invoice lines, in either portal."""

from __future__ import annotations

from typing import Any
from urllib.parse import urlencode

from fastapi import Request, Response

from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import Caller
from gateway.ui.forms import problem_for, validate
from gateway.ui.page import page
from services.cases.contract.operations.fees import GetInvoiceBasis, ListOwnInvoiceLines
from services.chassis.messages import InvalidRequest


async def show_lines(
    request: Request,
    caller: Caller,
    query: type[GetInvoiceBasis | ListOwnInvoiceLines],
    template: str,
) -> Response:
    """Show a period's lines. An invalid period is explained above those of the default one."""
    chosen = chosen_period(request)
    refused: dict[str, Any] = {}
    try:
        basis = await caller.call(validate(query, chosen))
    except (InvalidRequest, RemoteRefusal) as failure:
        refused = {"problem": problem_for(caller, failure), "typed": chosen}
        basis = await caller.call(query())
    return await page(
        request,
        caller,
        template,
        basis=basis,
        period=urlencode({"since": basis.since, "until": basis.until}),
        query=urlencode(chosen),
        **refused,
    )


def chosen_period(request: Request) -> dict[str, str]:
    names = ("since", "until", "cursor")
    return {name: value for name in names if (value := request.query_params.get(name))}
