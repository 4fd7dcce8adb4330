"""What firms call themselves, for pages that say whom something is for."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.types.trades import ListedProfession


async def professions(caller: Caller) -> list[ListedProfession]:
    """With their titles, in the order people are shown them; none while identity is away."""
    trades = await or_none(caller.call(ListTrades(utility=caller.utility)))
    return trades.professions if trades else []


def to_choose(
    professions: Iterable[ListedProfession], chosen: Collection[str] = ()
) -> list[ListedProfession]:
    """Those the utility works with, and what is chosen already: a form must not drop it."""
    return [each for each in professions if each.offered or each.code in chosen]
