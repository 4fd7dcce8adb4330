"""The request and reply that gateways exchange, with their limits.

Unknown fields and marker names are tolerated, because releases differ during a rolling update.
"""

from __future__ import annotations

from typing import Annotated

from pydantic import BaseModel, Field

from gateway.platform.portal_addresses import Addresses
from services.notify.contract.events.on_call import OnCallChanged
from services.notify.contract.references import ALPHABET, LENGTH
from services.notify.contract.types.lifelines import Contact

PATH = "/spool/v1"
REPORT = "json"
"""The suffix of the report itself. Every other file in a bundle is a marker."""
REFERENCE = rf"A-[{ALPHABET}]{{{LENGTH}}}"
SUFFIX = r"(?:[0-9a-f]{16}\.)?[a-z_]{1,20}"
MAX_FILE_BYTES = 64 * 1024
MAX_MESSAGE_BYTES = 8 * 1024 * 1024
MAX_BUNDLES = 100
MAX_OFFERS = 1000

Reference = Annotated[str, Field(pattern=f"^{REFERENCE}$")]
Suffix = Annotated[str, Field(pattern=f"^{SUFFIX}$")]
NodeId = Annotated[str, Field(max_length=64)]


class SpoolFile(BaseModel, frozen=True):
    """One file. Copies retain its modification time, so that it expires everywhere at once."""

    content: str = Field(max_length=MAX_FILE_BYTES)
    written_at: float = Field(ge=0, lt=2**33)


class Bundle(BaseModel, frozen=True):
    """All files of one reference, by suffix. A report never travels without its markers."""

    reference: Reference
    files: dict[Suffix, SpoolFile] = Field(min_length=1)

    @property
    def written_at(self) -> float:
        """The time from which retention counts: the report's, or else the newest marker's."""
        if report := self.files.get(REPORT):
            return report.written_at
        return max(file.written_at for file in self.files.values())


class Holding(BaseModel, frozen=True):
    """A summary of the files that a gateway has for one reference."""

    suffixes: frozenset[Suffix]
    fingerprint: str = Field(max_length=64)
    """A digest of the report's content; empty if the report is missing or unreadable."""
    written_at: float


class Request(BaseModel, frozen=True):
    """A gateway's message to a peer. Without offers, bundles or `fetch`, it is a health check."""

    node: NodeId
    """The sender's id. It is new for every process, and ids sort by start time."""
    offers: dict[Reference, Holding] = Field(default={}, max_length=MAX_OFFERS)
    bundles: list[Bundle] = Field(default=[], max_length=MAX_BUNDLES)
    fetch: Reference | None = None
    """A report that the sender needs now, with the others in the same lifeline call."""
    revisions: dict[str, int] = {}
    """The revision of each utility's roster that the sender has."""
    needs_portals: bool = False


class Reply(BaseModel, frozen=True):
    """A peer's reply. It confirms that the request's bundles are on the peer's disk."""

    node: NodeId
    wanted: list[Reference] = []
    """The offered references for which the peer lacks a file."""
    bundles: list[Bundle] = Field(default=[], max_length=MAX_BUNDLES)
    can_call: bool = False
    """Whether the peer's lifeline is running and on time."""
    contacts: list[Contact] = []
    """The recent calls and SMS of the peer's lifeline."""
    rosters: list[OnCallChanged] = []
    """Rosters that are newer than the request's `revisions`."""
    portals: Addresses = {}
