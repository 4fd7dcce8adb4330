"""The operator portal's page for retention rules and the log of disposals."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.documents.contract.operations.retention import (
    RULE_EDITORS,
    ApproveRetentionRule,
    EndRetentionRule,
    ListDisposals,
    ListRetentionRules,
    ProposeRetentionRule,
)

router = operator_pages()
Reader = Annotated[Caller, access_to(ListRetentionRules)]
Editor = Annotated[Caller, access_to(ProposeRetentionRule)]


@router.get("/kassasjon")
async def show_retention(request: Request, caller: Reader, cursor: str = "") -> Response:
    """Show the rules, the form for a new one, and the cases that were disposed of."""
    rules, disposals, catalogue = await asyncio.gather(
        caller.call(ListRetentionRules()),
        caller.call(ListDisposals(cursor=cursor)),
        caller.call(ListCaseTypes(utility=caller.utility, ex_officio=True, not_offered=True)),
    )
    return await page(
        request,
        caller,
        "operator/retention.html",
        rules=rules.items,
        disposals=disposals,
        types={each.code: each.title[caller.language] for each in catalogue.items},
        may_edit=caller.actor.has(*RULE_EDITORS),
    )


@router.post("/kassasjon")
@on_refusal(show_retention)
async def propose_rule(request: Request, caller: Editor) -> Response:
    """Propose a rule for another person to approve."""
    form = await read_form(request)
    await submit(request, caller, ProposeRetentionRule, **form.texts("type", "years", "basis"))
    return redirect("/kassasjon")


@router.post("/kassasjon/{rule_id}/godkjenn")
@on_refusal(show_retention)
async def approve_rule(request: Request, caller: Editor, rule_id: str) -> Response:
    """Put another person's proposal in force."""
    await submit(request, caller, ApproveRetentionRule, rule_id=rule_id)
    return redirect("/kassasjon")


@router.post("/kassasjon/{rule_id}/avslutt")
@on_refusal(show_retention)
async def end_rule(request: Request, caller: Editor, rule_id: str) -> Response:
    """Withdraw a proposal or end a rule."""
    await submit(request, caller, EndRetentionRule, rule_id=rule_id)
    return redirect("/kassasjon")
