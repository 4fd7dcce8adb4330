"""A firm's urgent order as an emergency report, built alike by notify and the lifeline."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.cases.contract.events.orders import OrderPlaced
from services.notify.contract.references import reference_for
from services.notify.contract.types.emergencies import EmergencyReport, Place, Reporter
from services.notify.delivery.messages.catalogue import in_language

COUNTED_TOGETHER = timedelta(minutes=10)
"""The window in which a firm's urgent orders are counted for batching, like a source's reports."""
URGENT_ORDER = 2
"""The severity of an urgent order: serious, but not reported as dangerous."""
_FIRM = "firm:"


def order_report(
    event: OrderPlaced, utility: str, at: datetime, attempt: int = 0
) -> EmergencyReport:
    """Return the order's report, without a count of the firm's orders.

    The reference depends only on the order, and on `attempt` if another incident has the first.
    """
    order = event.order
    text = " ".join(part for part in (event.description, event.on_site) if part)
    return EmergencyReport(
        reference=reference_for(f"{utility}:{order.number}:{attempt}"),
        utility=utility,
        reported_at=at,
        place=Place(address=event.place[:200]),
        description=f"Hastebestilling: {in_language(order.kind_title, 'nb')}. {text}"[:2000],
        severity=URGENT_ORDER,
        source=f"{_FIRM}{order.firm.firm_id}",
        reporter=Reporter(
            name=(order.contact or order.firm).name, phone=event.phone, orgnr=order.firm.orgnr
        ),
    )


def is_order(source: str) -> bool:
    return source.startswith(_FIRM)


def is_same_order(report: EmergencyReport, source: str) -> bool:
    """Return whether a report is an order's, as is the one from `source` with its reference."""
    return is_order(source) and report.source == source
