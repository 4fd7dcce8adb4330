"""What staff see of a suspended firm, and what a firm that is not the applicant is told."""

from __future__ import annotations

from datetime import timedelta

from services.cases.contract.operations.decisions import DecideCase
from services.cases.contract.operations.dialogue import SendMessage
from services.chassis import clock
from services.identity.contract.operations.firms import LiftSuspension, SuspendFirm

REGISTRAR = frozenset({"firm_registrar"})
MARK = "Foretaket er sperret"


def suspend(life):
    life.town.call(
        "staff",
        SuspendFirm(firm_id=life.town.firm_ids["a"], reason="Ubetalte gebyr"),
        roles=REGISTRAR,
    )


def test_an_approver_must_confirm_that_the_firm_is_suspended(life):
    life.propose("approved_with_conditions")
    suspend(life)

    assert MARK in life.town.shown(f"/saker/{life.town.case_id}", "approver")
    refused = life.town.refusal("approver", DecideCase(**life.on, confirmed_objections=[]))
    assert refused == {"confirmed_objections": "firm_suspended"}


def test_the_zone_sees_a_suspension_for_as_long_as_it_lasts(life):
    life.approve()
    life.order("a", "tapping", clock.today() + timedelta(days=15))
    pages = ("/bestillinger", f"/bestillinger/{life.case.orders[0].order_id}")
    suspend(life)
    assert [MARK in life.town.shown(page) for page in pages] == [True, True]

    life.town.call("staff", LiftSuspension(firm_id=life.town.firm_ids["a"]), roles=REGISTRAR)
    assert [MARK in life.town.shown(page) for page in pages] == [False, False]


def test_every_firm_on_the_case_is_notified_of_a_message_from_staff(life):
    life.join("b")
    before = len(life.town.mail_to("post@b.example"))
    life.call("a", SendMessage(**life.on, text="Vi graver mandag"))
    life.call("staff", SendMessage(**life.on, text="Ikke grav nær høyspent"))

    [mail] = life.town.mail_to("post@b.example")[before:]
    assert life.town.number in mail
