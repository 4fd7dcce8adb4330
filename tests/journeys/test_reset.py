"""The reset between test files leaves nothing of a file, in the databases or in a cache."""

from __future__ import annotations

import httpx

from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.phones import Phones
from tests.support.waiting import until

CHANGED = "endret@vann.example"
CONTACT = {"name": "Hjelp", "email": CHANGED}


def test_a_case_its_messages_and_a_cached_setting_are_gone(
    testbed, prepared_data, new_client, staff
):
    def login_page():
        return httpx.get(f"{testbed.base_url}/logg-inn").raise_for_status().text

    staff("editor").request_json("PUT", "/operator/contacts/portal_help", json=CONTACT)
    until(lambda: CHANGED in login_page(), what="the changed contact")
    firm, phones = new_client(), Phones(testbed.sandbox_url)
    firm.log_in(*FIRM_ADMIN)
    number = sent_in(firm, "RORM")["number"]  # its events and letter are still under way

    prepared_data.restore()

    assert CHANGED not in login_page()
    assert phones.messages(STAFF["editor"][1]) == []
    again = new_client()
    again.log_in_anew(*FIRM_ADMIN)
    assert again.get("/cases")["items"] == []
    case = sent_in(again, "RORM")
    assert case["number"] == number
    phones.next_to(FIRM_ADMIN[0], set(), holding=number)
    assert [each["case_id"] for each in again.get("/cases")["items"]] == [case["case_id"]]
