"""The spool as replication sees it: an inventory to offer, bundles to send, and bundles to merge.

All methods do disk I/O, so async code calls them in a thread.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from threading import Lock
from typing import get_args

from gateway.emergency.replication.messages import (
    MAX_FILE_BYTES,
    REFERENCE,
    REPORT,
    SUFFIX,
    Bundle,
    Holding,
    SpoolFile,
)
from gateway.emergency.report import SENDING_FIELDS
from gateway.emergency.spool import RETENTION, Copy, Mark, Spool
from services.chassis import clock
from services.chassis.logging import logger
from services.notify.contract.references import reference_for
from services.notify.contract.types.emergencies import EmergencyReport

log = logger(__name__)
NAME = re.compile(rf"({REFERENCE})\.({SUFFIX})")
FIXED_SUFFIXES = frozenset({REPORT, "stood_down", *get_args(Mark)})
TIMESTAMP_SECONDS = 1.5
"""How long the folder is still listed after a change, because its mtime may have 1 s resolution."""


@dataclass(frozen=True)
class Merged:
    """A report for which a peer supplied at least one file."""

    report: EmergencyReport
    is_new: bool
    needs_forwarding: bool


class Copies:
    """Reads and merges the replicated files of one spool."""

    def __init__(self, spool: Spool) -> None:
        self._spool = spool
        self._scanning = Lock()
        self._folder_mtime, self._changed_at = -1, 0.0
        self.inventory: Mapping[str, Holding] = {}
        """The result of the last scan. It is replaced by a new object if anything has changed."""

    def scan(self) -> None:
        """Update `inventory`. An unchanged folder costs one `stat`."""
        with self._scanning:
            mtime = self._spool.folder.stat().st_mtime_ns
            if mtime != self._folder_mtime:
                self._folder_mtime, self._changed_at = mtime, clock.monotonic()
            elif clock.monotonic() - self._changed_at > TIMESTAMP_SECONDS:
                return
            found: defaultdict[str, set[str]] = defaultdict(set)
            for entry in os.scandir(self._spool.folder):
                if name := NAME.fullmatch(entry.name):
                    found[name[1]].add(name[2])
            holdings = {each: self._holding(each, suffixes) for each, suffixes in found.items()}
            inventory = {each: held for each, held in holdings.items() if held is not None}
            if inventory != self.inventory:
                self.inventory = inventory

    def _holding(self, reference: str, suffixes: set[str]) -> Holding | None:
        known = self.inventory.get(reference)
        if known is not None and known.suffixes == suffixes:
            return known
        bundle = self._bundle(reference, suffixes)
        if bundle is None:
            return None
        return Holding(
            suffixes=frozenset(bundle.files),
            fingerprint=_fingerprint(bundle.files.get(REPORT)),
            written_at=bundle.written_at,
        )

    def wanted(self, offers: Mapping[str, Holding]) -> list[str]:
        """Return the offered references that have a file, or a report, that this spool lacks."""
        inventory = self.inventory
        return [
            reference
            for reference, theirs in offers.items()
            if not _is_expired(theirs.written_at) and _lacks(inventory.get(reference), theirs)
        ]

    def bundles(self, references: Iterable[str]) -> list[Bundle]:
        """Read the current files of these references, leaving out missing and expired ones."""
        found = []
        for reference in references:
            known = self.inventory.get(reference)
            bundle = self._bundle(reference, FIXED_SUFFIXES.union(known.suffixes if known else ()))
            if bundle is not None and not _is_expired(bundle.written_at):
                found.append(bundle)
        return found

    def _bundle(self, reference: str, suffixes: Iterable[str]) -> Bundle | None:
        files = {suffix: file for suffix in suffixes if (file := self._read(reference, suffix))}
        return Bundle(reference=reference, files=files) if files else None

    def _read(self, reference: str, suffix: str) -> SpoolFile | None:
        """Read a file. An oversized one is damaged, and is truncated so that it still rings."""
        try:
            with (self._spool.folder / f"{reference}.{suffix}").open("rb") as file:
                content = file.read(MAX_FILE_BYTES).decode(errors="replace")
                return SpoolFile(content=content, written_at=os.fstat(file.fileno()).st_mtime)
        except FileNotFoundError:
            return None

    def merge(self, bundles: Iterable[Bundle]) -> list[Merged]:
        """Durably add the files that this spool lacks. Raises OSError.

        Markers are written before their reports, so the lifeline never sees a handled report as
        new. Expired bundles are dropped, so a purged report does not return.
        """
        current = [self._renamed(each) for each in bundles if not _is_expired(each.written_at)]
        copies = [
            Copy(f"{bundle.reference}.{suffix}", file.content, file.written_at)
            for bundle in current
            for suffix, file in bundle.files.items()
        ]
        added = self._spool.add_copies([c for c in copies if not c.name.endswith(f".{REPORT}")])
        added += self._spool.add_copies([c for c in copies if c.name.endswith(f".{REPORT}")])
        suffixes: defaultdict[str, set[str]] = defaultdict(set)
        for name in added:
            suffixes[name.partition(".")[0]].add(name.rpartition(".")[2])
        return [
            Merged(report, REPORT in new, "recorded" in new or not self._spool.is_settled(each))
            for each, new in suffixes.items()
            if (report := self._spool.report(each))
        ]

    def _renamed(self, bundle: Bundle) -> Bundle:
        """Give a peer's report a new reference if this spool has another report under its own.

        That takes a hash collision at two gateways that were not in contact.
        Every gateway derives the same new reference. The markers are dropped, because they may
        describe either report.
        """
        report = bundle.files.get(REPORT)
        theirs = _fingerprint(report)
        if report is None or not _differ(
            _fingerprint(self._read(bundle.reference, REPORT)), theirs
        ):
            return bundle
        reference = reference_for(f"{bundle.reference}\0{theirs}")
        log.warning("report_reference_conflict", reference=bundle.reference, copy=reference)
        renamed = {**json.loads(report.content), "reference": reference}
        file = SpoolFile(
            content=json.dumps(renamed, ensure_ascii=False, separators=(",", ":")),
            written_at=report.written_at,
        )
        return Bundle(reference=reference, files={REPORT: file})


def _is_expired(written_at: float) -> bool:
    return written_at < (clock.now() - RETENTION).timestamp()


def _lacks(ours: Holding | None, theirs: Holding) -> bool:
    if ours is None:
        return True
    return not theirs.suffixes <= ours.suffixes or _differ(ours.fingerprint, theirs.fingerprint)


def _differ(one: str, other: str) -> bool:
    return bool(one and other and one != other)


def _fingerprint(report: SpoolFile | None) -> str:
    """Return a digest that is equal for a report and its retry; empty if it cannot be parsed.

    All webhooks of one phone call count as the same report, whichever outcome they recorded.
    """
    with suppress(ValueError, TypeError, KeyError, AttributeError):
        raw = json.loads(report.content if report else "")
        facts = {name: value for name, value in raw.items() if name not in SENDING_FIELDS}
        facts["place"] = {**facts["place"], "near": ""}
        identity = ["call", raw["utility"]] if raw.get("unwritten") else facts
        return hashlib.sha256(json.dumps(identity, sort_keys=True).encode()).hexdigest()[:16]
    return ""
