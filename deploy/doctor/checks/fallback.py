"""A check of the emergency call fallback, fetched from PUBLIC_URL as Twilio would."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import requests

from deploy.doctor.check import TIMEOUT_SECONDS, Problem
from services.chassis.settings import settings
from services.notify.contract.telephony import fallback_name


def check_fallback() -> Iterator[Problem]:
    """Check that the lifeline has written the fallback TwiML and the proxy serves it over TLS.

    The file's name is secret, so no problem contains it. Where the lifeline's folder is not
    mounted, as in Kubernetes, only the response is checked.
    """
    if not os.environ.get("TWILIO_AUTH_TOKEN"):
        yield Problem("no_twilio", level="skipped")
        return
    base = os.environ["PUBLIC_URL"].rstrip("/")
    if urlsplit(base).scheme != "https":
        is_live = settings().environment == "production"
        yield Problem("no_tls") if is_live else Problem("no_proxy", level="skipped")
        return
    utility = os.environ["UTILITY"]
    name = fallback_name(os.environ["TWILIO_AUTH_TOKEN"], utility)
    folder = Path(os.environ["LIFELINE_DIR"])
    is_mounted = any(folder.glob("*"))
    if is_mounted and not (folder / "fallback" / name).exists():
        yield Problem("not_written", {"utility": utility})
        return
    try:
        answer = requests.get(
            f"{base}/fallback/{name}", timeout=TIMEOUT_SECONDS, allow_redirects=False
        )
    except requests.exceptions.SSLError:
        yield Problem("certificate", {"url": base})
    except requests.RequestException:
        yield Problem("unreachable", {"url": base})
    else:
        media_type = answer.headers.get("Content-Type", "").partition(";")[0]
        if answer.status_code == requests.codes.not_found and not is_mounted:
            yield Problem("not_found", {"url": base, "utility": utility})
        elif answer.status_code != requests.codes.ok or "<Response" not in answer.text:
            yield Problem("not_served", {"url": base, "status": str(answer.status_code)})
        elif media_type not in ("text/xml", "application/xml"):
            yield Problem("not_xml", {"type": media_type})
