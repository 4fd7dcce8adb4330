"""Realistic sample uploads, generated deterministically.

All names, places and numbers are fictional. `python -m tests.support.inputs FOLDER` writes one of
each.
"""

from collections.abc import Callable
from functools import cache

from services.chassis.norway import Property
from tests.support.inputs.drawing import dxf_pipe
from tests.support.inputs.hostile import exe_named_pdf, oversized
from tests.support.inputs.office import docx_method, xlsx_pressure_loss
from tests.support.inputs.pdf import (
    edit_locked,
    pdf_fdv_separator,
    pdf_situation_plan,
    pdf_tall_report,
)
from tests.support.inputs.photo import heic_phone_photo, jpeg_trench_photo
from tests.support.inputs.sketch import png_sketch

EXAMPLE_PROPERTY = Property(kommunenr="4601", gnr=164, bnr=123, address="Eksempelveien 14")

_MAKERS: dict[str, Callable[[], bytes]] = {
    "situasjonsplan.pdf": lambda: pdf_situation_plan("Situasjonsplan VA", EXAMPLE_PROPERTY),
    "trykkprøving og innmåling.pdf": lambda: pdf_tall_report(40),
    "fdv oljeutskiller.pdf": pdf_fdv_separator,
    "grøft med posisjon.jpg": jpeg_trench_photo,
    "grøft uten posisjon.jpg": lambda: jpeg_trench_photo(with_exif_gps=False),
    "målsatt skisse.png": png_sketch,
    "metodebeskrivelse.docx": docx_method,
    "trykktap.xlsx": xlsx_pressure_loss,
    "program forkledd.pdf": exe_named_pdf,
    "stor.pdf": lambda: oversized(5 * 1024 * 1024),
}
INPUTS = {name: cache(make) for name, make in _MAKERS.items()}
"""Realistic file names, each mapped to a cached generator of its content."""

__all__ = [
    "EXAMPLE_PROPERTY",
    "INPUTS",
    "docx_method",
    "dxf_pipe",
    "edit_locked",
    "exe_named_pdf",
    "heic_phone_photo",
    "jpeg_trench_photo",
    "oversized",
    "pdf_fdv_separator",
    "pdf_situation_plan",
    "pdf_tall_report",
    "png_sketch",
    "xlsx_pressure_loss",
]
