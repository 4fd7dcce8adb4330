"""The search page of the operator portal."""

from __future__ import annotations

from typing import Annotated
from urllib.parse import urlencode

from fastapi import Response

from gateway.platform.session import Caller, operator
from gateway.ui.page import redirect
from gateway.ui.routes import operator_pages

router = operator_pages()


@router.get("/sok")
async def show_search(_caller: Annotated[Caller, operator()], q: str = "") -> Response:
    return redirect("/?" + urlencode({"vis": "alle", "q": q}))
