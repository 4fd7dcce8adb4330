"""The pages and API routes that a switched-off module closes.

The pages of single orders, incidents and problem reports stay open, because cases and messages link
to them. So do unsubscribe links, and the invoice basis that a billing system has yet to collect.
"""

from __future__ import annotations

from collections.abc import Collection
from fnmatch import fnmatchcase

from services.chassis.messages.modules import Module

_API, _STAFF_API = "/api/v1", "/api/v1/operator"
_CLOSED: dict[Module, tuple[str, ...]] = {
    "duty_centre": (
        *("/hendelser", "/ny-hendelse", "/vakt*", "/tavle*", "/skjermer*"),
        "/bestillinger/haster/uten-foretak",
        *(f"{_STAFF_API}/{x}" for x in ("incidents", "on-call*", "rosters*", "overrides*")),
        *(f"{_STAFF_API}/{x}*" for x in ("swaps", "escalation-plans", "screens", "shift-notes")),
    ),
    "orders": (
        *("/bestillinger", "/bestillinger/haster*", "/bestillinger/regler", "/dagens-jobber"),
        "/saker/*/bestill",
        *(f"{_API}/order-kinds*", f"{_API}/orders/urgent", f"{_STAFF_API}/order-rules"),
    ),
    "seminars": ("/fagdager*", f"{_API}/seminars*", f"{_STAFF_API}/seminars*"),
    "news": ("/nyheter*", f"{_API}/news*", f"{_STAFF_API}/news*"),
    "practice": ("/oving", "/oppsett/oving"),
    "fees": ("/priser*", "/fakturagrunnlag*", f"{_STAFF_API}/prices*"),
    "address_alerts": ("/adressevarsel", f"{_API}/address-subscriptions"),
    "owner_links": ("/oppsett/eier",),
    "staff_cases": ("/ny-sak*",),
    "repair_orders": ("/nytt-palegg",),
    "meters": ("/malere*",),
    "problem_reports": ("/meld-feil", "/feilmeldinger", f"{_API}/issues", f"{_STAFF_API}/issues"),
}
_UNSUBSCRIBE = (
    "/nyheter/avslutt/",
    "/fagdager/invitasjoner/avslutt/",
    f"{_API}/news-subscriptions/",
)


def is_served(link: str, modules_off: Collection[str]) -> bool:
    """Return whether a local link, with any query or fragment, works without these modules."""
    path = link.partition("#")[0].partition("?")[0]
    closed = (x for module, paths in _CLOSED.items() if module in modules_off for x in paths)
    return path.startswith(_UNSUBSCRIBE) or not any(fnmatchcase(path, each) for each in closed)
