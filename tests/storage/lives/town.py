"""The state that every life starts from: three firms, staff, and a case that has been received."""

from __future__ import annotations

import re
from html import unescape

import httpx
import pytest

from deploy.local.demo.world import read_world, system_steps
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session.csrf import csrf_token
from gateway.settings import gateway_settings
from services.cases.catalogue.corrections import included_types
from services.cases.contract.operations.drafts import CreateCase, SaveForm, SubmitCase
from services.cases.contract.operations.fees import AddPrice
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.opinions import AddUnit
from services.cases.contract.operations.rules import SetRules
from services.chassis import clock
from services.chassis.messages import Actor
from services.documents.contract.operations import CompleteUpload, ListDocuments, StartUpload
from services.documents.contract.operations.archive import SetArchiveSettings
from services.documents.contract.operations.journal import SetPublicJournal
from services.documents.contract.operations.retention import (
    ApproveRetentionRule,
    ProposeRetentionRule,
)
from services.documents.contract.parts import part_key
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.write_letters import typeset_next_receipt, write_next_letter
from services.documents.store.files import objects
from services.identity.contract.operations.api_keys import CreateApiKey, CreateUtilityKey
from services.identity.contract.operations.calendars import MakeCalendarAddress
from services.identity.contract.operations.firms import ImportFirm
from services.identity.contract.operations.login import BeginLogin, CompleteFactor
from services.identity.contract.operations.people import ImportPerson
from services.identity.contract.operations.sessions import CheckSession
from services.identity.people.actors import signer
from services.notify.delivery.messages.rendering import email_of
from tests.journeys.visitor import PASSWORD
from tests.storage.cases.complete_forms import COMPLETE
from tests.storage.lives.model import FIRM_OF, FIRMS, Model
from tests.support import seeded
from tests.support.attentive import current_token
from tests.support.inputs.pdf import pdf_tall_report
from tests.support.markers import text_of

UTILITY = "fjordby"
ORGNRS = dict(zip(FIRMS, ("311153056", "312000008", "313000001"), strict=True))
NAMES = {"a": "Ada", "b": "Bo", "c": "Cato", "fitter": "Frida", "staff": "Siv", "approver": "Geir"}
ROLES = {
    "fitter": ["applicant"],
    "staff": ["caseworker", "zone_operator", "duty_officer", "archivist", "administrator"],
    "approver": ["approver", "archivist"],
}
FILE = r"\.(pdf|jpg)"
PRICED = ("case:SAN", "order:shut_off", "order:turn_on", "order:tapping")
SUBJECT_PAGES = {
    "saker": ("cases", "case_id"),
    "bestillinger": ("cases", "order_id"),
    "hendelser": ("notify", "reference"),
    "vannet-er-pa": ("notify", "reference"),
}


def _login(who):
    return {"utility": UTILITY, "email": f"{who}@liv.example", "password": PASSWORD}


