"""What a small site leaves out of compose.yaml, and what it runs with less memory."""

from collections.abc import Mapping
from typing import Any

from deploy.images.alarm_mail import json_object
from deploy.images.site_settings import telephony_of
from deploy.local.processes import SERVICES
from services.chassis.objects.address import MOVING

OVERRIDE = "compose.json"
"""The name of the Compose override file in the site's folder."""
MONITORING = ("prometheus", "alertmanager", "grafana")
RELAYS = tuple(f"{service}-relay" for service in SERVICES)


def is_small(site: Mapping[str, str]) -> bool:
    """Return whether the site was sized for a small utility."""
    return site["SIZE"] == "small"


def left_out(site: Mapping[str, str]) -> list[str]:
    """Return the Compose services that the site does not run."""
    if not is_small(site):
        return []
    is_used = {
        "s3": "own" in site["OBJECT_STORE"].split(MOVING),
        # The heartbeat stops while the lifeline is silent.
        "lifeline": telephony_of(site) == "sms_and_calls" or json_object(site, "HEARTBEAT"),
    }
    return [*MONITORING, *RELAYS, *(name for name, used in is_used.items() if not used)]


def override(site: Mapping[str, str]) -> dict[str, Any]:
    """Return the contents of the override file. Compose does not start an inactive profile."""
    if not is_small(site):
        return {"services": {}}
    postgres = ("log_min_duration_statement=2s", "shared_buffers=128MB")
    return {
        "services": {
            **{name: {"profiles": ["unused"]} for name in left_out(site)},
            **{name: {"environment": {"RUN_RELAY": "true", "WORKERS": "8"}} for name in SERVICES},
            "postgres": {"command": ["postgres", *(f"--{each}" for each in postgres)]},
            # It pauses scanning during a reload, instead of holding the signatures twice.
            "clamav": {"command": ["clamd", "--config-file=/etc/clamav/clamd-small.conf"]},
            # Loading new signatures to test them would take as much memory as the scanner.
            "freshclam": {
                "command": [
                    "freshclam",
                    "--daemon",
                    "--config-file=/etc/clamav/freshclam-small.conf",
                ]
            },
        }
    }
