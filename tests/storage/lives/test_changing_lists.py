"""A list that changes while it is read loses no row. See "Paging" in docs/api.md."""

import csv
import io
from collections.abc import Callable
from functools import partial
from operator import itemgetter
from typing import NamedTuple, get_args
from urllib.parse import urlencode

import pytest

from services.cases.contract.operations.completion import DeliverCompletion, DeliverItem
from services.cases.contract.operations.overview import ExportCases
from services.cases.contract.types.overview import Sort
from services.chassis.db import cursors
from services.documents.contract.operations import ShieldDocument
from services.documents.contract.operations.access_requests import RegisterAccessRequest
from services.identity.contract.operations.people import ImportPerson
from services.notify.contract.operations.news import PublishNews, WriteNews
from services.notify.contract.operations.seminars import PublishSeminar
from tests.storage.lives.other_cases import days
from tests.storage.lives.test_consequences_of_answers import PLUGGING, answer, finish, submit
from tests.storage.lives.town import ORGNRS, PASSWORD, UTILITY
from tests.storage.notify.seminars.builders import plan
from tests.support.attentive import SURE

THREE = range(3)
EARLY = "'2001-01-01'"


def cases(life):
    return [life.case, life.town.submit("SAN"), life.town.submit("SAN")]


def approved(life):
    return [life.others.decide(each) for each in cases(life)]


def completed(life):
    for case in approved(life):
        life.others.call(DeliverCompletion(case_id=case.case_id, confirmed=SURE), "a")


def delivered(life):
    for case in approved(life):
        item = case.checklist.owed[0].item
        life.call("a", DeliverItem(case_id=case.case_id, item=item, text="Levert"))


def duties(life):
    for _ in THREE:
        finish(life, answer(life, submit(life, "PLUG", **PLUGGING))[0], 455)


def orders(life):
    life.approve()
    life.order("a", "shut_off", days(14))
    life.order("a", "tapping", days(15))


def repair_orders(life):
    for _ in THREE:
        life.others.give_notice(confirmed=SURE)


def staged_rows(life):
    lines = "".join(
        f"S-{x};SAN;Under behandling;05.01.2026;{ORGNRS['a']};4601-12/7\n" for x in THREE
    )
    file = f"Saksnr;Sakstype;Status;Mottatt;Orgnr;Eiendom\n{lines}"
    life.town.post("/api/v1/operator/imports/file?dry_run=false", file.encode())


def access_requests(life):
    for number in THREE:
        life.call("staff", RegisterAccessRequest(subject=f"Sak {number}"))


def ending_shieldings(life):
    for number, case in enumerate(cases(life)):
        terms = {"basis": "PERSONLIGE_FORHOLD", "reason": "Helse", "ends_on": days(number + 2)}
        entry = life.others.entries(case)[-1].document_id
        life.call("staff", ShieldDocument(document_id=entry, **terms, letters=[], confirmed=SURE))


def people(life):
    login = {"utility": UTILITY, "email": "tor@liv.example", "password": PASSWORD}
    roles = {"staff_roles": ["caseworker"], "firm_orgnr": ORGNRS["a"], "firm_roles": ["applicant"]}
    life.call(None, ImportPerson(**login, **roles, name="Tor Lie", mobile="+4790000199"))


def become_editor(life):
    life.town.portal.sql("identity", """UPDATE staff SET roles = roles || '["editor"]'""")
    life.town.refresh("staff")


def news(life):
    become_editor(life)
    for number in THREE:
        texts = {name: {"nb": f"Nytt {number}"} for name in ("title", "lead", "body")}
        life.call("staff", PublishNews(slug=life.call("staff", WriteNews(**texts)).slug))


def seminars(life):
    become_editor(life)
    for number in THREE:
        seminar = plan(title={"nb": f"Fagdag {number}"}, day=days(30 + number), answer_by=days(9))
        life.call("staff", PublishSeminar(slug=life.call("staff", seminar).slug))


class Moving(NamedTuple):
    """A list whose rows can change places."""

    fill: Callable
    id_of: Callable
    service: str
    to_front: str
    """SQL that moves the row with the id `{}` before all others."""
    query: dict = {}
    who: str = "staff"


