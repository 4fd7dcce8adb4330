"""Fiks IO's state: one integration with its account, the archive's account, and the messages."""

from __future__ import annotations

import secrets
from pathlib import Path
from uuid import uuid4

from deploy.sandbox.fiks.archive import Archive, Received
from deploy.sandbox.fiks.broker import AccountQueue
from deploy.sandbox.fiks.certificates import issue
from deploy.sandbox.fiks.faults import Faults
from deploy.sandbox.fiks.maskinporten import Maskinporten
from deploy.sandbox.fiks.records import Records

MAX_QUEUED_BYTES = 5 * 1024 * 1024
"""A larger payload goes to Dokumentlager."""
UNDELIVERED = {
    "tidsavbrudd": "no.ks.fiks.kvittering.tidsavbrudd",
    "undeliverable": "no.ks.fiks.kvittering.serverfeil.v1",
}
CORRELATION = "klientKorrelasjonsId"


class State:
    """Generates all ids and keys, and stores keys and messages in `folder`."""

    def __init__(self, folder: Path, broker_url: str, schemas: Path | None) -> None:
        self.folder = folder
        self.integration_id, self.integration_password = str(uuid4()), secrets.token_urlsafe(24)
        self.account_id, self.archive_id = str(uuid4()), str(uuid4())
        self.authority = issue(folder, "authority")
        self.enterprise_keys = issue(folder, "enterprise", self.authority)
        self.account_keys = issue(folder, "account")
        self.maskinporten = Maskinporten(str(uuid4()), self.authority.certificate)
        self.archive = Archive(
            issue(folder, "archive", self.authority),
            self.authority.certificate_file,
            self.account_keys.certificate_file,
            Records(schemas),
        )
        self.queue = AccountQueue(broker_url, self.account_id)
        self.faults = Faults()
        self.received: list[Received] = []
        self.documents: dict[str, bytes] = {}
        """Dokumentlager's contents by id."""

    def is_valid_login(self, integration_id: str, password: str, token: str) -> bool:
        """Return whether the integration's id and password are right and the token is current."""
        known = (integration_id, password) == (self.integration_id, self.integration_password)
        return known and self.maskinporten.is_valid(token)

    def deliver(self, message: Received) -> None:
        """Pass a message to the archive, and queue the replies."""
        fault = self.faults.take("archive")
        if fault in UNDELIVERED:
            self._queue(message, UNDELIVERED[fault], b"", {"svar-til-type": message.type})
            return
        correlation = (message.metadata.get("headere") or {}).get(CORRELATION)
        for kind, payload in self.archive.process(message, fault):
            if fault == "reply-lost" or (fault == "receipt-lost" and not kind.endswith("mottatt")):
                continue
            headers = {"egendefinert-header.klientMeldingId": str(uuid4())}
            if correlation:
                headers[f"egendefinert-header.{CORRELATION}"] = correlation
            for _ in range(2 if fault == "duplicate-reply" else 1):
                self._queue(message, kind, payload, headers)

    def _queue(self, answered: Received, kind: str, payload: bytes, more: dict[str, str]) -> None:
        headers = more | {
            "melding-id": str(uuid4()),
            "avsender-id": self.archive_id,
            "type": kind,
            "svar-til": answered.id,
        }
        if len(payload) > MAX_QUEUED_BYTES:
            headers["dokumentlager-id"] = str(uuid4())
            self.documents[headers["dokumentlager-id"]], payload = payload, b""
        self.queue.publish(headers, payload)
        answered.replies.append(kind)
