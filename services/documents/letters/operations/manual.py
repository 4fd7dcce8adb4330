"""Rendering of the user manual as one PDF with Typst."""

from __future__ import annotations

import base64
import shutil
from pathlib import Path
from typing import Any

from services.chassis.db.work import Work
from services.chassis.offload import outside
from services.documents.contract.manual import PrintedManual
from services.documents.contract.operations import PrintManual
from services.documents.letters.markdown import blocks_of
from services.documents.letters.typesetting import LAYOUTS, MANUAL, typeset
from services.documents.store.files import staging_folder

CHAPTER_LEVEL = 3
"""The heading level of a chapter title, below the manual's title and the part's."""


def print_manual(request: PrintManual, work: Work) -> PrintedManual:
    sheet = {
        "layout": MANUAL,
        "timestamp": int(work.now.timestamp()),
        "language": request.language,
        "title": request.title,
        "sender": request.sender,
        "pictures": list(request.pictures),
        "parts": [
            {
                "title": part.title,
                "chapters": [
                    {
                        "title": each.title,
                        "blocks": blocks_of(each.text, home=request.home, below=CHAPTER_LEVEL),
                    }
                    for each in part.chapters
                ],
            }
            for part in request.parts
        ],
    }
    return PrintedManual(pdf=base64.b64encode(outside(_typeset, sheet, request.pictures)).decode())


def _typeset(sheet: dict[str, Any], pictures: dict[str, str]) -> bytes:
    """Render the manual in a temporary folder that holds the layout and the images."""
    with staging_folder() as made:
        folder = Path(made)
        shutil.copy(LAYOUTS / f"{MANUAL}.typ", folder)
        for name, content in pictures.items():
            (folder / name).write_bytes(base64.b64decode(content))
        return typeset(sheet, folder)
