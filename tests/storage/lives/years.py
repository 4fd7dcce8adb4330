"""Moves the clock past every deadline, and checks after each move what the portal says."""

from __future__ import annotations

import re
from datetime import date, datetime, time, timedelta

from services.cases.contract.operations.reading import ListCases
from services.cases.contract.operations.repair_orders import ListRepairOrders
from services.chassis import clock
from services.chassis.clock import OSLO
from services.documents.contract.operations.posting import ListLettersToPost
from services.notify.delivery.messages.rendering import email_of

SWEEPS = """remind_of_letters remind_of_documentation remind_of_duties remind_of_orders chase_work
    give_interim_answers warn_of_deemed_grants queue_overdue_repairs expire_requests lapse_approvals
    remind_of_unopened_decisions remind_of_access_requests"""
MONTHS = "januar februar mars april mai juni juli august september oktober november desember"
PROMISE = re.compile(
    r"(?<!Over fristen\. Frist )(?<!skulle hatt svar )"
    r"(?:innen|[Ss]enest|til og med|[Ff]risten er|Forventet svar) (?:\w+dag )?(\d+)\. (\w+) (\d{4})"
)
DEADLINES = """
    SELECT unnest(ARRAY[due_at, expected_by, estimated_by, interim_due_at, lapses_at,
        (decision ->> 'appeal_until')::timestamptz]) FROM "case"
    UNION SELECT unnest(ARRAY[due_at, remind_at]) FROM duty UNION SELECT ends_at FROM work_order
"""
ENDED = ("closed", "refused", "dismissed", "lapsed", "withdrawn", "closed_unanswered")


def ensure_true(text):
    days = [
        (date(int(x[3]), MONTHS.split().index(x[2]) + 1, int(x[1])), x)
        for x in PROMISE.finditer(text)
    ]
    past = [text[max(0, x.start() - 60) : x.end()] for day, x in days if day < clock.today()]
    assert not past, (clock.today(), past)


class Years:
    def __init__(self, life, cases):
        self.life, self.town, self.cases = life, life.town, cases
        self.sent, self._delivered, self._letters = [], set(), {}
        self.at_work_until = {}
        """By case number, the last day on which its work needs nobody's attention."""

    def run_until(self, last):
        """Stop four days and one day before each deadline, on it, and at least every 90 days."""
        while (today := clock.today()) < last:
            stored = self.town.portal.sql("cases", DEADLINES)
            deadlines = [at.astimezone(OSLO).date() for (at,) in stored if at]
            stops = [x - timedelta(days=before) for x in deadlines for before in (4, 1, 0)]
            self.move_to(min(x for x in (*stops, today + timedelta(days=90), last) if x > today))

    def move_to(self, day):
        self.town.portal.set_clock(datetime.combine(day, time(13), OSLO))
        for who in ("staff", "approver", "a"):
            self.town.secrets.pop(who, None)
        for name in SWEEPS.split():
            while self.town.portal.sweep(name):
                self.town.settle()
        self.check()

    def check(self):
        self._check_mail()
        self._check_letters()
        self._check_pages_and_lists()

    def days_of(self, message, *words):
        found = (x for x in self.sent if x[1] == message and all(word in x[3] for word in words))
        return sorted({day for day, *_ in found})

    def _check_mail(self):
        queued = """SELECT id, recipient, message, "values" FROM delivery WHERE channel = 'email'"""
        for key, to, message, values in self.town.portal.sql("notify", queued):
            if key not in self._delivered and "number" in values:
                mail = email_of(message, "nb", values | {"utility": "Fjordby"}, {})
                text = " ".join(f"{mail.subject} {mail.text}".split())
                ensure_true(text)
                recent = [x[1:] for x in self.sent if clock.today() - x[0] < timedelta(days=150)]
                assert (message, to, text) not in recent, f"{message} was sent twice"
                self.sent.append((clock.today(), message, to, text))
            self._delivered.add(key)

    def _check_letters(self):
        for each in self.town.call("staff", ListLettersToPost()).items:
            key = each.document.document_id
            if key not in self._letters:
                text = self.town.read(each.document)
                assert text not in self._letters.values(), "written twice"
                self._letters[key] = text
            if not each.overtaken:
                ensure_true(self._letters[key])

    def _check_pages_and_lists(self):
        town = self.town
        queue = [ListCases(waiting_on=side) for side in ("utility", "firm")]
        listed = {
            x.number
            for query in (*queue, ListRepairOrders())
            for x in town.call("staff", query).items
        }
        for path in ("/saker", "/saker?sort=due"):
            ensure_true(town.shown(path, "a"))
        for case in map(self.life.others.reload, self.cases):
            for who in ("staff", "a") if case.firm.firm_id else ("staff",):
                page = town.shown(f"/saker/{case.case_id}?", who)
                ensure_true(page)
            is_at_work = clock.today() <= self.at_work_until.get(case.number, date.min)
            assert case.number in listed or is_at_work or case.status in ENDED, (
                case.number,
                clock.today(),
            )
