"""Staff API routes for incidents, their logs and actions, and shift notes."""

from __future__ import annotations

from typing import Annotated, Literal

from fastapi import Request, Response
from fastapi.responses import StreamingResponse

from gateway.features.incidents.logbook import incident_log_csv, stream_logbook_csv
from gateway.features.incidents.nearby import IncidentSurroundings, surroundings
from gateway.features.incidents.photos import incident_on_duty, upload_photo
from gateway.features.incidents.recordings import fetch_recording
from gateway.platform.api.bodies import PathId
from gateway.platform.api.downloads import audio_response
from gateway.platform.api.photo_form import PHOTO_FORM
from gateway.platform.api.router import WRITES, resource
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.session import Caller, operator
from gateway.platform.state import gateway_of
from services.cases.contract.types.map import CaseMap, Point
from services.chassis.messages import Message
from services.chassis.norway import Day
from services.notify.contract.operations.closing import (
    ReopenIncident,
    ResolveIncident,
    ResolveSource,
)
from services.notify.contract.operations.handling import (
    DescribeIncident,
    RecordStep,
    RemovePhoto,
    WriteIncidentLog,
)
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.joining import JoinIncidents, PartIncident
from services.notify.contract.operations.logbook import CountIncidents, ReadLogbook
from services.notify.contract.operations.reporting import WriteDownReport
from services.notify.contract.operations.shift_notes import ListShiftNotes, WriteShiftNote
from services.notify.contract.operations.taking import (
    AcknowledgeIncident,
    AskColleague,
    RingNext,
    TakeOverIncident,
)
from services.notify.contract.operations.water_left_off import ListWaterLeftOff, RecordWaterOn
from services.notify.contract.types.incidents import (
    IncidentRow,
    Log,
)

router = resource("operator: incidents", *WRITES)
Staff = Annotated[Caller, operator()]
Duty = Annotated[Caller, operator("duty_officer")]


class IncidentPlace(Message):
    """The GeoJSON properties of an incident on the map."""

    kind: Literal["incident"] = "incident"
    label: str


class IncidentFeature(Message):
    """An incident's location as a GeoJSON feature."""

    type: Literal["Feature"] = "Feature"
    geometry: Point
    properties: IncidentPlace


class IncidentMap(Message):
    """An incident's location as GeoJSON (RFC 7946). Empty if no position was given."""

    type: Literal["FeatureCollection"] = "FeatureCollection"
    features: list[IncidentFeature]


router.forward("GET", "/operator/incidents", ListIncidents)
router.forward("GET", "/operator/incidents/{reference}", GetIncident)
router.forward("GET", "/operator/incident-counts", CountIncidents)
router.forward("POST", "/operator/incidents", WriteDownReport, 201)
router.forward("POST", "/operator/incidents/{reference}/log", WriteIncidentLog)
router.forward(
    "DELETE",
    "/operator/incidents/{reference}/photos/{document_id}",
    RemovePhoto,
    name="remove_incident_photo",
)
router.forward("PUT", "/operator/incidents/{reference}/facts", DescribeIncident)
router.forward("POST", "/operator/incidents/{reference}/actions/escalate", RingNext)
router.forward("POST", "/operator/incidents/{reference}/actions/take-over", TakeOverIncident)
router.forward("POST", "/operator/incidents/{reference}/actions/ask-colleague", AskColleague)
router.forward("POST", "/operator/incidents/{reference}/actions/join", JoinIncidents)
router.forward("POST", "/operator/incidents/{reference}/actions/part", PartIncident)
router.forward("POST", "/operator/incidents/{reference}/actions/step", RecordStep)
router.forward("POST", "/operator/incidents/{reference}/actions/resolve", ResolveIncident)
router.forward("POST", "/operator/incidents/{reference}/actions/resolve-source", ResolveSource)
router.forward("POST", "/operator/incidents/{reference}/actions/reopen", ReopenIncident)
router.forward("GET", "/operator/water-left-off", ListWaterLeftOff)
router.forward("POST", "/operator/incidents/{reference}/actions/water-on", RecordWaterOn)
router.forward("GET", "/operator/shift-notes", ListShiftNotes)
router.forward("POST", "/operator/shift-notes", WriteShiftNote, 201)


