"""Sample PDFs like those that firms submit, rendered reproducibly with Typst."""

from __future__ import annotations

import io
from pathlib import Path

import pikepdf
import typst

from services.chassis.norway import Property

_HERE = Path(__file__).parent
_DRAWN_AT = 1_678_701_600
"""The creation time of every PDF as a Unix timestamp: 13 March 2023, 10:00 UTC."""


def pdf_situation_plan(title: str, property: Property) -> bytes:
    """An A3 drawing (1 page): map, house, pipes with dimensions, legend and title block."""
    return _set(
        "situation_plan.typ",
        title=title,
        property=str(property),
        address=property.address or "Eksempelveien 14",
        kommunenr=property.kommunenr,
        gnr=str(property.gnr),
        bnr=str(property.bnr),
    )


def pdf_tall_report(pages: int) -> bytes:
    """A pressure test report with exactly that many A4 pages; ValueError below one."""
    if pages < 1:
        raise ValueError("a report has at least one page")
    return _set("tall_report.typ", pages=str(pages))


def pdf_fdv_separator() -> bytes:
    """Operation and maintenance papers of an oil separator (2 pages, with a section drawing)."""
    return _set("fdv_separator.typ")


def _set(template: str, **inputs: str) -> bytes:
    made = typst.compile(
        str(_HERE / template),
        format="pdf",
        ignore_system_fonts=True,
        sys_inputs=inputs,
        timestamp=_DRAWN_AT,
    )
    assert isinstance(made, bytes)
    return made


def edit_locked(pdf: bytes, revision: int = 6) -> bytes:
    """Encrypt the PDF like a vendor data sheet: no password to open it, but editing is denied."""
    lock = pikepdf.Encryption(
        owner="eier",
        R=revision,
        aes=revision > 3,
        metadata=revision > 3,
        allow=pikepdf.Permissions(modify_other=False),
    )
    out = io.BytesIO()
    with pikepdf.open(io.BytesIO(pdf)) as opened:
        opened.save(out, encryption=lock)
    return out.getvalue()
