"""Seeds a new practice (a user's training sandbox) in the background, using normal operations."""

from __future__ import annotations

import asyncio
from collections.abc import Coroutine
from dataclasses import dataclass
from datetime import time, timedelta

from anyio import to_thread
from pydantic import BaseModel

from gateway.features.practice.moves import MOVES
from gateway.features.practice.plan import KOMMUNENR, PLAN_OF_PIPES, PlannedCase, plan
from gateway.platform.rpc import CallFailed, RemoteRefusal, Services
from services.cases.contract.operations.drafts import CreateCase, SaveForm
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.operations.zones import SetZone
from services.cases.contract.types.zones import ZoneRange
from services.chassis import clock
from services.chassis.ids import new_id
from services.chassis.logging import logger
from services.chassis.messages import Request, Versioned, confirming
from services.chassis.objects import ObjectStore
from services.documents.contract.operations import CompleteUpload, StartUpload
from services.documents.contract.parts import part_key
from services.identity.contract.types.practice import PracticeCast
from services.notify.contract.operations.reporting import ReportEmergency
from services.notify.contract.operations.roster import ListRosters, SetRotation
from services.notify.contract.references import new_reference
from services.notify.contract.types.emergencies import EmergencyReport

log = logger(__name__)
MAX_CONCURRENT_CASES = 2
"""Maximum cases seeded concurrently per gateway process, to leave capacity for real work."""
RETRY_CODES = {"NotADutyOfficer", "CaseUnknown", "DocumentNotReady"}
"""Errors to retry: they mean that a service has not yet consumed another service's event."""
TRIES, PAUSE_SECONDS = 20, 0.5
HAND_OVER = time(8)
ZONE = "ovelse"


@dataclass(frozen=True)
class _FictionalUser:
    """A service client that acts as one of a practice's fictional users."""

    services: Services
    token: str

    async def call[Reply: BaseModel](self, request: Request[Reply]) -> Reply:
        """Call a service, confirming its questions and retrying until it has consumed events.

        Raises CallFailed.
        """
        key = new_id()
        for _ in range(TRIES):
            try:
                return await self.services.call(request, token=self.token, key=key, trace=key)
            except RemoteRefusal as refusal:
                if confirmed := confirming(request, refusal.errors):
                    request = confirmed
                    continue
                if refusal.code not in RETRY_CODES:
                    raise
            await asyncio.sleep(PAUSE_SECONDS)
        return await self.services.call(request, token=self.token, key=key, trace=key)


class PracticeFilling:
    """Runs this process's tasks that fill practices (training sandboxes) with sample data.

    If the process dies, the practice has fewer cases and the user can reset it.
    """

    def __init__(self, services: Services, objects: ObjectStore) -> None:
        self._services = services
        self._objects = objects
        self._turns = asyncio.Semaphore(MAX_CONCURRENT_CASES)
        self._under_way: set[asyncio.Task[None]] = set()

    def begin(self, cast: PracticeCast) -> None:
        """Start seeding a practice in the background and return immediately."""
        task = asyncio.create_task(self._fill(cast))
        self._under_way.add(task)
        task.add_done_callback(self._under_way.discard)

    async def _fill(self, cast: PracticeCast) -> None:
        people = {
            name: _FictionalUser(self._services, getattr(cast, name))
            for name in ("firm", "staff", "colleague", "neighbour")
        }
        await self._try("zone", _set_up_zone(people["colleague"]))
        cases = [self._try(case.title, self._make_case(case, people)) for case in plan().cases]
        await asyncio.gather(*cases, self._try("duty", _set_up_duty(people["staff"], cast)))

    async def _try(self, what: str, doing: Coroutine[None, None, None]) -> None:
        """Run one seeding step, logging and skipping it if a service call fails."""
        async with self._turns:
            try:
                await doing
            except CallFailed as problem:
                log.warning("practice_incomplete", missing=what, problem=str(problem))

    async def _make_case(self, planned: PlannedCase, people: dict[str, _FictionalUser]) -> None:
        firm = people["neighbour" if planned.neighbour else "firm"]
        form = plan().forms[planned.form]
        case = await firm.call(CreateCase(type=form.type, title=planned.title))
        files = {
            field: [await self._upload(firm, case.case_id, kind)]
            for field, kind in form.files.items()
        }
        values = {**plan().values_of(planned), **files}
        await firm.call(SaveForm(case_id=case.case_id, version=case.version, values=values))
        for name in planned.moves:
            move = MOVES[name]
            user = firm if move.by == "firm" else people[move.by]
            case = await firm.call(GetCase(case_id=case.case_id))
            request = move.request(case)
            if isinstance(request, Versioned):
                request = request.model_copy(update={"version_token": case.version_token})
            await user.call(request)

    async def _upload(self, firm: _FictionalUser, case_id: str, kind: str) -> str:
        content = PLAN_OF_PIPES.read_bytes()
        announced = StartUpload(
            case_id=case_id, filename=PLAN_OF_PIPES.name, size=len(content), kind=kind
        )
        upload = await firm.call(announced)
        key = part_key(upload.upload_id, 1)
        await to_thread.run_sync(self._objects.put, key, [content], len(content))
        return (await firm.call(CompleteUpload(upload_id=upload.upload_id))).document_id


async def _set_up_zone(colleague: _FictionalUser) -> None:
    everywhere = ZoneRange(kommunenr=KOMMUNENR, gnr_from=1, gnr_to=99_999)
    await colleague.call(SetZone(code=ZONE, name="Øvingssonen", ranges=[everywhere]))


async def _set_up_duty(player: _FictionalUser, cast: PracticeCast) -> None:
    """Put the trainee on call and report a sample leak."""
    since = clock.today() - timedelta(days=1)
    seen = (await player.call(ListRosters())).rotations_version
    turns = SetRotation(
        seen=seen,
        line="first",
        begins_on=since,
        hand_over=HAND_OVER,
        days=7,
        people=[cast.player_id],
    )
    await player.call(turns)
    metadata = {"reference": new_reference(), "utility": cast.utility, "reported_at": clock.now()}
    report = EmergencyReport.model_validate({**metadata, **plan().emergency})
    await _FictionalUser(player.services, "").call(ReportEmergency(report=report))
