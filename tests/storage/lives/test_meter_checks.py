"""What the form and the import question, whatever the register knows. See docs/meters.md."""

from __future__ import annotations

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.meters import ReportMeterWork
from tests.storage.lives.other_cases import days
from tests.storage.lives.test_meter_billing import accept, billed, on_paper, waiting
from tests.storage.lives.test_meter_register import register, upload
from tests.storage.lives.test_meters import ROW, doubts, load


@pytest.mark.parametrize(
    ("reading", "codes"), [(50, ["reading_too_low"]), (500, []), (5007, ["reading_too_high"])]
)
def test_a_reading_is_compared_also_if_billing_has_booked_the_removal(life, reading, codes):
    load(life, ROW | {"read_on": str(days(-2)), "removed_on": str(days(-2))})

    assert doubts(life, "1000", reading, fitted_on=str(days(-3))) == codes


def test_a_correction_is_compared_with_the_old_meter_after_billing_has_repeated_the_swap(life):
    case, day = accept(life, on_paper(life)), str(days(-5))
    load(
        life,
        ROW | {"reading": "600", "read_on": day, "removed_on": day},
        ROW | {"number": "1001", "reading": "0", "read_on": day},
    )

    with pytest.raises(RemoteRefusal) as refusal:
        life.others.call(
            ReportMeterWork(case_id=case.case_id, old_meter_reading=60, new_meter_number="1002")
        )
    assert [each.code for each in refusal.value.errors] == ["reading_too_low"]


@pytest.mark.parametrize("number", ["90109 / 90209", "90018 og 90118", "7,1E+11"])
def test_a_number_that_the_import_refuses_is_questioned_and_not_billed(life, number):
    assert doubts(life, "1000", 5, new_meter_number=number) == ["meter_number_unclear"]
    case = accept(life, on_paper(life, new=number))

    assert (billed(life, case), waiting(life)) == ([], {case.number: ["new_meter_number"]})


@pytest.mark.parametrize("reading", ["", "0", "NULL"])
def test_a_round_without_an_answer_changes_no_meter(life, reading):
    load(life, ROW, ROW | {"number": "2000"})
    accept(life, on_paper(life))
    unanswered = ROW | {"reading": reading, "read_on": str(days(-1))}
    counts = load(life, unanswered, unanswered | {"number": "2000"})

    old, other = (register(life)[number] for number in ("1000", "2000"))
    assert (old.removed_on, old.reading, other.reading) == (days(-5), 600, 500.7)
    assert counts == ({"ignored": 2} if reading == "0" else {"ignored": 1, "unchanged": 1})


def test_a_reading_in_litres_is_refused(life):
    rows = "Målernr;Adresse;Stand;Enhet\n1;Lia 1;123000;liter\n2;Lia 2;123;m3\n"
    [line] = upload(life, rows.encode())["lines"]

    assert (line["line"], list(register(life))) == (2, ["2"])
    assert "kubikkmeter" in line["problems"][0]["message"]
