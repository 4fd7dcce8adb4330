"""Synthetic photos of water meters with barcodes.

The modules of the fixed codes come from `zint --dump` 2.11, which shares no code with the reader.
"""

from __future__ import annotations

import io

import segno
from PIL import Image, ImageDraw, ImageFilter, ImageFont, ImageOps

Modules = list[list[bool]]
SIZE = (3000, 4000)
"""A 12-megapixel photo in portrait."""
BAR_HEIGHT = 22
QUIET_ZONE = 10


def _dumped(rows: str) -> Modules:
    """Parse rows of hexadecimal digits, in which each bit is a module."""
    return [
        [bit == "1" for digit in row for bit in f"{int(digit, 16):04b}"] for row in rows.split()
    ]


CODE_128 = _dumped("D3909ACE458E2D1931D6") * BAR_HEIGHT
"""68123456"""
CODE_39 = _dumped("96D595B4AD4DAA6B69AB4B54B6A5B4B68") * BAR_HEIGHT
"""21045877"""
DIN_DATA_MATRIX = _dumped(
    "AAAA8 A4004 86920 A23AC 9C480 8580C F28E8 B7244 D6358 "
    "DFCB4 83A30 AA03C FE280 E6F7C 96758 C5FA4 FDF88 FFFFC"
)
"""Two lines: `AA8DME7677004521`, which holds a DIN 43863-5 number, and `AB0A07`."""
GS1_DATA_MATRIX = _dumped(
    "AAAA8 DCDC4 880B8 B37DC EC2B0 A4DC4 A38B8 F4BFC C4E00 "
    "F7C8C CC398 D0C5C 83688 A64A4 FEC68 F4714 E30A0 FFFFC"
)
"""(01)05701234567899(11)260105(21)05512345"""
GS1_BATCH_FIRST = _dumped(
    "AAAA8 C47CC 89DA0 B703C E2ED0 AB084 F89A8 93B94 A6468 "
    "D2C9C 94CF8 A173C C8FC8 C1B0C 84948 9111C 864B8 FFFFC"
)
"""(01)07012345678908(10)B26(21)74120940"""
GS1_128_DATE = _dumped("D39EBB364C4CD9DBAEC42CDBD19372432B39922317AEC49C9A4C66CD118EB") * BAR_HEIGHT
"""(01)07012345678908(21)74120938(11)260301"""
GS1_128_BATCH = (
    _dumped("D39EBB364C4CD9DBAEC42CDBD19372432B39923447AEC897BA2C672CE988B1D6") * BAR_HEIGHT
)
"""(01)07012345678908(21)74120939(10)B26"""
GS1_128_PRODUCT = _dumped("D39EBB364C4CD9DBAEC42CDBD1933963AC") * BAR_HEIGHT
"""(01)07012345678908"""


def stacked(upper: Modules, lower: Modules) -> Modules:
    """Return a label with one code just above another."""
    width = max(len(upper[0]), len(lower[0]))
    return [row + [False] * (width - len(row)) for row in [*upper, [], [], [], *lower]]


def qr_code(text: str) -> Modules:
    """Return a QR code with the text."""
    return [[bool(module) for module in row] for row in segno.make_qr(text).matrix]


def meter_photo(
    code: Modules | None, *, degrees: float = 0, module: int = 8, negative: bool = False
) -> bytes:
    """Return a slightly blurred JPEG of a dial, with the code off centre among other print.

    `module` is the width of the narrowest bar, in pixels.
    """
    dial = Image.new("L", (2400, 2400), 90)
    draw = ImageDraw.Draw(dial)
    draw.ellipse((20, 20, 2380, 2380), fill=215, outline=30, width=50)
    draw.text((620, 480), "00842,317 m3", fill=25, font=ImageFont.load_default(190))
    for at, line in enumerate(("Q3 2,5 m3/h  R250  T30  PN16", "CE M26 0200  DK-0200-MI001")):
        draw.text((480, 820 + at * 130), line, fill=40, font=ImageFont.load_default(90))
    if code:
        label = Image.new("L", (len(code[0]), len(code)))
        label.putdata([35 if dark else 215 for row in code for dark in row])
        label = ImageOps.expand(label, QUIET_ZONE, 215)
        label = label.resize(
            (label.width * module, label.height * module), Image.Resampling.NEAREST
        )
        dial.paste(ImageOps.invert(label) if negative else label, (1350 - label.width // 2, 1450))
    photo = Image.new("L", SIZE, 90)
    photo.paste(dial.rotate(degrees, Image.Resampling.BILINEAR, fillcolor=90), (250, 900))
    written = io.BytesIO()
    photo.filter(ImageFilter.BoxBlur(1)).save(written, "JPEG", quality=80)
    return written.getvalue()
