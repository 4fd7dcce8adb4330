"""What a site's operator must enter at the DNS host and at the providers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from urllib.parse import urlsplit

from deploy.images.alarm_mail import json_object
from deploy.images.site_settings import telephony_of
from services.notify.contract.telephony import TWILIO_RETRIES, fallback_name


def instructions(site: Mapping[str, str]) -> Iterator[str]:
    """Yield the lines to print. The provider URLs contain secrets."""
    home, utility = site["PUBLIC_URL"].rstrip("/"), site["UTILITY"]
    yield "DNS records, with this machine's public address (and AAAA records, if it has IPv6):"
    for name in ("PUBLIC_URL", "OPERATOR_URL"):
        yield f"  {urlsplit(site[name]).hostname}.  IN A  ADDRESS"
    yield "Open ports 80 and 443 to this machine. Both are needed for the TLS certificate."
    domain = site["MAIL_FROM"].partition("@")[2]
    yield f"The SPF and DKIM records of {domain} must cover mail from {site['SMTP_HOST']}."
    if site["SMTP_HOST"] == "smtp.office365.com" and not json_object(site, "MAIL_OAUTH"):
        yield "Microsoft 365 is retiring passwords. Set up OAuth: docs/providers/mail.md."
    if sender := json_object(site, "SVEVE").get("sender"):
        yield f"SMS are sent from the name {sender}. To change it, edit SVEVE in site.env."
    if secret := json_object(site, "SVEVE").get("report_secret"):
        yield f"At Sveve, delivery reports (POST):\n  {home}/hooks/sveve/{secret}"
    if token := site["TWILIO_AUTH_TOKEN"]:
        incoming = f"{home}/hooks/twilio/voice/incoming"
        yield "At Twilio, on the number:"
        yield f"  A message comes in (POST):    {home}/hooks/twilio/sms"
        yield f"  A call comes in (POST):       {incoming}?utility={utility}"
        yield f"  Call status changes (POST):   {incoming}/ended?utility={utility}{TWILIO_RETRIES}"
        yield f"  Primary handler fails (GET):  {home}/fallback/{fallback_name(token, utility)}"
    if json_object(site, "VONAGE"):
        yield f"At Vonage, the inbound URL:\n  {home}/hooks/vonage/sms"
    if telephony_of(site) == "none":
        yield "The site sends no SMS. Users log in with an authenticator app or a passkey."
