"""A morning after a backup, and a restore. The expected results are those of docs/backup.md."""

from __future__ import annotations

import os
from collections import Counter, defaultdict
from datetime import timedelta

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.dialogue import ListMessages, SendMessage
from services.cases.contract.operations.drafts import CreateCase
from services.cases.contract.operations.endings import AcceptNotice, ReopenNotice
from services.cases.contract.operations.feed import ReadFeed
from services.cases.contract.operations.fees import AddPrice, GetInvoiceBasis
from services.cases.contract.operations.meters import (
    ExportMeterSwaps,
    GetMeterExport,
    GetMeterOverview,
)
from services.cases.contract.operations.orders import CompleteOrder
from services.cases.contract.operations.reading import GetCase
from services.chassis import clock, ids
from services.chassis.db import audit, inbox, transaction
from services.chassis.messages import Actor
from services.chassis.transport.topology import SERVICES
from services.documents.contract.operations import ShieldDocument
from services.documents.contract.operations.access_requests import RegisterAccessRequest
from services.documents.contract.operations.journal import CorrectEntry, SetPublicJournal
from services.documents.contract.operations.retention import EndRetentionRule, ListRetentionRules
from services.identity.contract.operations import api_keys, firms, screens, staff, users
from services.identity.contract.operations.calendars import CheckCalendarAddress
from services.identity.contract.operations.login import BeginLogin
from services.identity.contract.operations.passwords import ChangePassword
from services.identity.contract.operations.people import ImportPerson
from services.identity.contract.operations.restores import ReviewRestore
from services.identity.contract.operations.sessions import CheckSession
from services.notify.contract.operations import incidents, news, subscriptions, webhooks
from services.notify.contract.operations import public_notices as notices
from services.notify.webhooks import store as webhook_store
from tests.journeys.visitor import PASSWORD
from tests.storage.lives.backups import Backup
from tests.storage.lives.life import DAYS
from tests.storage.lives.losses import LOSSES
from tests.storage.lives.night import Disruption, Night, squares
from tests.storage.lives.test_meter_billing import on_paper
from tests.storage.lives.town import NAMES, UTILITY
from tests.support import seeded
from tests.support.attentive import SURE

MORNINGS = int(os.environ.get("MORNINGS", "2"))
MODES = pytest.mark.parametrize("readable", [SERVICES, ()], ids=["compared", "gone"])
EDITOR = frozenset({"editor"})
JOURNAL = "/public-journal.xml"


@pytest.fixture
def backup(life):
    """Take the backup when the test calls it."""
    taken = []
    yield lambda: taken.append(Backup(life.town)) or taken[-1]
    if taken:
        taken[-1].drop()


def log_in_again(town):
    for who in NAMES:
        town.secrets.pop(who, None)


def report(town, who="staff"):
    """Return the newest restore, with its findings by kind."""
    log_in_again(town)
    restore = town.get(who, "/api/v1/operator/restores").json()["items"][0]
    found = defaultdict(list)
    for each in restore["findings"]:
        found[each["kind"]].append(each)
    return restore | {"findings": found}


def subjects(town, kind):
    return [each["subject"] for each in report(town)["findings"][kind]]


def review(town, role="administrator"):
    town.call("staff", ReviewRestore(restore_id=report(town)["restore_id"], role=role))


def is_refused(town, request):
    try:
        town.portal.call(request)
    except RemoteRefusal:
        return True
    return False


def logs_in(town, who, password=PASSWORD):
    portal = "operator" if who in ("staff", "approver", "new") else "contractor"
    login = {"utility": UTILITY, "email": f"{who}@liv.example", "password": password}
    return not is_refused(town, BeginLogin(**login, portal=portal))


def rights(town):
    """Return who may do what, as each service knows it."""
    sql = town.portal.sql
    return (
        sql("identity", "SELECT person_id, roles, locked_at FROM membership ORDER BY 1"),
        sql("identity", "SELECT person_id, roles, locked_at FROM staff ORDER BY 1"),
        sql("identity", "SELECT person_id, name, email, active FROM person ORDER BY 1"),
        sql("cases", "SELECT person_id, posts, works_for, active FROM known_person ORDER BY 1"),
        sql("notify", "SELECT person_id, email, posts, firms, active FROM contact ORDER BY 1"),
    )


