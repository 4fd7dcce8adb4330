"""Through the step-up and back, for every page that does something sensitive."""

from __future__ import annotations

from dataclasses import dataclass
from urllib.parse import quote, urlsplit

from fastapi import Request

from gateway.platform.session import Caller
from gateway.platform.session.csrf import SAFE_METHODS
from gateway.ui.forms import PASSWORDS, PostedForm, read_form
from gateway.ui.page import local_path
from services.chassis import clock
from services.identity.contract.errors import StepUpNeeded
from services.identity.contract.operations.factors import GetFactors
from services.identity.contract.types.factors import FactorsView

PATH = "/min-side/sikkerhet/bekreft"
_FIELD = "then."
"""Begins the names of the fields that are sent on afterwards."""
SECURITY = "/min-side/sikkerhet"


@dataclass(frozen=True)
class Afterwards:
    """A form that needed a step-up: it is sent on as soon as one has proven oneself."""

    path: str
    fields: tuple[tuple[str, str], ...]

    @classmethod
    async def of(cls, request: Request) -> Afterwards | None:
        """The form of this request; None when it held a file or a secret, or there was none.

        Those are not written into a page: one sends them again oneself.
        """
        form = await read_form(request)
        items = [item for item in form.data.multi_items() if item[0] != "csrf"]
        if any(name in PASSWORDS or not isinstance(value, str) for name, value in items):
            return None
        path = local_path(request.url.path, "")
        return cls(path, tuple((name, str(value)) for name, value in items)) if path else None

    @classmethod
    def carried(cls, form: PostedForm) -> Afterwards | None:
        """What the step-up's own forms carry; None when one only wanted to see a page."""
        path = local_path(form.text("then"), "")
        fields = tuple(
            (name.removeprefix(_FIELD), value)
            for name, value in form.data.multi_items()
            if name.startswith(_FIELD) and isinstance(value, str)
        )
        return cls(path, fields) if path else None

    @property
    def carrying(self) -> list[tuple[str, str]]:
        """The hidden fields that take it through the step-up."""
        return [("then", self.path), *((_FIELD + name, value) for name, value in self.fields)]


async def require_recent_step_up(caller: Caller) -> FactorsView:
    """How one gets in, when the last proof is fresh; asked before a sensitive form is shown.

    Raises StepUpNeeded, so that nothing is typed in vain: the error page brings one there.
    """
    factors = await caller.call(GetFactors())
    if factors.stepped_up_until <= clock.now():
        raise StepUpNeeded
    return factors


def step_up_path(request: Request) -> str:
    """The page that asks for a factor, and then leads back to where one was."""
    return f"{PATH}?til={quote(form_page(request))}"


def form_page(request: Request) -> str:
    """The page one was on; of a form that was sent, browsers state it to their own site."""
    path, query = request.url.path, request.url.query
    if request.method not in SAFE_METHODS:
        stated = urlsplit(request.headers.get("referer", ""))
        ours = stated.netloc == request.headers.get("host")
        path, query = (stated.path, stated.query) if ours else (SECURITY, "")
    return local_path(path + (f"?{query}" if query else ""), SECURITY)
