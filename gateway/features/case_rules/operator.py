"""Operator portal pages for routing and acceptance rules."""

from __future__ import annotations

import asyncio
from typing import Annotated, Any

from fastapi import Query, Request, Response

from gateway.platform.session import Caller, access_to, operator
from gateway.ui.forms import PostedForm, on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.case_rules import (
    AddCaseRule,
    DeleteCaseRule,
    ListCaseRules,
    ListCaseRuleVersions,
    ReorderCaseRule,
    SetCaseRule,
    SwitchCaseRule,
)
from services.cases.contract.operations.catalogue import GetCaseType
from services.cases.contract.operations.zones import ListCaseworkers, ListZones
from services.cases.contract.types.case_rules import CaseRuleKind, RuleTerms

router = operator_pages()
Staff = Annotated[Caller, operator()]
Administrator = Annotated[Caller, access_to(AddCaseRule)]
TypeCode = Annotated[str, Query(pattern=r"^[A-Za-z0-9_-]{0,20}$")]
ANSWER = "answers."
"""Prefix of the form fields that hold a question's allowed answers."""


@router.get("/regler")
async def show_case_rules(request: Request, caller: Staff) -> Response:
    """List the rules in the order in which they are tried."""
    rules = await caller.call(ListCaseRules())
    return await page(request, caller, "operator/case_rules.html", rules=rules)


@router.get("/regler/ny")
async def show_new_rule(
    request: Request, caller: Administrator, kind: CaseRuleKind = "routing", code: TypeCode = ""
) -> Response:
    """Show an empty rule for the case type `code`."""
    terms = RuleTerms.model_construct(name="", case_type=code, enabled=kind == "routing")
    options = await _options(caller, code)
    template = "operator/case_rule.html"
    return await page(request, caller, template, kind=kind, terms=terms, rule=None, **options)


@router.post("/regler/ny")
@on_refusal(show_new_rule)
async def add_rule(
    request: Request, caller: Administrator, kind: CaseRuleKind = "routing", code: TypeCode = ""
) -> Response:
    terms = _read_terms(await read_form(request))
    await submit(request, caller, AddCaseRule, kind=kind, case_type=code, **terms)
    return redirect(f"/regler#{kind}")


@router.get("/regler/{rule_id}")
async def show_rule(request: Request, caller: Staff, rule_id: str) -> Response:
    """Show a rule's versions, and to an administrator the form that edits it."""
    versions = await caller.call(ListCaseRuleVersions(rule_id=rule_id))
    rule = versions.items[0]
    editable = caller.actor.has("administrator") and not versions.deleted
    code = rule.terms.case_type if rule.type_title else ""
    return await page(
        request,
        caller,
        "operator/case_rule.html",
        kind=rule.kind,
        terms=rule.terms if editable else None,
        rule=rule,
        versions=versions,
        **(await _options(caller, code) if editable else {}),
    )


@router.post("/regler/{rule_id}")
@on_refusal(show_rule)
async def set_rule(request: Request, caller: Administrator, rule_id: str) -> Response:
    """Save a new version of a rule."""
    form = await read_form(request)
    terms = {**_read_terms(form), **form.texts("case_type")}
    saved = await submit(request, caller, SetCaseRule, rule_id=rule_id, **terms)
    return redirect(f"/regler#{saved.kind}")


@router.post("/regler/{rule_id}/bryter")
@on_refusal(show_case_rules)
async def switch_rule(request: Request, caller: Administrator, rule_id: str) -> Response:
    enabled = (await read_form(request)).text("enabled") == "yes"
    await submit(request, caller, SwitchCaseRule, rule_id=rule_id, enabled=enabled)
    return redirect(f"/regler#regel-{rule_id}")


@router.post("/regler/{rule_id}/flytt")
@on_refusal(show_case_rules)
async def reorder_rule(request: Request, caller: Administrator, rule_id: str) -> Response:
    """Move a rule up or down."""
    position = (await read_form(request)).text("position")
    await submit(request, caller, ReorderCaseRule, rule_id=rule_id, position=position)
    return redirect(f"/regler#regel-{rule_id}")


@router.post("/regler/{rule_id}/slett")
@on_refusal(show_case_rules)
async def delete_rule(request: Request, caller: Administrator, rule_id: str) -> Response:
    await submit(request, caller, DeleteCaseRule, rule_id=rule_id)
    return redirect("/regler")


async def _options(caller: Caller, code: str) -> dict[str, Any]:
    """Fetch what a rule's form offers: zones, caseworkers and the questions of the type `code`."""
    zones, people = await asyncio.gather(
        caller.call(ListZones(outlines=False)), caller.call(ListCaseworkers())
    )
    case_type = (
        await caller.call(GetCaseType(utility=caller.utility, code=code, not_offered=True))
        if code
        else None
    )
    return {"zones": zones.items, "caseworkers": people.items, "case_type": case_type}


def _read_terms(form: PostedForm) -> dict[str, Any]:
    questions = [name for name in form.names() if name.startswith(ANSWER) and form.all(name)]
    return {
        **form.texts("name", "to_zone", "to_caseworker"),
        "enabled": form.text("enabled") == "yes",
        "zones": form.all("zones"),
        "answers": {name.removeprefix(ANSWER): form.all(name) for name in questions},
    }