@pytest.mark.parametrize("loss", LOSSES)
def test_every_loss_of_a_right_holds(life, backup, loss):
    town, taken = life.town, backup()
    before = rights(town)
    loss(town, town.people["fitter"], town.people["approver"])
    after = rights(town)

    assert taken.restore()

    assert rights(town) == after != before


def test_a_granted_right_is_lost_and_reported(life, backup):
    town, taken = life.town, backup()
    before = rights(town)
    roles = ["approver", "archivist", "editor"]
    town.call("staff", staff.ChangeStaffRoles(person_id=town.people["approver"], roles=roles))

    taken.restore()

    assert rights(town) == before
    [finding] = report(town)["findings"]["account"]
    assert (finding["subject"], finding["inform"]) == ("Geir Lie", "approver@liv.example")


def test_an_administrator_who_replaced_the_last_one_is_retained(life, backup):
    town, taken = life.town, backup()
    login = {"utility": UTILITY, "email": "new@liv.example", "password": PASSWORD}
    new = ImportPerson(
        **login, name="Nina Lie", mobile="+4790000199", staff_roles=["administrator"]
    )
    new_id = town.call(None, new).person_id
    town.call("staff", staff.RemoveStaff(person_id=town.people["staff"]), user_id=new_id)

    taken.restore()

    assert (logs_in(town, "new"), logs_in(town, "staff")) == (True, False)


def test_rows_that_damage_has_deleted_are_not_taken_for_withdrawals(life, backup):
    town, taken = life.town, backup()
    before = rights(town)
    town.portal.sql("identity", "DELETE FROM membership; DELETE FROM staff")

    taken.restore()

    assert rights(town) == before


def password(life):
    life.call("a", ChangePassword(current=PASSWORD, password="en helt annen setning"))
    return lambda: not logs_in(life.town, "a") and logs_in(life.town, "a", "en helt annen setning")


def key(life):
    [own] = life.call("staff", api_keys.ListUtilityKeys()).items
    life.call("staff", api_keys.RevokeUtilityKey(key_id=own.key_id))
    return lambda: life.town.get("utility key", "/api/v1/cases").status_code == 401


def lost_phone(life):
    life.lose_phone()
    calendar = CheckCalendarAddress(secret=life.town.calendar, portal="contractor")
    mobile = "SELECT mobile FROM person WHERE email = 'fitter@liv.example'"
    sql = life.town.portal.sql
    return lambda: is_refused(life.town, calendar) and sql("identity", mobile) == [(None,)]


def suspension(life):
    life.call(
        "staff",
        firms.SuspendFirm(firm_id=life.town.firm_ids["c"], reason="Konkurs"),
        roles=frozenset({"firm_registrar"}),
    )
    copies = {"identity": "firm_at_utility", "cases": "known_firm", "notify": "firm_standing"}
    query = "SELECT firm_id FROM {} WHERE status = 'suspended'"
    expected = [(life.town.firm_ids["c"],)]
    return lambda: all(
        life.town.portal.sql(x, query.format(y)) == expected for x, y in copies.items()
    )


def _has_no_case(life, firm):
    def holds():
        log_in_again(life.town)
        return life.town.get(firm, f"/api/v1/cases/{life.town.case_id}/messages").status_code == 404

    return holds


def party(life):
    life.leave("b")
    return _has_no_case(life, "b")


def transfer(life):
    life.transfer("c")
    return lambda: life.call("staff", GetCase(**life.on)).firm.name == "Cato Rør AS"


def owner_link(life):
    first = life.links()[0]
    life.ask_owner("staff", "en.annen@liv.example")
    links = first, life.links()[-1]
    return lambda: [life.town.get("public", f"/eier/{x}").status_code for x in links] == [404, 200]


