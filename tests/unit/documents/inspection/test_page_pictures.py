"""Pages are rendered in a confined process to images without metadata."""

from __future__ import annotations

import io
import json
import os
import struct
import tempfile
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from random import Random

import pytest
from PIL import Image, ImageDraw
from pypdf import PdfWriter

from services.documents.inspection import isolation, page_pictures
from services.documents.inspection.isolation import read_isolated
from services.documents.inspection.whole import END_MARKER
from tests.support import inputs
from tests.support.hostile_files import HostileFiles, progressive_jpeg
from tests.support.inputs import (
    edit_locked,
    heic_phone_photo,
    jpeg_trench_photo,
    pdf_fdv_separator,
    png_sketch,
)
from tests.unit.documents.isolated import end_servers

pytestmark = pytest.mark.slow

FILES = int(os.environ.get("HOSTILE_PAGES", "50"))
INPUTS = Path(inputs.__file__).parent
POSITION = 0x8825
SIDEWAYS = 6
"""The EXIF orientation of a portrait photo whose pixels are stored sideways."""
DRAWN = {
    "pdf": pdf_fdv_separator(),
    "jpeg": jpeg_trench_photo(),
    "png": png_sketch(),
    "heic": heic_phone_photo(),
}


@pytest.fixture(autouse=True)
def _servers() -> Iterator[None]:
    yield
    end_servers()


def answer(content: bytes, format: str, page: int = 1, *sizes: str) -> bytes:
    with tempfile.TemporaryFile() as file:
        file.write(content)
        file.flush()
        about = {"format": format, "page": page, "sizes": sizes or ["page"]}
        return read_isolated(about, file)


def drawn(content: bytes, format: str, page: int = 1) -> tuple[dict[str, int], Image.Image]:
    """Render a page and return its metadata and image."""
    output, _, picture = answer(content, format, page).partition(b"\n")
    return json.loads(output), Image.open(io.BytesIO(picture), formats=["WEBP"])


@pytest.mark.parametrize("format", DRAWN)
def test_page_image_contains_no_metadata(format: str) -> None:
    about, picture = drawn(DRAWN[format], format)
    ratio = about["width"] / about["height"]
    assert picture.width / picture.height == pytest.approx(ratio, rel=0.01)
    assert len(picture.convert("RGB").getcolors(2**22) or []) > 1
    assert not picture.getexif()
    assert not picture.info.keys() & {"exif", "xmp", "icc_profile"}


def saved(picture: Image.Image, format: str, **options: object) -> bytes:
    out = io.BytesIO()
    picture.save(out, format, **options)
    return out.getvalue()


def grey_at(picture: Image.Image, x: float, y: float) -> int:
    """Return the grey level at a position given as fractions of the width and height."""
    return picture.convert("L").getpixel((int(x * picture.width), int(y * picture.height)))


@pytest.mark.parametrize("revision", [2, 3, 4, 6])
def test_edit_locked_pdf_is_rendered_and_merged(revision: int) -> None:
    locked = edit_locked(DRAWN["pdf"], revision)
    assert answer(locked, "pdf") == answer(DRAWN["pdf"], "pdf")
    with tempfile.TemporaryFile() as file:
        file.write(locked)
        file.flush()
        part = {"format": "pdf", "start": 0, "length": len(locked), "title": "Datablad"}
        bound = read_isolated({"parts": [part]}, file).removesuffix(END_MARKER)
    assert drawn(bound, "pdf")[1].tobytes() == drawn(locked, "pdf")[1].tobytes()


@pytest.mark.parametrize(("mode", "light"), [("I;16", 60_000), ("I;16B", 4_000), ("F", 1.0)])
def test_deep_grey_is_scaled_and_not_clipped(mode: str, light: float) -> None:
    scan = Image.new("F", (64, 64), light)
    scan.paste(light / 8, (0, 0, 32, 64))
    scan = scan if mode == "F" else scan.convert("I").convert(mode)

    _, picture = drawn(saved(scan, "TIFF"), "tiff")

    assert grey_at(picture, 0.25, 0.5) < 50
    assert grey_at(picture, 0.75, 0.5) > 240