def update(table, change, key="id"):
    return f"UPDATE \"{table}\" SET {change} WHERE {key} = '{{}}'"  # noqa: S608 - from constants


def case_of(item):
    return item["case"]["case_id"]


CASE, PERSON, SLUG = itemgetter("case_id"), itemgetter("person_id"), itemgetter("slug")
USERS = Moving(people, PERSON, "identity", update("person", "name = 'Abel'", "person_id"))
NEWEST = "published_at = (SELECT max(published_at) + '1 microsecond' FROM news)"
NEWS = Moving(news, SLUG, "notify", update("news", NEWEST, "slug"))
SEMINARS = Moving(
    seminars, SLUG, "notify", update("seminar", "day = day - 9", "slug"), {"which": "coming"}
)
MOVING = {
    "/cases": Moving(cases, CASE, "cases", update("case", "updated_at = updated_at + '9 days'")),
    "/owed-documentation": Moving(completed, case_of, "cases", update("case", f"due_at = {EARLY}")),
    "/operator/unchecked-documentation": Moving(
        delivered, case_of, "cases", update("delivered_item", f"delivered_at = {EARLY}", "case_id")
    ),
    "/duties": Moving(duties, itemgetter("duty_id"), "cases", update("duty", f"due_at = {EARLY}")),
    "/orders": Moving(
        orders, itemgetter("order_id"), "cases", update("work_order", f"starts_at = {EARLY}")
    ),
    "/operator/repair-orders": Moving(
        repair_orders, CASE, "cases", update("case", f"expected_by = {EARLY}")
    ),
    "/operator/imports/rows": Moving(
        staged_rows, itemgetter("number"), "cases", update("staged_case", "line = 1", "number")
    ),
    "/operator/access-requests": Moving(
        access_requests,
        itemgetter("request_id"),
        "documents",
        update("access_request", f"due_on = {EARLY}"),
    ),
    "/operator/journal": Moving(
        ending_shieldings,
        lambda item: item["document"]["document_id"],
        "documents",
        update("shielding", "ends_at = '2027-01-05'", "document_id"),
        {"view": "ending"},
    ),
    "/firm/users": USERS._replace(who="a"),
    "/operator/users": USERS._replace(query={"role": "firm_admin"}),
    "/operator/staff": USERS,
    "/news": NEWS._replace(who="public"),
    "/operator/news": NEWS,
    "/seminars": SEMINARS._replace(who="public"),
    "/operator/seminars": SEMINARS,
}
FIXED = {
    "an id or a running number": """/cases/{case_id}/messages /feed /firm/invitations
        /me/export/{part} /me/security-events /operator/archive/entries /operator/audit/feed
        /operator/deliveries /operator/meters /operator/staff/invitations
        /operator/users/invitations""",
    "the time of an event": """/invoice-lines /me/activity /operator/audit /operator/audit.csv
        /operator/disposals /operator/invoice-basis /operator/issues /operator/public-notices
        /public-notices /webhooks/{webhook_id}/deliveries""",
    "the time of the application, which only moves a firm towards the end": "/operator/firms",
}
"""The lists in which no row can move to a page that has been read, by their sort key."""


@pytest.fixture(autouse=True)
def one_row_a_page(monkeypatch):
    monkeypatch.setattr("services.cases.repair_orders.operations.PAGE_SIZE", 1)
    monkeypatch.setattr(ExportCases, "model_validate", lambda given: ExportCases(**given, limit=1))


def read(life, path, listed, meanwhile=None):
    """Return the ids on all pages. `meanwhile` runs after the first page."""
    ids, query = [], listed.query | ({} if "repair" in path else {"limit": 1})
    while True:
        reply = life.town.get(listed.who, f"/api/v1{path}?{urlencode(query)}")
        assert reply.status_code == 200, reply.text
        ids += map(listed.id_of, reply.json()["items"])
        if reply.json()["next"] is None:
            return ids
        if meanwhile and "cursor" not in query:
            meanwhile()
        query["cursor"] = reply.json()["next"]


def move(life, listed, row_id):
    life.town.portal.sql(listed.service, listed.to_front.format(row_id))