def _is_hidden(life, text):
    def holds():
        log_in_again(life.town)
        case = f"/api/v1/cases/{life.town.case_id}"
        paths = (case, f"{case}/messages", f"{case}/documents", f"/saker/{life.town.case_id}")
        shown = " ".join(life.town.get("b", path).text for path in paths)
        file = life.town.get("b", f"/api/v1/documents/{text.entry}/content")
        return str(text) not in shown and file.status_code == 404

    return holds


def shielded_message(life):
    life.shield(life.last("message").entry)
    return _is_hidden(life, life.last("message"))


def shielded_client(life):
    life.shield(life.model.answers["owner_name"].entry)
    return _is_hidden(life, life.model.answers["owner_name"])


def name_in_a_lost_entry(life):
    life.message("staff")
    terms = {"basis": "PERSONLIGE_FORHOLD", "reason": "Varsler", "protects": ["Sigrid Blaaklokke"]}
    life.call(
        "staff", ShieldDocument(document_id=life.last("message").entry, **terms, confirmed=SURE)
    )
    naming = SendMessage(**life.on, kind="notice", text="Ring Sigrid Blaaklokke i dag")

    def holds():
        life.call("staff", naming.model_copy(update={"confirmed": SURE}))
        return life.call("b", ListMessages(**life.on)).model_dump_json().count("Blaaklokke") == 0

    return holds


def corrected_article(life):
    [article] = life.call("staff", news.ListNews(utility=UTILITY)).items
    texts = {part: {"nb": "Ring oss"} for part in ("title", "lead", "body")}
    life.call("staff", news.WriteNews(slug=article.slug, new=False, **texts), roles=EDITOR)
    return lambda: "Hemmelig" not in life.town.get("public", f"/nyheter/{article.slug}").text


def corrected_title(life):
    entry = life.entries[1].document_id
    life.call("staff", CorrectEntry(document_id=entry, title="Uten navn", reason="Navn i tittelen"))
    return lambda: life.town.entries()[1].title == "Uten navn"


def public_journal(life):
    life.call("staff", SetPublicJournal(since=None, delay_days=0))
    return lambda: life.town.get("public", JOURNAL).status_code == 404


def retention_rule(life):
    [rule] = life.call("staff", ListRetentionRules()).items
    life.call("staff", EndRetentionRule(rule_id=rule.rule_id))
    return lambda: not life.call("staff", ListRetentionRules()).items


def webhook(life):
    [own] = life.call("a", webhooks.ListWebhooks()).items
    life.call("a", webhooks.DeleteWebhook(webhook_id=own.webhook_id))
    return lambda: not life.call("a", webhooks.ListWebhooks()).items


def screen(life):
    [own] = life.call("staff", screens.ListScreens()).items
    life.call("staff", screens.EndScreen(screen_id=own.screen_id))
    return lambda: not life.call("staff", screens.ListScreens()).items


def subscriber(life):
    life.town.portal.call(subscriptions.EndSubscriptionsByText(phone="+4799900050"))
    return lambda: not life.town.portal.sql("notify", "SELECT FROM address_subscription")


WITHDRAWALS = (
    *(name_in_a_lost_entry, corrected_article),
    *(password, key, lost_phone, suspension, party, transfer, owner_link, shielded_message),
    *(
        shielded_client,
        corrected_title,
        public_journal,
        retention_rule,
        webhook,
        screen,
        subscriber,
    ),
)


def evening(life):
    """Set up what the morning withdraws."""
    life.join("b")
    life.message("a")
    life.ask_owner("staff")
    life.call("a", webhooks.CreateWebhook(name="Ordre", url="https://ordre.example/hook"))
    texts = {part: {"nb": "Ring Kari Hemmelig"} for part in ("title", "lead", "body")}
    slug = life.call("staff", news.WriteNews(**texts), roles=EDITOR).slug
    life.call("staff", news.PublishNews(slug=slug), roles=EDITOR)
    life.call("staff", screens.MakeScreen(name="Vaktrommet"))
    address = {"address": "Lia 1", "mobile": "+4799900050", "lat": 60.4, "lon": 5.33}
    life.town.portal.call(subscriptions.SubscribeToAddress(utility=UTILITY, **address))
    life.town.portal.sql("notify", "UPDATE address_subscription SET confirmed_at = asked_at")


