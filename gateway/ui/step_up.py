"""Step-up authentication for sensitive pages, with a return to the original page or form."""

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
"""Name prefix of the hidden fields that carry a pending form through the step-up."""
SECURITY = "/min-side/sikkerhet"


@dataclass(frozen=True)
class PendingForm:
    """A form that required step-up authentication, to be resubmitted once that succeeds."""

    path: str
    fields: tuple[tuple[str, str], ...]

    @classmethod
    async def of(cls, request: Request) -> PendingForm | None:
        """Capture the request's form; None if it contains a file or a password.

        Those cannot be written into a page, so the user must submit the form again.
        """
        form = await read_form(request)
        items = [item for item in form.data.multi_items() if item[0] != "csrf"]
        if any(name in PASSWORDS or not isinstance(value, str) for name, value in items):
            return None
        path = local_path(request.url.path, "")
        return cls(path, tuple((name, str(value)) for name, value in items)) if path else None

    @classmethod
    def carried(cls, form: PostedForm) -> PendingForm | None:
        """Read the pending form from a step-up form's hidden fields; None if there is none."""
        path = local_path(form.text("then"), "")
        fields = tuple(
            (name.removeprefix(_FIELD), value)
            for name, value in form.data.multi_items()
            if name.startswith(_FIELD) and isinstance(value, str)
        )
        return cls(path, fields) if path else None

    @property
    def carrying(self) -> list[tuple[str, str]]:
        """The hidden fields that carry the pending form through the step-up."""
        return [("then", self.path), *((_FIELD + name, value) for name, value in self.fields)]


async def require_recent_step_up(caller: Caller) -> FactorsView:
    """Return the user's login factors if the step-up is recent; otherwise raise StepUpNeeded.

    Call this before showing a sensitive form, so that the user steps up before typing anything.
    """
    factors = await caller.call(GetFactors())
    if factors.stepped_up_until <= clock.now():
        raise StepUpNeeded
    return factors


def step_up_path(request: Request) -> str:
    """Return the path of the step-up page, with a link back to the current page."""
    return f"{PATH}?til={quote(form_page(request))}"


def form_page(request: Request) -> str:
    """Return the current page's path; for a submitted form, the same-site `Referer`."""
    path, query = request.url.path, request.url.query
    if request.method not in SAFE_METHODS:
        stated = urlsplit(request.headers.get("referer", ""))
        ours = stated.netloc == request.headers.get("host")
        path, query = (stated.path, stated.query) if ours else (SECURITY, "")
    return local_path(path + (f"?{query}" if query else ""), SECURITY)
