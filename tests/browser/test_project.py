"""A consultant and a contractor take one project from a statement to its completion."""

from __future__ import annotations

from functools import partial
from urllib.parse import urlsplit

from playwright.sync_api import FilePayload, expect

from services.cases.catalogue.corrections import included_types
from tests.journeys.cases import PDF, decided, fill_in, sent_in, submitted
from tests.journeys.conftest import OTHER_FIRM, STAFF
from tests.journeys.visitor import Visitor
from tests.storage.cases.complete_forms import made
from tests.support.inputs import INPUTS
from tests.support.waiting import until

CONSULTANT = ("plan@konsulent.example", "+4790000004")
PHONE = {"width": 390, "height": 844}


def test_both_firms_always_see_the_same_current_drawings(testbed, new_client):
    consultant, contractor = new_client(), new_client(viewport=PHONE)
    consultant.log_in(*CONSULTANT)
    contractor.log_in(*OTHER_FIRM)
    with (
        Visitor(testbed) as firm,
        Visitor(testbed) as builder,
        Visitor(testbed, "operator") as caseworker,
        Visitor(testbed, "operator") as approver,
    ):
        firm.log_in(*CONSULTANT)
        builder.log_in(*OTHER_FIRM)
        caseworker.log_in(*STAFF["caseworker"])
        approver.log_in(*STAFF["approver"])
        approve = partial(decided, caseworker, approver, outcome="approved")

        statement = sent_in(firm, "FORH", own_reference="Prosjekt 64")["case_id"]
        invitation = {"orgnr": "312124718", "role": "UTF", "right": "contribute"}
        firm.post(f"/cases/{statement}/parties", invitation)
        join(contractor, builder, statement)
        caseworker.act(statement, "assign")
        caseworker.act(statement, "answer_statement", text="Kapasiteten er god nok.")

        consultant.open(f"/saker/{statement}")
        consultant.press("Gå videre med en søknad")
        consultant.press("Opparbeiding og omlegging av hovedledninger")
        outline = send_continued(consultant, firm, "frame")
        join(contractor, builder, outline)
        approve(outline)
        drawings_of(outline, consultant, contractor)

        consultant.open(f"/saker/{outline}")
        consultant.press("Gå videre med en søknad")
        details = send_continued(consultant, firm, "details")
        join(contractor, builder, details)
        approve(details)
        first = drawings_of(details, consultant, contractor)
        expect(contractor.page.locator("#status")).to_contain_text("Klart til oppstart")

        revision = revise(consultant, firm, details)
        assert drawings_of(details, consultant, contractor) == first
        expect(contractor.page.locator("#status h2")).to_contain_text("Ikke start")
        approve(revision)
        expect(contractor.page.locator("#tegninger")).to_contain_text("profil-C.pdf")
        revised = drawings_of(details, consultant, contractor)
        assert [x.partition(":")[0] for x in {*first} - {*revised}] == [
            "Lengdeprofiler og grøftesnitt"
        ]
        contractor.page.locator("#tegninger").get_by_role("link", name="profil-C.pdf").click()
        expect(contractor.page.locator("#vist")).to_contain_text("Last ned")

        contractor.open(f"/saker/{details}")
        contractor.press("Meld oppstart")
        for item in builder.get(f"/cases/{details}")["checklist"]["items"]:
            if item["required"]:
                caseworker.post(f"/cases/{details}/checklist/{item['item']}/check", WAIVED)
        contractor.open(f"/saker/{details}#ferdig")
        contractor.page.click('form[action$="/ferdig"] [type=submit]')
        contractor.settle()
        caseworker.act(details, "approve_documentation")
        assert drawings_of(details, consultant, contractor) == revised
        expect(contractor.page.locator("#hode")).to_contain_text("Avsluttet")


WAIVED = {"approved": True, "reason": "Levert på papir"}


def join(contractor, builder, case_id):
    [party] = [x for x in builder.get("/case-invitations")["items"] if x["case_id"] == case_id]
    contractor.open("/saker/invitasjoner")
    contractor.page.click(f'form[action$="{party["party_id"]}"] [value=accept]')
    contractor.page.wait_for_url("**/saker?vis=medvirker")


def drawings_of(case_id, *windows):
    """Return the current drawings that the case's page lists, which every window must agree on."""
    shown = []
    for window in windows:
        window.open(f"/saker/{case_id}")
        drawings = window.page.locator("#status [data-drawing]")
        expect(drawings.locator("a")).to_have_count(drawings.count())
        shown.append([" ".join(each.split()) for each in drawings.all_text_contents()])
    assert shown[0]
    assert shown[0] == shown[1]
    return shown[0]


def open_draft(window, firm):
    window.page.wait_for_url("**/skjema/*")
    return firm.get(f"/cases/{urlsplit(window.page.url).path.split('/')[2]}")


def send_continued(consultant, firm, stage):
    """Answer only what the earlier case has not, and submit."""
    draft = open_draft(consultant, firm)
    assert {"properties", "owner_name", "own_reference"} <= draft["values"].keys()
    assert "stage" not in draft["values"]
    answered = draft["values"].keys() - {"firms"} if stage == "frame" else draft["values"].keys()
    complete = made(included_types()["HOVED"], stage=stage)
    case_id = fill_in(firm, draft, {x: complete[x] for x in complete if x not in answered})
    until(partial(submitted, firm, case_id), what="received")
    return case_id


def revise(consultant, firm, case_id):
    page = consultant.page
    consultant.open(f"/saker/{case_id}")
    consultant.press("Send tegning eller dokument")
    page.get_by_label("Ny versjon av «Lengdeprofiler").check()
    consultant.press("Fortsett til reviderte planer")
    draft = open_draft(consultant, firm)
    assert draft["own_reference"] == "Prosjekt 64"
    page.get_by_label("Dimensjon eller materiale").check()
    page.get_by_label("Beskriv endringen").fill("Fra 160 til 225 mm.")
    page.get_by_label("Hvorfor er planene endret?").fill("Flere boliger.")
    page.get_by_label("Nei").check()
    consultant.press("Lagre og gå videre")
    file = FilePayload(name="profil-C.pdf", mimeType="application/pdf", buffer=INPUTS[PDF]())
    page.locator('[name="revised_plans.files"]').set_input_files(file)
    until(lambda: "revised_plans" in firm.get(f"/cases/{draft['case_id']}")["values"], what="saved")
    consultant.press("Til oppsummering")
    expect(page.get_by_label("Lengdeprofiler")).to_be_checked()
    consultant.press("Send inn")
    page.wait_for_url("**/kvittering")
    return draft["case_id"]
