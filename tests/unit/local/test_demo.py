"""The demo's guards, its ready message, and the dates and forms of its history."""

import os
import re
import subprocess
import sys
from datetime import date, datetime
from pathlib import Path
from random import Random
from typing import Any, cast

import pytest

from deploy.local.demo.history.forms import CONTENT, Form, Site, case_types
from deploy.local.demo.history.jobs import set_clock
from deploy.local.demo.history.timeline import Timeline
from deploy.local.demo.world import read_world
from deploy.local.paths import ROOT
from deploy.local.processes import PROCESSES
from deploy.local.ready_block import ready_block
from deploy.local.settings import Instance
from services.chassis import ids
from services.chassis.clock import OSLO, ClockOffsetRefused
from services.chassis.messages import Actor
from tests.support import seeded


@pytest.mark.parametrize("command", ["history", "history.worker cases 0"])
def test_the_history_is_refused_in_production(command: str, tmp_path: Path) -> None:
    module, *arguments = command.split()
    ended = subprocess.run(
        [sys.executable, "-m", f"deploy.local.demo.{module}", *arguments],
        cwd=ROOT,
        env={"PATH": os.environ["PATH"], "ENVIRONMENT": "production", "DATA": str(tmp_path)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert ended.returncode == 1
    assert ended.stderr.endswith("Demo data is for the sandbox only.\n")
    assert list(tmp_path.iterdir()) == []


def test_the_clock_cannot_be_set_back_in_production(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ENVIRONMENT", "production")
    monkeypatch.setenv("CLOCK_OFFSET", "")
    set_clock(datetime(2025, 1, 1, tzinfo=OSLO))
    with pytest.raises(ClockOffsetRefused):
        ids.new_id()


@pytest.mark.parametrize("now", ["2027-01-01T00:00:05", "2027-03-28T03:10", "2027-06-09T23:59"])
def test_a_step_of_today_is_today_and_not_in_the_future(now: str) -> None:
    end = datetime.fromisoformat(now).replace(tzinfo=OSLO)
    timeline = Timeline(cast(Any, None), end)
    for seed in range(20):
        at = timeline.during(0, Random(seed))
        assert timeline.during(1, Random(seed)) < at <= end
        assert at.astimezone(OSLO).date() == end.date()


@pytest.mark.parametrize("code", CONTENT["types"])
def test_the_demo_fills_in_each_form_completely(code: str) -> None:
    kind = case_types()[code]
    applicant = Actor(name="Mons Montør", firm_name="Fjordby Rør AS", firm_orgnr="311153056")
    for variant in CONTENT["types"][code]:
        assert variant.keys() - {"title"} <= kind.fields.keys()
        form = Form(kind, variant, Site.pick(Random(1)), applicant)
        values = form.values(date(2026, 6, 1), lambda *_: seeded.identifier())
        assert kind.find_problems(kind.normalise(values)) == []


@pytest.mark.parametrize("is_full", [True, False])
def test_the_ready_message_suggests_three_accounts(instance: Instance, is_full: bool) -> None:
    instance.data.demo_accounts.touch()
    if is_full:
        instance.data.history_end.touch()
    block, world = ready_block(instance, PROCESSES, 12.3), read_world()
    suggested = set(re.findall(r"\S+@\S+", block))
    assert len(suggested) == 3
    assert suggested <= {each["email"] for each in world["people"] + world["staff"]}
    assert world["password"] in block
    assert ("this week's orders" in block) == is_full


def test_the_ready_message_offers_set_up_only_for_an_empty_portal(instance: Instance) -> None:
    assert "set-up" in ready_block(instance, PROCESSES, 12.3)
    instance.data.seeded.touch()
    assert "set-up" not in ready_block(instance, PROCESSES, 12.3)