def test_every_paged_list_is_known_to_move_or_to_be_fixed(town):
    described = town.get("staff", "/api/v1/openapi.json").json()["paths"]
    paged = {
        path.removeprefix("/api/v1")
        for path, methods in described.items()
        if any(x["name"] == "cursor" for x in methods.get("get", {}).get("parameters", ()))
    }
    assert paged == {*MOVING, "/operator/journal.csv", *" ".join(FIXED.values()).split()}


@pytest.mark.parametrize("path", MOVING)
def test_a_row_that_moves_to_a_page_that_has_been_read_is_returned_at_the_end(life, path):
    listed = MOVING[path]
    listed.fill(life)
    before = read(life, path, listed)
    assert len(before) == len(set(before)) >= 3

    assert read(life, path, listed, lambda: move(life, listed, before[-1])) == before
    assert read(life, path, listed) == [before[-1], *before[:-1]]


@pytest.mark.parametrize("query", [{"q": "kildeveien"}, {"q": "kildevien"}, {"assignee": "none"}])
def test_a_search_or_filter_loses_no_case_and_gains_none(life, query):
    listed = MOVING["/cases"]._replace(query=query)
    place = {"properties": [life.case.values["properties"][0] | {"address": "Kildeveien 1"}]}
    wanted = {life.town.submit("SAN", **place).case_id for _ in THREE}
    life.town.portal.sweep("learn_place_words")

    def move_all():
        for case_id in (*wanted, life.case.case_id):
            move(life, listed, case_id)

    assert set(read(life, "/cases", listed, move_all)) == wanted


def test_every_order_of_the_cases_returns_one_that_changes(life):
    ids = {each.case_id for each in cases(life)}
    for sort in get_args(Sort):
        listed = MOVING["/cases"]._replace(query={"sort": sort})
        first, *others = read(life, "/cases", listed)
        again = read(life, "/cases", listed, partial(move, life, listed, first))
        assert ({first, *others}, set(again), again[-1]) == (ids, ids, first), sort


def test_a_change_that_commits_after_the_first_page_was_read_is_noticed(life):
    listed = MOVING["/cases"]
    listed.fill(life)
    before = read(life, "/cases", listed)
    with life.town.portal.owner("cases").connect() as slow:
        slow.exec_driver_sql(listed.to_front.format(before[-1]))
        life.town.portal.sql("cases", "SELECT pg_current_xact_id()")  # a later one commits first

        assert read(life, "/cases", listed, slow.commit) == before


@pytest.mark.parametrize(
    "cursor",
    ["~1", "~x.1.0.", f"~{'9' * 30}.1.0.", f"~1.{'9' * 17}.0.", "~1.1.2.", "~1.1.1.x"]
    + [f"~1.1.1.{cursors.write(text)}" for text in ("\0", "\ud800")],
)
def test_a_damaged_cursor_is_refused(life, cursor):
    reply = life.town.get("staff", f"/api/v1/cases?{urlencode({'cursor': cursor})}")
    assert [each["code"] for each in reply.json()["errors"]] == ["cursor_invalid"]


def download(life, path, service, meanwhile=lambda: None):
    """Return each row's first two cells. `meanwhile` runs after the service's first page."""
    portal, waiting = life.town.portal, [meanwhile]
    portal.after_call = lambda called: called == service and waiting and waiting.pop()()
    try:
        text = life.town.get("staff", f"/api/v1{path}").text
    finally:
        portal.after_call = None
    return [row[:2] for row in csv.reader(io.StringIO(text), delimiter=";")][1:]


def test_the_case_download_has_each_case_once_although_they_change(life):
    all_cases = cases(life)
    before = download(life, "/cases.csv", "cases")

    def write():
        for case in all_cases:
            move(life, MOVING["/cases"], case.case_id)

    assert len(before) == len(all_cases)
    assert sorted(download(life, "/cases.csv", "cases", write)) == sorted(before)


def test_the_journal_download_has_each_entry_once_although_they_move(life):
    listed, path = MOVING["/operator/journal"], "/operator/journal.csv?view=ending&limit=1"
    listed.fill(life)
    before = download(life, path, "documents")

    def reverse():
        life.town.portal.sql(
            "documents",
            "UPDATE shielding SET ends_at = timestamptz '2027-01-08' - (ends_at - '2027-01-08')",
        )

    assert len(before) >= 3
    assert sorted(download(life, path, "documents", reverse)) == sorted(before)
