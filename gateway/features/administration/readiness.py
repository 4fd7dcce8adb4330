"""The go-live checklist: checks what a utility must set up before firms can use the portal."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable
from datetime import datetime, timedelta
from typing import Literal, get_args

from anyio import to_thread

from gateway.features.administration.own_utility import own_utility
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.platform.state import Gateway
from services.cases.contract.operations.rules import GetRules
from services.cases.contract.operations.zones import ListZones
from services.chassis import clock
from services.chassis.messages import Message
from services.chassis.messages.diagnosis import Diagnosis
from services.chassis.objects import LAST_BACKUP, LAST_DIAGNOSIS, NoSuchObject, ObjectStore
from services.documents.contract.operations import GetStoredFiles
from services.documents.contract.operations.archive import GetArchiveSettings, ListHandovers
from services.identity.contract.operations.staff import ListStaff
from services.identity.contract.operations.utilities import GetLegalNotices
from services.identity.contract.types.enums import StaffRole
from services.notify.contract.operations.contacts import ListContacts
from services.notify.contract.operations.deliveries import CheckChannels
from services.notify.contract.operations.on_call import GetOnCall
from services.notify.contract.operations.roster import ListRosters

PointName = Literal[
    "caseworkers",
    "approvers",
    "registrars",
    "zones",
    "contacts",
    "letterhead",
    "on_call",
    "privacy",
    "accessibility",
    "email",
    "sms",
    "encryption",
    "files",
    "backup",
    "opening",
    "administrators",
    "archive",
    "clock",
    "office",
]
State = Literal["ready", "missing", "unknown"]
POINTS: tuple[PointName, ...] = get_args(PointName)
OPTIONAL: frozenset[PointName] = frozenset({"administrators", "archive", "clock", "office"})
REQUIRED_STAFF: dict[PointName, tuple[StaffRole, int]] = {
    "administrators": ("administrator", 2),
    "caseworkers": ("caseworker", 1),
    "approvers": ("approver", 1),
    "registrars": ("firm_registrar", 1),
}
"""Minimum staff per role."""
CONTACTS = {"emergency", "portal_help", "firm_registration"}
"""Contact points required before go-live, because firms look for them first."""
MAX_CLOCK_DRIFT_SECONDS = 20.0
"""Maximum clock drift that authenticator apps and signed URLs tolerate."""
MAX_BACKUP_AGE = timedelta(hours=36)


class ReadinessPoint(Message):
    """One item of the go-live checklist. `unknown` means that its check got no response."""

    name: PointName
    state: State
    required: bool = True
    """False for an item that can wait until after the opening."""


class Readiness(Message):
    """The go-live checklist, in the suggested order of work."""

    items: list[ReadinessPoint]
    diagnosis: Diagnosis | None = None
    """The last run of `entreprenorportalen doctor`; null if there is none or the store is down."""


async def readiness_of(gateway: Gateway, caller: Caller) -> Readiness:
    """Run the go-live checks for the caller's utility, within the usual page timeout."""
    requested: dict[PointName, Awaitable[bool | None]] = {
        "encryption": _is_encrypted(gateway, caller.utility),
        "clock": _is_clock_right(gateway),
        "files": _is_object_store_reachable(gateway.objects),
        "backup": _is_backed_up(gateway.objects),
        "office": _has_office_previews(caller),
        "zones": _has_zones(caller),
        "contacts": _has_contacts(caller),
        "letterhead": _has_letterhead(caller),
        "on_call": _has_on_call_staff(caller),
        "archive": _is_archiving(caller),
        "opening": _has_opening(caller),
        **{name: _has_staff(caller, *needed) for name, needed in REQUIRED_STAFF.items()},
    }
    answers, channels, legal, diagnosis = await asyncio.gather(
        asyncio.gather(*requested.values()),
        _channels(caller),
        _legal_notices(caller),
        last_diagnosis(gateway, caller.utility),
    )
    known = {**dict(zip(requested, answers, strict=True)), **channels, **legal}
    unused = {
        "on_call": "duty_centre" in gateway.portals.modules_off(caller.utility),
        "sms": gateway.settings.telephony == "none",
    }
    points = [
        ReadinessPoint(name=name, state=_state(known.get(name)), required=name not in OPTIONAL)
        for name in POINTS
        if not unused.get(name)
    ]
    return Readiness(items=points, diagnosis=diagnosis)


