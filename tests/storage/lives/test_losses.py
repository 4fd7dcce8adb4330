"""Every message after every kind of loss of a right.

A worker and a clerk hold work at two utilities, and lose their rights at the first.
"""

from __future__ import annotations

import ast
from collections import defaultdict
from pathlib import Path
from typing import get_args

import pytest

from services import identity
from services.chassis.messages import Actor
from services.identity.contract.events.standing import StandingChange
from services.identity.contract.operations.firms import ImportFirm
from services.identity.contract.operations.people import ImportPerson
from services.identity.contract.types.enums import StaffRole
from services.notify.delivery import lanes
from services.notify.delivery.messages.catalogue import messages
from tests.architecture.verdict import none_of
from tests.storage.lives.every_message import OUTSIDER, OUTSIDERS_MOBILE, Office
from tests.storage.lives.losses import (
    EVERYWHERE,
    LOSSES,
    THERE,
    deactivated,
    erased,
    locked,
    removed,
    roles,
)
from tests.storage.lives.town import ORGNRS, UTILITY
from tests.storage.notify.driver import MailClient, Telephone

pytestmark = pytest.mark.slow
HERE = UTILITY
WORKER, CLERK = {"fitter@liv.example", "+4790000103"}, {"approver@liv.example", "+4790000105"}
FIRM = {HERE: {"post@a.example"}, THERE: {"vest@a.example"}}
COLLEAGUE = {
    HERE: ("kim@fjordby.example", "+4790000201"),
    THERE: ("kim@vest.example", "+4790000202"),
}
OTHERS = {
    HERE: {
        "staff@liv.example",
        "+4790000104",
        "post@b.example",
        "post@c.example",
        "driftsvarsel@lister.example",
    },
    THERE: set(),
}

AUDIENCES = {
    # The person who acts for the firm, and otherwise the firm.
    "worker": """answer_date_set appeal_handled application_owed case_affected reversal_handled
        case_closed case_closed_unanswered
        case_extended case_given_away case_lapsed case_received case_reopened decision_corrected
        decision_recorded decision_reminder document_published document_rejected
        documentation_approved documentation_overdue documentation_reminder documentation_returned
        draft_expiring duty_overdue duty_reminder firm_approved firm_rejected freeze_comes_up
        information_requested inspection_failed inspection_passed inspection_taken_back
        interim_answer items_waived lapse_warning letter_extended letter_overdue letter_reminder
        messages_for_firm notice_accepted notice_accepted_automatically notice_closed
        notice_accepted_after_work order_missed work_reminder
        order_called_off order_done order_moved order_planned order_postponed order_rejected
        order_reopened order_to_tell_anew order_wasted owner_objected part_returned party_answered
        seminar_answer seminar_called_off seminar_moved seminar_moved_up seminar_reminder
        seminar_sign_up_changed seminar_sign_up_withdrawn seminar_signed_up seminar_thanks
        shut_off_planned statement_given supplement_accepted takeover_ended takeover_requested
        time_request_answered turn_on_missing turn_on_rejected turn_on_reopened
        urgent_order_registered case_appealed case_withdrawn document_withdrawn""",
    # The firm's own address.
    "firm": """api_key_created api_key_expiring case_attached case_taken_over documentation_kept
        exemption_granted firm_merged firm_name_approved firm_name_refused
        firm_professions_approved firm_professions_refused firm_registered firm_suspended
        freeze_announced freeze_cancelled freeze_moved new_application_elsewhere
        new_application_to_begin news_post party_ended party_invited public_notice
        qualification_ending qualification_refused qualification_verified reply_partly_taken
        reply_taken reply_unread seminar_invitation seminar_invitation_again suspension_lifted
        webhook_expiring webhook_secret_issued webhook_stopped""",
    # A member of staff, and otherwise a colleague with the role.
    "clerk": """api_key_created_staff api_key_expiring_staff case_appealed case_arrived
        case_withdrawn decision_proposed deemed_grant_near deemed_grant_passed
        document_withdrawn documentation_delivered documentation_late firm_waiting incident_page
        incidents_gathered issue_reported mail_paused messages_for_caseworker notice_still_waits
        notice_waits opinion_answered order_cancelled order_changed order_placed
        owner_objected_staff part_delivered_anew proposal_declined supplement_sent takeover_agreed
        test_alarm time_request_ended time_requested turn_on_cancelled webhook_expiring_staff
        webhook_secret_issued_staff webhook_stopped_staff repaired_water_off
        access_request_due order_unanswered work_late mail_set_aside shielding_in_force
        sms_blocked restore_check_notices restore_with_notices restore_to_review""",
    # A colleague, whoever else has lost a right.
    "colleague": "incident_handed_on test_alarm_untaken test_call text_answer",
    # A colleague, because of the loss.
    "cover": "shift_unmanned fallback_phone_removed",
    # The holder alone, since the text would be untrue for anyone else.
    "holder": """cases_given cases_taken caseworker_chosen caseworker_replaced colleague_mentioned
        digest incident_not_taken_over incident_taken_over opinion_overdue
        opinion_request_withdrawn opinion_requested shift_given shift_taken stand_in_began
        shift_rotation_changed swap_accepted swap_asked swap_declined""",
    # The person's own matter, for as long as they have an account.
    "account": "issue_answered",
    # The address in the event or request, which needs no right.
    "address": """device_seen enrolment_code enrolment_link factor_changed firm_address_link
        firm_address_replaced firm_confirmation_link firm_invitation inactivity_lock
        inactivity_warning invitation_code login_code mobile_code mobile_enrolled news_wanted
        owner_asked owner_informed password_changed password_reset_link phone_release_asked
        phone_released public_notice_alert public_notice_code public_notice_link
        recovery_code_used registration_code registration_link report_closed report_received
        report_taken staff_invitation standing_changed step_up_code successor_chosen""",
}
AUDIENCES = {audience: set(keys.split()) for audience, keys in AUDIENCES.items()}


