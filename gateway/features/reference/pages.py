"""The API reference. Each portal shows the operations that its own users and keys can call."""

from __future__ import annotations

from dataclasses import dataclass

from anyio import to_thread
from fastapi import Request, Response

from gateway.features.reference import views
from gateway.platform.api.description import description_of
from gateway.platform.api.problem_codes import explanations
from gateway.platform.api.problem_types import PAGE
from gateway.platform.api.subsets import Json, Subset
from gateway.platform.problem import title_of
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Public
from gateway.ui.page import page
from gateway.ui.routes import shared_pages

router = shared_pages()
SUBSETS: dict[str, tuple[Subset, Subset]] = {
    "contractor": ("firms", "firm-keys"),
    "operator": ("staff", "utility-keys"),
}
"""Each portal's whole API, and the part that its keys can call."""


@dataclass(frozen=True)
class Reference:
    """A portal's part of the description, and its operations by tag."""

    document: Json
    groups: dict[str, list[views.Operation]]


_references: dict[Subset, Reference] = {}


async def _reference(request: Request) -> Reference:
    subset = SUBSETS[request.scope["portal"]][0]
    if subset not in _references:
        document = await description_of(request.app).document(subset)
        scope_key = "x-key-scope" if subset == "firms" else "x-utility-key-scope"
        groups = await to_thread.run_sync(views.groups_of, document, scope_key)
        _references[subset] = Reference(document, groups)
    return _references[subset]


@router.get("/utviklere")
async def show_reference(request: Request, caller: Public, q: str = "", alle: str = "") -> Response:
    """List the operations that a key can call, or all, or those that match a search."""
    words = q.lower().split()

    def is_listed(each: views.Operation) -> bool:
        text = f"{each.method} {each.path} {each.summary} {each.id} {each.scope}".lower()
        return all(word in text for word in words) if words else bool(alle or each.scope)

    groups = (await _reference(request)).groups
    listed = {tag: list(filter(is_listed, operations)) for tag, operations in groups.items()}
    return await page(
        request,
        caller,
        "shared/api_reference.html",
        groups={tag: operations for tag, operations in listed.items() if operations},
        slug_of=views.slug_of,
        subsets=SUBSETS[request.scope["portal"]],
        q=q,
        shows_all=bool(alle),
    )


@router.get("/utviklere/operasjoner/{group}")
async def show_operations(request: Request, caller: Public, group: str) -> Response:
    """Show a group's operations with their parameters, bodies and responses."""
    for tag, operations in (await _reference(request)).groups.items():
        if views.slug_of(tag) == group:
            template = "shared/api_operations.html"
            return await page(request, caller, template, tag=tag, operations=operations)
    raise PageNotFound


@router.get("/utviklere/typer/{schema}")
async def show_schema(request: Request, caller: Public, schema: str) -> Response:
    """Show a schema's fields or values."""
    document = (await _reference(request)).document
    found = document["components"]["schemas"].get(schema)
    if found is None:
        raise PageNotFound
    return await page(
        request,
        caller,
        "shared/api_schema.html",
        name=schema,
        description=found.get("description", ""),
        type=views.type_of(found),
        fields=views.fields_of(document, found),
    )


@router.get(PAGE)
async def show_problem_codes(request: Request, caller: Public) -> Response:
    return await page(request, caller, "shared/api_problems.html", codes=explanations().values())


@router.get(PAGE + "/{code}")
async def show_problem_code(request: Request, caller: Public, code: str) -> Response:
    """Explain a problem code's cause and how to fix it."""
    found = explanations().get(code)
    if found is None:
        raise PageNotFound
    title = title_of(code, found.kind, caller.language)
    return await page(request, caller, "shared/api_problem.html", found=found, message=title)


@router.get("/utviklere/stil")
async def show_style(request: Request, caller: Public) -> Response:
    return await page(request, caller, "shared/style.html")
