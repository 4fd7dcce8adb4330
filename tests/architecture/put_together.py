"""Prefixes of translation keys that are built at run time from values outside the contracts."""

from __future__ import annotations

from typing import get_args

from services.documents.contract.types import LetterKind

PUT_TOGETHER: dict[str, dict[str, str]] = {
    "gateway": {
        "introduction.contractor.": "ends with a step of the introduction",
        "introduction.operator.": "ends with a step of the introduction",
        "api_keys.scope.": "ends with a scope of a key, its colon an underscore",
        "waiting_on.staff.": "ends with whose turn it is, as the utility reads it",
        "calendar.in.": "ends with a calendar program",
        "calendar.way.": "ends with a calendar program",
        "case_page.letter.": "ends with the kind of a current letter",
        "cases.none.": "ends with the view of the firm's overview",
        "cases.view.": "ends with the view of the firm's overview",
        "escalation.calls.": "ends with whether a phone is called or only texted",
        "roster.every.": "ends with how many days a turn lasts",
        "dialogue.none.": "ends with the portal",
        "dialogue.write.": "ends with the portal",
        "audit.column.": "ends with a column of the audit log",
        "audit.fact.": "ends with the name of a fact in an audit log entry",
        "audit.value.": "ends with the name of a fact and a coded value",
        "role_history.column.": "ends with a column of the table of roles",
        "csv.": "ends with a column of the list as a file",
        "documentation.lead.": "ends with a tab of the documentation",
        "documentation.none.": "ends with a tab of the documentation",
        "documentation.view.": "ends with a tab of the documentation",
        "journals.column.": "ends with a column of the journal as a file",
        "error.advice.": "ends with a status of HTTP, where there is something to advise",
        "delivery_problem.": "ends with why a message did not get through, or whose answer it was",
        "feedback.score.": "ends with how useful a seminar was, 1 to 5",
        "type_editor.block.": "ends with the name of a shared block",
        "type_editor.class.": "ends with a case type's class",
        "type_editor.class_help.": "ends with a case type's class",
        "type_editor.effect.": "ends with a consequence of a removal",
        "type_editor.stage.": "ends with the stage of a referenced case",
        "type_editor.term.": "ends with a key of the case type format",
        "type_editor.type.": "ends with a field type",
        "field.": "ends with a code of pydantic or of the catalogue's own checks",
        "field_detail.": "as field., where the rule's limit is known",
        "field_of.": "ends with a field, and a code as in field.",
        "filter.assigned.": "ends with who a case is assigned to",
        "filter.by.": "ends with an order of the list",
        "filter.due_in.": "ends with how soon something is due",
        **{
            f"firm_link.{each}": "ends with what a link to a firm is for"
            for each in ("press_", "button_", "done_", "address", "confirmation")
        },
        "front.step.": "ends with the step the front page explains",
        "incidents.view.": "ends with the view of the duty centre's list",
        "logbook.": "ends with how far an incident has come, or a column of the log as a file",
        "login.method_of.": "ends with a factor; those not offered yet have no text",
        "login.title.": "ends with the portal",
        "property.": "ends with a part of a cadastral number",
        "queue.column.": "ends with a column of the queue",
        "queue.done.": "ends with a bulk action",
        "queue.view.": "ends with the view of the queue",
        "severity.": "ends with how grave an emergency is, 1 to 4",
        "security.done.": "ends with what was just done",
        "trail.kind.": "ends with what a chain of the trail is about",
        "way.": "ends with where a case stands on its way",
        "voice.number.": "ends with a number that is spoken",
        "voice.severity.": "ends with how grave an emergency is, 1 to 4",
        "versions.added": "ends with how a file changed",
        "versions.removed": "ends with how a file changed",
        "refusal.": "ends with a refusal's code; test_refusals.py compares them",
        "refusal_why.": "ends with a refusal's code and its fact `why`",
        "refusal_detail.": "ends with a refusal's code, where there is more to say",
        "sign_ups.column.": "ends with a column of the list as a file",
        "start.": "ends with a figure of the first page",
        "survey.system.": "ends with a family of coordinate systems",
    },
    "services/documents": {
        "access.appeal.": "ends with whether the requester is a party",
        "access.heading.": "ends with the decision about the documents",
        "access.law.": "ends with whether the requester is a party",
        "access.outcome.": "ends with how much the requester gets",
        "completion.review.": "ends with what the utility did with a documentation item",
        "common.": "ends with the reference a letter shows",
        "record.filename.": "ends with the kind of the generated entry",
        "record.title.": "ends with what was written",
        **{
            f"firm_decision.{each}.": "ends with what was decided about the firm"
            for each in ("outcome", "words", "then")
        },
        "decision.outcome.": "ends with the outcome",
        "deficiency.code.": "ends with the item's code",
        "deficiency.major": "ends with the lack's severity",
        "deficiency.minor": "ends with the lack's severity",
        **{
            f"{kind}.{part}": "begins with the letter's kind"
            for kind in get_args(LetterKind)
            for part in ("filename", "title")
        },
    },
    "services/notify": {
        "request.deadline.": "ends with the kind of deadline that a firm asked to have extended",
        "request.limit.": "ends with the kind of deadline that a firm asked to have extended",
        "request.settled.": "ends with the outcome of a firm's request",
        "after_waiving.": "ends with the status of the case",
        "appeal_step.": "ends with the step an appeal has taken",
        "blocks.": "ends with what a freeze blocks",
        "duty_line.": "ends with a line of the roster",
        "factor.": "ends with what was done to a way in",
        "completeness.": "ends with whether all items are answered",
        "hazard.": "ends with a danger that the reporter ticked",
        "in_return.": "ends with the message about a swap of shifts",
        "issue_state.": "ends with how a reported fault of the portal stands",
        "outcome.": "ends with the decision's outcome",
        "party_answer.": "ends with what a firm answered to an invitation",
        "page.water_off.": "ends with how much of the water is off",
        "public_notice.": "ends with a kind of public notice, and a part of it",
        "rejection.": "ends with the inspection's reason",
        "reporter.": "ends with what a reporter is",
        "role.": "ends with a role in a firm or at a utility",
        "severity.": "ends with how grave an emergency is, 1 to 4",
        "standing.": "ends with what happened to somebody's place",
    },
}
"""For each package, its dynamic key prefixes and a description of their suffixes."""