async def last_diagnosis(gateway: Gateway, utility: str) -> Diagnosis | None:
    """Return the last `doctor` result, or None if it cannot be read.

    Only the site's first utility gets the advice, because it can name other utilities' settings.
    """
    try:
        stored = await to_thread.run_sync(lambda: b"".join(gateway.objects.get(LAST_DIAGNOSIS)))
        diagnosis = Diagnosis.model_validate_json(stored)
    except Exception:  # never run, or a storage error (the `files` check reports those)
        return None
    if utility == gateway.settings.utility:
        return diagnosis
    checks = [check.model_copy(update={"advice": []}) for check in diagnosis.checks]
    return Diagnosis(checked_at=diagnosis.checked_at, checks=checks)


def _state(answer: bool | None) -> State:
    if answer is None:
        return "unknown"
    return "ready" if answer else "missing"


async def _channels(caller: Caller) -> dict[PointName, bool]:
    """Return, for SMS and email, whether a message was delivered and none has failed since."""
    found = await or_none(caller.call(CheckChannels()))
    return (
        {each.channel: bool(each.arrived_at and not each.problem) for each in found.items}
        if found
        else {}
    )


async def _legal_notices(caller: Caller) -> dict[PointName, bool]:
    found = await or_none(caller.call(GetLegalNotices(utility=caller.utility)))
    if found is None:
        return {}
    return {
        "privacy": bool(found.controller and found.officer_email and found.processors),
        "accessibility": bool(found.accessibility_url),
    }


async def _is_encrypted(gateway: Gateway, utility: str) -> bool:
    portals = (
        gateway.portals.url_of("contractor", utility),
        gateway.portals.url_of("operator", utility),
    )
    return all(url.startswith("https://") for url in portals)


async def _is_clock_right(gateway: Gateway) -> bool | None:
    off = await gateway.addresses.clock_skew()
    return None if off is None else off < MAX_CLOCK_DRIFT_SECONDS


async def _is_object_store_reachable(objects: ObjectStore) -> bool:
    try:
        await to_thread.run_sync(objects.ensure_reachable)
    except Exception:  # any error from the storage client means files cannot be stored
        return False
    return True


async def _is_backed_up(objects: ObjectStore) -> bool | None:
    """Return whether the backup marker in the object store is recent, or None if unreadable."""

    def read() -> datetime:
        return datetime.fromisoformat(json.loads(b"".join(objects.get(LAST_BACKUP)))["at"])

    try:
        return clock.now() - await to_thread.run_sync(read) < MAX_BACKUP_AGE
    except NoSuchObject:
        return False
    except Exception:  # a storage error or an invalid timestamp: the state is unknown
        return None


async def _has_office_previews(caller: Caller) -> bool | None:
    found = await or_none(caller.call(GetStoredFiles()))
    return None if found is None else found.shows_office


async def _has_staff(caller: Caller, role: StaffRole, number: int) -> bool | None:
    found = await or_none(caller.call(ListStaff(role=role, state="active", limit=number)))
    return None if found is None else len(found.items) >= number


async def _has_zones(caller: Caller) -> bool | None:
    found = await or_none(caller.call(ListZones()))
    return None if found is None else bool(found.items)


async def _has_contacts(caller: Caller) -> bool | None:
    found = await or_none(caller.call(ListContacts(utility=caller.utility)))
    return None if found is None else {point.purpose for point in found.items} >= CONTACTS


async def _has_letterhead(caller: Caller) -> bool | None:
    found = await or_none(own_utility(caller))
    return None if found is None else found.letterhead is not None


async def _has_on_call_staff(caller: Caller) -> bool | None:
    """Return whether somebody is on call, and somebody else is called if they do not answer."""
    on_call, rosters = await asyncio.gather(
        or_none(caller.call(GetOnCall())), or_none(caller.call(ListRosters(weeks=1)))
    )
    if on_call is None or rosters is None:
        return None
    return bool(on_call.now) and rosters.has_backup


async def _is_archiving(caller: Caller) -> bool | None:
    """Return whether the hand-over is on, with nothing refused or overdue."""
    settings, troubled = await asyncio.gather(
        or_none(caller.call(GetArchiveSettings())), or_none(caller.call(ListHandovers(limit=1)))
    )
    if settings is None or troubled is None:
        return None
    return settings.since is not None and not troubled.items


async def _has_opening(caller: Caller) -> bool | None:
    found = await or_none(caller.call(GetRules(utility=caller.utility)))
    return None if found is None else found.opens_at is not None
