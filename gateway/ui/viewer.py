"""The document viewer. Its state (page, zoom and rotation) is held in the URL."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from urllib.parse import urlencode, urlsplit

from starlette.datastructures import QueryParams
from starlette.requests import Request

from gateway.platform.page_previews import open_page, read_page_text
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller
from services.cases.contract.types.deficiencies import DeficiencyView, ItemView
from services.documents.contract.folders import is_firm_folder
from services.documents.contract.operations import GetDocument
from services.documents.contract.pages import MOST_PAGES, OpenedPage, PageSize
from services.documents.contract.types import DocumentView

ZOOMS = (100, 150, 200, 300, 400, 600)
"""Zoom levels: the page's width as a percentage of the viewer's."""
ROTATION_STEP = 90
PAPERS = "/papirer"
"""Path of the viewer for a firm's own letters and certificates, which belong to no case."""


@dataclass(frozen=True)
class ViewerState:
    """The viewer's state. It converts to and from a URL, so the viewer works without JavaScript."""

    place: str
    """Path of the portal page that contains the viewer."""
    document_id: str
    page: int = 1
    zoom: int = ZOOMS[0]
    turned: int = 0
    """Rotation in degrees, clockwise."""
    as_text: bool = False
    """Whether to show the page's text instead of its image, for screen readers."""

    @classmethod
    def of(cls, place: str, query: QueryParams) -> ViewerState | None:
        """Parse the viewer state from a query; None if no document is open.

        Bad values get defaults.
        """
        document_id = query.get("dokument", "")
        if not document_id:
            return None
        page, zoom, turned = (_number(query.get(name)) for name in ("side", "zoom", "vendt"))
        return cls(
            place,
            document_id,
            page if 1 <= page <= MOST_PAGES else 1,
            zoom if zoom in ZOOMS else ZOOMS[0],
            turned % 360 if turned % ROTATION_STEP == 0 else 0,
            as_text=query.get("tekst") == "1",
        )

    @property
    def address(self) -> str:
        """The URL that shows the document in this state."""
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

    def at(self, page: int) -> ViewerState:
        """Return the state for another page, with the same zoom and rotation."""
        return replace(self, page=page)

    def zoomed(self, steps: int) -> ViewerState | None:
        """Return the state zoomed in or out by `steps` levels; None beyond the last level."""
        at = ZOOMS.index(self.zoom) + steps
        return replace(self, zoom=ZOOMS[at]) if 0 <= at < len(ZOOMS) else None

    @property
    def further_turned(self) -> ViewerState:
        """The state rotated a further 90 degrees."""
        return replace(self, turned=(self.turned + ROTATION_STEP) % 360)

    @property
    def other_way(self) -> ViewerState:
        """The state toggled between image and text."""
        return replace(self, as_text=not self.as_text)

    @property
    def size(self) -> PageSize:
        """The image size to fetch; larger when zoomed in."""
        return "page" if self.zoom == ZOOMS[0] else "large"


@dataclass(frozen=True)
class ViewedDocument:
    """A document open in the viewer, with its current page."""

    look: ViewerState
    document: DocumentView
    opened: OpenedPage
    words: str = ""
    """The page's extracted text, in text mode."""

    @property
    def room(self) -> tuple[int, int]:
        """Width and height of the page after rotation."""
        width, height = self.opened.width, self.opened.height
        return (height, width) if self.look.turned % 180 else (width, height)

    @property
    def turning(self) -> str:
        """The SVG transform that rotates the page into its view box."""
        width, height = self.opened.width, self.opened.height
        corner = {0: (0, 0), 90: (height, 0), 180: (width, height), 270: (0, width)}
        x, y = corner[self.look.turned]
        return f"translate({x} {y}) rotate({self.look.turned})"

    def marked(self, letters: Sequence[DeficiencyView]) -> list[ItemView]:
        """Return the unsettled deficiency items that are marked on this page."""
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
        """Size of a deficiency marker in page units, chosen to be constant on screen at any
        zoom.
        """
        return self.room[0] / 450 * ZOOMS[0] / self.look.zoom

    @property
    def picture(self) -> str:
        """The URL of the page's image."""
        query = urlencode({"page": self.look.page, "size": self.look.size})
        return f"/api/v1/documents/{self.document.document_id}/page?{query}"


async def viewed_document(request: Request, caller: Caller, case_id: str) -> ViewedDocument | None:
    """Return the document open on a case's page, if any. Errors from `GetDocument` propagate.

    After a rejected form the state is read from `Referer`, so that the document stays open.
    """
    came_from = urlsplit(request.headers.get("referer", "")).query
    posted = request.method == "POST"
    look = ViewerState.of(
        f"/saker/{case_id}", QueryParams(came_from) if posted else request.query_params
    )
    if look is None:
        return None
    document = await caller.call(GetDocument(document_id=look.document_id))
    if case_id not in (document.case_id, document.shared_with):
        raise PageNotFound
    return await _open(request, caller, look, document)


async def viewed_firm_document(request: Request, caller: Caller) -> ViewedDocument:
    """Return the firm's own document that is open in the viewer.

    Raises PageNotFound; errors from `GetDocument` propagate.
    """
    look = ViewerState.of(PAPERS, request.query_params)
    if look is None:
        raise PageNotFound
    document = await caller.call(GetDocument(document_id=look.document_id))
    if not is_firm_folder(document.case_id):
        raise PageNotFound
    return await _open(request, caller, look, document)


async def _open(
    request: Request, caller: Caller, look: ViewerState, document: DocumentView
) -> ViewedDocument:
    if document.state != "accepted" or document.pages == 0:
        return ViewedDocument(look, document, OpenedPage(pages=0))
    size: PageSize = "text" if look.as_text else "small"
    opened = await open_page(caller, look.document_id, look.page, size)
    words = await read_page_text(request, opened) if look.as_text else ""
    return ViewedDocument(look, document, opened, words)


def _number(written: str | None) -> int:
    return int(written) if written and written.isascii() and written.isdigit() else 0
