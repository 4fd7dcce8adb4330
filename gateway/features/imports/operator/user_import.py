"""Operator portal pages for importing users and firms from a file, with a dry run first."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.features.imports.file_import import FIRMS, USERS
from gateway.features.imports.import_page import run_import
from gateway.platform.session import Caller, operator
from gateway.ui.page import page
from gateway.ui.routes import operator_pages

router = operator_pages()
Administrator = Annotated[Caller, operator("administrator")]
Registrar = Annotated[Caller, operator("firm_registrar")]
USERS_TEMPLATE, FIRMS_TEMPLATE = "operator/user_import.html", "operator/firm_import.html"


@router.get("/brukere/import")
async def show_user_import(request: Request, caller: Administrator) -> Response:
    """Show the user import form and the expected file format."""
    return await page(request, caller, USERS_TEMPLATE, report=None, layout=None, kept=[])


@router.post("/brukere/import")
async def import_users(request: Request, caller: Administrator) -> Response:
    """Import users from a file, as a dry run unless confirmed."""
    return await run_import(request, caller, USERS_TEMPLATE, USERS.run)


@router.get("/foretak/import")
async def show_firm_import(request: Request, caller: Registrar) -> Response:
    """Show the firm import form and the expected file format."""
    return await page(request, caller, FIRMS_TEMPLATE, report=None, layout=None, kept=[])


@router.post("/foretak/import")
async def import_firms(request: Request, caller: Registrar) -> Response:
    """Import firms from a file, as a dry run unless confirmed."""
    return await run_import(request, caller, FIRMS_TEMPLATE, FIRMS.run)
