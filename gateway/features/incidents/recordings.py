"""What a caller said when nobody answered: Twilio keeps it, and hands it to the account alone."""

from __future__ import annotations

import re

import requests
from anyio import to_thread

from gateway.platform.refusals import OutOfService, PageNotFound
from gateway.settings import GatewaySettings
from services.notify.contract.types.incidents import IncidentView

TWILIO = "https://api.twilio.com"
RECORDING = re.compile(r"RE[0-9a-f]{32}")
TIMEOUT_SECONDS = 10


async def fetch_recording(settings: GatewaySettings, incident: IncidentView, name: str) -> bytes:
    """As WAV; three minutes at most, which are 3 MB.

    Only its name is taken from the log, so that the account's password goes to no other address.
    Refuses PageNotFound unless the incident's log has it and Twilio still does, and OutOfService.
    """
    logged = {each.text.rpartition("/")[2] for each in incident.log if each.kind == "recording"}
    if name not in logged or not RECORDING.fullmatch(name):
        raise PageNotFound
    return await to_thread.run_sync(_download, settings, name)


def _download(settings: GatewaySettings, name: str) -> bytes:
    home, account = settings.twilio_base_url.rstrip("/") or TWILIO, settings.twilio_account_sid
    try:
        answer = requests.get(
            f"{home}/2010-04-01/Accounts/{account}/Recordings/{name}.wav",
            auth=(account, settings.twilio_auth_token),
            timeout=TIMEOUT_SECONDS,
        )
    except requests.RequestException:
        raise OutOfService from None
    if not answer.ok:
        raise PageNotFound if answer.status_code == 404 else OutOfService
    return answer.content
