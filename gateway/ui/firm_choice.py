"""Resolution of a firm that staff enter in a form, by organisation number or by name."""

from __future__ import annotations

from gateway.platform.session import Caller
from gateway.ui.forms import PostedForm
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.text import clean_line
from services.identity.contract.operations.firms import FindFirms
from services.identity.contract.types.firms import FirmHit

SHORTEST_NAME = 2


async def named_firm(caller: Caller, form: PostedForm) -> str:
    """Return the organisation number of the firm entered, or chosen from several matches.

    A choice left over from an earlier search is ignored. Raises InvalidRequest if the name matches
    no firm, or several with none chosen.
    """
    entered = form.text("orgnr")
    if not entered or _is_number(entered):
        return entered.replace(" ", "")
    firms = await find_firms(caller, entered)
    meant = [firm for firm in firms if firm.orgnr == form.text("chosen")] or firms
    if len(meant) != 1:
        code = "several_firms" if meant else "no_approved_firm"
        raise InvalidRequest(errors=[FieldError(field="orgnr", code=code)])
    return meant[0].orgnr


async def find_firms(caller: Caller, name: str) -> list[FirmHit]:
    """Return the approved firms that match a name. An organisation number is not searched for."""
    name = clean_line(name)
    if len(name) < SHORTEST_NAME or _is_number(name):
        return []
    found = await caller.call(FindFirms(q=name[:100], utility=caller.utility))
    return [firm for firm in found.items if firm.approved]


def _is_number(entered: str) -> bool:
    return entered.replace(" ", "").isdigit()