@pytest.mark.parametrize("withdraw", WITHDRAWALS)
def test_a_withdrawal_holds_also_after_a_second_restore(life, backup, withdraw):
    evening(life)
    taken = backup()
    holds = withdraw(life)
    assert holds()

    assert taken.restore()
    assert holds()
    taken.restore()
    assert holds()


def test_a_withdrawal_holds_if_the_portal_did_not_start_between_two_restores(life, backup):
    taken = backup()
    holds = key(life)

    taken.restore(start=())
    taken.restore()

    assert holds()


def test_shielded_text_is_hidden_before_the_documents_service_has_started(life, backup):
    evening(life)
    taken, text = backup(), life.last("message")
    life.shield(text.entry)

    taken.restore(start=("identity", "cases"))

    log_in_again(life.town)
    shown = life.town.get("b", f"/api/v1/cases/{life.town.case_id}/messages")
    assert shown.status_code == 200
    assert str(text) not in shown.text


def test_a_disposed_case_is_deleted_again(life, backup):
    life.end()
    taken = backup()
    life.dispose()

    taken.restore()

    assert life.town.refusal("staff", GetCase(**life.on)) == "CaseNotFound"
    assert not life.town.portal.sql(
        "documents",
        "SELECT FROM document WHERE removed_at IS NULL AND journal_number > 0 AND case_id = '"
        + life.town.case_id
        + "'",
    )
    assert subjects(life.town, "disposal") == [life.town.number]


@MODES
def test_a_session_remains_only_if_it_is_known_not_to_have_ended(life, backup, readable):
    town, taken = life.town, backup()
    town.call("a", users.ReleasePhone(person_id=town.people["fitter"], checked="Møtte henne selv"))

    taken.restore(readable)

    checks = [CheckSession(secret=town.secrets[x], portal="contractor") for x in ("fitter", "a")]
    assert [is_refused(town, each) for each in checks] == [True, not readable]


def is_webhook_due(town):
    town.portal.current = "notify"
    with transaction.begin(Actor.system("notify")) as work:
        return webhook_store.lock_due(work.session, work.now, slow=False) is not None


@pytest.mark.parametrize("readable", [(), ("identity", "cases", "notify")])
def test_what_may_have_been_withdrawn_is_paused_until_the_administrators_review(
    life, backup, readable
):
    town = life.town
    evening(life)
    taken, owners_link = backup(), life.links()[0]
    assert not taken.restore(readable)
    life.message("a")

    def working():
        calendar = CheckCalendarAddress(secret=town.calendar, portal="contractor")
        return {
            town.get("firm key", "/api/v1/cases").status_code == 200,
            town.get("public", JOURNAL).is_success,
            not is_refused(town, calendar),
            town.get("public", f"/eier/{owners_link}").is_success,
            is_webhook_due(town),
        }

    assert working() == {False}
    assert town.get("firm key", "/api/v1/cases").json()["code"] == "PausedAfterRestore"
    assert sorted(subjects(town, "paused")) == ["Kart", "Ordre", "Ordre"]
    review(town, "archivist")
    assert not taken.restore(), "a second restore knows no more than the first"
    life.message("a")
    assert working() == {False}
    log_in_again(town)
    for restore in town.get("staff", "/api/v1/operator/restores").json()["items"]:
        town.call("staff", ReviewRestore(restore_id=restore["restore_id"], role="administrator"))
    assert town.get("public", JOURNAL).status_code == 503, "the archivist has reviewed only one"
    review(town, "archivist")
    assert working() == {True}


def test_rows_that_cannot_be_understood_fail_safe(life, backup):
    taken = backup()
    life.message("a")
    taken.restore(start=())
    later = (
        """UPDATE restore_row SET data = data || '{"created_at": "soon"}' WHERE source <> 'note'"""
    )
    life.town.portal.sql("documents", later)

    taken.start(SERVICES)

    assert life.town.get("public", JOURNAL).status_code == 503


