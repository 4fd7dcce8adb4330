"""File inspection: valid files pass, and each step rejects what it should."""

from __future__ import annotations

import hashlib
import io
import struct
import zlib
from collections.abc import Callable

import pytest
from PIL import Image

from services.documents.catalogue.kinds import allowed_format, table
from services.documents.inspection.content_type import FORMAT_CHECKS
from services.documents.inspection.inspect import STEPS, inspect
from services.documents.inspection.subject import HEAD, Rejected, Subject
from tests.support.inputs import heic_phone_photo, oversized
from tests.support.inputs.pdf import pdf_tall_report
from tests.unit.documents.samples import GOOD, TYPE_CONFUSION, locked_pdf, picture


def subject(
    filename: str,
    content: bytes,
    kind: str = "ANNET",
    announced_size: int | None = None,
    promised_sha256: str | None = None,
) -> Subject:
    return Subject(
        file=io.BytesIO(content),
        format=allowed_format(filename, kind),
        announced_size=len(content) if announced_size is None else announced_size,
        promised_sha256=promised_sha256,
        size=len(content),
        sha256=hashlib.sha256(content).hexdigest(),
    )


def reason_of(it: Subject) -> str:
    with pytest.raises(Rejected) as no:
        inspect(it)
    return no.value.reason


@pytest.mark.parametrize("filename", GOOD)
def test_valid_file_passes(filename: str) -> None:
    inspect(subject(filename, GOOD[filename]))


def test_every_format_has_a_valid_sample_and_format_checks() -> None:
    assert (
        {subject(name, b"").format for name in GOOD} == table().formats.keys() == set(FORMAT_CHECKS)
    )


@pytest.mark.parametrize("case", TYPE_CONFUSION)
def test_disguised_file_is_rejected(case: str) -> None:
    filename, content, reason = TYPE_CONFUSION[case]

    assert reason_of(subject(filename, content)) == reason


@pytest.mark.parametrize("line", [b"\n", b" \n", b" !\n", b"! \n \n", b"999\n\n", b" \t"])
@pytest.mark.parametrize("filename", ["a.kof", "a.sos", "a.dxf"])
def test_near_empty_header_causes_no_regex_backtracking(filename: str, line: bytes) -> None:
    """A backtracking pattern would take years on a hundred such lines."""
    assert reason_of(subject(filename, line * (HEAD // len(line)) + b"x")) == "type_mismatch"


def test_kind_accepts_only_its_own_formats() -> None:
    assert reason_of(subject("a.mp4", GOOD["rør.mp4"], kind="FOTO")) == "type_not_allowed"
    inspect(subject("a.jpg", GOOD["foto.jpeg"], kind="FOTO"))


def test_checksum_mismatch_is_rejected() -> None:
    assert reason_of(subject("a.pdf", GOOD["PLAN.PDF"], promised_sha256="0" * 64)) == "checksum"
    promised = hashlib.sha256(GOOD["PLAN.PDF"]).hexdigest()
    inspect(subject("a.pdf", GOOD["PLAN.PDF"], promised_sha256=promised))


def test_size_mismatch_is_rejected() -> None:
    assert reason_of(subject("a.pdf", GOOD["PLAN.PDF"], announced_size=7)) == "size"


def test_a_picture_is_measured_before_it_is_decoded() -> None:
    """The sample is a few bytes that would decompress to 30 GB."""
    header = struct.pack(">IIBBBBB", 100_000, 100_000, 8, 2, 0, 0, 0)
    chunk = b"IHDR" + header
    bomb = b"\x89PNG\r\n\x1a\n" + struct.pack(">I", 13) + chunk
    bomb += struct.pack(">I", zlib.crc32(chunk)) + picture("PNG")[33:]

    assert reason_of(subject("a.png", bomb)) == "too_large_image"


@pytest.mark.parametrize(
    ("mode", "width", "passes"),
    [("RGB", 8_000, True), ("RGB", 8_001, False), ("1", 16_000, True), ("L", 16_001, False)],
)
def test_the_pixel_limit_is_doubled_for_grey(mode: str, width: int, passes: bool) -> None:
    out = io.BytesIO()
    Image.new(mode, (8, 8)).save(out, "TIFF")
    tiff = out.getvalue().replace(
        struct.pack("<HHII", 256, 4, 1, 8), struct.pack("<HHII", 256, 4, 1, width)
    )
    tiff = tiff.replace(struct.pack("<HHII", 257, 4, 1, 8), struct.pack("<HHII", 257, 4, 1, 10_000))
    it = subject("a.tif", tiff)

    assert passes or reason_of(it) == "too_large_image"
    if passes:
        inspect(it)


def test_mention_of_encryption_does_not_mark_a_pdf_as_locked() -> None:
    content = oversized(4096).replace(b"%PDF-1.4\n", b"%PDF-1.4\n%/EncryptMetadata true\n")

    inspect(subject("a.pdf", content))


def test_encryption_marker_is_found_across_a_read_boundary() -> None:
    megabyte = 1024 * 1024
    locked = locked_pdf()
    padding = b" " * (megabyte - 4 - locked.index(b"/Encrypt "))
    content = locked.replace(b"/Encrypt ", padding + b"/Encrypt ")

    assert reason_of(subject("a.pdf", content)) == "encrypted"


@pytest.mark.parametrize("step", STEPS)
def test_each_step_is_needed(step: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """With the step removed, a bad file is accepted."""
    stopped_by: dict[str, Callable[[], Subject]] = {
        "checksum": lambda: subject("a.pdf", GOOD["PLAN.PDF"], promised_sha256="0" * 64),
        "size": lambda: subject("a.pdf", GOOD["PLAN.PDF"], announced_size=7),
        "type": lambda: subject("a.kof", b"Dette er ikke KOF.\n"),
        "pdf": lambda: subject(*TYPE_CONFUSION["a locked PDF"][:2]),
        "image": lambda: subject(*TYPE_CONFUSION["half a photo"][:2]),
        "office": lambda: subject(*TYPE_CONFUSION["a docx with macros"][:2]),
    }
    reason_of(stopped_by[step]())
    monkeypatch.delitem(STEPS, step)

    inspect(stopped_by[step]())


@pytest.mark.parametrize(
    ("filename", "content"),
    [("a.gmi", b"<?ukjent her?>\nTekst\n"), ("a.geojson", b"Dette er ikke JSON.\n")],
)
def test_markup_is_not_text_and_text_is_not_json(filename: str, content: bytes) -> None:
    assert reason_of(subject(filename, content)) == "type_mismatch"


def test_heic_truncated_at_its_size_box_is_unreadable() -> None:
    whole = heic_phone_photo()
    assert reason_of(subject("a.heic", whole[: whole.index(b"ispe") + 12])) == "unreadable"


def test_a_signature_before_other_content_is_a_type_mismatch():
    assert (
        reason_of(subject("a.png", b"\x89PNG\r\n\x1a\n" + b"ikke et bilde" * 20)) == "type_mismatch"
    )


@pytest.mark.parametrize("before", [b"INFO: rendering page 1\n", b"\xef\xbb\xbf", b"\r\n"])
def test_a_pdf_after_log_text_is_damaged_and_not_of_another_type(before):
    assert reason_of(subject("a.pdf", before + pdf_tall_report(1))) == "unreadable"


def test_geojson_may_be_named_json():
    survey = subject("innmåling.json", b'{"type": "FeatureCollection", "features": []}')
    inspect(survey)
    assert survey.format == "geojson"
