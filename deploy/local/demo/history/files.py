"""Small generated attachments: a site plan, a report, a picture of a trench and a SOSI survey."""

from __future__ import annotations

import io
from dataclasses import dataclass
from functools import cache
from random import Random

import pikepdf
from PIL import Image, ImageDraw, ImageFilter

from deploy.local.demo.history.forms import Form
from deploy.local.demo.history.surveys import survey

DRAWINGS = {"SITUASJONSPLAN", "LEDNINGSKART", "MALSATT_SKISSE", "BUNNLEDNINGSPLAN", "OVERVANNSPLAN"}
A4_LANDSCAPE = (842, 595)
A4 = (595, 842)
WATER, SEWER, BLACK = "0 0.4 0.8", "0.1 0.55 0.2", "0 0 0"
PICTURES = 4


@dataclass(frozen=True)
class File:
    """An attachment to upload."""

    name: str
    content: bytes


def make_file(kind: str, label: str, form: Form) -> File:
    """Return a file that suits the document kind; the same arguments give the same bytes."""
    stem = f"{label.replace('/', '-')} {form.site.address}"
    if kind == "FOTO":
        return File(f"{stem}.jpg", _trench(form.site.bnr % PICTURES))
    if kind == "INNMALING":
        return File(f"{stem}.sos", survey(form))
    if kind in DRAWINGS:
        return File(f"{stem}.pdf", _pdf(A4_LANDSCAPE, _plan(label, form)))
    return File(f"{stem}.pdf", _pdf(A4, _report(label, form)))


def _text(x: float, y: float, text: str, size: int = 10, colour: str = BLACK) -> str:
    encoded = text.encode("cp1252").hex()
    return f"{colour} rg BT /F1 {size} Tf {x} {y} Td <{encoded}> Tj ET"


def _plan(label: str, form: Form) -> list[str]:
    """Draw a site plan: a plot with a house, the mains, the service pipes and a title block."""
    site = form.site
    house = 250 + site.bnr % 7 * 20
    water, sewer = house + 50, house + 90
    return [
        "0.9 g 30 110 782 80 re f 0.93 0.97 0.9 rg 180 200 440 340 re f",
        "1 w 30 30 782 535 re S [8 4] 0 d 180 200 440 340 re S [] 0 d",
        f"0.98 0.9 0.75 rg {house} 380 190 115 re B",
        f"2.5 w {WATER} RG 30 165 m 812 165 l {water} 165 m {water} 380 l S",
        f"{SEWER} RG 30 135 m 812 135 l {sewer} 135 m {sewer} 380 l S",
        f"1 w {BLACK} RG 1 g {water - 5} 220 10 10 re B {sewer - 8} 340 16 16 re B",
        "500 30 312 70 re S 760 470 m 760 530 l 753 515 l 760 530 m 767 515 l S",
        _text(756, 538, "N", 12),
        _text(house + 60, 435, "Bygning", 14),
        _text(190, 520, f"Gnr. {site.gnr}, bnr. {site.bnr}"),
        _text(water - 65, 221, "Stoppekran"),
        _text(sewer + 15, 344, "Stakekum"),
        _text(water - 55, 290, "VL 32 PE", colour=WATER),
        _text(sewer + 8, 290, "SP 110 PVC", colour=SEWER),
        _text(45, 171, "VL 150 SJK", colour=WATER),
        _text(45, 120, "SP 200 BTG", colour=SEWER),
        _text(510, 78, label, 14),
        _text(510, 58, site.address),
        _text(510, 42, form.applicant.firm_name),
        _text(45, 42, "Oppdiktet tegning til demonstrasjon", 8),
    ]


def _report(label: str, form: Form) -> list[str]:
    """Draw a report page: a letterhead, a table of facts and a signature line."""
    site, applicant = form.site, form.applicant
    rows = {
        "Tiltak": form.variant["title"],
        "Adresse": site.address,
        "Eiendom": f"Gnr. {site.gnr}, bnr. {site.bnr}",
        "Tiltakshaver": site.owner,
        "Ansvarlig foretak": f"{applicant.firm_name}, org.nr. {applicant.firm_orgnr}",
        "Grunnlag": "VA-norm og standard abonnementsvilkår",
        "Egenkontroll": "Gjennomført uten avvik",
    }
    page = ["0.1 0.25 0.4 rg 0 772 595 70 re f 0.7 G 60 360 m 260 360 l S"]
    for number, (name, value) in enumerate(rows.items()):
        y = 660 - 32 * number
        page += [_text(60, y, name), _text(190, y, value), f"60 {y - 11} m 535 {y - 11} l S"]
    return [
        *page,
        _text(60, 800, applicant.firm_name, 16, "1 1 1"),
        _text(60, 715, label, 16),
        _text(60, 345, applicant.name),
        _text(60, 50, "Oppdiktet dokument til demonstrasjon", 8),
    ]


def _pdf(size: tuple[int, int], operators: list[str]) -> bytes:
    name, out = pikepdf.Name, io.BytesIO()
    font = pikepdf.Dictionary(
        Type=name.Font, Subtype=name.Type1, BaseFont=name.Helvetica, Encoding=name.WinAnsiEncoding
    )
    with pikepdf.new() as pdf:
        page = pdf.add_blank_page(page_size=size)
        page.obj.Resources = pikepdf.Dictionary(Font=pikepdf.Dictionary(F1=font))
        page.obj.Contents = pdf.make_stream("\n".join(operators).encode("ascii"))
        pdf.save(out, deterministic_id=True)
    return out.getvalue()


@cache
def _trench(variant: int) -> bytes:
    """Draw an open trench from above, with a water pipe and a sewer pipe on gravel."""
    dice, size = Random(variant), (800, 600)  # noqa: S311 - repeatable demo data, no secret
    picture = Image.new("RGB", size, (92, 70, 50))
    draw = ImageDraw.Draw(picture)
    for _ in range(9000):
        x, y, shade = dice.randrange(size[0]), dice.randrange(size[1]), dice.randint(-30, 30)
        in_trench = abs(x - 400) < 110 + y / 4
        red, green, blue = (150, 148, 142) if in_trench else (96, 74, 52)
        stone = (x, y, x + dice.randint(6, 18), y + dice.randint(5, 14))
        draw.ellipse(stone, fill=(red + shade, green + shade, blue + shade))
    bend = dice.randint(-25, 25)
    for top, bottom, width, colour in ((360, 300, 20, "#1f5fbf"), (440, 490, 56, "#b5532a")):
        pipe = [(top + bend, -20), (bottom + bend, 620)]
        draw.line([(x + 8, y) for x, y in pipe], fill="#3c3a37", width=width)
        draw.line(pipe, fill=colour, width=width)
        draw.line([(x - width // 4, y) for x, y in pipe], fill="#d9d4cc", width=2)
    out = io.BytesIO()
    picture.filter(ImageFilter.GaussianBlur(1)).save(out, "JPEG", quality=70)
    return out.getvalue()
