"""The on-call phone numbers, read from the lifeline's file without calling any service."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path

from gateway.settings import GatewaySettings
from services.chassis.logging import logger
from services.notify.contract.events.on_call import read_on_call

log = logger(__name__)


def phones_on_call(settings: GatewaySettings, utility: str, now: datetime) -> tuple[str, ...]:
    """Return the on-call numbers in calling order, falling back to `lifeline_phones`."""
    configured = tuple(settings.lifeline_phones.replace(",", " ").split())
    try:
        known = read_on_call((Path(settings.lifeline_dir) / "on_call.json").read_bytes())
    except (OSError, ValueError, AttributeError) as problem:
        log.warning("on_call_list_unreadable", problem=type(problem).__name__)
        return configured
    named = known.get(utility)
    return (named.phones_at(now) if named else ()) or configured
