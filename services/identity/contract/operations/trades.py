"""Request for the catalogue of professions and qualifications."""

from __future__ import annotations

from services.chassis.messages import PUBLIC, Query
from services.identity.contract.types.trades import Trades


class ListTrades(Query[Trades]):
    """List the professions and qualification types available to firms (public)."""

    access = PUBLIC

    utility: str = ""
    """The utility whose selection of professions applies; empty means all professions."""
