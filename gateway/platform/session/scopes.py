"""The routes that API keys may call, by scope.

This is an allowlist: a new route is closed to keys until it is added here. Public routes need no
scope.
"""

from __future__ import annotations

from fastapi import Request

from gateway.platform.refusals import ScopeMissing
from services.identity.contract.types.api_keys import ApiScope, KeyScope, UtilityScope

_WEBHOOKS = (
    "GET /api/v1/webhooks",
    "POST /api/v1/webhooks",
    "GET /api/v1/webhooks/{webhook_id}",
    "DELETE /api/v1/webhooks/{webhook_id}",
    "POST /api/v1/webhooks/{webhook_id}/pause",
    "POST /api/v1/webhooks/{webhook_id}/resume",
    "POST /api/v1/webhooks/{webhook_id}/secret",
    "POST /api/v1/webhooks/{webhook_id}/test",
    "POST /api/v1/webhooks/{webhook_id}/replay",
    "GET /api/v1/webhooks/{webhook_id}/deliveries",
)
ROUTES: dict[ApiScope, tuple[str, ...]] = {
    "firm:read": (
        "GET /api/v1/firm",
        "GET /api/v1/firm/letters",
        "GET /api/v1/firm/qualifications",
        "GET /api/v1/firm/utilities",
    ),
    "cases:read": (
        "GET /api/v1/cases",
        "GET /api/v1/cases.csv",
        "GET /api/v1/overview",
        "GET /api/v1/usual-types",
        "GET /api/v1/fitters",
        "GET /api/v1/cases/{case_id}",
        "GET /api/v1/cases/{case_id}/check",
        "GET /api/v1/cases/{case_id}/map",
        "GET /api/v1/cases/{case_id}/messages",
        "GET /api/v1/cases/{case_id}/submissions",
        "GET /api/v1/cases/{case_id}/timeline",
        "GET /api/v1/cases/{case_id}/checklist",
        "GET /api/v1/cases/{case_id}/orders",
        "GET /api/v1/calendar",
        "GET /api/v1/duties",
        "GET /api/v1/properties/{key}",
        "GET /api/v1/owed-documentation",
        "GET /api/v1/order-kinds",
        "GET /api/v1/order-kinds/{kind}/windows",
        "GET /api/v1/orders",
        "GET /api/v1/orders/{order_id}",
        "GET /api/v1/case-invitations",
        "GET /api/v1/former-cases",
        "GET /api/v1/firm-requests",
        "GET /api/v1/events",
        "GET /api/v1/feed",
    ),
    "cases:write": (
        "POST /api/v1/cases",
        "PATCH /api/v1/cases/{case_id}/form",
        "POST /api/v1/cases/{case_id}/form/files",
        "POST /api/v1/cases/{case_id}/form/renew",
        "DELETE /api/v1/cases/{case_id}/form",
        "POST /api/v1/case-invitations/{party_id}/{answer}",
        "POST /api/v1/cases/{case_id}/contact",
        "PUT /api/v1/cases/{case_id}/own-reference",
        "POST /api/v1/cases/{case_id}/parties",
        "POST /api/v1/parties/{party_id}/end",
        "POST /api/v1/cases/{case_id}/completion-letter",
        "POST /api/v1/cases/{case_id}/time-requests",
        "POST /api/v1/takeover-requests",
        "POST /api/v1/takeover-requests/{firm_request_id}/answer",
        "POST /api/v1/firm-requests/{firm_request_id}/withdraw",
        "POST /api/v1/cases/{case_id}/messages",
        "POST /api/v1/cases/{case_id}/messages/read",
        "POST /api/v1/cases/{case_id}/actions/answer_duty",
        "POST /api/v1/cases/{case_id}/actions/appeal",
        "POST /api/v1/cases/{case_id}/actions/deliver_completion",
        "POST /api/v1/cases/{case_id}/actions/deliver_final_documentation",
        "POST /api/v1/cases/{case_id}/actions/order_work",
        "POST /api/v1/cases/{case_id}/actions/report_start",
        "POST /api/v1/cases/{case_id}/actions/submit",
        "POST /api/v1/cases/{case_id}/actions/supplement",
        "POST /api/v1/cases/{case_id}/actions/withdraw",
        "POST /api/v1/cases/{case_id}/actions/withdraw_appeal",
        "POST /api/v1/cases/{case_id}/checklist/{item}",
        "POST /api/v1/cases/{case_id}/checklist/{item}/take-back",
        "POST /api/v1/cases/{case_id}/orders",
        "POST /api/v1/orders/{order_id}/actions/cancel",
        "POST /api/v1/orders/{order_id}/actions/change",
        "POST /api/v1/orders/{order_id}/actions/report_told",
    ),
    "documents:read": (
        "GET /api/v1/cases/{case_id}/documents",
        "GET /api/v1/cases/{case_id}/documents.pdf",
        "GET /api/v1/cases/{case_id}/documents.zip",
        "GET /api/v1/documents/{document_id}",
        "GET /api/v1/documents/{document_id}/content",
        "GET /api/v1/documents/{document_id}/geojson",
        "GET /api/v1/cases/{case_id}/survey-comparison",
        "GET /api/v1/cases/{case_id}/as-built.zip",
        "GET /api/v1/documents/{document_id}/page",
        "POST /api/v1/survey-checks",
    ),
    "documents:write": (
        "POST /api/v1/cases/{case_id}/uploads",
        "GET /api/v1/uploads/{upload_id}",
        "POST /api/v1/uploads/{upload_id}/complete",
        "DELETE /api/v1/cases/{case_id}/files/{document_id}",
    ),
    "webhooks:manage": _WEBHOOKS,
}
SCOPE_OF: dict[str, ApiScope] = {
    route: scope for scope, routes in ROUTES.items() for route in routes
}
UTILITY_ROUTES: dict[UtilityScope, tuple[str, ...]] = {
    "cases:read": (
        "GET /api/v1/cases",
        "GET /api/v1/cases/{case_id}",
        "GET /api/v1/cases/{case_id}/map",
        "GET /api/v1/cases/{case_id}/submissions",
        "GET /api/v1/cases/{case_id}/timeline",
        "GET /api/v1/cases/{case_id}/checklist",
        "GET /api/v1/cases/{case_id}/orders",
        "GET /api/v1/orders",
        "GET /api/v1/orders/{order_id}",
        "GET /api/v1/feed",
    ),
    "documents:read": (
        "GET /api/v1/cases/{case_id}/documents",
        "GET /api/v1/documents/{document_id}",
        "GET /api/v1/documents/{document_id}/content",
        "GET /api/v1/documents/{document_id}/geojson",
        "GET /api/v1/cases/{case_id}/survey-comparison",
        "GET /api/v1/cases/{case_id}/as-built.zip",
    ),
    "fees:read": ("GET /api/v1/operator/invoice-basis", "GET /api/v1/operator/invoice-basis.csv"),
    "webhooks:manage": _WEBHOOKS,
}
"""The routes that the utility's own keys may call on the operator portal."""
UTILITY_SCOPE_OF: dict[str, UtilityScope] = {
    route: scope for scope, routes in UTILITY_ROUTES.items() for route in routes
}


def ensure_scope(request: Request, held: frozenset[KeyScope]) -> None:
    """Raise ScopeMissing if the route is closed to API keys or needs a scope that the key lacks."""
    path = getattr(request.scope.get("route"), "path", "")
    scope_of = UTILITY_SCOPE_OF if request.scope["portal"] == "operator" else SCOPE_OF
    needed = scope_of.get(f"{request.method} {path}")
    if needed is None:
        raise ScopeMissing(needs="")
    if needed not in held:
        raise ScopeMissing(needs=needed)
