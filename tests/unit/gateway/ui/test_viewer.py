"""The document viewer's address and the marks on a page."""

from __future__ import annotations

import pytest
from starlette.datastructures import QueryParams

from gateway.ui.viewer import ViewedDocument, ViewerState
from services.cases.contract.types.deficiencies import DeficiencyView, ItemView
from services.documents.contract.pages import OpenedPage
from tests.unit.gateway.ui.test_document_names import document


@pytest.mark.parametrize(("typed", "page"), [("2", 2), ("to", 1), ("²", 1)])
def test_an_unreadable_page_number_opens_the_first_page(typed, page):
    assert ViewerState.of("/saker/c1", QueryParams(dokument="d1", side=typed)).page == page


def test_a_page_shows_its_own_unsettled_marks():
    items = [
        ItemView(
            item_id="i",
            number=1,
            text="Mål",
            state=state,
            mark={"document_id": "d1", "page": page, "x": 0, "y": 0},
        )
        for page, state in ((1, "open"), (2, "open"), (1, "accepted"))
    ]
    viewed = ViewedDocument(
        ViewerState("/saker/c1", "d1"), document(1, "plan.pdf", "ANNET", b""), OpenedPage(pages=2)
    )
    assert viewed.marked([DeficiencyView.model_construct(items=items)]) == items[:1]
