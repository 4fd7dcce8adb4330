"""Client and cache for Enhetsregisteret (data.brreg.no), with short timeouts and no queueing."""

from __future__ import annotations

import threading
from datetime import datetime, timedelta
from typing import Any

import requests
from sqlalchemy import delete, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis import clock, http_client
from services.chassis.http_client import pause_after
from services.chassis.logging import logger
from services.chassis.norway.firm_names import in_ordinary_case
from services.identity.contract.types.registry import RegistryAnswer
from services.identity.model.firms import RegistryEntry
from services.identity.settings import identity_settings

log = logger(__name__)
CACHE_TTL = timedelta(hours=24)
RETENTION = timedelta(days=30)
MAX_CONCURRENT = 3
ADDRESS_FIELDS = ("forretningsadresse", "beliggenhetsadresse", "postadresse")
"""Address fields of a unit in order of preference. A sub-unit has `beliggenhetsadresse`."""
PAUSE_SECONDS = 10.0
FIRM_PAUSE_SECONDS = 600.0
UNAVAILABLE = RegistryAnswer(source="unavailable")

_slots = threading.BoundedSemaphore(MAX_CONCURRENT)


class _Pause:
    """Backoff deadlines on the monotonic clock, for all lookups and per organisation number."""

    def __init__(self) -> None:
        self.until = float("-inf")
        self.firms: dict[str, float] = {}


_pause = _Pause()


def look_up(orgnr: str) -> RegistryAnswer:
    """Look up an organisation number within three seconds, or return `UNAVAILABLE`.

    Allows three concurrent lookups and backs off after a failure, so that a slow register cannot
    tie up the workers that handle logins.
    """
    is_paused = clock.monotonic() < _pause.until or orgnr in paused_firms()
    if is_paused or not _slots.acquire(blocking=False):
        return UNAVAILABLE
    ends = clock.monotonic() + identity_settings().registry_seconds
    try:
        return _fetch(orgnr, ends)
    except requests.RequestException as problem:  # includes a body that is not JSON
        _pause.until = clock.monotonic() + pause_after(problem, PAUSE_SECONDS)
        log.warning("registry_unavailable", problem=type(problem).__name__)
        return UNAVAILABLE
    except (ValueError, KeyError, TypeError, AttributeError) as problem:
        _pause.firms[orgnr] = clock.monotonic() + FIRM_PAUSE_SECONDS
        log.warning("registry_answer_unreadable", orgnr=orgnr, problem=type(problem).__name__)
        return UNAVAILABLE
    finally:
        _slots.release()


def paused_firms() -> list[str]:
    """Return the organisation numbers in backoff because their last response was unreadable."""
    now = clock.monotonic()
    _pause.firms = {orgnr: until for orgnr, until in list(_pause.firms.items()) if until > now}
    return list(_pause.firms)


def last_answers(session: Session, orgnrs: list[str]) -> dict[str, RegistryAnswer]:
    """Return cached lookups of any age, by organisation number."""
    if not orgnrs:
        return {}
    rows = session.scalars(select(RegistryEntry).where(RegistryEntry.orgnr.in_(orgnrs)))
    return {row.orgnr: RegistryAnswer.model_validate(row.answer) for row in rows}


def recent_answer(session: Session, orgnr: str, at: datetime) -> RegistryAnswer | None:
    """Return the cached lookup if it is less than a day old."""
    row = session.get(RegistryEntry, orgnr)
    if row is None or row.asked_at < at - CACHE_TTL:
        return None
    return RegistryAnswer.model_validate(row.answer)


def save_answer(session: Session, answer: RegistryAnswer, at: datetime) -> None:
    """Cache an Enhetsregisteret lookup."""
    values = {"answer": answer.model_dump(mode="json"), "asked_at": at}
    session.execute(
        insert(RegistryEntry)
        .values(orgnr=answer.orgnr, **values)
        .on_conflict_do_update(index_elements=["orgnr"], set_=values)
    )


