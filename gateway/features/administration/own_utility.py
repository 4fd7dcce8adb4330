"""Helpers for the forms that edit the caller's utility."""

from __future__ import annotations

from gateway.platform.session import Caller
from gateway.ui.forms import PostedForm
from services.identity.contract.operations.utilities import ListUtilities
from services.identity.contract.types.utilities import Letterhead, UtilityView

LETTERHEAD_FIELDS = {f"letterhead.{name}": name for name in Letterhead.model_fields}
"""Maps the request's fields to the form's."""


async def own_utility(caller: Caller) -> UtilityView:
    """Fetch the caller's utility, bypassing the page cache, which can be seconds out of date."""
    found = await caller.call(ListUtilities())
    return next(view for view in found.items if view.utility == caller.utility)


def read_letterhead(form: PostedForm) -> dict[str, str]:
    return form.texts(*LETTERHEAD_FIELDS.values())
