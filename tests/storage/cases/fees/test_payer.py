"""An order is charged to the firm that placed it."""

from __future__ import annotations

from importlib import import_module

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations
from sqlalchemy import text

from services.cases.contract.operations import parties
from services.cases.contract.operations.orders import CompleteOrder
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.orders import OrderView
from services.chassis.db.transaction import begin
from services.identity.contract.events.firms import FirmMerged
from tests.storage.cases.desk import Desk
from tests.storage.cases.fees.test_fees import EVERYTHING, set_price
from tests.storage.cases.ordering import ZONE, ordering
from tests.storage.cases.parties.test_parties import (
    EMAILS,
    ORGNR,
    PRO,
    SYSTEM_OF_BERGEN,
    joined,
    know,
)
from tests.storage.cases.parties.test_transfers import transfer
from tests.storage.cases.people import ADMINISTRATOR, CASEWORKER, FIRM, SYSTEM


@pytest.fixture
def case(desk: Desk, approved: CaseView) -> CaseView:
    set_price(desk, "order:meter", 340_000)
    return approved


def charged(desk: Desk, order: OrderView) -> tuple[str, str]:
    """Complete the order, and return the payer and the reference on its invoice line."""
    desk.ask(CompleteOrder(order_id=order.order_id), ZONE)
    lines = desk.ask(EVERYTHING, ADMINISTRATOR).items
    (line,) = (each for each in lines if each.order_number == order.number)
    return line.firm_name, line.own_reference


def test_party_pays_after_it_has_left(desk: Desk, case: CaseView) -> None:
    party_id = joined(desk, case, "contribute")
    order = desk.ask(ordering(case, kind="meter"), PRO)
    desk.ask(parties.EndParty(party_id=party_id), PRO)
    assert charged(desk, order) == ("Sluk AS", "")


def test_former_firm_pays_without_the_new_firms_reference(desk: Desk, case: CaseView) -> None:
    know(desk)
    earlier = desk.ask(ordering(case, kind="meter"), FIRM)
    desk.ask(transfer(case), CASEWORKER)
    desk.ask(parties.SetOwnReference(case_id=case.case_id, own_reference="S-1"), PRO)
    assert charged(desk, earlier) == (FIRM.firm_name, "")
    assert charged(desk, desk.ask(ordering(case, kind="meter"), PRO)) == ("Sluk AS", "S-1")


def test_successor_pays_after_a_merger(desk: Desk, case: CaseView) -> None:
    party_id = joined(desk, case, "contribute")
    order = desk.ask(ordering(case, kind="meter"), PRO)
    know(desk, "tredje", "314159209", name="Tredje AS")
    merged = FirmMerged(
        firm_id="sluk", orgnr=ORGNR, name="Sluk AS", revision=9, into="tredje",
        into_name="Tredje AS", into_orgnr="314159209", language="nb", emails=EMAILS,
    )  # fmt: skip
    desk.hear(merged, SYSTEM_OF_BERGEN)
    desk.ask(parties.EndParty(party_id=party_id), FIRM)
    assert charged(desk, order) == ("Tredje AS", "")
    assert desk.told("order_progressed")[-1]["order"]["firm"]["firm_id"] == FIRM.firm_id


def test_migration_recovers_the_payer_from_the_audit_log(desk: Desk, case: CaseView) -> None:
    know(desk)
    order = desk.ask(ordering(case, kind="meter"), FIRM)
    desk.ask(transfer(case), CASEWORKER)
    with begin(SYSTEM) as work:
        work.session.execute(text("UPDATE work_order SET placed_by = NULL"))
        with Operations.context(MigrationContext.configure(work.session.connection())):
            import_module("services.cases.migrations.cases_0064_order_payer").backfill()
    assert charged(desk, order) == (FIRM.firm_name, "")
