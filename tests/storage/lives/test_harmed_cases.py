"""Cases on a type version that does not say what its approval means."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from services.cases.case.guarded import GuardedCase
from services.cases.contract.operations.harmed_cases import ListHarmedCases
from services.cases.contract.operations.meters import ListWaitingMeterJobs
from services.cases.migrations import cases_0082_roles_and_meanings as migration
from tests.storage.lives.answering import answer, finish, publish, submit

UPDATE = 'UPDATE "case" SET'
RIG = {"work_kind": "temporary", "planned_start": "2027-02-01"}


def as_in_0_5(source):
    for key in ("approval", "decision", "rules"):
        source.pop(key, None)
    source["work"].pop("reported_done", None)


def approved(life, code, **answers):
    publish(life, code, as_in_0_5)
    return answer(life, submit(life, code, **answers))[0]


def harms(life):
    return {x.case.number: x.harm for x in life.call("staff", ListHarmedCases()).items}


@pytest.mark.parametrize(
    ("code", "answers", "harm", "lapses"),
    [
        ("HOVED", {"stage": "frame"}, "not_a_permit", False),
        ("HOVED", {"stage": "details"}, None, True),
        ("RORM", RIG | {"temporary_until": "2031-01-31"}, "period_too_long", False),
        ("RORM", RIG | {"temporary_until": "2027-03-31"}, None, False),
        ("PASL-OLJE", {"application_kind": "registered"}, None, False),
        ("PASL-OLJE", {"application_kind": "new"}, None, True),
    ],
)
def test_it_keeps_its_version_and_lapses_only_if_unused(life, code, answers, harm, lapses):
    case = approved(life, code, **answers)
    life.town.portal.sql("cases", f"{UPDATE} lapses_at = '2030-01-05' WHERE type = '{code}'")
    assert case.approval.meaning == "permit_to_build"
    assert harms(life).get(case.number) == harm
    assert (case.number in life.town.shown("/saker-etter-oppgradering")) == bool(harm)

    for days in (4 * 365, 30):
        life.others.wait(days, "lapse_approvals")
    assert (life.others.reload(case).status == "lapsed") == lapses


@pytest.mark.parametrize(("kind", "harm"), [("registered", "lapsed_in_use"), ("new", None)])
def test_a_permit_that_has_lapsed_in_use_is_listed(life, monkeypatch, kind, harm):
    with monkeypatch.context() as in_0_5:
        in_0_5.setattr(GuardedCase, "may_lapse", True)
        case = approved(life, "PASL-OLJE", application_kind=kind)
        for days in (4 * 365, 30):
            life.others.wait(days, "lapse_approvals")

    assert harms(life).get(case.number) == harm


def test_the_upgrade_lists_the_pluggings_that_billing_never_got(life, monkeypatch):
    missed = finish(life, approved(life, "PLUG", meter_number="1000", meter_reading=455), 455)
    finish(life, answer(life, submit(life, "PLUG", stop_fees=False))[0])
    sql = life.town.portal.sql
    sql("cases", "TRUNCATE meter_job, meter_swap CASCADE")

    def execute(statements):  # the columns exist
        sql("cases", statements.partition(";")[2])

    monkeypatch.setattr(migration, "op", SimpleNamespace(execute=execute))
    migration.upgrade()

    assert harms(life) == {missed.number: "billing_missed"}
    assert [x.number for x in life.call("staff", ListWaitingMeterJobs()).items] == [missed.number]
