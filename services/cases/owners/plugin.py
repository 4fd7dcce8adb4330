"""The steps of a case at which its owner is asked or notified."""

from __future__ import annotations

from typing import Any

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.plugins import Change, Plugin, RuleVerdict
from services.cases.contract.events.owners import OwnerLinkIssued
from services.cases.owners import links
from services.cases.owners.consent import Consent
from services.cases.owners.outcomes import news_in
from services.cases.owners.rules import Owner
from services.cases.owners.store import OWNER
from services.cases.store import identity, utility_rules
from services.chassis.messages import Event


class Owners(Plugin):
    """Asks the owner to confirm, and sends the owner a link at each outcome."""

    objections_sql = """
        SELECT 'owner_objected', position::text, '', at, reason, NULL, 0 FROM owner_answer
        WHERE case_id = c.id AND kind = 'objected'
            AND c.status = ANY(%(being_handled)s) AND c.decision IS NULL
        UNION ALL
        SELECT 'owner_waiting', (SELECT count(*) FROM owner_answer WHERE case_id = c.id)::text,
            '', NULL, '', NULL, 0
        WHERE c.plugin_task = 'owner_waiting'
    """

    def on_transition(self, case: LockedCase, change: Change) -> None:
        row, session = case.row, case.work.session
        if change.action == "send_advance_notice":
            contact = links.contact_in(row.by_role)
            # The form only carried the contact here, and would show it after it was replaced.
            fields = {*map(row.roles.name, links.CONTACT_FIELDS)}
            case.set_form({k: v for k, v in row.form.items() if k not in fields})
            OWNER.set(row, Owner(contact=contact))
        elif (
            change.action == "submit"
            and row.type in utility_rules.get(session, row.utility).owner_confirms
            and identity.uses(session, row.utility, "owner_links")
        ):
            contact = links.contact_in(case.type.answers(row.form))
            OWNER.set(row, Owner(must_confirm=True, contact=contact))

    def on_form_changed(self, case: LockedCase, before: dict[str, Any]) -> None:
        """Follow a corrected contact, and stop writing to someone who may not be the owner.

        Only staff undo their own choice of who is to answer.
        """
        row, consent = case.row, Consent(case)
        given, owner = links.contact_in(row.by_role), consent.owner
        is_other = _identity(case, before) != _identity(case, row.form)
        is_redirected = given != links.contact_in(row.roles.read(before))
        if consent.stored is None or not (is_other or is_redirected):
            return
        if case.by_firm and owner.is_chosen_by_staff and consent.is_open:
            return
        has_objected = any(each.kind == "objected" for each in consent.own_answers)
        if is_redirected or not (owner.must_confirm and has_objected):
            owner = owner.redirected(given if is_redirected else "")
            OWNER.set(row, owner.model_copy(update={"asked_about": None}))

    def on_event(self, case: LockedCase, event: Event) -> None:
        row, consent = case.row, Consent(case)
        if consent.stored is None or isinstance(event, OwnerLinkIssued):
            return
        owner, row.plugin_task = consent.owner, consent.firm_task
        is_asked = owner.asked_about and owner.asked_about.covers(consent.subject)
        asks = owner.must_confirm and consent.is_open and not is_asked
        if asks:  # an open page of an earlier link must not confirm what it does not show
            owner = owner.redirected(owner.contact)
            OWNER.set(row, owner.model_copy(update={"asked_about": consent.subject}))
        news = news_in(event, case)
        if news in ("held", "released"):
            OWNER.set(row, owner.model_copy(update={"is_waiting": news == "held"}))
            news = None if owner.is_waiting == (news == "held") else news
        if news:
            for former in ("", *consent.former_objectors):
                links.send(case, news, former=former)
        if asks:
            links.send(case, "handling")

    def view_fields(self, case: GuardedCase) -> dict[str, Any]:
        consent = Consent(case)
        return {"owner": consent.stored and consent.view(), "owner_actions": consent.actions}

    def rule_verdict(self, case: GuardedCase) -> RuleVerdict:
        """Wait for an answer. Staff must read a signature."""
        verdicts: dict[str, RuleVerdict] = {"waiting": "wait", "signed": "refuse"}
        return verdicts.get(Consent(case).state, "allow")  # an objection blocks by itself


def _identity(case: GuardedCase, form: dict[str, Any]) -> tuple[str, list[str]]:
    client = case.type.client(form)
    name = client.name if client else str(case.type.roles.read(form).get("owner_name", ""))
    return name, [each.key for each in case.type.properties(form)]
