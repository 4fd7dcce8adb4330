"""The on-call phone numbers, read from the lifeline's folder without calling any service."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path

from gateway.settings import GatewaySettings
from services.chassis.logging import logger
from services.notify.contract.events.on_call import (
    OWN_ROSTERS,
    PEER_ROSTERS,
    OnCallChanged,
    newest_rosters,
    read_on_call,
)

log = logger(__name__)


def phones_on_call(settings: GatewaySettings, utility: str, now: datetime) -> tuple[str, ...]:
    """Return the on-call numbers in calling order, falling back to `lifeline_phones`."""
    configured = tuple(settings.lifeline_phones.replace(",", " ").split())
    named = read_rosters(Path(settings.lifeline_dir)).get(utility)
    return (named.phones_at(now) if named else ()) or configured


def read_rosters(folder: Path) -> dict[str, OnCallChanged]:
    """Return the newest schedule of each utility, whether from the lifeline or from a peer."""
    found: list[OnCallChanged] = []
    for name in (OWN_ROSTERS, PEER_ROSTERS):
        try:
            found += read_on_call((folder / name).read_bytes()).values()
        except FileNotFoundError:
            continue
        except (OSError, ValueError, AttributeError) as problem:
            log.warning("on_call_list_unreadable", file=name, problem=type(problem).__name__)
    return newest_rosters(found)
