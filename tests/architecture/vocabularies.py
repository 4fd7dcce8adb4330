"""Translation key prefixes that are completed at run time, and their possible suffixes."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain
from typing import Any, Literal, get_args, get_origin

from pydantic import BaseModel

from gateway.emergency.receipt import ReceiptState
from gateway.features.accounts.own_data import PARTS
from gateway.features.administration.operator.readiness import REVIEWS
from gateway.features.administration.readiness import POINTS
from gateway.features.as_built import comparison as as_built
from gateway.features.cases.main_action import BY_STATUS, PREPARE_APPEAL
from gateway.features.cases.progress import STEPS
from gateway.features.meters.downloads import WORKBOOK_COLUMNS
from gateway.features.practice.tasks import TaskName
from gateway.features.problem_reports.portal_status import TASKS
from gateway.features.properties.timeline import PropertyEventKind
from gateway.features.reports import sections, tables
from gateway.features.search.results import KINDS as SEARCH_KINDS
from gateway.features.staff_cases.operator.from_applicant import REQUESTS
from gateway.features.webhooks.pages import CONFIRMED
from gateway.hooks.incoming import SEVERITY
from gateway.platform.manifests import AdministrationGroup
from gateway.platform.session.access import Audience
from gateway.platform.texts import LANGUAGE_NAMES, texts
from gateway.ui.audit_labels import key_of
from services.cases.contract.types.approvals import Meaning
from services.cases.contract.types.calendar import CalendarKind
from services.cases.contract.types.case_rules import CaseRuleKind
from services.cases.contract.types.decisions import Ground, NoticeOmitted
from services.cases.contract.types.deficiencies import ClosingOutcome, ItemView
from services.cases.contract.types.dialogue import MessageKind
from services.cases.contract.types.drafts import DropReason
from services.cases.contract.types.effects import EffectNews
from services.cases.contract.types.enums import (
    AppealState,
    CaseClass,
    ChangeKind,
    DeficiencyReason,
    Effect,
    EffectStage,
    FieldType,
    FirmTask,
    FreezeState,
    ItemStatus,
    OrderStatus,
    Outcome,
    RepairStage,
    StaffChannel,
    Stage,
    Status,
    Switch,
    Topic,
    VersionState,
    WaitingOn,
)
from services.cases.contract.types.fees import PriceView
from services.cases.contract.types.firm_requests import RequestKind, RequestState, TimeLimitKind
from services.cases.contract.types.harmed_cases import Harm
from services.cases.contract.types.legacy_cases import (
    LegacyColumn,
    LegacyFault,
    LegacyRemark,
    LegacyState,
)
from services.cases.contract.types.meters import (
    METER_COLUMNS,
    MeterConflict,
    MeterFactKind,
    MeterOutcome,
    MeterWorkField,
)
from services.cases.contract.types.objections import ObjectionKind
from services.cases.contract.types.opinions import OpinionState
from services.cases.contract.types.owners import (
    AppealBody,
    OwnerOutcome,
    OwnerState,
    RepairKind,
    VoidReason,
)
from services.cases.contract.types.parties import ClientView, Confirmation, PartyRight, PartyRole
from services.cases.contract.types.properties import MeterEvent
from services.cases.contract.types.roles import PLAIN_ROLES
from services.cases.contract.types.rules import TransferPolicy
from services.cases.contract.types.sites import TrenchState
from services.cases.contract.types.standard_texts import Placeholder, TextKind
from services.cases.domain.guards import GUARDS
from services.cases.domain.lifecycle import LIFECYCLES
from services.cases.domain.order_moves import MOVES as MOVES_OF_ORDERS
from services.chassis.messages import Kind
from services.chassis.messages.as_built import PermitAspect
from services.chassis.messages.diagnosis import CheckState
from services.chassis.messages.holdings import HoldingKind
from services.chassis.messages.modules import MODULES
from services.chassis.messages.restores import FindingKind, Reviewer
from services.chassis.messages.wording import TextRole
from services.documents.catalogue import kinds
from services.documents.contract.access_requests import Disclosure, Obstacle
from services.documents.contract.archive import HandoverCause, HandoverState
from services.documents.contract.as_built import (
    ComparisonOutcome,
    ComparisonReason,
    SurveyFileProblem,
)
from services.documents.contract.journals import JournalView
from services.documents.contract.posting import Overtaken
from services.documents.contract.stored_files import FileFault
from services.documents.contract.surveys import SurveyFaultCode, SurveyObject
from services.documents.contract.types import (
    CorrectedField,
    Direction,
    JournalType,
    LetterKind,
    Posting,
    RecordKind,
    RejectionReason,
)
from services.documents.letters import wording as letter_wording
from services.identity.contract.events.firms import FirmLinkPurpose
from services.identity.contract.events.secrets import CodePurpose, LinkPurpose
from services.identity.contract.operations.trail import TrailOf
from services.identity.contract.types.enums import FirmRole, FirmStatus, Portal, Proof, StaffRole
from services.identity.contract.types.firm_import import FirmImportOutcome, ImportedFirm
from services.identity.contract.types.firm_profile import AddressPurpose
from services.identity.contract.types.invitations import InvitationState
from services.identity.contract.types.qualifications import QualificationState
from services.identity.contract.types.registry import Likeness, RegistryAnswer
from services.identity.contract.types.security import SecurityTag
from services.identity.contract.types.user_import import ImportedUser, ImportOutcome
from services.identity.contract.types.users import AccountWarning, UserState
from services.identity.contract.types.utilities import Theme
from services.notify.contract.operations.closing import ResolveIncident
from services.notify.contract.operations.swaps import AnswerSwap
from services.notify.contract.types.contacts import ContactPoint
from services.notify.contract.types.deliveries import AccountFaultView, DeliveryRow, MessageSummary
from services.notify.contract.types.emergencies import Hazard, Reporter
from services.notify.contract.types.incidents import (
    IncidentCause,
    IncidentRow,
    IncidentState,
    IncidentStep,
    LogKind,
)
from services.notify.contract.types.issues import IssueState, WhichIssues
from services.notify.contract.types.on_call import DutyLine
from services.notify.contract.types.property_incidents import IncidentMatch
from services.notify.contract.types.public_notices import OutageKind, PublicNoticeKind
from services.notify.contract.types.roster import FlawView
from services.notify.contract.types.seminars import SeminarState
from services.notify.contract.types.webhooks import (
    PauseReason,
    WebhookDeliveryState,
    WebhookFailure,
)
from services.notify.delivery.messages import wording as message_wording
from services.notify.delivery.messages.catalogue import messages
from tests.architecture.checks.meanings import recorded_in
from tests.architecture.checks.sources import python
from tests.architecture.services_map import every_event

NOTED = frozenset(
    {
        *(
            f"{kind}_{step}"
            for kind in ("time", "takeover")
            for step in ("requested", "granted", "refused", "withdrawn", "expired")
        ),
        "accept_invitation",
        "appeal_reversal",
        "ask_for_new_application",
        "attach_firm",
        "decline_invitation",
        "bring_over",
        "correct_party",
        "correct_registration",
        "report_meter_work",
        "confirm_meter_work",
        "dismiss_meter_job",
        "end_party",
        "invite_party",
        "link_appeal",
        "notify_of_appeal",
        "notify_of_transfer",
        "reissue_letter",
        "notify_of_withdrawn_appeal",
        "order_route",
        "post_letter",
        "publish_document",
        "remind_before_freeze",
        "rename_caseworker",
        "rename_contact",
        "route",
        "settle_question",
        "settle_unlinked_appeal",
        "take_back_file",
        "lose_contact",
        "lose_decision",
        "lose_steps",
        "pass_on",
        "take_contact",
        "transfer",
        "unassign",
        "unpost_letter",
    }
)
"""Timeline actions that do not change the status. `rename_*` occur only in older data."""
MOVES = [move for moves in LIFECYCLES.values() for move in moves]


def literal_values(annotation: Any) -> Iterator[str]:
    """Yield every `Literal` value in an annotation, including inside unions and lists."""
    if get_origin(annotation) is Literal:
        yield from get_args(annotation)
    else:
        for inner in get_args(annotation):
            yield from literal_values(inner)


def audit_log_tags() -> frozenset[str]:
    """Return all audit log tags: event types and directly recorded tags."""
    audited = {event.type_name() for event in every_event() if event.audited}
    return recorded_in(python("services")) | audited


def of_field(model: type[BaseModel], field: str) -> frozenset[str]:
    """Return the `Literal` values that a field allows."""
    return frozenset(literal_values(model.model_fields[field].annotation))


RECORDED = frozenset(key_of(tag) for tag in audit_log_tags())
"""The translation keys of audit log tags. A notification about one uses the same name."""
CLOSED: dict[str, frozenset[str]] = {
    "restores.about.": frozenset({"known", "unknown"}),
    "restores.reviewer.": frozenset(get_args(Reviewer)),
    "restores.task.": frozenset(
        f"{x}.{y}" for x in ("known", "unknown") for y in get_args(Reviewer)
    ),
    "restores.kind.": frozenset(get_args(FindingKind)),
    "restores.advice.": frozenset(get_args(FindingKind)),
    "meters.column.": frozenset(METER_COLUMNS.headers),
    "meters.billing.": frozenset(WORKBOOK_COLUMNS),
    "meters.fact.": frozenset(x for x in get_args(MeterFactKind) if "disputed" not in x),
    "meters.disagreement.": frozenset(get_args(MeterConflict)),
    "meters.line.": frozenset({"swap", "fitting", "removal", "fee_stop", "reversal"}),
    "meters.work.": frozenset(get_args(MeterWorkField)),
    "meters.outcome.": frozenset(get_args(MeterOutcome)),
    "incidents.outage.": frozenset(get_args(OutageKind)),
    "owner.state.": frozenset(get_args(OwnerState)),
    "register_case.channels.": frozenset(get_args(StaffChannel)),
    "from_applicant.action.": frozenset(REQUESTS),
    "posting.overtaken.": frozenset(get_args(Overtaken)),
    "posting.state.": frozenset(get_args(Posting)),
    "owner.next.": frozenset(get_args(OwnerOutcome)),
    "owner.answered.": frozenset({"confirmed", "signed", "objected"}),
    "owner.void.": frozenset(get_args(VoidReason)) - {""},
    "owner.task.": frozenset({"waiting", "objected"}),
    "stage.": frozenset(get_args(Stage)),
    "effects.heading.": frozenset(get_args(EffectStage)),
    "effects.staff.": frozenset(get_args(EffectStage)),
    "effects.applies.": frozenset(get_args(Effect)),
    "type_editor.effects.": frozenset(get_args(Effect)),
    "reversal.ground.": frozenset(get_args(Ground)),
    "reversal.omitted.": frozenset(get_args(NoticeOmitted)),
    **{
        f"effects.{part}.": frozenset({"holds", "amends"})
        for part in ("waiting", "refused", "before_sending")
    },
    "repair.heading.": frozenset(get_args(RepairStage)) - {"appealed"},
    "repair.next.": frozenset(get_args(RepairStage)) - {"appealed"},
    "repair.bodies.": frozenset(get_args(AppealBody)),
    "repair.kinds.": frozenset(get_args(RepairKind)),
    "rows.of.": frozenset(
        f"{x}.{y}" for x in ("pipes", "manholes", "firms") for y in ("row", "add")
    ),
    "access.disclosure.": frozenset(get_args(Disclosure)),
    "access.obstacle.": frozenset(get_args(Obstacle)),
    "action.": frozenset(move.action for move in MOVES if move.by != "system")
    | {"issue_repair_order"},
    "unanswered.outcome.": of_field(ClosingOutcome, "outcome"),
    "appeals.outcome.": frozenset({"rejected", "upheld", "overturned"}),
    "appeals.state.": frozenset(get_args(AppealState)),
    "waiting_on.": frozenset(get_args(WaitingOn)),
    "waiting_on.short.": frozenset(get_args(WaitingOn)) - {"nobody"},
    "calendar.kind.": frozenset(get_args(CalendarKind)) - {"order"},
    "case_rules.about.": frozenset(get_args(CaseRuleKind)),
    "case_rules.answers_help.": frozenset(get_args(CaseRuleKind)),
    "case_rules.kind.": frozenset(get_args(CaseRuleKind)),
    "case_rules.new.": frozenset(get_args(CaseRuleKind)),
    "catalogue.class.": frozenset(get_args(CaseClass)),
    "catalogue.topic.": frozenset(get_args(Topic)),
    "account_fault.effect.": of_field(AccountFaultView, "account"),
    "account_fault.title.": of_field(AccountFaultView, "account"),
    "change.": frozenset(get_args(ChangeKind)),
    "channel.": of_field(DeliveryRow, "channel"),
    "client.kind.": of_field(ClientView, "kind"),
    "contact.purpose.": of_field(ContactPoint, "purpose"),
    "contacts.where.": of_field(ContactPoint, "purpose"),
    "instruction.": frozenset(get_args(FieldType)),
    "delivery.": of_field(DeliveryRow, "state"),
    "dialogue.kind.": frozenset(get_args(MessageKind)),
    "draft.reason.": frozenset(get_args(DropReason)),
    "documents.": frozenset(get_args(Direction)),
    "documents.letter.": frozenset(get_args(LetterKind)),
    "document_kind.": kinds.table().kinds.keys() - {kinds.ANY_KIND},
    "emergency.state.": frozenset(get_args(ReceiptState)),
    "emergency.state_words.": frozenset(get_args(ReceiptState)),
    "file.reason.": frozenset(get_args(RejectionReason)) | {"other"},
    "approval.heading.": frozenset(get_args(Meaning)),
    "approval.for_staff.": frozenset(get_args(Meaning)) - {"permit_to_build"},
    "type_sections.meaning.": frozenset(get_args(Meaning)),
    "type_editor.role.": frozenset(PLAIN_ROLES),
    "harmed.heading.": frozenset(get_args(Harm)),
    "harmed.remedy.": frozenset(get_args(Harm)),
    "firm.status.": frozenset(get_args(FirmStatus)),
    "firms.alike.": frozenset(get_args(Likeness)),
    "freeze.blocks.": frozenset(get_args(Switch)),
    "archive.cause.": frozenset(get_args(HandoverCause)),
    "archive.state.": frozenset(get_args(HandoverState)),
    "freeze.state.": frozenset(get_args(FreezeState)),
    "hazard.": frozenset(get_args(Hazard)),
    "firm_import.column.": frozenset({*ImportedFirm.model_fields, "post", "status"}),
    "firm_import.outcome.": frozenset(get_args(FirmImportOutcome)),
    "import.column.": frozenset({*ImportedUser.model_fields, "status"}),
    "import.outcome.": frozenset(get_args(ImportOutcome)),
    "incidents.water_off.": of_field(IncidentRow, "water_off"),
    "language_name.": frozenset(LANGUAGE_NAMES),
    "sent_texts.topic.": of_field(MessageSummary, "topic"),
    "incident.did.": frozenset(literal_values(LogKind)),
    "incident.causes.": frozenset(get_args(IncidentCause)),
    "incident.state.": frozenset(get_args(IncidentState)),
    "incident.water.": of_field(ResolveIncident, "water"),
    "incident.step.": frozenset(get_args(IncidentStep)),
    "digging.trench.": frozenset(get_args(TrenchState)),
    "invite.state.": frozenset(get_args(InvitationState)),
    "correction.field.": frozenset(get_args(CorrectedField)),
    "document_record.": frozenset(get_args(RecordKind)),
    "journal.correspondent.": frozenset({"incoming", "outgoing"}),
    "journal.type.": frozenset(get_args(JournalType)),
    "journals.none.": frozenset(get_args(JournalView)),
    "journals.view.": frozenset(get_args(JournalView)),
    "journal.type_help.": frozenset(get_args(JournalType)),
    "standard_texts.kind.": frozenset(get_args(TextKind)),
    "standard_texts.new.": frozenset(get_args(TextKind)),
    "standard_texts.placeholder.": frozenset(get_args(Placeholder)),
    "standard_texts.name_in.": frozenset({"nb", "nn", "en"}),
    "standard_texts.text_in.": frozenset({"nb", "nn", "en"}),
    "items.code.": of_field(ItemView, "code"),
    "items.reason.": frozenset(get_args(DeficiencyReason)),
    "items.state.": of_field(ItemView, "state"),
    "notice_desk.kind.": frozenset(get_args(PublicNoticeKind)),
    "legacy.column.": frozenset(get_args(LegacyColumn)),
    "legacy.problem.": frozenset({*get_args(LegacyFault), *get_args(LegacyRemark)}),
    "legacy.state.": frozenset(get_args(LegacyState)),
    "next.contractor.": frozenset(get_args(Status)),
    "next.operator.": frozenset(get_args(Status)),
    "incoming.outcome.": frozenset(SEVERITY),
    "on_call.line.": frozenset(get_args(DutyLine)),
    "requests.deadline.": frozenset(get_args(TimeLimitKind)),
    "requests.kind.": frozenset(get_args(RequestKind)),
    "requests.move.": frozenset(get_args(TimeLimitKind)),
    "requests.on_hold.": frozenset(get_args(TimeLimitKind)),
    "requests.state.": frozenset(get_args(RequestState)),
    "roster.answer.": of_field(AnswerSwap, "answer"),
    "roster.fault.": of_field(FlawView, "fault"),
    "opinions.state.": frozenset(get_args(OpinionState)),
    "orders.action.": frozenset({*MOVES_OF_ORDERS, "place"}),
    "orders.status.": frozenset(get_args(OrderStatus)),
    "outcome.": frozenset({*get_args(Outcome), "statement", "order"}),
    "parties.confirmed.": of_field(Confirmation, "side"),
    "parties.how.": of_field(Confirmation, "how"),
    "parties.right_of.": frozenset(get_args(PartyRight)),
    "parties.role.": frozenset(get_args(PartyRole)),
    "help.printed.": frozenset(get_args(Portal)),
    "issue.state.": frozenset(get_args(IssueState)),
    "issues.view.": frozenset(get_args(WhichIssues)),
    "portal_status.task.": frozenset(TASKS),
    "portal.": frozenset(get_args(Portal)),
    "own_firm.email.": frozenset(get_args(AddressPurpose)),
    "own_firm.not_in.": frozenset(get_args(FirmStatus)) - {"approved"},
    "qualification.state.": frozenset(get_args(QualificationState)),
    "own_data.kept.": frozenset(PARTS),
    "own_data.part.": frozenset(PARTS),
    "ready.doctor.state.": frozenset(get_args(CheckState)),
    "ready.help.": frozenset(POINTS),
    "ready.point.": frozenset(POINTS),
    "ready.review.help.": frozenset(REVIEWS),
    "ready.review.name.": frozenset(REVIEWS),
    "without_sms.": frozenset(x for x in texts().keys("nb") if texts().has(f"without_sms.{x}")),
    "modules.about.": frozenset(MODULES),
    "modules.name.": frozenset(MODULES),
    "reason.": frozenset(guard.reason for guard in GUARDS.values())
    | {"status", "change_too_late", "work_was_done", "no_time", "no_crew", "nobody_to_tell"}
    | {"not_shut_off"}
    | {"too_late_to_undo", "followed", "no_inspection", "not_approved", "looked_at"},
    "way.step.": frozenset(STEPS),
    "property_page.event.": frozenset(get_args(PropertyEventKind)),
    "property_page.matched_by.": frozenset(get_args(IncidentMatch)),
    "property_page.meter.": frozenset(get_args(MeterEvent)),
    "work.item.": frozenset(get_args(ItemStatus)),
    "refusal_kind.": frozenset(get_args(Kind)),
    "registry.": of_field(RegistryAnswer, "warnings"),
    "administration.group.": frozenset(get_args(AdministrationGroup)),
    "report.chapter.": frozenset(sections.CHAPTERS),
    "report.group.": frozenset(tables.GROUPS),
    "report.heading.": frozenset(tables.GROUPS),
    "report.measure.": frozenset({*tables.MEASURES, sections.IN_TIME}),
    "report.section.": frozenset(each.name for each in chain(*sections.CHAPTERS.values())),
    "removal.kind.": frozenset(get_args(HoldingKind)),
    "removal.then.": frozenset(get_args(HoldingKind))
    - {"case", "order", "sign_up", "zone", "api_key", "webhook", "screen", "membership"},
    "reporter.": of_field(Reporter, "role"),
    "role.": frozenset({*get_args(FirmRole), *get_args(StaffRole)}),
    "sent_message.": frozenset(messages()) - RECORDED,
    "role_help.": frozenset({*get_args(FirmRole), *get_args(StaffRole)}),
    "security.method.": frozenset(literal_values(Proof)),
    "security.tag.": frozenset(get_args(SecurityTag)),
    "start.task.": frozenset(get_args(FirmTask)),
    "search.kind.": frozenset(SEARCH_KINDS),
    "status.": frozenset(get_args(Status)),
    "stored_files.kind.": frozenset(get_args(FileFault)),
    "objections.kind.": frozenset(get_args(ObjectionKind)),
    "as_built.aspect.": frozenset(get_args(PermitAspect)),
    "as_built.file.": frozenset(get_args(SurveyFileProblem)),
    "as_built.material.": frozenset(as_built.MATERIALS),
    "as_built.outcome.": frozenset(get_args(ComparisonOutcome)),
    "as_built.reason.": frozenset(get_args(ComparisonReason)),
    "as_built.service.": frozenset(as_built.SERVICES),
    "survey.fault.": frozenset(get_args(SurveyFaultCode)),
    "survey.object.": frozenset(get_args(SurveyObject)),
    "utility.theme.": frozenset(get_args(Theme)),
    "users.state.": frozenset(get_args(UserState)),
    "warning.": frozenset(get_args(AccountWarning)),
    "warning_words.": frozenset(get_args(AccountWarning)),
    "webhooks.done.": CONFIRMED,
    "webhooks.failure.": frozenset(get_args(WebhookFailure)) - {"http_status"},
    "webhooks.state.": frozenset(get_args(WebhookDeliveryState)),
    "webhooks.why.": frozenset(get_args(PauseReason)),
    "trail.did.": RECORDED,
    "trail.services.": frozenset({*get_args(TrailOf), "all"}),
    "type_desk.state.": frozenset(get_args(VersionState)),
    "timeline.": frozenset(move.action for move in MOVES)
    | {"create", "firm_merged", "firm_renamed", "issue_letter", "refer", "renew"}
    | {f"order_{action}" for action in MOVES_OF_ORDERS}
    | {"register", "send_advance_notice", "issue_repair_order", "close_repair_order"}
    | {"send_owner_link", "owner_confirmed", "owner_objected", "owner_signed"}
    | {"message", "note", "prepare_letter", "save_form"}
    | {f"effect_{news}" for news in get_args(EffectNews)}
    | NOTED,
    "change.notice_": frozenset({"write", "publish"}),
    "reference.audience.": frozenset(get_args(Audience)),
    "reference.lead.": frozenset(get_args(Portal)),
    "reference.step.key.": frozenset(get_args(Portal)),
    "reference.title.": frozenset(get_args(Portal)),
    "practice.how.": frozenset(get_args(TaskName)),
    "practice.side.": frozenset(get_args(Portal)),
    "practice.switch.": frozenset(get_args(Portal)),
    "practice.task.": frozenset(get_args(TaskName)),
    "practice.who.": frozenset(get_args(Portal)),
    "next.yours.": frozenset(each.name for each in chain([PREPARE_APPEAL], *BY_STATUS.values())),
    "seminars.state.": frozenset(get_args(SeminarState)),
    "fees.state.": of_field(PriceView, "state"),
    "wording.letter.": frozenset(get_args(LetterKind)),
    "wording.role.": frozenset(get_args(TextRole)),
    "wording.placeholder.": frozenset(
        name
        for module, keys in ((letter_wording, get_args(LetterKind)), (message_wording, messages()))
        for key in keys
        for text in module.editable_texts(key, "nb")
        for name in text.placeholders
    ),
    "setup.policy.": frozenset(get_args(TransferPolicy)),
}
"""The gateway's translation key prefixes, each with the suffixes that need a translation."""

SENT_BY_PURPOSE = frozenset(
    {"qualification_verified", "qualification_refused"}
    | {
        f"firm_{what}_{said}"
        for what in ("name", "professions")
        for said in ("approved", "refused")
    }
    | {f"{purpose}_code" for purpose in get_args(CodePurpose)}
    | {f"{purpose}_link" for purpose in get_args(LinkPurpose)}
    | {f"firm_{purpose}_link" for purpose in get_args(FirmLinkPurpose)}
)
"""Message names that are built at run time from the purpose of a code or link."""
