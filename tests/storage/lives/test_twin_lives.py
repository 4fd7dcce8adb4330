"""Random lives, each with a firm and with a person as the applicant. See docs/testing.md."""

from __future__ import annotations

import os
from random import Random

import pytest

from tests.storage.lives.twins import PROMISES, Twins

STEPS = 7


@pytest.mark.parametrize("seed", range(int(os.environ.get("LIVES", "5"))))
def test_a_persons_case_agrees_with_a_firms(life, seed, request):
    dice = Random(seed)
    twins = Twins(life, dice)
    for _ in range(STEPS):
        steps = twins.steps()
        [name] = dice.choices(list(steps), list(steps.values()))
        request.node.add_report_section("call", "step", name)
        getattr(twins, name)()
        twins.refresh()
        for promise in PROMISES:
            promise(twins)