def test_only_an_administrator_reviews_for_another_role(life, backup):
    backup().restore()
    town, restore_id = life.town, report(life.town)["restore_id"]

    def request(role):
        return ReviewRestore(restore_id=restore_id, role=role)

    assert "Gjenoppretting som må gjennomgås" in town.shown("/i-dag", "approver")
    assert town.refusal("approver", request("administrator")) == "RoleMissing"
    assert town.post(
        f"/gjenoppretting/{restore_id}", {"role": "archivist"}, who="approver"
    ).is_redirect
    assert town.refusal("approver", request("archivist")) == "NothingChanged"
    assert "Gjenoppretting som må gjennomgås" not in town.shown("/i-dag", "approver")
    assert "Gjennomgått av Geir Lie" in town.shown("/gjenoppretting")


@MODES
def test_the_duty_centre_is_told_about_notices(life, backup, readable, monkeypatch):
    night, town = Night(life, monkeypatch), life.town

    def publish(**content):
        draft = night.call(notices.WritePublicNotice(shapes=squares({1}), **content))
        on = {"notice_id": draft.notice_id, "version_token": draft.desk.version_token}
        night.call(notices.PublishPublicNotice(**on, alone_because="Ingen svarer", confirmed=SURE))
        return draft.notice_id

    first = publish(kind="boil_water", area="Lia")
    taken = backup()
    publish(kind="boil_water_lifted", area="Lia", follows=first)
    publish(kind="boil_water", area="Haugen")

    taken.restore(readable)

    [mail] = [
        x
        for x in town.mail_to("staff@liv.example")
        if "driftsmelding" in x.lower() and "gjenopprettet" in x
    ]
    titles = ["Vannet er trygt igjen: Lia", "Kok vannet: Haugen"] if readable else []
    assert subjects(town, "retained_notice") == titles
    shown = night.call(notices.ListPublicNotices(utility=UTILITY, which="holding")).items
    assert [x.area for x in shown if x.kind == "boil_water"] == ["Haugen" if readable else "Lia"]
    assert all(title in mail for title in titles)
    texts = "SELECT recipient FROM delivery WHERE channel = 'sms' AND message LIKE 'restore%'"
    assert town.portal.sql("notify", texts) == [("+4790000104",)]
    assert any("må gjennomgås" in x for x in town.mail_to("approver@liv.example"))


def test_an_incident_is_retained_with_its_water_off(life, backup, monkeypatch):
    night, taken = Night(life, monkeypatch), backup()
    night.all = [burst := Disruption("closure", "Lia", {0, 1})]
    night.report(burst)
    night.step(burst, "shut_off")
    draft = night.call(notices.DraftIncidentNotice(reference=burst.incident))
    night.publish(burst, "acute_closure", burst.houses, notice_id=draft.notice_id)
    night.check_subscribers()

    taken.restore()

    assert night.call(incidents.GetIncident(reference=burst.incident)).is_water_off
    assert subjects(life.town, "incident") == [burst.incident]
    night.check_pages()
    night.end_by_step(burst)
    night.check_subscribers()


@MODES
def test_a_firm_learns_that_its_case_is_lost(life, backup, readable, monkeypatch):
    monkeypatch.setattr(ids, "_ticks", ids._Ticks())  # earlier tests have moved the clock ahead
    town, taken = life.town, backup()
    lost = town.submit("RORM")
    taken.restore(readable)
    log_in_again(town)

    page = town.get("a", f"/saker/{lost.case_id}")

    assert page.status_code == 404
    assert "Saken gikk tapt da portalen ble gjenopprettet" in page.text
    assert "Portalen er gjenopprettet fra en sikkerhetskopi" in town.shown(
        f"/saker/{town.case_id}", "a"
    )
    assert town.refusal("c", GetCase(**life.on)) == "CaseNotFound"