PUBLISHERS = {
    "set_roles": roles,
    "lock": locked,
    "end": removed,
    "deactivate": deactivated,
    "erase": erased,
    # These publish the same rights as a loss above, and are tested with their features.
    "deprovision": removed,
    "_update": roles,
    "apply_for_approval": removed,
    "import_person": roles,
    # These take no right away.
    **dict.fromkeys(("publish", "unlock", "join", "merge_firm", "update_me")),
    **dict.fromkeys(("set_mobile", "release_mobile", "publish_marked_people", "_make_person")),
    "_import_user": None,
    "apply": None,  # a restore, which has its own test of every loss
}
"""Each function of identity that publishes a person, with the kind of loss that it can cause."""


def test_every_message_and_every_kind_of_loss_is_classified():
    assert set().union(*AUDIENCES.values()) == messages().keys()
    assert {*get_args(StandingChange)} - {"joined", "unlocked"} <= {x.__name__ for x in LOSSES}
    publishers = {
        function.name
        for file in Path(identity.__file__).parent.rglob("*.py")
        for function in ast.walk(ast.parse(file.read_text()))
        if isinstance(function, ast.FunctionDef)
        for call in ast.walk(function)
        if isinstance(call, ast.Call) and ast.unparse(call.func).endswith((".publish", "nErased"))
    }
    assert publishers == PUBLISHERS.keys()


@pytest.fixture
def offices(town):
    """The same firm, worker and clerk at both utilities, each of which has its own colleague."""
    town.restore()
    details = {"name": "Ada Rør AS", "municipality": "Vestvik", "phone": "+4755500001"}
    details["emails"] = {"post": min(FIRM[THERE])}
    town.call(
        None, ImportFirm(utility=THERE, orgnr=ORGNRS["a"], firm=details, professions=["rorlegger"])
    )
    firm = {"firm_id": town.firm_ids["a"], "name": "Ada Rør AS", "orgnr": ORGNRS["a"]}

    def hire(utility, email, mobile=None, **rights):
        person = ImportPerson(utility=utility, name=email[:3], email=email, mobile=mobile, **rights)
        return Actor(
            audience="operator" if "staff_roles" in rights else "contractor",
            user_id=town.call(None, person).person_id,
            name=person.name,
            utility=utility,
            roles=frozenset(rights.get("staff_roles") or rights["firm_roles"]),
            **({} if "staff_roles" in rights else FIRM_FACTS | {"firm_id": firm["firm_id"]}),
        )

    made, every = {}, {"staff_roles": get_args(StaffRole)}
    for utility in (HERE, THERE):
        in_firm = {"firm_orgnr": ORGNRS["a"], "firm_roles": ["firm_admin"]}
        hire(utility, "a@liv.example", **in_firm)
        worker = hire(utility, "fitter@liv.example", **in_firm)
        clerk = hire(utility, "approver@liv.example", **every)
        colleague = hire(utility, *COLLEAGUE[utility], **every)
        made[utility] = Office(town.portal, utility, firm, (worker, clerk, colleague))
        made[utility].take_on_work()
    town.portal.sql("notify", "DELETE FROM delivery")
    return made


