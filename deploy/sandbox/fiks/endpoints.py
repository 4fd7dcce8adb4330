"""The HTTP endpoints of Maskinporten, Fiks IO, its catalogue and Dokumentlager."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any
from uuid import uuid4

from aiohttp import BodyPartReader, web
from aiohttp.typedefs import Handler

from deploy.sandbox.fiks.archive import Received
from deploy.sandbox.fiks.maskinporten import GrantError
from deploy.sandbox.fiks.state import State

ACCOUNT = "/fiks-io/katalog/api/v1/kontoer/{id}"
MIN_TTL_MILLISECONDS, DEFAULT_TTL_MILLISECONDS = 1000, 7 * 24 * 3600 * 1000


class ApiError(Exception):
    """An HTTP status and a message."""


@web.middleware
async def _errors(request: web.Request, handler: Handler) -> web.StreamResponse:
    try:
        return await handler(request)
    except ApiError as error:
        status, message = error.args
        body = {"status": status, "errorId": str(uuid4()), "path": request.path, "message": message}
        return web.json_response(body, status=status)
    except GrantError as error:
        code, description = error.args
        return web.json_response({"error": code, "error_description": description}, status=400)


class Endpoints:
    """The request handlers. `accepted` is called with each message that is to be delivered."""

    def __init__(self, state: State, accepted: Callable[[Received], None]) -> None:
        self._state, self._accepted = state, accepted

    def application(self) -> web.Application:
        """Return the application with all routes."""
        application = web.Application(middlewares=[_errors])
        application.add_routes(
            [
                web.post("/token", self._token),
                web.get(ACCOUNT, self._account),
                web.get(f"{ACCOUNT}/offentligNokkel", self._public_key),
                web.post("/fiks-io/api/v1/send", self._send),
                web.get("/dokumentlager/nedlasting/{id}", self._download),
            ]
        )
        return application

    async def _token(self, request: web.Request) -> web.Response:
        self._fault("token")
        form = await request.post()
        grant = str(form.get("grant_type")), str(form.get("assertion"))
        return web.json_response(self._state.maskinporten.exchange(*grant))

    async def _account(self, request: web.Request) -> web.Response:
        self._authenticate(request)
        active = self._fault("catalogue") != "inactive"
        self._ensure_archive(request.match_info["id"])
        status = {"gyldigAvsender": active, "gyldigMottaker": active}
        status_text = {"melding": "" if active else "Kontoen er deaktivert"}
        return web.json_response(
            {
                "kontoId": self._state.archive_id,
                "kontoNavn": "Arkiv",
                "status": status | status_text,
            }
        )

    async def _public_key(self, request: web.Request) -> web.Response:
        valid = self._fault("catalogue") != "invalid-key"
        self._ensure_archive(request.match_info["id"])
        keys = self._state.archive.keys
        return web.json_response(
            {
                "nokkel": keys.certificate_file.read_text(),
                "serial": str(keys.certificate.serial_number),
                "validTo": keys.certificate.not_valid_after_utc.isoformat(),
                "valid": valid,
                "statusMessage": None if valid else "Sertifikatet er utløpt",
            }
        )

    async def _send(self, request: web.Request) -> web.Response:
        self._authenticate(request)
        message_id = str(uuid4())
        payload = self._state.folder / f"{message_id}.cms"
        metadata = await _read_parts(request, payload)
        fault = self._fault("send")
        self._check(metadata)
        self._accepted(Received(message_id, metadata, payload))
        if fault == "answer-lost" and request.transport:
            request.transport.abort()
        return web.json_response(metadata | {"meldingId": message_id}, status=202)

    async def _download(self, request: web.Request) -> web.Response:
        self._authenticate(request)
        self._fault("download")
        if request.match_info["id"] not in self._state.documents:
            raise ApiError(404, "Fant ikke dokumentet")
        return web.Response(body=self._state.documents[request.match_info["id"]])

    def _fault(self, target: str) -> str:
        fault = self._state.faults.take(target)
        if fault.isdigit():
            raise ApiError(int(fault), "Feil fra testskriptet")
        return fault

    def _authenticate(self, request: web.Request) -> None:
        scheme, _, token = request.headers.get("Authorization", "").partition(" ")
        user, password = (request.headers.get(f"Integrasjon{n}", "") for n in ("Id", "Passord"))
        if scheme != "Bearer" or not self._state.is_valid_login(user, password, token):
            raise ApiError(401, "Ugyldig token eller integrasjon")

    def _ensure_archive(self, account: object) -> None:
        if account != self._state.archive_id:
            raise ApiError(404, "Fant ikke kontoen")

    def _check(self, metadata: dict[str, Any]) -> None:
        ttl = metadata.get("ttl", DEFAULT_TTL_MILLISECONDS)
        if (
            not metadata.get("meldingType")
            or not isinstance(ttl, int)
            or ttl < MIN_TTL_MILLISECONDS
        ):
            raise ApiError(400, "Ugyldig meldingType eller ttl")
        if metadata.get("avsenderKontoId") != self._state.account_id:
            raise ApiError(403, "Integrasjonen har ikke tilgang til avsenderkontoen")
        self._ensure_archive(metadata.get("mottakerKontoId"))


async def _read_parts(request: web.Request, payload: Path) -> dict[str, Any]:
    """Store the part `data` in the file, and return the part `metadata`."""
    metadata = None
    if request.content_type != "multipart/form-data":
        raise ApiError(415, "Forespørselen må være multipart/form-data")
    with payload.open("wb") as file:
        async for part in await request.multipart():
            if not isinstance(part, BodyPartReader):
                continue
            if part.name == "metadata" and part.headers.get("Content-Type") == "application/json":
                metadata = json.loads(await part.text())
            while part.name == "data" and (chunk := await part.read_chunk(1024 * 1024)):
                file.write(chunk)
    if not isinstance(metadata, dict):
        raise ApiError(400, "metadata mangler")
    return metadata