def test_the_report_names_what_is_lost_and_whom_to_inform(life, backup):
    town, taken = life.town, backup()
    lost = town.submit("RORM")
    life.approve()
    town.portal.sql("notify", "UPDATE delivery SET state = 'sent', sent_at = created_at")

    taken.restore()

    waiting = town.portal.sql("notify", "SELECT message FROM delivery WHERE state = 'waiting'")
    assert set(waiting) == {("restore_to_review",), ("restore_check_notices",)}
    found = report(town)["findings"]
    assert [(x["subject"], x["inform"]) for x in found["case"]] == [
        (lost.number, "Ada Rør AS, Ada Lie")
    ]
    assert [(x["subject"], x["subject_id"]) for x in found["decision"]] == [
        (town.number, town.case_id)
    ]
    assert (town.number, "a@liv.example") in {(x["subject"], x["inform"]) for x in found["message"]}
    assert any(lost.number in x["subject"] for x in found["entry"])
    assert lost.number in town.shown("/gjenoppretting")
    assert "Et vedtak, et svar eller en avslutning gikk tapt" in town.shown(
        f"/saker/{town.case_id}"
    )
    assert "credit" not in report(town, "approver")["findings"]


def test_the_audit_log_retains_the_morning_and_records_the_restore(life, backup):
    portal, taken = life.town.portal, backup()
    life.approve()
    entries = set(portal.sql("cases", "SELECT id FROM audit"))

    taken.restore()

    assert entries < set(portal.sql("cases", "SELECT id FROM audit"))
    assert portal.sql("identity", "SELECT utility FROM audit WHERE tag = 'backup_restored'")
    portal.current = "cases"
    with transaction.begin(Actor.system("cases")) as work:
        assert audit.breaks(work.session, f"case:{life.town.case_id}") == []


def test_an_event_from_the_lost_period_that_the_broker_retained_is_dropped(life, backup):
    portal, taken = life.town.portal, backup()
    life.message("a")
    lost = portal.events[-1]
    taken.restore()
    later = lost.model_copy(update={"id": "later", "at": clock.now()})

    portal.current = "documents"
    with transaction.begin(Actor.system("documents")) as work:
        assert [inbox.arrive(work.session, x, work.now) for x in (lost, later)] == ["known", "new"]