FIRM_FACTS = {"firm_approved": True, "professions": frozenset({"rorlegger"})}


def recipients(town, condition="true"):
    """Return the addresses of each utility's messages, except the notice of the loss itself."""
    found = defaultdict(lambda: defaultdict(set))
    query = f"SELECT utility, message, recipient FROM delivery WHERE {condition}"  # noqa: S608 - ours
    for utility, key, address in town.portal.sql("notify", query):
        if not (key in ("standing_changed", "inactivity_lock") and address in WORKER | CLERK):
            found[utility][key].add(address)
    return found


def faults(sent, utility, *, has_lost, has_account=True, skipped=frozenset()):
    """Return a line for each message that missed a rightful party, or reached anyone else."""
    colleague, outsider = {*COLLEAGUE[utility]}, {OUTSIDER, OUTSIDERS_MOBILE, "+4799900002"}
    rightful = {
        "worker": FIRM[utility] if has_lost else WORKER,
        "firm": FIRM[utility],
        "clerk": colleague if has_lost else CLERK,
        "colleague": colleague,
        "cover": colleague if has_lost else None,
        "holder": None if has_lost else WORKER | CLERK,
        "account": CLERK if has_account else None,
        "address": outsider,
    }
    allowed = FIRM[utility] | colleague | OTHERS[utility] | outsider | {"+4799900009"}
    found = []
    for audience, keys in AUDIENCES.items():
        is_theirs = has_account if audience == "account" else not has_lost
        for key in sorted(keys - skipped):
            if rightful[audience] and not rightful[audience] & sent[key]:
                found.append(f"{key} missed its {audience} at {utility}")
            if others := sent[key] - allowed - (WORKER | CLERK if is_theirs else set()):
                found.append(f"{key} reached {sorted(others)} at {utility}")
    return found


@pytest.mark.parametrize("loss", LOSSES)
def test_a_message_after_the_loss_goes_to_the_present_holder(town, offices, loss):
    loss(town, town.people["fitter"], town.people["approver"])
    for office in offices.values():
        office.raise_everything()

    sent, is_total = recipients(town), loss in EVERYWHERE
    none_of(
        [
            *faults(sent[HERE], HERE, has_lost=True, has_account=not is_total),
            *faults(sent[THERE], THERE, has_lost=is_total, has_account=not is_total),
        ]
    )


@pytest.mark.parametrize("loss", LOSSES)
def test_a_message_that_was_waiting_follows_the_loss(town, offices, loss, monkeypatch):
    """Calls and texts of the duty centre are left out: they are sent within seconds."""
    monkeypatch.setattr(lanes, "mail_client", MailClient)
    monkeypatch.setattr(lanes, "telephone", Telephone)
    offices[HERE].raise_everything()
    town.portal.sql("notify", "DELETE FROM delivery WHERE urgency = 'emergency'")
    loss(town, town.people["fitter"], town.people["approver"])
    for lane in (lanes.deliver_codes, lanes.deliver_ordinary, lanes.deliver_bulk):
        town.portal.work(lane, "notify")

    sent = recipients(town, "state <> 'expired' AND recipient <> ''")[HERE]
    paged = {key for key, kind in messages().items() if kind.urgency == "emergency"}
    none_of(faults(sent, HERE, has_lost=True, has_account=loss not in EVERYWHERE, skipped=paged))
    assert not recipients(town, "state = 'waiting' AND channel = 'email'")
