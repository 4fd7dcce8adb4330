"""The mail account for alarms, and Alertmanager's configuration. Standard library only."""

import json
from collections.abc import Mapping
from typing import Any

from deploy.local.failure import CannotStart

KEYS = ("host", "port", "user", "password", "from", "ca")
IMPLICIT_TLS_PORT = "465"
"""The only port on which Alertmanager uses implicit TLS."""


def alarm_account(site: Mapping[str, str]) -> dict[str, Any]:
    """Return the mail account for alarms, with some of the `KEYS`. Raises CannotStart."""
    return {"port": 587, "from": site["MAIL_FROM"]} | (_own_account(site) or _portal_account(site))


def alarm_mails(site: Mapping[str, str]) -> dict[str, Any]:
    """Return an Alertmanager configuration that emails alarms every 4 hours. Raises CannotStart."""
    account = alarm_account(site)
    port = str(account["port"])
    smtp: dict[str, Any] = {
        "smtp_smarthost": f"{account['host']}:{port}",
        "smtp_from": account["from"],
    }
    if account.get("user"):
        smtp["smtp_auth_username"] = account["user"]
        smtp["smtp_auth_password"] = account.get("password", "")
    if port == IMPLICIT_TLS_PORT:
        smtp["smtp_require_tls"] = False  # means STARTTLS, which is not offered inside TLS
    mail: dict[str, Any] = {"to": site["ALARMS_TO"], "send_resolved": True}
    if account.get("ca"):
        mail["tls_config"] = {"ca": account["ca"].replace("\\n", "\n")}
    return {
        "global": smtp,
        "route": {"receiver": "mail", "group_by": ["alertname"], "repeat_interval": "4h"},
        "receivers": [{"name": "mail", "email_configs": [mail]}],
    }


def _own_account(site: Mapping[str, str]) -> dict[str, Any]:
    account = json_object(site, "ALARMS_SMTP")
    if account and not (account.get("host") and set(account) <= set(KEYS)):
        raise CannotStart(f"ALARMS_SMTP needs a host, and takes only {', '.join(KEYS)}.")
    return account


def _portal_account(site: Mapping[str, str]) -> dict[str, Any]:
    user, password, port = site["SMTP_USER"], site["SMTP_PASSWORD"], site["SMTP_PORT"]
    if user and not password and json_object(site, "MAIL_OAUTH"):
        raise CannotStart("Alarm mails cannot use MAIL_OAUTH. Give them a server in ALARMS_SMTP.")
    if site["SMTP_TLS"] == "implicit" and port != IMPLICIT_TLS_PORT:
        raise CannotStart("Alarm mails have implicit TLS on port 465 only. Set ALARMS_SMTP.")
    host, ca = site["SMTP_HOST"], site["MAIL_CA"]
    return {"host": host, "port": port, "user": user, "password": password, "ca": ca}


def json_object(site: Mapping[str, str], name: str) -> dict[str, Any]:
    """Parse a setting that is a JSON object. Raises CannotStart."""
    try:
        value = json.loads(site[name])
    except ValueError:
        value = None
    if not isinstance(value, dict):
        raise CannotStart(f"{name} must be one line of JSON, or {{}} for none.")
    return value
