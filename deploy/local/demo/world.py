"""The requests that set up the demo world: utilities, firms, people, rosters, news and seminars."""

from __future__ import annotations

import os
from collections.abc import Iterator
from datetime import UTC, date, datetime, time, timedelta
from pathlib import Path
from typing import Any

import yaml

from deploy.local.demo.utilities import utilities, views
from services.cases.contract.operations.catalogue import ConfigureCatalogue
from services.cases.contract.operations.handling import ConfigureZone
from services.cases.contract.operations.order_rules import SetOrderRules
from services.cases.contract.operations.rules import SetRules
from services.cases.contract.types.orders import Crew
from services.chassis import clock
from services.chassis.messages import Request
from services.documents.contract.operations.journal import SetPublicJournal
from services.identity.contract.operations.firms import ImportFirm
from services.identity.contract.operations.people import ImportPerson
from services.identity.contract.operations.utilities import ConfigureUtility
from services.identity.contract.types.firms import FirmEmails, NewFirm
from services.identity.contract.types.utilities import UtilityView
from services.notify.contract.operations.contacts import ConfigureContact
from services.notify.contract.operations.news import PublishNews, WriteNews
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.operations.roster import SetRotation
from services.notify.contract.operations.seminars import (
    PublishSeminar,
    ThankForSeminar,
    WriteSeminar,
)
from services.notify.contract.operations.sign_ups import RecordAttendance
from services.notify.contract.types.contacts import NewContactPoint
from services.notify.contract.types.on_call import OnCall

FILE = Path(__file__).with_name("world.yaml")
UTILITY = "fjordby"
"""The utility that has the crews, rosters, news and seminars."""
HAND_OVER = time(8)

Step = tuple[str, Request[Any]]
"""An idempotency key and its request."""


def read_world() -> dict[str, Any]:
    """Return the contents of `world.yaml`."""
    world: dict[str, Any] = yaml.safe_load(FILE.read_text(encoding="utf-8"))
    return world


def system_steps(world: dict[str, Any]) -> Iterator[Step]:
    """Yield the set-up requests that are sent as the system actor."""
    yield from utility_steps()
    for item in world["zones"]:
        yield f"zone:{item['utility']}:{item['code']}", ConfigureZone(**item)
    for item in world["catalogues"]:
        yield f"catalogue:{item['utility']}", ConfigureCatalogue(**item)
    yield from account_steps(world)


def account_steps(world: dict[str, Any]) -> Iterator[Step]:
    """Yield the requests that import the firms, their users and the staff."""
    for item in world["firms"]:
        for utility in item["at"]:
            yield f"firm:{utility}:{item['orgnr']}", import_firm(utility, item)
    for item in (*world["people"], *world["staff"]):
        for utility in (item.get("utility", UTILITY), *item.get("also_at", [])):
            key = f"person:{item['email']}:{utility}"
            yield key, import_person(item, world["password"], utility)


def utility_steps() -> Iterator[Step]:
    """Yield the requests that configure the utilities, their duty phones and contact points."""
    for view in views(os.environ["PORT"]):
        yield view["utility"], ConfigureUtility(view=UtilityView(**view))
    for item in utilities():
        utility = item["utility"]
        if "opens_at" in item:
            yield f"rules:{utility}", SetRules(utility=utility, opens_at=item["opens_at"])
        if item["on_call"]:
            on_call = OnCall(phones=item["on_call"])
            yield f"oncall:{utility}", SetOnCall(utility=utility, on_call=on_call)
        for contact in item["contacts"]:
            point = NewContactPoint(**contact)
            key = f"contact:{utility}:{point.purpose}"
            yield key, ConfigureContact(utility=utility, contact=point)


def import_firm(utility: str, item: dict[str, Any]) -> ImportFirm:
    """Build the request that imports an approved firm at a utility."""
    return ImportFirm(
        utility=utility,
        orgnr=item["orgnr"],
        firm=NewFirm(
            name=item["name"],
            municipality=item["municipality"],
            phone=item["phone"],
            emails=FirmEmails(post=item["post"]),
        ),
        professions=item["professions"],
    )


