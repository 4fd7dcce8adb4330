"""A firm receives a decision in the utility's own wording."""

from __future__ import annotations

import io
from collections.abc import Callable

from pypdf import PdfReader

from tests.journeys.cases import decided, sent_in
from tests.journeys.visitor import Visitor
from tests.support.waiting import until
from tests.support.wording import reworded_decision


def test_a_firm_gets_a_decision_with_reworded_text(
    staff: Callable[[str], Visitor], firm_admin: Visitor
) -> None:
    text = "Vi har behandlet saken og godkjenner den. Lykke til i sak {number}!"

    def letters() -> list[str]:
        documents = firm_admin.get(f"/cases/{case_id}/documents")["items"]
        return [each["document_id"] for each in documents if each["letter"] == "decision"]

    with reworded_decision(staff("administrator"), text):
        case_id = sent_in(firm_admin, "RORM")["case_id"]
        decided(staff("caseworker"), staff("approver"), case_id, "approved")
        [letter] = until(letters, what="the decision letter")
    pdf = PdfReader(io.BytesIO(firm_admin.request("GET", f"/documents/{letter}/content").content))
    number = firm_admin.get(f"/cases/{case_id}")["number"]
    assert f"Lykke til i sak {number}!" in " ".join(pdf.pages[0].extract_text().split())
