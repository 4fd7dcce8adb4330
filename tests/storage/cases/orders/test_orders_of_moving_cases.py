"""Orders follow their case when it changes firm or zone, or ends."""

from __future__ import annotations

from datetime import time

from services.cases.contract.operations.appeals import AppealDecision, OverturnDecision
from services.cases.contract.operations.order_rules import SetOrderRules
from services.cases.contract.operations.orders import (
    AcceptOrder,
    CancelOrder,
    GetOrder,
    ListOrders,
    MoveOrder,
)
from services.cases.contract.operations.parties import AnswerInvitation, EndParty, InviteParty
from services.cases.contract.operations.zones import RouteCase, SetZone
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.orders import Crew, OrderView, WantedTime
from services.identity.contract.events.firms import FirmMerged
from tests.storage.cases.driver import Driver
from tests.storage.cases.ordering import FRIDAY, MONDAY, THURSDAY, ZONE, ordering
from tests.storage.cases.parties.test_parties import (
    EMAILS,
    ORGNR,
    PRO,
    SYSTEM_OF_BERGEN,
    THIRD,
    joined,
    know,
)
from tests.storage.cases.parties.test_transfers import transfer
from tests.storage.cases.people import ADMINISTRATOR, APPROVER, CASEWORKER, COLLEAGUE, FIRM


def _notified_of(driver: Driver, order: OrderView) -> tuple[str, str | None]:
    """Accept the order and return the firm and contact that receive the confirmation."""
    driver.request(AcceptOrder(order_id=order.order_id), ZONE)
    about = driver.published("order_planned")[-1]["order"]
    return about["firm"]["firm_id"], about["contact"] and about["contact"]["person_id"]


def test_new_firm_receives_the_order_confirmation_after_a_transfer(
    driver: Driver, approved: CaseView
) -> None:
    order = driver.request(ordering(approved), FIRM)
    know(driver)
    driver.request(transfer(approved), CASEWORKER)
    assert _notified_of(driver, order) == (PRO.firm_id, None)
    assert driver.request(GetOrder(order_id=order.order_id), PRO).firm.name == "Sluk AS"


def test_orders_of_a_firm_that_left_pass_to_the_applicant(
    driver: Driver, approved: CaseView
) -> None:
    party_id = joined(driver, approved, "contribute")
    order = driver.request(ordering(approved), PRO)
    applicants = CancelOrder(order_id=driver.request(ordering(approved, at=10), FIRM).order_id)
    assert driver.refused(applicants, PRO).code == "RoleMissing", "it changes only its own"
    given_up = driver.request(ordering(approved, kind="meter"), PRO)
    driver.request(CancelOrder(order_id=given_up.order_id), PRO)
    colleagues = driver.request(ordering(approved, FRIDAY, kind="inspection"), COLLEAGUE)
    other = driver.decided(outcome="approved")
    joined(driver, other, "contribute")
    on_another_case = driver.request(ordering(other, FRIDAY, at=10), PRO)
    driver.request(EndParty(party_id=party_id), PRO)
    assert _notified_of(driver, order) == (FIRM.firm_id, FIRM.user_id)
    assert _notified_of(driver, colleagues) == (FIRM.firm_id, COLLEAGUE.user_id)
    assert _notified_of(driver, on_another_case) == (PRO.firm_id, PRO.user_id)
    assert driver.request(GetOrder(order_id=given_up.order_id), ZONE).firm.firm_id == PRO.firm_id


def test_firm_can_change_the_orders_of_a_firm_merged_into_it(
    driver: Driver, approved: CaseView
) -> None:
    joined(driver, approved, "contribute")
    order = driver.request(ordering(approved), PRO)
    merged = FirmMerged(
        firm_id=PRO.firm_id,
        orgnr=ORGNR,
        name="Sluk AS",
        emails=EMAILS,
        language="nb",
        revision=5,
        into=THIRD.firm_id,
        into_orgnr="314007913",
        into_name="Tredje AS",
    )
    applicants = driver.request(ordering(approved, FRIDAY, kind="inspection"), FIRM)
    driver.consume(merged, SYSTEM_OF_BERGEN)
    assert driver.refused(CancelOrder(order_id=applicants.order_id), THIRD).code == "RoleMissing"
    fourth = PRO.model_copy(update={"user_id": "frida", "firm_id": "fjerde"})
    know(driver, "fjerde", "313264688", name="Fjerde AS")
    requested = InviteParty(
        case_id=approved.case_id, orgnr="313264688", role="UTF", right="contribute"
    )
    party_id = driver.request(requested, FIRM).parties[-1].party_id or ""
    driver.request(AnswerInvitation(party_id=party_id, accept=True), fourth)
    assert driver.refused(CancelOrder(order_id=order.order_id), fourth).code == "RoleMissing"
    assert driver.request(CancelOrder(order_id=order.order_id), THIRD).status == "cancelled"


def test_orders_move_with_the_case_to_another_zone(driver: Driver, approved: CaseView) -> None:
    north = SetZone(code="nord", name="Nord", email="nord@vann.example", ranges=[])
    driver.request(north, ADMINISTRATOR)
    crews = [Crew(code="1", name=f"Lag {zone}", zone=zone) for zone in ("sentrum", "nord")]
    driver.request(SetOrderRules(crews=crews), ZONE)
    order = driver.request(ordering(approved), FIRM)
    driver.request(AcceptOrder(order_id=order.order_id), ZONE)
    driver.request(RouteCase(case_id=approved.case_id, zone="nord"), CASEWORKER)
    [found] = driver.request(ListOrders(zone="nord"), ZONE).items
    assert (found.number, found.window, found.crew) == (order.number, order.window, "")
    assert found.status == "sent", "the new zone has promised nothing"
    assert driver.published("order_routed")[0]["zone_email"] == "nord@vann.example"
    assert [each["order"] for each in driver.noted(approved, "order_route")] == [order.number]
    accept = AcceptOrder(order_id=order.order_id)
    assert driver.refused(accept, ZONE).facts["reason"] == "no_crew"
    wanted = WantedTime(day=THURSDAY, from_=time(8), to=time(10))
    planned = driver.request(MoveOrder(order_id=order.order_id, wanted=wanted), ZONE)
    assert (planned.status, planned.crew) == ("planned", "Lag nord")
    assert driver.request(ordering(approved, at=10), FIRM).zone == "nord"


def test_orders_are_cancelled_when_the_approval_is_overturned(driver: Driver) -> None:
    driver.at(MONDAY)
    case = driver.decided(outcome="approved_with_conditions")
    order = driver.request(ordering(case), FIRM)
    driver.request(AppealDecision(case_id=case.case_id, text="Vilkåret er for strengt"), FIRM)
    why = "Vedtaket bygger på feil kart"
    again = driver.request(OverturnDecision(case_id=case.case_id, reason=why), APPROVER)
    assert [each.status for each in again.orders] == ["cancelled"]
    [reported] = driver.published("order_cancelled")
    assert (reported["order"]["number"], reported["called_off"]) == (order.number, True)
    assert not reported["by_contact"]
