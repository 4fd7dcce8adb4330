"""The list of professions, for pages that target content at kinds of firm."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.types.trades import ListedProfession


async def professions(caller: Caller) -> list[ListedProfession]:
    """Return the professions in display order; empty while the identity service is unavailable."""
    trades = await or_none(caller.call(ListTrades(utility=caller.utility)))
    return trades.professions if trades else []


def profession_options(
    professions: Iterable[ListedProfession], chosen: Collection[str] = ()
) -> list[ListedProfession]:
    """Return a form's profession options: those the utility offers, plus any already selected."""
    return [each for each in professions if each.offered or each.code in chosen]
