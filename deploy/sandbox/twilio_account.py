"""Twilio's Account, Balance, IncomingPhoneNumbers and DialingPermissions resources.

https://www.twilio.com/docs/iam/api/account
https://www.twilio.com/docs/phone-numbers/api/incomingphonenumber-resource
https://www.twilio.com/docs/voice/api/dialingpermissions-country-resource
"""

from typing import Annotated, Any

from fastapi import APIRouter, Query, Request

from services.notify.contract.telephony import TWILIO_RETRIES, fallback_name

from .twilio_http import Refused, authenticated, page
from .world import TheWorld, World

ACCOUNT = "/2010-04-01/Accounts/{account_sid}"

router = APIRouter(dependencies=[authenticated], tags=["Twilio"])


def ensure_may_call(world: World, sender: str, to: str) -> None:
    """Raise Twilio's error if the account may not make this call."""
    accounts = world.accounts
    _ensure_active(world)
    if sender != world.settings.portal_number or not accounts.voice:
        raise Refused(400, 21210, "'From' phone number not verified")
    if accounts.type == "Trial":
        raise Refused(400, 21219, "'To' phone number not verified")
    if to.startswith(tuple(accounts.no_calls_to)):
        raise Refused(400, 21215, "Geo Permission configuration is not permitting call")


def ensure_may_text(world: World, sender: str, to: str) -> None:
    """Raise Twilio's error if the account may not send this SMS."""
    accounts = world.accounts
    _ensure_active(world)
    is_ours = sender in {world.settings.portal_number, *accounts.other_numbers}
    if sender.startswith("+") and not (is_ours and accounts.sms):
        raise Refused(400, 21606, "The 'From' number is not a message-capable Twilio number")
    if accounts.type == "Trial":
        raise Refused(400, 21608, "The 'To' number is not verified for this account")
    if to.startswith(tuple(accounts.no_sms_to)):
        raise Refused(400, 21408, "Permission to send an SMS has not been enabled for the region")
    if world.texting.has_opted_out(to, sender):
        raise Refused(400, 21610, "Attempt to send to unsubscribed recipient")


def _ensure_active(world: World) -> None:
    if world.accounts.status != "active":
        raise Refused(401, 20005, "Account not active")


@router.get(f"{ACCOUNT}.json")
async def account(account_sid: str, world: TheWorld) -> dict[str, Any]:
    """Return the account's status and type."""
    return {"sid": account_sid, "status": world.accounts.status, "type": world.accounts.type}


@router.get(f"{ACCOUNT}/Balance.json")
async def balance(account_sid: str, world: TheWorld) -> dict[str, Any]:
    """Return the account's remaining credit."""
    return {"account_sid": account_sid, "balance": str(world.accounts.balance), "currency": "USD"}


@router.get(f"{ACCOUNT}/IncomingPhoneNumbers.json")
async def numbers(
    request: Request, world: TheWorld, number: Annotated[str, Query(alias="PhoneNumber")] = ""
) -> dict[str, Any]:
    """List the account's only phone number, with its webhooks."""
    settings, accounts = world.settings, world.accounts
    home, utility = settings.portal_url, settings.utility
    incoming = f"{home}/hooks/twilio/voice/incoming"
    resource = {
        "sid": f"PN{'0' * 32}",
        "account_sid": settings.account_sid,
        "phone_number": settings.portal_number,
        "capabilities": {"voice": accounts.voice, "sms": accounts.sms, "mms": False, "fax": False},
        "voice_url": f"{incoming}?utility={utility}",
        "voice_method": "POST",
        "voice_fallback_url": f"{home}/fallback/{fallback_name(settings.auth_token, utility)}",
        "voice_fallback_method": "GET",
        "status_callback": f"{incoming}/ended?utility={utility}{TWILIO_RETRIES}",
        "status_callback_method": "POST",
        "sms_url": f"{home}/hooks/twilio/sms",
        "sms_method": "POST",
        "voice_application_sid": None,
        "sms_application_sid": None,
        "trunk_sid": None,
        **accounts.number,
    }
    found = [resource] if number in settings.portal_number else []
    return page(request, "incoming_phone_numbers", found, 0, 50)


@router.get("/v1/DialingPermissions/Countries/NO")
async def norway(world: TheWorld) -> dict[str, Any]:
    """Return the dialling permissions for Norway. Twilio serves this from voice.twilio.com."""
    return {
        "iso_code": "NO",
        "name": "Norway",
        "continent": "EUROPE",
        "country_codes": ["+47"],
        "low_risk_numbers_enabled": "+47" not in world.accounts.no_calls_to,
        "high_risk_special_numbers_enabled": False,
        "high_risk_tollfraud_numbers_enabled": False,
    }
