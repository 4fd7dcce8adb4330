"""Raises every message of the catalogue at one utility, about work that two people hold."""

from __future__ import annotations

from contextlib import suppress
from datetime import timedelta
from types import SimpleNamespace
from typing import get_args

from pydantic import ValidationError
from sqlalchemy import select

from services.cases.contract.events.absences import StandInBegan
from services.cases.contract.events.deficiencies import SupplementAccepted
from services.cases.contract.events.dialogue import ColleaguesMentioned
from services.cases.contract.events.exemptions import ExemptionGranted
from services.cases.contract.events.freezes import FreezeChanged
from services.cases.contract.events.handovers import CasesHandedOver
from services.cases.contract.events.mail_answers import MailAnswerSettled
from services.cases.contract.events.owners import OwnerLinkIssued
from services.cases.contract.events.urgent_work import DocumentationOwed
from services.cases.contract.events.waiting import WorkStarted
from services.cases.contract.types.parties import NO_FIRM
from services.chassis import clock
from services.chassis.db.tables import Restore
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Refusal
from services.chassis.seal import seal
from services.documents.contract import events as documents
from services.identity.contract.events import api_keys, firms, invitations, qualifications, secrets
from services.notify.contract.operations import closing, issues, swaps, taking
from services.notify.contract.operations.news_readers import AskForNews
from services.notify.contract.operations.on_call import AskTestCall, SetOnCall
from services.notify.contract.operations.preferences import SetPreferences
from services.notify.contract.operations.roster import MakeOverride, SetRotation
from services.notify.contract.operations.seminars import PublishSeminar, ThankForSeminar
from services.notify.contract.operations.sign_ups import SignUpForSeminar
from services.notify.contract.references import reference_for
from services.notify.contract.types.on_call import BlockedPhone
from services.notify.delivery import account_alarms, digests
from services.notify.delivery.model.deliveries import Delivery, RejectedAccount
from services.notify.delivery.store import preferences
from services.notify.incidents import drills, pager, reporters
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.operations.acknowledging import acknowledge_by_text
from services.notify.news import mail as news_mail
from services.notify.news.model import News
from services.notify.notifications.reactions import cases as case_reactions
from services.notify.notifications.reactions import identity as account_reactions
from services.notify.notifications.reactions.opinions import MESSAGES as OPINION_EVENTS
from services.notify.on_call import blocked_phones
from services.notify.public_notices import alerts, approval
from services.notify.public_notices.model import Subscription
from services.notify.publishing import release
from services.notify.restores import alerts as restore_alerts
from services.notify.seminars import mail as seminar_mail
from services.notify.seminars.model import SeminarRemark
from services.notify.seminars.operations import remarks
from services.notify.seminars.store import seminars
from services.notify.webhooks import queue as webhooks
from tests.storage.event_samples import sample
from tests.storage.notify.driver import Driver
from tests.storage.notify.incidents.test_incidents import report
from tests.storage.notify.public_notices.residents import asking
from tests.storage.notify.seminars.builders import plan
from tests.support import seeded
from tests.support.attentive import SURE

AFTER_THE_WORK = {
    "approval": {"meaning": "work_done"},
    "answers": [],
    "documentation": [],
    "start_by": None,
}
OUTSIDER, OUTSIDERS_MOBILE = "nora@muffe.example", "+4799900001"
"""The addresses that sample events carry."""
OUTAGE = {"phase": "off", "end_confirmed": False, "radius_metres": 50}
OUTAGE |= dict.fromkeys(("starts_at", "ends_at", "lat", "lon"))
HOUR = timedelta(hours=1)
TO_SIGN_UPS = {
    "seminar_called_off": {"reason": "Syk"},
    "seminar_moved": {},
    "seminar_moved_up": {"count": "1"},
    "seminar_reminder": {},
    "seminar_sign_up_changed": {"count": "1"},
    "seminar_sign_up_withdrawn": {},
    "seminar_signed_up": {"count": "1"},
}
TO_WEBHOOK_OWNERS = {
    "webhook_expiring": {},
    "webhook_secret_issued": {"created_by": "Ada", "host": "ordre.example"},
    "webhook_stopped": {},
}
PINNED = {"contact", "caseworker", "former", "former_contact", "registered", "addressee"}
PINNED |= {"proposed_by", "declined_by", "assigned_by", "urgent", "revision"}
"""The fields that say who is concerned, which the search for a rule's event must not vary."""


