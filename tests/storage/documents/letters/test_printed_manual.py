"""The manual as one PDF, with its text, pictures and links."""

from __future__ import annotations

import base64
import io

from PIL import Image
from pypdf import PdfReader

from services.chassis.objects import ObjectStore
from services.documents.contract.manual import PrintedChapter, PrintedPart
from services.documents.contract.operations import PrintManual
from tests.storage.documents.stories import NOBODY, run_operation

TEXT = """Velg **Bestill arbeid** under [Saker](/saker), #panic[nå].

## Et nivå er hoppet over

1. Først 🪏
   - så dette

![Slik ser det ut](bilde:skjerm-saker)

![Borte](bilde:finnes-ikke)

| Lag | Dag |
|---|---|
| **Lag** 1 | *man* dag |
"""


def test_manual_is_typeset_with_contents_links_and_pictures(store: ObjectStore) -> None:
    del store
    picture = io.BytesIO()
    Image.new("RGB", (800, 300), "#0b5c80").save(picture, "webp")
    requested = PrintManual(
        language="nb",
        title="Hjelp",
        sender="Fjordby",
        home="https://va.example",
        parts=[PrintedPart(title="Arbeid", chapters=[PrintedChapter(title="Bestille", text=TEXT)])],
        pictures={"skjerm-saker": base64.b64encode(picture.getvalue()).decode()},
    )
    read = PdfReader(io.BytesIO(base64.b64decode(run_operation(requested, NOBODY).pdf)))
    contents, chapter = (page.extract_text() for page in read.pages)
    assert "Bestille" in contents
    for output in (
        "#panic[nå]",
        "Et nivå er hoppet over",
        "Først □",
        "så dette",
        "Lag 1",
        "man dag",
    ):
        assert output in " ".join(chapter.split())
    leads = [str(each.get_object()["/A"].get("/URI")) for each in read.pages[1]["/Annots"]]
    assert leads == ["https://va.example/saker"]
    assert len(read.pages[1].images) == 1