def import_person(item: dict[str, Any], password: str, utility: str) -> ImportPerson:
    """Build the request that imports a firm's user or a member of staff."""
    return ImportPerson(
        utility=utility,
        name=item["name"],
        email=item["email"],
        mobile=item.get("mobile"),
        password=password,
        firm_orgnr=item.get("firm"),
        firm_roles=item["roles"] if "firm" in item else [],
        staff_roles=[] if "firm" in item else item["roles"],
    )


def staff_steps(world: dict[str, Any]) -> Iterator[Step]:
    """Yield the requests that are sent as staff: crews, the public journal and news articles."""
    yield "crews", SetOrderRules(crews=[Crew(**item) for item in world["crews"]])
    yield "public-journal", SetPublicJournal(since=date(2020, 1, 1), delay_days=0)
    yield from news_steps(world)


def roster_steps(world: dict[str, Any], people: dict[str, str]) -> Iterator[Step]:
    """Yield on-call rotations that began yesterday. `people` maps email addresses to ids."""
    begins_on = clock.today() - timedelta(days=1)
    for line, addresses in world["roster"].items():
        turns = [people[address] for address in addresses]
        rotation = SetRotation(
            line=line, begins_on=begins_on, hand_over=HAND_OVER, days=7, people=turns
        )
        yield f"roster:{line}:{begins_on}", rotation


def news_steps(world: dict[str, Any]) -> Iterator[Step]:
    """Yield the requests that write and publish the news articles, oldest first."""
    for item in world["news"]:
        slug, published_at, key = item["slug"], item.get("published_at"), item["slug"]
        if published_at is None:  # dated from today, so that the front page has recent news
            day = clock.today() - timedelta(days=item["days_ago"])
            published_at, key = datetime.combine(day, time(9), UTC), f"{slug}:{day}"
        texts = {part: item[part] for part in ("title", "lead", "body")}
        yield f"news:{slug}", WriteNews(slug=slug, **texts)
        yield f"publish:{key}", PublishNews(slug=slug, published_at=published_at)


def seminar_day(month: int, tuesday: int, *, held: bool) -> date:
    """Return the nth Tuesday of a month: the latest one if `held`, otherwise an upcoming one."""
    today, tuesdays = clock.today(), []
    for year in (today.year - 1, today.year, today.year + 1):
        first = date(year, month, 1)
        tuesdays.append(first + timedelta(days=(1 - first.weekday()) % 7 + 7 * (tuesday - 1)))
    if held:
        return max(day for day in tuesdays if day < today)
    return min(day for day in tuesdays if day > today + timedelta(days=7))


def seminar_plan(item: dict[str, Any]) -> Step:
    """Create the seminar; sign-up closes on the Friday before."""
    day = seminar_day(**item["when"])
    plan = WriteSeminar(day=day, answer_by=day - timedelta(days=4), **item["plan"])
    return f"seminar:{day}", plan


def seminar_steps(item: dict[str, Any], slug: str) -> Iterator[Step]:
    """Publish the seminar; a past one also gets its attendance and a thank-you note."""
    requests: list[Request[Any]] = [PublishSeminar(slug=slug)]
    if "thanks" in item:
        requests.append(RecordAttendance(slug=slug, slot=1, came=item["came"]))
        requests.append(ThankForSeminar(slug=slug, thanks=item["thanks"]))
    for request in requests:
        yield f"{request.operation()}:{slug}", request


def write_accounts(file: Path, world: dict[str, Any]) -> None:
    """List the accounts with their roles, and the password."""
    accounts = [*world["people"], *world["staff"]]
    lines = [f"{item['email']:<32} {', '.join(item['roles'])}" for item in accounts]
    lines.append(f"Password of all accounts: {world['password']}")
    file.write_text("\n".join(lines) + "\n", encoding="utf-8")
