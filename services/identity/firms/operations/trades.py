"""RPC operation for the catalogue of professions and qualifications."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.identity.catalogue.trades import offered, trades
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.types.trades import Trades
from services.identity.store import utilities


def list_trades(request: ListTrades, work: Work) -> Trades:
    utility, every = utilities.find(work.session, request.utility), trades()
    chosen = offered(utility.professions if utility else [])
    professions = [
        each.model_copy(update={"offered": each.code in chosen}) for each in every.professions
    ]
    return every.model_copy(update={"professions": professions})
