"""Letters say what was approved, and are shielded with the answers that they list."""

from __future__ import annotations

from services.cases.contract.operations.fees import GetInvoiceBasis
from services.cases.contract.operations.reading import GetCase


def test_a_decision_names_the_pipes_the_fee_the_documentation_and_the_start_deadline(life):
    life.approve()

    letter = life.town.letter(life.town.case_id, "decision")
    for text in (
        "Dette er godkjent",
        "Vann, 10 mm",
        "Gebyret for saken",
        "åpen grøft",
        "starte senest",
    ):
        assert text in letter


def test_a_decision_leaves_out_shielded_answers(life):
    life.shield(life.entries[0].document_id, "party")
    life.approve()

    assert "Vann, 10 mm" not in life.town.letter(life.town.case_id, "decision")


def test_a_firm_sees_only_its_own_charges(life):
    life.join("b")
    life.approve()

    own, other = (life.call(who, GetCase(**life.on)).charged_ore for who in "ab")
    assert (own, other) == (life.call("staff", GetInvoiceBasis()).items[0].total_ore, 0)