def purge_old(session: Session, at: datetime) -> int:
    """Delete cached lookups older than 30 days."""
    gone = delete(RegistryEntry).where(RegistryEntry.asked_at < at - RETENTION)
    return len(session.execute(gone.returning(RegistryEntry.orgnr)).all())


def _fetch(orgnr: str, ends: float) -> RegistryAnswer:
    """Fetch the number as a main unit, or else as a sub-unit together with its main unit's data."""
    response = _get("enheter", orgnr, ends)
    if response.status_code != requests.codes.not_found:
        return _parse_response(orgnr, response)
    response = _get("underenheter", orgnr, ends)
    branch = _parse_response(orgnr, response, is_branch=True)
    if not branch.found:
        return branch
    main = _parse_response(branch.main_orgnr, _get("enheter", branch.main_orgnr, ends))
    return branch.model_copy(
        update={"main_name": main.name, "language": main.language, "warnings": main.warnings}
    )


def _get(kind: str, orgnr: str, ends: float) -> requests.Response:
    """Send one GET request, limited by the deadline `ends` that the whole lookup shares."""
    left = ends - clock.monotonic()
    if left <= 0:
        raise requests.Timeout
    return http_client.request(
        "GET",
        f"{identity_settings().registry_url}/{kind}/{orgnr}",
        headers={"Accept": "application/json"},
        timeout=(left / 3, left * 2 / 3),
    )


def _parse_response(
    orgnr: str, response: requests.Response, *, is_branch: bool = False
) -> RegistryAnswer:
    """Parse a lookup response: 200 is a unit (possibly deleted), 410 removed and 404 unknown."""
    if response.status_code == requests.codes.not_found:
        return RegistryAnswer(source="enhetsregisteret", orgnr=orgnr, warnings=["unknown"])
    if response.status_code == requests.codes.gone:
        return RegistryAnswer(source="enhetsregisteret", orgnr=orgnr, warnings=["deleted"])
    if response.status_code == requests.codes.bad_request:
        raise ValueError("the register rejects this number")
    if response.status_code != requests.codes.ok:
        raise requests.HTTPError(response=response)
    return _unit(orgnr, response.json(), is_branch=is_branch)


def _unit(orgnr: str, unit: dict[str, Any], *, is_branch: bool) -> RegistryAnswer:
    if unit.get("slettedato"):
        return RegistryAnswer(source="enhetsregisteret", orgnr=orgnr, warnings=["deleted"])
    place: dict[str, Any] = next((unit[kind] for kind in ADDRESS_FIELDS if unit.get(kind)), {})
    town = f"{place.get('postnummer', '')} {place.get('poststed', '')}".strip()
    # A public-sector main unit also has a parent (`overordnetEnhet`), but is not a sub-unit.
    main_orgnr = unit["overordnetEnhet"] if is_branch else ""
    return RegistryAnswer.model_validate(
        {
            "source": "enhetsregisteret",
            "found": True,
            "orgnr": orgnr,
            "name": unit["navn"],
            "suggested_name": in_ordinary_case(str(unit["navn"])),
            "address": ", ".join(filter(None, [*place.get("adresse", []), town])),
            "municipality": place.get("kommune", "").title().replace(" Og ", " og "),
            "language": "nn" if unit.get("maalform") == "Nynorsk" else "nb",
            "main_orgnr": main_orgnr,
            "warnings": [] if main_orgnr else _warnings(unit),
        }
    )


def _warnings(unit: dict[str, Any]) -> list[str]:
    found = {
        "bankrupt": unit.get("konkurs"),
        "winding_up": unit.get("underAvvikling")
        or unit.get("underTvangsavviklingEllerTvangsopplosning"),
        "not_in_foretaksregisteret": not unit.get("registrertIForetaksregisteret"),
    }
    return [warning for warning, holds in found.items() if holds]
