"""An overdue repair order, a notice that awaits its owner, a paper application, and meters."""

from __future__ import annotations

from deploy.local.demo.history.case_steps import CaseSteps
from deploy.local.demo.history.cases import PLAN
from deploy.local.demo.history.forms import CONTENT, Form, Site, case_types
from deploy.local.demo.history.people import People
from deploy.local.demo.history.timeline import Script, Story, Timeline, read_content
from services.cases.contract.operations.meters import ExportMeterSwaps, ImportMeters
from services.cases.contract.operations.rules import SetRules
from services.cases.contract.operations.staff_cases import (
    IssueRepairOrder,
    RegisterCase,
    SendAdvanceNotice,
)
from services.chassis.norway import Property

SCENES = read_content("owners")


def story(timeline: Timeline, people: People) -> Story:
    """Leave the owner's link unanswered, so that a visitor can confirm and close the order."""
    script = Script(timeline, "owners")
    site = Site.pick(script.dice)
    yield timeline.at(40, 9)
    caseworker, administrator = people[PLAN["caseworkers"][0]], people.staff("administrator")[0]
    notice = SendAdvanceNotice(
        name=site.owner,
        postal_address=f"{site.address}\n5001 Fjordby",
        property=_property(site),
        kind="leak",
        description="Lekkasjesøk viser at den private stikkledningen lekker.",
        respond_by=timeline.day(26),
    )
    case = script.call(notice, caseworker)

    yield timeline.at(25, 9)
    order = IssueRepairOrder(
        case_id=case.case_id,
        text="Lekkasjen må utbedres av et godkjent foretak.",
        legal_basis="Kommunens abonnementsvilkår.",
        repair_by=timeline.day(4),
    )
    script.call(order, people.staff("approver")[0])

    yield timeline.at(1, 14)
    reply = SCENES["reply_type"]
    script.call(SetRules(owner_confirms=[reply]), administrator)
    firm = next(people[x] for x in PLAN["applicants"] if "rorlegger" in people[x].professions)
    answers = CONTENT["types"][reply][0] | {"order_number": case.number}
    CaseSteps(script, people, Form(case_types()[reply], answers, site, firm), caseworker).submit()

    cabin = Site.pick(script.dice)
    application = RegisterCase(
        name=cabin.owner,
        postal_address=f"{cabin.address}\n5001 Fjordby",
        type=SCENES["paper_type"],
        channel="paper",
        received_on=timeline.day(4),
        values={"properties": [_property(cabin).model_dump()]},
    )
    script.call(application, caseworker)
    rows = (
        {"number": number, "address": at, "reading": "800"}
        for at, number in SCENES["meters"].items()
    )
    script.call(ImportMeters(rows=dict(enumerate(rows)), dry_run=False), administrator)
    swap = CaseSteps(
        script,
        people,
        Form(case_types()[SCENES["swap_type"]], SCENES["swap"], site, firm),
        caseworker,
    )
    swap.submit()
    swap.accept_notice()
    script.call(ExportMeterSwaps(), administrator)


def _property(site: Site) -> Property:
    return Property(
        kommunenr="4601",
        gnr=site.gnr,
        bnr=site.bnr,
        address=site.address,
        lat=site.lat,
        lon=site.lon,
    )
