"""A firm that somebody at the utility names in a form, by number or by name."""

from __future__ import annotations

from gateway.platform.session import Caller
from gateway.ui.forms import PostedForm
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.text import clean_line
from services.identity.contract.operations.firms import FindFirms
from services.identity.contract.types.firms import FirmHit

SHORTEST_NAME = 2


async def named_firm(caller: Caller, form: PostedForm) -> str:
    """The number of the firm that is named so that only one is meant, or chosen of several.

    A choice left over from another name does not count. Refuses InvalidRequest for a name that
    fits none, or several of which none is chosen.
    """
    said = form.text("orgnr")
    if not said or _is_number(said):
        return said.replace(" ", "")
    firms = await find_firms(caller, said)
    meant = [firm for firm in firms if firm.orgnr == form.text("chosen")] or firms
    if len(meant) != 1:
        code = "several_firms" if meant else "no_approved_firm"
        raise InvalidRequest(errors=[FieldError(field="orgnr", code=code)])
    return meant[0].orgnr


async def find_firms(caller: Caller, name: str) -> list[FirmHit]:
    """Approved firms with such a name; none for a number, which says it all."""
    name = clean_line(name)
    if len(name) < SHORTEST_NAME or _is_number(name):
        return []
    found = await caller.call(FindFirms(q=name[:100], utility=caller.utility))
    return [firm for firm in found.items if firm.approved]


def _is_number(said: str) -> bool:
    return said.replace(" ", "").isdigit()
