"""The view of a feed item."""

from __future__ import annotations

from services.cases.contract.types.as_built import package_path
from services.cases.contract.types.feed import Change
from services.cases.model import FeedItem


def change_view(item: FeedItem) -> Change:
    """Build the change as the feed and webhooks show it."""
    return Change(
        id=item.id,
        sequence=item.sequence,
        type=item.type,
        at=item.at,
        case_id=item.subject_id,
        case_number=item.case_number,
        case_type=item.case_type,
        revision=item.revision,
        status=item.status,
        own_reference=item.own_reference,
        order_id=item.order_id,
        as_built_url=package_path(item.subject_id) if item.has_as_built else None,
    )