class Office:
    """`worker` acts for the firm and `clerk` for the utility; `colleague` has the clerk's roles."""

    def __init__(self, portal, utility, firm, people):
        self.portal, self.utility, self.firm = portal, utility, firm
        self.worker, self.clerk, self.colleague = people
        self._driver = Driver(None, None, None)

    def take_on_work(self):
        """Give the worker a sign-up, and the clerk shifts, swaps, incidents and a report."""
        ask, clerk, colleague = self._ask, self.clerk, self.colleague
        for each in (clerk, colleague):
            ask(SetPreferences(new_work=True), each)
        day = clock.today() + timedelta(days=35)
        self.seminar = ask(plan(day=day, answer_by=day - timedelta(days=4)), colleague).slug
        ask(PublishSeminar(slug=self.seminar), colleague)
        ask(SignUpForSeminar(slug=self.seminar, slot=1, headcount=1), self.worker)
        turns = {"begins_on": clock.today() - timedelta(days=1), "hand_over": "08:00", "days": 7}
        for line, holder in (("first", clerk), ("second", colleague), ("leader", colleague)):
            ask(SetRotation(line=line, people=[holder.user_id], confirmed=SURE, **turns), holder)
        fallback = {"phones": [self._mobile_of(clerk), self._mobile_of(colleague)]}
        ask(SetOnCall(utility=self.utility, on_call=fallback), colleague)
        self.swaps = [
            ask(swaps.AskSwap(person_id=colleague.user_id, **self._shift("first", hour)), clerk)
            for hour in (2, 4)
        ]
        self.incidents = [self._report(f"held {number}") for number in (1, 2)]
        for reference in self.incidents:
            ask(taking.AcknowledgeIncident(reference=reference), clerk)
        self.issue = ask(issues.ReportIssue(utility=self.utility, text="Feil"), clerk).reference

    def raise_everything(self):
        self._about_cases()
        self._about_the_office()
        self._about_accounts_and_firms()
        self._about_duty()
        self._about_seminars()
        self._to_the_public()
        self._raise(firms.FirmMerged, revision=0, emails={"post": OUTSIDER})  # it moves sign-ups

    def _about_cases(self):
        for rules in case_reactions._NOTIFICATIONS_BY_EVENT.values():
            for rule in rules:
                self._consume(self._event_for(rule))
        for asks in (True, False):
            self._raise(OwnerLinkIssued, asks=asks, recipient=OUTSIDER)
        self._raise(DocumentationOwed, for_whom={"nb": "Rørlegger"})
        case_id = self._raise(WorkStarted).case_id
        self._raise(documents.DocumentPublished, case_id=case_id)
        self._raise(documents.AccessRequestDue, request_id=case_id)
        self._raise(documents.DocumentWithdrawn, case_id=case_id)
        self._raise(documents.ShieldingInForce, case_id=case_id, person_id=self.clerk.user_id)
        self._raise(documents.DocumentRejected, case_id=case_id, uploader_id=self.worker.user_id)
        with self._work() as work:
            to_firm = select(Delivery.id).filter_by(utility=self.utility, message="case_attached")
            mail = work.session.scalars(to_firm).first()
        for own in ({"taken": False}, {"text_shortened": True}, {"text_shortened": False}):
            self._raise(MailAnswerSettled, delivery_id=mail, answer_id=seeded.identifier(), **own)

    def _about_the_office(self):
        clerk, person = self.clerk.user_id, _ref(self.clerk)
        for event in OPINION_EVENTS:
            self._raise(event, recipient_ids=[clerk], mailbox="")
        self._raise(ColleaguesMentioned, mentioned=[person])
        self._raise(StandInBegan, stand_in=person)
        self._raise(CasesHandedOver, given_to=person, taken_from={clerk: 2})
        self._ask(issues.ReportIssue(utility=self.utility, text="Ny feil"), Actor())
        settled = issues.SettleIssue(reference=self.issue, state="mended", answer="Rettet")
        self._ask(settled, self.colleague)
        with self._work() as work:
            fault = RejectedAccount(setting="SMTP_USER", since=work.now)
            account_alarms._text_administrators(work, fault)
            account_alarms.report_set_aside(work, 1, "portalen@liv.example")
            blocked = BlockedPhone(phone=OUTSIDERS_MOBILE, name="", since=work.now)
            blocked_phones._mail(work, self.utility, blocked)
            restore = Restore(id=seeded.identifier(), backup_at=work.now, at=work.now)
            for notices in ([], [SimpleNamespace(title={"nb": "Kok vannet"})]):
                restore_alerts.alert(work, restore, notices)
            for firm_id in (self.firm["firm_id"], ""):
                hook = SimpleNamespace(webhook_id="w", name="Ordre", utility=self.utility)
                hook.firm_id = firm_id
                for key, values in TO_WEBHOOK_OWNERS.items():
                    webhooks.mail_owner(work, hook, key, **values)
            preferences.put(work.session, self.worker.user_id, gathered=True)
        self._raise(SupplementAccepted)
        with self._work() as work:
            digests.send(work, preferences.lock_gathered(work.session, self.worker.user_id))
            preferences.put(work.session, self.worker.user_id, gathered=False)

    def _about_accounts_and_firms(self):
        for event in (*account_reactions.EVENTS, firms.FirmAddressReplaced):
            self._raise(event)
        for event, field in (
            (secrets.CodeIssued, "purpose"),
            (secrets.LinkIssued, "purpose"),
            (firms.FirmLinkIssued, "purpose"),
            (invitations.InvitationSent, "portal"),
            (qualifications.QualificationDecided, "state"),
            (firms.FirmNameDecided, "state"),
            (firms.FirmProfessionsDecided, "state"),
        ):
            for value in get_args(event.model_fields[field].annotation):
                self._raise(event, **{field: value})
        for event in (api_keys.ApiKeyCreated, api_keys.ApiKeyExpiring):
            self._raise(event)
            self._raise(event, firm_id="")
        for event in (firms.FirmApproved, firms.FirmRejected):  # revision 0 changes no status
            self._raise(event, revision=0, administrators=[self.worker.user_id])
        for event in (firms.FirmRegistered, firms.FirmSuspended, firms.SuspensionLifted):
            self._raise(event, revision=0)
        self._raise(qualifications.QualificationEnding)
        self._raise(ExemptionGranted)
        freeze = {"freeze_id": self.utility, "state": "announced"}
        self._raise(FreezeChanged, revision=1, **freeze)
        self._raise(FreezeChanged, revision=2, starts_at=clock.now(), **freeze)
        self._raise(FreezeChanged, revision=3, **freeze | {"state": "cancelled"})

    def _about_duty(self):
        ask, clerk, colleague = self._ask, self.clerk, self.colleague
        earlier = "UPDATE delivery SET state = 'delivered'"
        self.portal.sql("notify", f"{earlier} WHERE channel = 'call'")  # a phone has a rate limit
        # A test alarm is skipped while a released incident escalates.
        self.portal.sql("notify", "UPDATE incident SET escalate_at = NULL")
        with self._work() as work:
            flood = [self._incident(f"flood {x}", source_count=9).report for x in (1, 2)]
            rows = [pager.new_incident(work, each) for each in flood]
            work.session.add_all(rows)
            work.session.flush()
            pager.page(work, rows)
            for each in rows:
                each.state, each.escalate_at = "resolved", None
            drills.begin(work, self.utility, work.now)
            untaken = select(Incident).filter_by(utility=self.utility, state="reported")
            drills.page_leaders(work, work.session.scalars(untaken).all())
        next_week = {"begins_on": clock.today() + timedelta(7), "hand_over": "08:00", "days": 7}
        for request in (
            *(
                swaps.AnswerSwap(swap_id=swap.swap_id, answer=answer)
                for swap, answer in zip(self.swaps, ("accept", "decline"), strict=True)
            ),
            swaps.AskSwap(person_id=clerk.user_id, **self._shift("second", 6)),
            MakeOverride(person_id=clerk.user_id, **self._shift("leader", 8)),
            MakeOverride(person_id=colleague.user_id, **self._shift("first", 10)),
            SetRotation(line="first", people=[colleague.user_id], confirmed=SURE, **next_week),
        ):
            with suppress(Refusal):  # a former officer cannot be asked or given a shift
                ask(request, colleague)
        first, second = self.incidents
        phone = self._mobile_of(colleague)
        ask(taking.AskColleague(reference=first, person_id=colleague.user_id), colleague)
        ask(taking.PassOnIncident(reference=first, phone=phone), Actor())
        ask(taking.TakeOverIncident(reference=second), colleague)
        with self._work() as work:
            acknowledge_by_text(
                taking.AcknowledgeByText(phone=phone, at=work.now, answer=True), work
            )
        ask(AskTestCall(), colleague)
        new = self._incident("new", reporter={"name": "Kari", "phone": OUTSIDERS_MOBILE})
        ask(new, Actor())
        with self._work() as work:
            reporters.queue_status_link(work, new.report, "secret")
        ask(taking.AcknowledgeIncident(reference=new.report.reference), colleague)
        ask(closing.ResolveIncident(reference=new.report.reference, note="Tett"), colleague)

    def _about_seminars(self):
        with self._work() as work:
            seminar = seminars.get(work.session, self.utility, self.seminar)
            slots = seminars.slots_of(work.session, [seminar.seminar_id])[seminar.seminar_id]
            sign_ups = seminars.sign_ups_of(work.session, seminar.seminar_id)
            for key, values in TO_SIGN_UPS.items():
                seminar_mail.notify_slot(work, key, seminar, slots[0], sign_ups, about="", **values)
            for key in ("seminar_invitation", "seminar_invitation_again"):
                seminar_mail.invite(
                    work, key, seminar, slots, [self.firm["firm_id"]], about=self.utility
                )
            remark = SeminarRemark(remark_id=self.utility, text="Mat?", answer="Ja")
            remark.person_id, remark.firm_id = self.worker.user_id, self.firm["firm_id"]
            remarks._send_answer(work, seminar, remark)
            for slot in slots:
                slot.starts_at = slot.ends_at = work.now - HOUR
        self._ask(ThankForSeminar(slug=self.seminar, thanks={"nb": "Takk"}), self.colleague)

    def _to_the_public(self):
        for address in ({"mobile": OUTSIDERS_MOBILE}, {"email": OUTSIDER}):
            self._ask(asking(utility=self.utility, **address), Actor())
        self._ask(AskForNews(utility=self.utility, email=OUTSIDER), Actor())
        said = dict.fromkeys(("nb", "nn", "en"), "Stengt")
        texts = dict.fromkeys(("title", "lead", "advice", "note"), said)
        notice = SimpleNamespace(notice_id=self.utility, utility=self.utility, revision=1, **texts)
        notice.writer_id, notice.written_by, notice.correction = "writer", "Wenche", False
        notice.written_at, notice.shown_until = clock.now() - approval.CALL_AFTER, None
        notice.kind, notice.outage_id = "acute_closure", "outage"
        notice.follows = None
        off = SimpleNamespace(phase_at=lambda *_: "off")
        with self._work() as work:
            approval.request_release(work, notice)
            approval.call_next_approver(work, notice)
            release._send_by_mail(work, notice, said, to_firms=True)
            own = SimpleNamespace(notice=notice, title=notice.title)
            situation = SimpleNamespace(
                work=work, notice=notice, state=off, own=own, others_named=[]
            )
            resident = work.session.scalars(select(Subscription).filter_by(email=OUTSIDER)).first()
            resident.confirmed_at, resident.last_sent = work.now, {}
            alerts._queue(situation, [resident.recipient_key])
            article = News(utility=self.utility, slug="nytt", title=said, lead=said)
            article.professions = ["rorlegger"]
            news_mail.begin(work, article)
            news_mail.send_some(work, article)

    def _event_for(self, rule):
        """Vary a sample of the rule's event until the rule applies."""
        own = {
            "caseworker_replaced": {"caseworker": _ref(self.colleague)},
            "caseworker_chosen": {"former": None},
            "repaired_water_off": {"water_off_after": "A-222222"},
            "decision_proposed": {"proposed_by": {"person_id": "other", "name": "Annen"}},
            "notice_accepted_after_work": {"completed_on": None, "permit": AFTER_THE_WORK},
            "case_affected": {"news": ["held"], "zone_code": "nord"},
            "case_attached": {"former": NO_FIRM.model_dump()},
        }.get(rule.message, {})
        base, chance = self._facts(rule.event, **own), seeded.generator()
        event = rule.event.model_validate(base)
        for _ in range(2000):
            if rule.when(event):
                status = rule.while_status(event) if rule.while_status else event.status
                return event.model_copy(update={"status": status})
            with suppress(ValidationError):
                event = rule.event.model_validate(_varied(rule.event, base, chance))
        raise AssertionError(f"no event causes {rule.message}")

    def _facts(self, event, **own):
        facts = sample(event, 1).model_dump()
        worker, clerk = _ref(self.worker), _ref(self.clerk)
        concerned = {
            "case_id": seeded.identifier(),
            "document_id": seeded.identifier(),
            "firm_id": self.firm["firm_id"],
            "former": clerk if "person_id" in (facts.get("former") or ()) else self.firm,
            "parties": {self.firm["firm_id"]: "contribute"},
            "zone_email": "",
            "outages": [OUTAGE | {"order_id": self.utility}]
            if "reopened" in event.type_name()
            else [],
            "expires_at": clock.now() + 24 * HOUR,
            **dict.fromkeys(("sealed", "sealed_code", "sealed_token"), seal("secret")),
            **dict.fromkeys(("firm", "party", "taken_by"), self.firm),
            **dict.fromkeys(("contact", "former_contact", "asked_by"), worker),
            **dict.fromkeys(("caseworker", "proposed_by"), clerk),
            **dict.fromkeys(("registered", "addressee")),
        }
        if "order" in facts:
            facts["order"] |= {"firm": self.firm, "contact": worker, "urgent": False}
        return facts | {name: x for name, x in concerned.items() if name in facts} | own

    def _raise(self, event, **own):
        return self._consume(event.model_validate(self._facts(event, **own)))

    def _consume(self, event):
        self.portal.current = "notify"
        self._driver.consume(event, utility=self.utility)
        return event

    def _ask(self, request, actor):
        self.portal.current = "notify"
        return self._driver.request(request, actor)

    def _work(self):
        self.portal.current = "notify"
        return begin(Actor.system("notify", self.utility))

    def _incident(self, name, **own):
        reference = reference_for(f"{self.utility} {name}")
        return report(reference=reference, utility=self.utility, **own)

    def _report(self, name):
        return self._ask(self._incident(name), Actor()).reference

    def _shift(self, line, hour):
        starts_at = clock.now() + hour * HOUR
        return {"line": line, "starts_at": starts_at, "ends_at": starts_at + HOUR}

    def _mobile_of(self, actor):
        return dict(self.portal.sql("notify", "SELECT person_id, mobile FROM contact"))[
            actor.user_id
        ]


def _ref(actor):
    return {"person_id": actor.user_id, "name": actor.name}


def _varied(model, facts, chance):
    """Return the facts with other truth values, choices, counts and omissions."""
    varied = dict(facts)
    for name, field in model.model_fields.items():
        value, kind = facts[name], field.annotation
        choices = [x for each in (kind, *get_args(kind)) for x in get_args(each) if type(x) is str]
        if name in PINNED:
            continue
        if isinstance(value, dict) and hasattr(kind, "model_fields"):
            varied[name] = _varied(kind, value, chance)
        elif isinstance(value, int):
            varied[name] = type(value)(chance.getrandbits(1))
        else:
            nothing = [None] if type(None) in get_args(kind) else []
            varied[name] = chance.choice(
                [*(choices if type(value) is str else ()), value, *nothing]
            )
    return varied