@router.get("/operator/incidents/{reference}/map", summary="Get an incident's location as GeoJSON")
async def get_incident_map(caller: Staff, reference: PathId) -> IncidentMap:
    found = await caller.call(GetIncident(reference=reference))
    if found.lat is None or found.lon is None:
        return IncidentMap(features=[])
    point, place = Point(coordinates=(found.lon, found.lat)), IncidentPlace(label=found.place)
    return IncidentMap(features=[IncidentFeature(geometry=point, properties=place)])


@router.get(
    "/operator/incidents/{reference}/nearby",
    summary="List open trenches, today's shut-offs and recent surveys near an incident",
)
async def list_nearby_work(http: Request, caller: Staff, reference: PathId) -> IncidentSurroundings:
    return await surroundings(http, caller, await caller.call(GetIncident(reference=reference)))


@router.get(
    "/operator/incidents/{reference}/nearby/map", summary="Get the work near an incident as GeoJSON"
)
async def get_nearby_work_map(http: Request, caller: Staff, reference: PathId) -> CaseMap:
    return (await list_nearby_work(http, caller, reference)).as_map()


@router.get(
    "/operator/incidents/{reference}/log", summary="List an incident's log entries, oldest first"
)
async def get_incident_log(caller: Staff, reference: PathId) -> Log:
    return Log(items=(await caller.call(GetIncident(reference=reference))).log)


@router.get(
    "/operator/incidents/{reference}/log.csv",
    summary="Export an incident's log as CSV",
    response_class=Response,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def export_incident_log(http: Request, caller: Staff, reference: PathId) -> Response:
    found = await caller.call(GetIncident(reference=reference))
    named = {"Content-Disposition": f'attachment; filename="{found.reference}.csv"'}
    content = incident_log_csv(caller, _portal(http, caller), found)
    return Response(content, media_type=MEDIA_TYPE, headers=named)


@router.get(
    "/operator/incidents/{reference}/recordings/{recording}",
    summary="Download a caller's voicemail",
    response_class=Response,
    responses={200: {"content": {"audio/wav": {}}}, 206: {"content": {"audio/wav": {}}}},
)
async def get_recording(
    http: Request, caller: Staff, reference: PathId, recording: PathId
) -> Response:
    found = await caller.call(GetIncident(reference=reference))
    sound = await fetch_recording(gateway_of(http).settings, found, recording)
    return audio_response(sound, http.headers.get("range"))


@router.get(
    "/operator/incident-log.csv",
    summary="Export a period's incidents and their logs as CSV",
    response_class=StreamingResponse,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def export_logbook(http: Request, caller: Staff, since: Day, until: Day) -> StreamingResponse:
    request = ReadLogbook(since=since, until=until)
    first = await caller.call(request)  # fail before streaming; later errors abort the download
    return StreamingResponse(
        stream_logbook_csv(caller, _portal(http, caller), request, first),
        media_type=MEDIA_TYPE,
        headers={"Content-Disposition": 'attachment; filename="vaktlogg.csv"'},
    )


def _portal(http: Request, caller: Caller) -> str:
    return gateway_of(http).portals.url_of(caller.portal, caller.utility)


@router.post(
    "/operator/incidents/{reference}/photos",
    status_code=204,
    summary="Add a photo to an incident's log",
    openapi_extra=PHOTO_FORM,
)
async def add_incident_photo(http: Request, caller: Duty, reference: PathId) -> Response:
    await upload_photo(http, caller, await incident_on_duty(caller, reference))
    return Response(status_code=204)


@router.post("/operator/incidents/{reference}/actions/ack", summary="Acknowledge an incident")
async def acknowledge_incident(caller: Duty, reference: PathId) -> IncidentRow:
    return await caller.call(AcknowledgeIncident(reference=reference))