def test_every_thin_line_of_an_a0_scan_is_visible() -> None:
    scan = Image.new("1", (9933, 14043), 1)
    for at in range(1, 10):
        ImageDraw.Draw(scan).line((0, at * 1404, 9933, at * 1404), fill=0, width=2)

    _, picture = drawn(saved(scan, "TIFF", compression="group4"), "tiff")

    grey = picture.convert("L")
    darkest = [
        grey.crop((500, at * 160 - 3, 501, at * 160 + 3)).getextrema()[0] for at in range(1, 10)
    ]
    assert max(darkest) < 240


def test_the_main_picture_of_a_spatial_photo_is_drawn() -> None:
    about, picture = drawn((INPUTS / "two_pictures.heic").read_bytes(), "heic")
    assert (about["pages"], max(picture.size), about["is_blank"]) == (1, 1600, False)


@pytest.mark.parametrize("targets", [(1, 9), (9,)], ids=["both pictures", "only the HDR picture"])
@pytest.mark.parametrize("kind", [b"cdsc", b"auxl", b"thmb"])
def test_a_heic_with_the_references_of_ios_18_is_drawn(kind: bytes, targets: tuple[int]) -> None:
    """Item 1 is the primary picture, item 2 another picture, and item 9 stands for the HDR one."""
    content = (INPUTS / "two_pictures.heic").read_bytes()
    reference = kind + struct.pack(f">{2 + len(targets)}H", 2, len(targets), *targets)
    iref = b"iref" + bytes(4) + (4 + len(reference)).to_bytes(4) + reference
    changed = with_box_in_meta(content, (4 + len(iref)).to_bytes(4) + iref)

    assert answer(changed, "heic", 1, "small") == answer(content, "heic", 1, "small")


def with_box_in_meta(heic: bytes, box: bytes) -> bytes:
    """Move `meta` to the end and extend it, so that the offsets of the pictures stay valid."""
    start = heic.index(b"meta") - 4
    meta = heic[start + 4 : start + int.from_bytes(heic[start : start + 4])] + box
    return heic.replace(b"meta", b"free", 1) + (4 + len(meta)).to_bytes(4) + meta


@pytest.mark.parametrize("rotated_by", ["irot", "exif"])
def test_a_heic_is_rotated_exactly_once(rotated_by: str) -> None:
    """The file's pixels are landscape with a black left half; upright, the top is black."""
    content = (INPUTS / "upright.heic").read_bytes()
    if rotated_by == "exif":  # only the EXIF orientation remains; libheif ignores the box
        content = content.replace(b"irot", b"free")

    _, picture = drawn(content, "heic")

    assert picture.size == (64, 128)
    assert grey_at(picture, 0.5, 0.25) < 50
    assert grey_at(picture, 0.5, 0.75) > 200


def test_a_blank_page_is_flagged_and_a_page_with_one_word_is_not() -> None:
    page = Image.new("RGB", (1131, 1600), "white")
    blank, _ = drawn(saved(page, "PDF"), "pdf")
    ImageDraw.Draw(page).text((100, 100), "Vedlegg", fill="black", font_size=20)
    assert (blank["is_blank"], drawn(saved(page, "PDF"), "pdf")[0]["is_blank"]) == (True, False)


def test_gps_position_is_stripped() -> None:
    assert Image.open(io.BytesIO(jpeg_trench_photo())).getexif().get_ifd(POSITION)
    assert b"GPS" not in answer(jpeg_trench_photo(), "jpeg")


