"""Rewriting a standard text that has translations."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.standard_texts import ChangeStandardText, GetStandardText
from services.cases.contract.types.standard_texts import StandardTextView

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize(("bokmal", "is_saved"), [("Send kart.", True), ("Send tegning.", False)])
async def test_translations_are_questioned_only_if_some_but_not_all_changed(
    as_staff, bus, bokmal, is_saved
):
    stored = StandardTextView(
        text_id="t1",
        kind="reason",
        title={"nb": "Kart"},
        text={"nb": "Send kart.", "en": "Send a map."},
        origin="own",
    )
    bus.answer(GetStandardText, stored)
    form = {
        "title.nb": "Ny tittel",
        "text.nb": bokmal,
        "text.en": "Send a map.",
        "seen": stored.version,
    }
    await as_staff.post("/standardtekster/t1", data=form)
    assert bool(bus.of(ChangeStandardText)) == is_saved
