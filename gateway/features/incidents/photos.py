"""Incident photo uploads, from anonymous reporters and from the duty centre."""

from __future__ import annotations

from dataclasses import dataclass

from fastapi import Request
from pydantic import ValidationError
from starlette.datastructures import FormData, UploadFile

from gateway.emergency.receipt import check_receipt_secret
from gateway.platform.posted_files import store_posted_file
from gateway.platform.refusals import OutOfService
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.messages.photos import Taken
from services.documents.contract.operations import StartPhoto
from services.notify.contract.operations.incidents import GetIncident
from services.notify.contract.operations.reporting import FollowReport

RETRY_SECONDS = 5


@dataclass(frozen=True)
class PhotoTarget:
    """An incident that the caller may add photos to."""

    reference: str
    utility: str = ""
    source: str = ""
    """`utility` and `source` are set only for an anonymous reporter's upload."""


async def own_report(request: Request, caller: Caller, reference: str, secret: str) -> PhotoTarget:
    """Authorise a reporter's photo upload by the report's secret, before reading the body.

    Raises PageNotFound, TooManyRequests, or OutOfService until the duty centre has the report.
    """
    gateway_of(request).rates.count_anonymous(caller.address, writes=True)
    check_receipt_secret(reference, secret)
    try:
        report = await caller.call(FollowReport(reference=reference))
    except RemoteRefusal:  # notify has not received the report yet
        raise OutOfService(retry_after=RETRY_SECONDS) from None
    return PhotoTarget(reference, report.utility, report.source)


async def incident_on_duty(caller: Caller, reference: str) -> PhotoTarget:
    """Authorise a duty officer's photo upload to an incident. Raises IncidentNotFound."""
    return PhotoTarget((await caller.call(GetIncident(reference=reference))).reference)


async def upload_photo(request: Request, caller: Caller, incident: PhotoTarget) -> None:
    """Upload the form's `photo`. It appears in the incident log after inspection.

    Raises InvalidRequest if there is no photo, and the errors of `StartPhoto`.
    """
    async with request.form() as form:
        file = form.get("photo")
        if not isinstance(file, UploadFile) or not file.filename:
            raise InvalidRequest(errors=[FieldError(field="photo", code="no_file")])
        announced = StartPhoto(
            reference=incident.reference,
            filename=file.filename[-200:],
            size=file.size or 0,
            taken=_taken(form),
            utility=incident.utility,
            source=incident.source,
        )
        await store_posted_file(request, caller, file, await caller.call(announced))


def _taken(form: FormData) -> Taken:
    """Read the photo's time and position from the form, ignoring invalid values."""
    try:
        return Taken.model_validate({name: form.get(name) or None for name in Taken.model_fields})
    except ValidationError:
        return Taken()
