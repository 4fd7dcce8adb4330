"""A document seen on a page: which page of it, how near, and which way up, all in the address."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from urllib.parse import urlencode, urlsplit

from starlette.datastructures import QueryParams
from starlette.requests import Request

from gateway.platform.page_previews import open_page, read_words
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller
from services.cases.contract.types.deficiencies import DeficiencyView, ItemView
from services.documents.contract.folders import is_firm_folder
from services.documents.contract.operations import GetDocument
from services.documents.contract.pages import MOST_PAGES, OpenedPage, PageSize
from services.documents.contract.types import DocumentView

ZOOMS = (100, 150, 200, 300, 400, 600)
"""Width of a page, in percent of the room there is for it."""
TURN = 90
PAPERS = "/papirer"
"""Where a firm's letters and proofs are seen, which belong to no case."""


@dataclass(frozen=True)
class Look:
    """What one looks at; as an address, a link on a page without scripts."""

    place: str
    """The page it is seen on."""
    document_id: str
    page: int = 1
    zoom: int = ZOOMS[0]
    turned: int = 0
    """Degrees, clockwise."""
    as_text: bool = False
    """Its words in the place of the picture, for who has them read aloud."""

    @classmethod
    def of(cls, place: str, query: QueryParams) -> Look | None:
        """None when no document is open. What makes no sense is as if it had been left out."""
        document_id = query.get("dokument", "")
        if not document_id:
            return None
        page, zoom, turned = (_number(query.get(name)) for name in ("side", "zoom", "vendt"))
        return cls(
            place,
            document_id,
            page if 1 <= page <= MOST_PAGES else 1,
            zoom if zoom in ZOOMS else ZOOMS[0],
            turned % 360 if turned % TURN == 0 else 0,
            as_text=query.get("tekst") == "1",
        )

    @property
    def address(self) -> str:
        """Of the page with the document as it is seen now."""
        seen = {
            "side": self.page,
            "zoom": self.zoom,
            "vendt": self.turned,
            "tekst": int(self.as_text),
        }
        usual = {"side": 1, "zoom": ZOOMS[0], "vendt": 0, "tekst": 0}
        changed = {name: value for name, value in seen.items() if value != usual[name]}
        query = urlencode({"dokument": self.document_id, **changed})
        return f"{self.place}?{query}#vist"

    def at(self, page: int) -> Look:
        """Another page, as near and the same way up."""
        return replace(self, page=page)

    def zoomed(self, steps: int) -> Look | None:
        """Nearer or farther; None at the end."""
        at = ZOOMS.index(self.zoom) + steps
        return replace(self, zoom=ZOOMS[at]) if 0 <= at < len(ZOOMS) else None

    @property
    def further_turned(self) -> Look:
        """A quarter more."""
        return replace(self, turned=(self.turned + TURN) % 360)

    @property
    def other_way(self) -> Look:
        """As text instead of a picture, or back."""
        return replace(self, as_text=not self.as_text)

    @property
    def size(self) -> PageSize:
        """More is fetched when one looks closer."""
        return "page" if self.zoom == ZOOMS[0] else "large"


@dataclass(frozen=True)
class Seen:
    """A document with the page that is open."""

    look: Look
    document: DocumentView
    opened: OpenedPage
    words: str = ""
    """What the page says, when it is read as text."""

    @property
    def room(self) -> tuple[int, int]:
        """Width and height of the page as it is turned."""
        width, height = self.opened.width, self.opened.height
        return (height, width) if self.look.turned % 180 else (width, height)

    @property
    def turning(self) -> str:
        """The page turned into its room, in the words of SVG."""
        width, height = self.opened.width, self.opened.height
        corner = {0: (0, 0), 90: (height, 0), 180: (width, height), 270: (0, width)}
        x, y = corner[self.look.turned]
        return f"translate({x} {y}) rotate({self.look.turned})"

    def marked(self, letters: Sequence[DeficiencyView]) -> list[ItemView]:
        """What the utility has marked on the page and the firm has not settled."""
        return [
            item
            for letter in letters
            for item in letter.items
            if item.mark
            and (item.mark.document_id, item.mark.page) == (self.look.document_id, self.look.page)
            and item.state in ("open", "answered")
        ]

    @property
    def mark_size(self) -> float:
        """Of a mark, in the page's units: as large on the screen however near one looks."""
        return self.room[0] / 450 * ZOOMS[0] / self.look.zoom

    @property
    def picture(self) -> str:
        """Where the picture is."""
        query = urlencode({"page": self.look.page, "size": self.look.size})
        return f"/api/v1/documents/{self.document.document_id}/page?{query}"


async def seen_document(request: Request, caller: Caller, case_id: str) -> Seen | None:
    """The document that is open on the case's page, if one is; it stays when a form is refused.

    Refuses what `GetDocument` does.
    """
    came_from = urlsplit(request.headers.get("referer", "")).query
    posted = request.method == "POST"
    look = Look.of(f"/saker/{case_id}", QueryParams(came_from) if posted else request.query_params)
    if look is None:
        return None
    document = await caller.call(GetDocument(document_id=look.document_id))
    if document.case_id != case_id:
        raise PageNotFound
    return await _see(request, caller, look, document)


async def seen_paper(request: Request, caller: Caller) -> Seen:
    """A firm's letter or proof that is open. Refuses PageNotFound and what `GetDocument` does."""
    look = Look.of(PAPERS, request.query_params)
    if look is None:
        raise PageNotFound
    document = await caller.call(GetDocument(document_id=look.document_id))
    if not is_firm_folder(document.case_id):
        raise PageNotFound
    return await _see(request, caller, look, document)


async def _see(request: Request, caller: Caller, look: Look, document: DocumentView) -> Seen:
    if document.state != "accepted" or document.pages == 0:
        return Seen(look, document, OpenedPage(pages=0))
    size: PageSize = "text" if look.as_text else "small"
    opened = await open_page(caller, look.document_id, look.page, size)
    words = await read_words(request, opened) if look.as_text else ""
    return Seen(look, document, opened, words)


def _number(written: str | None) -> int:
    return int(written) if written and written.isascii() and written.isdigit() else 0