class Office:
    """Work that issues numbers and bills, and all that has left the portal."""

    def __init__(self, life):
        self.life, self.town, self.meanings = life, life.town, defaultdict(set)
        self.lines, self.swaps = {}, {}
        for item in ("case:RORM", "case:VMAL"):
            life.call(
                "staff",
                AddPrice(item=item, amount_ore=100_000, vat_percent=25, applies_from=clock.today()),
            )
        life.approve()
        life.order("a", "tapping", DAYS[0])
        life.accept(life.case.orders[0])
        self.notice, self.swap = self.town.submit("RORM"), on_paper(life)
        self.draft = life.call("a", CreateCase(type="RORM"))

    def accept(self, case):
        self.life.others.call(AcceptNotice(case_id=case.case_id, confirmed=SURE))

    def accept_notice(self):
        self.accept(self.notice)

    def accept_swap(self):
        self.accept(self.swap)

    def accept_swap_twice(self):
        case = on_paper(self.life, "3000", "3001")
        self.accept(case)
        self.life.others.call(ReopenNotice(case_id=case.case_id, reason="Feil måler"))
        self.accept(case)

    def new_notice(self):
        self.accept(self.town.submit("RORM"))

    def submit_draft(self):
        self.accept(self.town.complete(self.life.call("a", GetCase(case_id=self.draft.case_id))))

    def complete_order(self):
        self.life.end_order(self.life.case.orders[0], CompleteOrder)

    def new_order(self):
        self.life.order("a", "shut_off", DAYS[1])

    def access_request(self):
        request = RegisterAccessRequest(
            subject="Alt om Lia", received_on=clock.today(), requester="Avisa"
        )
        self.life.call("staff", request)

    JOBS = ("accept_notice", "accept_swap", "accept_swap_twice", "new_notice", "submit_draft")
    JOBS += ("complete_order", "new_order", "access_request")
    NUMBERS = (
        ("cases", 'SELECT number, id || submitted_at FROM "case" WHERE number IS NOT NULL'),
        ("cases", "SELECT number, id FROM work_order"),
        ("cases", "SELECT reader || ':' || sequence, id FROM feed_item"),
        ("cases", "SELECT 'file ' || number, at::text FROM meter_export"),
        ("documents", "SELECT 'entry ' || journal_sequence, id FROM document"),
        ("documents", "SELECT 'request ' || number, id FROM access_request"),
        (
            "documents",
            "SELECT number || '-' || journal_number, id "
            "FROM document JOIN case_access USING (case_id)",
        ),
    )

    def publish(self):
        """Note each number's meaning, and import each line once, as a billing system does."""
        self.town.settle()
        call = self.life.call
        if call("staff", GetMeterOverview()).unexported:
            call("staff", ExportMeterSwaps())
        for file in call("staff", GetMeterOverview()).exports:
            self.swaps |= {
                x.swap_id: x for x in call("staff", GetMeterExport(number=file.number)).items
            }
        for line in call("staff", GetInvoiceBasis()).items:
            self.lines[line.line_id] = line
            self.meanings[line.line_id].add((line.case_number, line.item, line.amount_ore))
        for service, query in self.NUMBERS:
            for number, meaning in self.town.portal.sql(service, query):
                if number:
                    self.meanings[number].add(meaning)

    def billed(self, numbers=None):
        """Return the sum of the fees, and the meters in force, of these cases or of all."""
        lines, swaps = (
            [x for x in each.values() if numbers is None or x.case_number in numbers]
            for each in (self.lines, self.swaps)
        )
        undone = {x.reverses for x in swaps}
        fitted = Counter(x.new_number for x in swaps if not x.reverses and x.swap_id not in undone)
        return sum(x.amount_ore for x in lines), fitted


@MODES
@pytest.mark.parametrize("morning", range(MORNINGS))
def test_a_random_morning_is_done_again_without_a_number_or_a_fee_twice(
    life, backup, readable, morning
):
    town, dice = life.town, seeded.generator()
    evening(life)
    office = Office(life)
    office.publish()
    taken = backup()
    jobs = dice.sample(office.JOBS, dice.randint(3, 8) if morning else 8)
    for job in jobs:
        getattr(office, job)()
    unrelated = [x for x in WITHDRAWALS if x not in (transfer, owner_link, party, password)]
    promises = [each(life) for each in dice.sample(unrelated, 4)]
    office.publish()
    once, cursor = office.billed(), life.call("staff", ReadFeed()).latest
    taken.wait(dice.choice([1, 600]))

    taken.restore(readable)
    life.reload()
    for job in dice.sample(jobs, len(jobs)):
        getattr(office, job)()
    office.publish()

    assert {number: all_ for number, all_ in office.meanings.items() if len(all_) > 1} == {}
    assert town.refusal("staff", ReadFeed(cursor=cursor)) == "FeedCursorExpired"
    assert life.call("staff", ReadFeed(cursor=life.call("staff", ReadFeed()).latest)).items == []
    if readable:
        assert office.billed() == once
        assert all(holds() for holds in promises)
    else:  # the administrator credits the lines that have a skipped number
        known = {number for (number,) in town.portal.sql("cases", 'SELECT number FROM "case"')}
        [(first, last)] = [x.split(" – ") for x in subjects(town, "skipped") if x.startswith("VA")]
        assert all(
            first <= x.case_number <= last
            for x in office.lines.values()
            if x.case_number not in known
        )
        assert office.billed(known) == once


def test_numbers_are_skipped_in_both_years_of_a_period_over_new_year(life, backup):
    town = life.town
    town.portal.set_clock(clock.now().replace(month=12, day=31))
    taken = backup()
    town.portal.set_clock(clock.now() + timedelta(days=2))
    lost = town.submit("RORM")

    taken.restore(())

    assert town.submit("RORM").number > lost.number == "VA-2028-000001"
