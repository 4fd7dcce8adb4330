"""Generate one scenario per demo case from the groups in `cases.yaml`."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from deploy.local.demo.history.case_steps import CaseSteps
from deploy.local.demo.history.forms import CONTENT, Form, Site, case_types
from deploy.local.demo.history.people import People
from deploy.local.demo.history.timeline import Script, Story, Timeline, read_content

PLAN = read_content("cases")
SEEN_AFTER = 10
"""The age in working days from which a demo case is marked as read by the firm."""


def stories(timeline: Timeline, people: People) -> Iterator[Story]:
    """Yield the cases of each group, with their last steps spread evenly over its period."""
    for name, group in PLAN["groups"].items():
        first, last = group["last_step"]
        for number in range(group["count"]):
            ago = round(first + (last - first) * number / max(group["count"] - 1, 1))
            code = group["types"][number % len(group["types"])]
            yield _story(Script(timeline, f"{name}:{number}"), people, group, code, ago)


def _story(script: Script, people: People, group: dict[str, Any], code: str, ago: int) -> Story:
    steps: list[str] = group["steps"]
    days = _schedule(script, steps, ago)
    yield script.during(days[0])
    case = _open(script, people, group, code)
    for number, (step, day) in enumerate(zip(steps, days, strict=True)):
        if number:
            yield script.during(day)
        method, *arguments = step.split()
        getattr(case, method)(*arguments)
    if ago > SEEN_AFTER:
        yield script.during(ago - 1)
        case.mark_seen()


def _schedule(script: Script, steps: list[str], last: int) -> list[int]:
    """Return the day of each step, in working days before today, with random gaps between steps."""
    days = [last]
    for step in reversed(steps[1:]):
        shortest, longest = PLAN["waits"].get(step.split()[0], PLAN["waits"]["otherwise"])
        days.insert(0, days[0] + script.dice.randint(shortest, longest))
    return days


def _open(script: Script, people: People, group: dict[str, Any], code: str) -> CaseSteps:
    dice, kind = script.dice, case_types()[code]
    applicants = [people[email] for email in group.get("applicants", PLAN["applicants"])]
    allowed = [each for each in applicants if each.professions & set(kind.definition.professions)]
    variant = {**dice.choice(CONTENT["types"][code]), **group.get("answers", {})}
    form = Form(kind, variant, Site.pick(dice, group.get("address", "")), dice.choice(allowed))
    caseworker = people[dice.choice(group.get("caseworkers", PLAN["caseworkers"]))]
    return CaseSteps(script, people, form, caseworker)