def test_each_page_has_its_own_picture_and_no_more_than_there_are() -> None:
    first, second = (answer(pdf_fdv_separator(), "pdf", page) for page in (1, 2))
    assert json.loads(first.partition(b"\n")[0])["pages"] == 2
    assert first != second
    assert not answer(pdf_fdv_separator(), "pdf", 3).startswith(b"{")

    scans, out = [Image.new("1", (80, 60), shade) for shade in (0, 1)], io.BytesIO()
    scans[0].save(out, "TIFF", save_all=True, append_images=scans[1:])
    about, picture = drawn(out.getvalue(), "tiff", 2)
    assert about["pages"] == 2
    assert picture.convert("L").getextrema() == (255, 255)


def test_animated_image_has_only_one_page() -> None:
    frames, out = [Image.new("L", (8, 8), shade) for shade in (0, 255)], io.BytesIO()
    frames[0].save(out, "PNG", save_all=True, append_images=frames[1:])
    with pytest.raises(IndexError):
        page_pictures.draw(io.BytesIO(out.getvalue()), "png", 2, ["page"])


def test_a_page_is_read_as_text() -> None:
    output, _, words = answer(DRAWN["pdf"], "pdf", 1, "text").partition(b"\n")
    assert json.loads(output)["lengths"] == [len(words)]
    assert "Eksempelveien 14, Bergen" in words.decode()
    assert answer(DRAWN["png"], "png", 1, "text").endswith(b"\n\n"), "a picture has no words"


def test_exif_orientation_is_applied_and_transparency_is_white() -> None:
    out, exif = io.BytesIO(), Image.Exif()
    exif[0x0112] = SIDEWAYS
    Image.new("RGB", (80, 60)).save(out, "JPEG", exif=exif)
    about, picture = drawn(out.getvalue(), "jpeg")
    assert (about["width"], about["height"], picture.size) == (60, 80, (60, 80))

    out = io.BytesIO()
    Image.new("RGBA", (8, 8), (255, 0, 0, 0)).save(out, "PNG")
    assert drawn(out.getvalue(), "png")[1].convert("RGB").getpixel((4, 4)) == (255, 255, 255)


def test_image_stays_within_the_byte_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(page_pictures, "MAX_BYTES", 20_000)
    out = io.BytesIO()
    Image.effect_noise((900, 900), 90).save(out, "PNG")
    output, _, picture = page_pictures.draw(
        io.BytesIO(out.getvalue()), "png", 1, ["page"]
    ).partition(b"\n")
    assert json.loads(output)["lengths"] == [len(picture)]
    assert len(picture) <= 20_000


@pytest.mark.slow
def test_rendering_stays_within_the_process_limits() -> None:
    """A PDF of a few hundred bytes can demand an image of any size, or render forever."""
    writer = PdfWriter()
    writer.add_blank_page(14_400, 0.01)
    out = io.BytesIO()
    writer.write(out)
    answer(out.getvalue(), "pdf", 1, "large")
    out = io.BytesIO()
    Image.new("1", (30_000, 30_000)).save(out, "TIFF", compression="group4")
    assert not answer(out.getvalue(), "tiff").startswith(b"{")
    assert answer(DRAWN["pdf"], "pdf").startswith(b"{")


@pytest.mark.slow
@pytest.mark.timeout(120 + 2 * FILES)
def test_hostile_files_crash_only_their_own_process(capsys: pytest.CaptureFixture[str]) -> None:
    """`HOSTILE_PAGES` sets the number of files."""
    originals = {f"fil.{format}": content for format, content in DRAWN.items()}
    hostile = HostileFiles({**originals, "progressiv.jpeg": progressive_jpeg()}, Random("20261223"))
    output = Counter[str]()
    for _ in range(FILES):
        name, content = hostile.next()
        begun = answer(content, name.rpartition(".")[2])[:40]
        output["drawn" if begun.startswith(b"{") else begun.decode() or "died"] += 1
    with capsys.disabled():
        print(f"\nmeasured: {FILES} hostile files as pages: {dict(output.most_common())}")  # noqa: T201 - a measurement

    assert output.total() == FILES
    assert isolation.idle.qsize() == 1
