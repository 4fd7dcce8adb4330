"""Two inspectors on one database, whose scanners may have different signature versions."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

import pytest

from services.chassis.objects import ObjectStore
from services.documents.inspection import virus_scanner
from services.documents.inspection.virus_scanner import Verdict
from services.documents.inspector import draw_pages
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.rescan import Rescanner
from services.documents.inspector.virus_checks import check_content
from tests.storage.documents.stories import (
    consume,
    created,
    journal,
    send_in,
    sha256,
    submitted,
    uploaded,
)
from tests.support.infected import pdf_with

CONTENT = pdf_with(b"found by the newer signatures")
OLDER = "ClamAV 1.4.6/9/Fri Dec 25 09:00:00 2026"
NEWER = "ClamAV 1.4.6/10/Sat Dec 26 09:00:00 2026"
INFECTED = Verdict("infected", "Late.Finding")


class Scanners:
    """Stands in for two scanners, of which only the one with `NEWER` finds the virus."""

    def __init__(self) -> None:
        self.in_use = OLDER
        self.scans = 0
        self.during_next_scan: list[Callable[[], object]] = []

    def scan(self, _chunks: Iterable[bytes], _still_waiting: object) -> Verdict:
        self.scans += 1
        verdict = INFECTED if self.in_use == NEWER else Verdict(None)
        while self.during_next_scan:
            self.during_next_scan.pop()()
        return verdict


@pytest.fixture
def scanners(store: ObjectStore, monkeypatch: pytest.MonkeyPatch) -> Scanners:
    """The scanners, after a file has been accepted with the older signatures."""
    made = Scanners()
    monkeypatch.setattr(virus_scanner, "signatures", lambda: made.in_use)
    monkeypatch.setattr(virus_scanner, "scan", made.scan)
    consume(created(), submitted())
    send_in(uploaded(store, CONTENT, "a.pdf"))
    assert inspect_next_file() == 1
    made.scans = 0
    return made


def test_older_signatures_do_not_release_a_withdrawn_file(scanners: Scanners) -> None:
    scanners.in_use = NEWER
    assert Rescanner().take_next() == 1
    scanners.in_use = OLDER
    Rescanner().take_next()
    assert ([each.reason for each in journal()], scanners.scans) == (["infected"], 1)
    assert check_content(sha256(CONTENT), [CONTENT], OLDER) == INFECTED


def test_newer_verdict_wins_over_a_concurrent_older_scan(scanners: Scanners) -> None:
    def scan_with_newer() -> None:
        scanners.in_use = NEWER
        check_content(sha256(b"new"), [b"new"], NEWER)

    scanners.during_next_scan.append(scan_with_newer)
    assert check_content(sha256(b"new"), [b"new"], OLDER) == INFECTED


def test_only_one_inspector_rescans_a_file(scanners: Scanners) -> None:
    scanners.in_use = NEWER
    scanners.during_next_scan.append(Rescanner().take_next)
    assert (Rescanner().take_next(), scanners.scans) == (1, 1)


def test_only_one_inspector_renders_a_preview(
    scanners: Scanners, monkeypatch: pytest.MonkeyPatch
) -> None:
    by_other_inspector: list[int] = []

    def draw_while_another_polls(*_: Any) -> None:
        monkeypatch.setattr(draw_pages, "draw_page", lambda *_: None)
        by_other_inspector.append(draw_pages.draw_next_page())

    monkeypatch.setattr(draw_pages, "draw_page", draw_while_another_polls)
    assert (draw_pages.draw_next_page(), by_other_inspector) == (1, [0])