class Town:
    def __init__(self, portal):
        self.portal, self.model = portal, Model()
        self.secrets, self.people, self.firm_ids, self._actors = {}, {}, {}, {}
        self._set_up_utility()
        for number, who in enumerate(NAMES):
            self._add_person(who, f"+479000010{number}")
        self._set_up_office()
        self._submit()
        portal.save()
        self._first_logins = dict(self.secrets), dict(self._actors)

    def restore(self):
        self.portal.restore()
        self.secrets, self._actors = map(dict, self._first_logins)

    def _secret(self, who):
        """Return the caller's secret. A person logs in again if the clock has moved."""
        if who in NAMES and who not in self.secrets:
            self._log_in(who)
        return self.secrets.get(who)

    def refresh(self, who):
        """Give the caller the roles that they have now."""
        portal = "contractor" if who in FIRM_OF else "operator"
        self._actors[who] = self.portal.call(
            CheckSession(secret=self.secrets[who], portal=portal)
        ).actor

    def call(self, who, request, **changes):
        return self.portal.call(request, self._token(who, changes))

    def call_as_is(self, who, request, **changes):
        return self.portal.call_as_is(request, self._token(who, changes))

    def _token(self, who, changes):
        actor = (
            self._actors[who] if who else Actor(audience="system", user_id="seed", utility=UTILITY)
        )
        return signer().sign(actor.model_copy(update=changes))

    def refusal(self, who, request, **changes):
        """Return a refusal's field errors, or else its code. `changes` alter the caller."""
        with pytest.raises(RemoteRefusal) as raised:
            self.call(who, request, **changes)
        return {each.field: each.code for each in raised.value.errors} or raised.value.code

    def get(self, who, path):
        """Request a path. A case page comes with the content of its closed sections."""
        if re.fullmatch(r"/saker/[0-9a-f]{32}", path):
            path += "?utvid=1"
        config, secret = gateway_settings(), self._secret(who)
        headers = {"Cookie": f"__Host-session={secret}"} if secret else {}
        if who.endswith("key"):
            headers = {"Authorization": f"Bearer {secret}"}
        is_staff = who in ("staff", "approver", "utility key")
        return self.portal.get(
            (config.operator_url if is_staff else config.public_url) + path, headers
        )

    def post(self, path, fields, files=None, who="staff"):
        """Send a form or bytes, with the background work after each call that it makes."""
        config, secret = gateway_settings(), self._secret(who)
        origin = config.operator_url if who in ("staff", "approver") else config.public_url
        headers = {"Cookie": f"__Host-session={secret}", "Origin": origin}
        if isinstance(fields, bytes):
            headers |= {"X-CSRF-Token": csrf_token(secret), "Idempotency-Key": seeded.identifier()}
            headers |= {"Content-Type": "application/json"} if fields.startswith(b"{") else {}
            body = {"content": fields}
        else:
            data = {"csrf": csrf_token(secret), "key": seeded.identifier()}
            data |= self._loaded_token(path) | fields
            body = {"data": data, "files": files}

        def after_call(service):
            self.portal.deliver(service)
            self.portal.work(inspect_next_file)

        self.portal.after_call = after_call
        try:
            return self.portal.send(httpx.Request("POST", origin + path, headers=headers, **body))
        finally:
            self.portal.after_call = None
            self.settle()

    def _loaded_token(self, path):
        """Return the hidden field of a case's, order's or incident's page that was just loaded."""
        section, subject = [*path.partition("?")[0].split("/"), ""][1:3]
        if section not in SUBJECT_PAGES:
            return {}
        self.portal.current, field = SUBJECT_PAGES[section]
        return {"version_token": current_token({field: subject}) or ""}

    def shown(self, path, who="staff"):
        """Return a page's text on one line, without its markup."""
        page = self.get(who, path)
        assert page.status_code == 200, path
        return " ".join(unescape(re.sub("<[^>]*>", " ", page.text)).split())

    def settle(self):
        """Run the background work that follows a change within seconds."""
        self.portal.work(write_next_letter)
        self.portal.sweep("register_entries")
        self.portal.sweep("extend_feeds")

    def entries(self):
        found = self.call("staff", ListDocuments(case_id=self.case_id)).items
        return sorted((x for x in found if not x.shared_with), key=lambda each: each.journal_number)

    def read(self, entry):
        """Return a journal entry's text on one line."""
        file = self.get("staff", f"/api/v1/documents/{entry.document_id}/content")
        assert file.status_code == 200, file.text
        return " ".join(text_of(file.content).split())

    def mail_to(self, address):
        """Return the subject and text of each mail that is queued for an address, oldest first."""
        queued = 'SELECT recipient, message, "values" FROM delivery ORDER BY id'
        rows = [row[1:] for row in self.portal.sql("notify", queued) if row[0] == address]
        mails = (email_of(key, "nb", values | {"utility": "Fjordby"}, {}) for key, values in rows)
        return [" ".join(f"{mail.subject} {mail.text}".split()) for mail in mails]

    def letter(self, case_id, kind):
        found = self.call("staff", ListDocuments(case_id=case_id)).items
        return self.read([each for each in found if each.letter == kind][-1])

    def _set_up_utility(self):
        for _, request in system_steps(read_world() | {"firms": [], "people": [], "staff": []}):
            self.call(None, request)
        for firm, orgnr in ORGNRS.items():
            facts = {
                "name": f"{NAMES[firm]} Rør AS",
                "municipality": "Fjordby",
                "phone": "+4755500001",
            }
            facts["emails"] = {"post": f"post@{firm}.example"}
            request = ImportFirm(
                utility=UTILITY, orgnr=orgnr, firm=facts, professions=["rorlegger"]
            )
            self.firm_ids[firm] = self.call(None, request).firm_id

    def _add_person(self, who, mobile):
        roles = {"staff_roles": ROLES.get(who)}
        if who in FIRM_OF:
            roles = {
                "firm_orgnr": ORGNRS[FIRM_OF[who]],
                "firm_roles": ROLES.get(who, ["firm_admin"]),
            }
        person = ImportPerson(**_login(who), **roles, name=f"{NAMES[who]} Lie", mobile=mobile)
        self.people[who] = self.call(None, person).person_id
        self._log_in(who)

    def _log_in(self, who):
        portal = "contractor" if who in FIRM_OF else "operator"
        attempt = self.portal.call(BeginLogin(**_login(who), portal=portal)).attempt
        code = self.portal.last_code()
        secret = self.portal.call(CompleteFactor(attempt=attempt, method="sms", code=code)).secret
        self.secrets[who] = secret
        self.refresh(who)

    def _set_up_office(self):
        call, today = self.call, clock.today()
        key = CreateApiKey(name="Ordre", scopes=["cases:read"])
        self.secrets["firm key"] = call("a", key).secret
        key = CreateUtilityKey(name="Kart", scopes=["cases:read"])
        self.secrets["utility key"] = call("staff", key).secret
        self.calendar = call("fitter", MakeCalendarAddress()).secret
        self.unit_id = call(
            "staff", AddUnit(name="Drift", member_ids=[self.people["approver"]])
        ).unit_id
        for item in PRICED:
            call(
                "staff", AddPrice(item=item, amount_ore=100_000, vat_percent=25, applies_from=today)
            )
        call("staff", SetPublicJournal(since=today, delay_days=0))
        call("staff", SetArchiveSettings(since=today))
        [rule] = call("staff", ProposeRetentionRule(type="SAN", years=1, basis="Planen")).items
        call("approver", ApproveRetentionRule(rule_id=rule.rule_id))

    def _submit(self):
        self.call("staff", SetRules(owner_confirms=["SAN"]))
        model, draft = self.model, self.call("a", CreateCase(type="SAN", title="Enebolig"))
        self.case_id = draft.case_id
        values = COMPLETE["SAN"] | {"planned_start": "2027-02-01"}
        for name in ("owner_name", "description", "own_reference"):
            model.answers[name] = model.write(name, "a")
            values[name] = str(model.answers[name])
        file = model.write("file name", "a")
        file.entry = self.upload(f"{file}.pdf")
        values |= {name: [file.entry] for name, value in values.items() if ".pdf" in str(value)}
        self.call("a", SaveForm(case_id=self.case_id, version=draft.version, values=values))
        self.number = self.call("a", SubmitCase(case_id=self.case_id)).number
        self.call("staff", AssignCase(case_id=self.case_id))
        self.settle()
        self.portal.work(typeset_next_receipt)
        for text in model.answers.values():
            text.entry = self.entries()[0].document_id

    def submit(self, code, title="", **answers):
        """Submit another complete case as the first firm, and return it."""
        trades = {"professions": frozenset(included_types()[code].definition.professions)}
        return self.complete(
            self.call("a", CreateCase(type=code, title=title), **trades), **answers
        )

    def complete(self, draft, **answers):
        """Answer a draft's questions and submit it as the first firm."""
        trades = {"professions": frozenset(included_types()[draft.type].definition.professions)}
        values = COMPLETE[draft.type] | answers
        file = self.upload("vedlegg.pdf", case_id=draft.case_id)
        values |= {name: [file] for name, value in values.items() if re.search(FILE, str(value))}
        self.call("a", SaveForm(case_id=draft.case_id, version=draft.version, values=values))
        case = self.call("a", SubmitCase(case_id=draft.case_id), **trades)
        self.settle()
        return case

    def upload(self, filename, kind="ANNET", case_id=None, content=None, who="a"):
        pdf = content or pdf_tall_report(1)
        start = StartUpload(
            case_id=case_id or self.case_id, filename=filename, size=len(pdf), kind=kind
        )
        upload_id = self.call(who, start).upload_id
        objects().put(part_key(upload_id, 1), [pdf], len(pdf))
        document_id = self.call(who, CompleteUpload(upload_id=upload_id)).document_id
        if content is None:
            self.portal.work(inspect_next_file)
        return document_id
