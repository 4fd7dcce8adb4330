"""Public pages on which residents subscribe to the notices about an address, and unsubscribe.

Links need a click, because mail scanners open them. A mail client's one-click unsubscribe posts to
the same URL (RFC 8058).
"""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Query, Request, Response

from gateway.features.addresses.search import find_local
from gateway.features.public_notices.subscribing import subscribe
from gateway.platform.addresses.models import AddressQuery
from gateway.platform.session import Caller, Public
from gateway.ui.forms import on_refusal, read_form, submit, validate, with_idempotency_key
from gateway.ui.page import page, redirect
from gateway.ui.routes import contractor_pages
from services.chassis.messages import InvalidRequest
from services.notify.contract.operations.subscriptions import (
    ConfirmSubscription,
    EndSubscriptions,
    SubscribeToAddress,
)

router = contractor_pages()
LONGEST_SEARCH = 100


@router.get("/adressevarsel")
async def show_form(
    request: Request, caller: Public, adresse: Annotated[str, Query()] = ""
) -> Response:
    """Show the address search, and the subscription form for the addresses found."""
    text = " ".join(adresse.split())[:LONGEST_SEARCH]
    found = await find_local(request, caller, AddressQuery(q=text)) if text.strip(" *,") else None
    placed = [hit for hit in found.items if hit.lat and hit.lon] if found else []
    options = [
        (f"{hit.lat}/{hit.lon}/{hit.address}", hit.address, f"{hit.postcode} {hit.town}")
        for hit in placed
        if hit.served
    ]
    values: dict[str, Any] = {
        "text": text,
        "found": found,
        "options": options,
        "is_outside": bool(placed),
    }
    return await page(request, caller, "contractor/subscribe.html", **values)


@router.post("/adressevarsel")
@on_refusal(show_form, lat="address", lon="address", mobile="recipient", email="recipient")
async def request_subscription(
    request: Request, caller: Public, adresse: Annotated[str, Query()] = ""
) -> Response:
    """Send a confirmation code or link."""
    del adresse
    form = await read_form(request)
    lat, _, rest = form.text("address").partition("/")
    lon, _, address = rest.partition("/")
    recipient = form.text("recipient")
    values = {"utility": caller.utility, "language": caller.language}
    values |= {"address": address, "lat": lat, "lon": lon}
    values["email" if "@" in recipient else "mobile"] = recipient
    requested = _validate(values)
    pending = await subscribe(with_idempotency_key(caller, form), requested)
    if requested.mobile:
        return redirect(f"/adressevarsel/bekreft/{pending.subscription_id}")
    return await _step(request, caller, "mailed")


@router.get("/adressevarsel/bekreft/{subscription_id}")
async def show_code(request: Request, caller: Public) -> Response:
    """Ask for the code from the SMS."""
    return await _step(request, caller, "code")


@router.post("/adressevarsel/bekreft/{subscription_id}")
@on_refusal(show_code)
async def confirm_by_code(request: Request, caller: Public, subscription_id: str) -> Response:
    code = (await read_form(request)).text("code")
    made = await submit(
        request, caller, ConfirmSubscription, subscription_id=subscription_id, code=code
    )
    return await _step(request, caller, "confirmed", made.address)


@router.get("/adressevarsel/bekreft/{subscription_id}/{secret}")
async def show_confirmation(request: Request, caller: Public) -> Response:
    """Ask the recipient of the mail to confirm."""
    return await _step(request, caller, "confirm")


@router.post("/adressevarsel/bekreft/{subscription_id}/{secret}")
@on_refusal(show_confirmation)
async def confirm_by_link(
    request: Request, caller: Public, subscription_id: str, secret: str
) -> Response:
    """Confirm a subscription by e-mail."""
    made = await submit(
        request, caller, ConfirmSubscription, subscription_id=subscription_id, code=secret
    )
    return await _step(request, caller, "confirmed", made.address)


@router.get("/adressevarsel/stopp/{secret}")
async def show_end(request: Request, caller: Public) -> Response:
    """Show the unsubscribe button."""
    return await _step(request, caller, "end")


@router.post("/adressevarsel/stopp/{secret}")
@on_refusal(show_end)
async def end(request: Request, caller: Public, secret: str) -> Response:
    """End all of the recipient's subscriptions."""
    await submit(request, caller, EndSubscriptions, secret=secret)
    return await _step(request, caller, "ended")


def _validate(values: dict[str, str]) -> SubscribeToAddress:
    """Validate the form, with one error for the address although it has three parts."""
    try:
        return validate(SubscribeToAddress, values)
    except InvalidRequest as refusal:
        by_field = {
            "address" if each.field in {"lat", "lon"} else each.field: each
            for each in refusal.errors
        }
        raise InvalidRequest(errors=list(by_field.values())) from None


async def _step(request: Request, caller: Caller, step: str, address: str = "") -> Response:
    return await page(request, caller, "contractor/subscription.html", step=step, address=address)
