"""Previewing the letter for a decision about a firm."""

from __future__ import annotations

import base64

import pytest
from httpx import AsyncClient

from services.documents.contract.operations import PreviewFirmLetter
from services.documents.contract.types import LetterPreview
from services.identity.contract.operations.firms import GetFirm, SuspendFirm
from services.identity.contract.types.firms import FirmEmails, FirmView
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import REGISTRAR, by_cookie

pytestmark = pytest.mark.anyio
SIGNED = by_cookie("staff")
FIRM = FirmView.model_validate(
    {
        "firm_id": "muffe",
        "orgnr": "311153056",
        "name": "Muffe Rør AS",
        "status": "approved",
        "municipality": "Bergen",
        "professions": ["rorlegger"],
        "waiting_since": None,
        "registry": None,
        "phone": "+4755500000",
        "emails": FirmEmails(post="post@muffe.example"),
        "people": [],
    }
)


async def test_preview_opens_in_a_new_window_and_decides_nothing(
    staff_client: AsyncClient, bus: Bus
) -> None:
    bus.open_session("staff", REGISTRAR, "operator")
    bus.answer(GetFirm, FIRM)
    pdf = base64.b64encode(b"%PDF").decode()
    bus.answer(PreviewFirmLetter, LetterPreview(filename="Vedtak om foretaket.pdf", pdf=pdf))
    page = (await staff_client.get("/foretak/muffe", headers=SIGNED)).text
    assert 'formaction="/foretak/muffe/forhandsvis/sperr" formtarget="_blank"' in page
    fields = {"reason": "Tre grøfter uten melding."}
    address = "/foretak/muffe/forhandsvis/sperr"
    answer = await staff_client.post(address, data=fields, headers=SIGNED)
    assert (answer.content, answer.headers["content-type"]) == (b"%PDF", "application/pdf")
    [requested] = bus.of(PreviewFirmLetter)
    assert (requested.request.decision, requested.request.words) == ("suspended", fields["reason"])
    assert bus.of(SuspendFirm) == []
    assert (await staff_client.post(address, data={}, headers=SIGNED)).status_code == 422
