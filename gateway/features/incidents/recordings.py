"""Fetches voicemail recordings from Twilio, which requires the account's credentials."""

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
    """Download a voicemail as WAV (at most three minutes, 3 MB).

    Only the recording's name is taken from the log, so the credentials never go to another host.
    Raises PageNotFound if the log or Twilio lacks the recording, and OutOfService.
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
