"""The kinds of work order, with the default rules that apply until a utility sets its own."""

from __future__ import annotations

from functools import cache

from services.cases.catalogue.files import HERE, read_mapping
from services.cases.contract.types.enums import OrderKind
from services.cases.contract.types.orders import OrderKindView


@cache
def order_kinds() -> dict[OrderKind, OrderKindView]:
    """Return the kinds of work order by code, in display order."""
    source = read_mapping(HERE / "orders.yaml")
    kinds = [OrderKindView.model_validate({"kind": kind, **rule}) for kind, rule in source.items()]
    return {each.kind: each for each in kinds}
