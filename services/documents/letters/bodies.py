"""The body of each kind of letter, between the references and the closing.

A body is a list of blocks, styled by the Typst files in `layouts/`. All text is passed to Typst as
JSON and is never interpreted as markup.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Any

from services.cases.contract.types.enums import Texts
from services.chassis.i18n import (
    BoundTexts,
    last_day,
    show_date,
    show_datetime,
    show_deadline,
    show_number,
)
from services.documents.letters.approval_texts import BEFORE_MEANINGS, before_answer, next_steps
from services.documents.letters.content import (
    AcceptanceContent,
    AdvanceNoticeContent,
    AppealContent,
    ClosingContent,
    DecisionContent,
    DeficiencyContent,
    FirmDecisionContent,
    InterimContent,
    MissingPoint,
    ReceiptContent,
    RepairOrderContent,
    StatementContent,
)

Block = dict[str, Any]
_BLANK_LINES = re.compile(r"\n\s*\n")
APPEAL_WEEKS_BY_LAW = 3
"""The statutory appeal period, unless the case type sets another (forvaltningsloven § 29)."""


def receipt(content: ReceiptContent, texts: BoundTexts) -> list[Block]:
    """Build a receipt's body: time received, case number, next steps and a submission summary."""
    show = show_date if content.addressee else show_datetime  # staff register only the day
    received = show(content.received_at or content.dated, texts.language)
    body = [paragraph(texts("receipt.received", received=received, number=content.number))]
    if content.promised_until:
        day = show_date(content.promised_until, texts.language)
        body.append(paragraph(texts("receipt.expected", day=day)))
    zone = content.contact and content.contact.name
    meanwhile = " ".join(before_answer(content.approval or BEFORE_MEANINGS, texts))
    body += [
        *([note(meanwhile)] if meanwhile and not content.is_appeal else []),
        heading(texts("receipt.next_heading")),
        paragraph(texts("receipt.next_zone", zone=zone) if zone else texts("receipt.next")),
    ]
    if content.summary:
        rows = [
            (label[texts.language], content.translations.get(at, {}).get(texts.language, value))
            for at, (label, value) in enumerate(content.summary)
        ]
        body.append(heading(texts("receipt.summary_heading")))
        body.append(answer_list(rows, texts))
    return body


def deficiency(content: DeficiencyContent, texts: BoundTexts) -> list[Block]:
    """Build a deficiency letter's body: the deadline, the missing items and how to reply."""
    deadline = show_deadline(content.due_at, texts.language)
    return [
        *_extension_note(content, texts),
        paragraph(texts("deficiency.intro", count=len(content.items))),
        key_line(texts("deficiency.due", deadline=deadline)),
        heading(texts("deficiency.items_heading")),
        table(
            (texts("deficiency.number"), texts("deficiency.what")),
            [(str(item.number), _missing(item, texts)) for item in content.items],
            narrow=True,
        ),
        *_section(texts("deficiency.enclosures_heading"), "\n".join(content.enclosures)),
        heading(texts("deficiency.how_heading")),
        paragraph(texts("deficiency.how")),
        paragraph(texts(f"deficiency.{content.severity}")),
        note(texts("deficiency.silence")),
    ]


def _extension_note(content: DeficiencyContent, texts: BoundTexts) -> list[Block]:
    if content.added_items is None:
        return []
    if not content.added_items:
        return [note(texts("deficiency.added_files"))]
    numbers = ", ".join(str(number) for number in content.added_items)
    return [note(texts("deficiency.added_items", numbers=numbers))]


def _section(title: str, text: str) -> list[Block]:
    """Return a heading with its paragraphs, or nothing if the text is empty."""
    return [heading(title), *paragraphs(text)] if text else []


def _missing(item: MissingPoint, texts: BoundTexts) -> str:
    kind = "" if item.code == "other" else f"{texts(f'deficiency.code.{item.code}')}: "
    lines = [f"{kind}{item.text}"]
    if item.about:
        what, number = item.about[texts.language], item.file_number
        named = texts("deficiency.file", name=what, number=number) if number else what
        lines.append(texts("deficiency.about", what=named))
    if item.marked_page:
        lines.append(texts("deficiency.marked", page=item.marked_page))
    return "\n".join(lines)


def interim(content: InterimContent, texts: BoundTexts) -> list[Block]:
    """Build an interim answer's body: the delay and the expected date (forvaltningsloven § 11
    a).
    """
    expected = content.promised_until
    when = (
        texts("interim.expected", day=show_date(expected, texts.language))
        if expected
        else texts("interim.open")
    )
    received = show_date(content.received_at, texts.language)
    return [
        paragraph(
            texts("interim.appeal" if content.is_appeal else "interim.why", received=received)
        ),
        key_line(when),
        paragraph(texts("interim.nothing")),
    ]


def decision(content: DecisionContent, texts: BoundTexts) -> list[Block]:
    """Build a decision letter's body: outcome, conditions, reasons and how to appeal.

    Forvaltningsloven § 27 requires it to state the right to appeal, the deadline, the appeal body,
    the procedure and the right to see the documents.
    """
    body = [key_line(texts(f"decision.outcome.{content.outcome}"))]
    if content.corrected and content.decided_at:
        day = show_date(content.decided_at, texts.language)
        body.append(note(texts("decision.corrected", day=day, what=content.corrected)))
    if content.earlier_decided_at:
        day = show_date(content.earlier_decided_at, texts.language)
        body.append(note(texts("decision.replaces", day=day)))
    if content.client and not content.addressee:  # it binds the client, although the firm applied
        names = {"client": content.client.name, "firm": content.firm.name}
        body.append(paragraph(texts("decision.client", **names)))
    if content.permit:
        body += answer_section(texts("decision.work_heading"), content.permit.answers, texts)
        body += answer_section(texts("decision.drawings_heading"), content.permit.drawings, texts)
    if content.conditions:
        body.append(heading(texts("decision.conditions_heading")))
        body.append(numbered(content.conditions))
        body.append(paragraph(texts("decision.conditions_note")))
    return [
        *body,
        *_section(texts("decision.next_heading"), "\n\n".join(_next_steps(content, texts))),
        heading(texts("decision.reasons_heading")),
        *paragraphs(content.text),
        *_section(texts("decision.legal_basis_heading"), content.legal_basis),
        framed(texts("decision.appeal_heading"), _appeal(content, texts)),
    ]


def answer_section(
    title: str, answers: list[tuple[Texts, Texts]], texts: BoundTexts
) -> list[Block]:
    rows = [[cell[texts.language] for cell in row] for row in answers]
    return [heading(title), answer_list(rows, texts)] if rows else []


def _next_steps(content: DecisionContent, texts: BoundTexts) -> Iterator[str]:
    if content.permit:
        yield from next_steps(content.permit, texts)
    if content.fee:
        amount = show_number(content.fee.total_ore / 100, texts.language, 2)
        yield texts("decision.fee", amount=amount)


def advance_notice(content: AdvanceNoticeContent, texts: BoundTexts) -> list[Block]:
    """Build an advance notice's body: what the case is about, and the deadline for comments."""
    return [
        paragraph(texts("advance_notice.intro")),
        *paragraphs(content.text),
        key_line(texts("advance_notice.due", day=show_date(content.due_on, texts.language))),
        paragraph(texts("advance_notice.how", number=content.number)),
        note(texts("advance_notice.nature")),
    ]


def repair_order(content: RepairOrderContent, texts: BoundTexts) -> list[Block]:
    """Build a repair order's body, with the same information on appeals as a decision."""
    return [
        key_line(texts("repair_order.due", day=show_date(content.due_on, texts.language))),
        *paragraphs(content.text),
        paragraph(texts("repair_order.how", number=content.number)),
        *_section(texts("decision.legal_basis_heading"), content.legal_basis),
        framed(texts("decision.appeal_heading"), _appeal(content, texts)),
    ]


def _appeal(content: DecisionContent | RepairOrderContent, texts: BoundTexts) -> list[str]:
    limit = texts("decision.appeal_limit", weeks=content.appeal_weeks or APPEAL_WEEKS_BY_LAW)
    if content.addressee and not content.appeal_anew:
        limit = f"{limit} {texts('decision.appeal_stands', deadline='')}"
    elif content.appeal_until and not content.addressee:  # a person's depends on the post
        deadline = show_deadline(content.appeal_until, texts.language)
        until = texts("decision.appeal_until", deadline=deadline)
        original_deadline = texts("decision.appeal_stands", deadline=deadline)
        limit = f"{limit} {until}" if content.appeal_anew else original_deadline
    body = content.appeal_body[texts.language] if content.appeal_body else None
    who = texts("decision.appeal_to", body=body) if body else texts("decision.appeal_who")
    how = f"{texts('decision.appeal_how')} {texts('decision.appeal_sent')}"
    return [limit, how, who, texts("decision.appeal_rights")]


def appeal(content: AppealContent, texts: BoundTexts) -> list[Block]:
    """Build the body of the letter to the appeal body: cover text, assessment and the appeal."""
    body = [
        *paragraphs(content.letter),
        heading(texts("appeal.view_heading")),
        *paragraphs(content.view),
    ]
    if content.text and content.received_at:
        received = show_date(content.received_at, texts.language)
        body += [
            heading(texts("appeal.text_heading")),
            note(
                texts("appeal.received", firm=content.appellant or content.firm.name, day=received)
            ),
            *paragraphs(content.text),
        ]
    if content.decided_at:
        decided = show_date(content.decided_at, texts.language)
        return [*body, note(texts("appeal.enclosed", day=decided))]
    return body


def acceptance(content: AcceptanceContent, texts: BoundTexts) -> list[Block]:
    """Build the body of the letter that accepts a notice, naming the rule if it was automatic."""
    body = [key_line(texts("acceptance.outcome"))]
    if rule := content.rule:
        body += [
            heading(texts("acceptance.automatic_heading")),
            paragraph(texts("acceptance.automatic", rule=rule.name, version=rule.version)),
            paragraph(texts("acceptance.review")),
        ]
    if remark := paragraphs(content.remark):
        body += [heading(texts("acceptance.remark_heading")), *remark]
    permit = content.permit
    body += answer_section(
        texts("acceptance.work_heading"), permit.answers if permit else [], texts
    )
    body += answer_section(
        texts("decision.drawings_heading"), permit.drawings if permit else [], texts
    )
    body.append(heading(texts("acceptance.next_heading")))
    if content.completed_on is None:
        has_start = ((permit and permit.approval) or BEFORE_MEANINGS).has_start
        lead = texts("acceptance.next" if has_start else "acceptance.after_work")
        return [*body, *map(paragraph, [lead, *(next_steps(permit, texts) if permit else ())])]
    body.append(
        paragraph(texts("acceptance.done", day=show_date(content.completed_on, texts.language)))
    )
    for duty in content.duties:
        label = duty.label.get(texts.language) or duty.label["nb"]
        day = show_date(last_day(duty.due_at), texts.language)
        body.append(paragraph(texts("acceptance.duty", duty=label, day=day)))
    return body


def statement(content: StatementContent, texts: BoundTexts) -> list[Block]:
    """Build a preliminary statement's body: the answer, its assumptions and a non-binding
    notice.
    """
    body = [
        paragraph(texts("statement.intro")),
        *answer_section(texts("statement.work_heading"), content.answers, texts),
        heading(texts("statement.text_heading")),
        *paragraphs(content.text),
    ]
    if content.conditions:
        body.append(heading(texts("statement.conditions_heading")))
        body.append(numbered(content.conditions))
        body.append(paragraph(texts("statement.conditions_note")))
    return [*body, note(texts("statement.nature"))]


def closing(content: ClosingContent, texts: BoundTexts) -> list[Block]:
    """Build a closing letter's body: the unanswered request, the reason and how to reapply."""
    requested = show_date(content.asked_at, texts.language)
    due = show_deadline(content.due_at, texts.language)
    return [
        key_line(texts("closing.outcome")),
        paragraph(texts("closing.asked", asked=requested, due=due)),
        heading(texts("closing.reason_heading")),
        *paragraphs(content.reason),
        heading(texts("closing.next_heading")),
        paragraph(texts("closing.next")),
        note(texts("closing.nature")),
    ]


def firm_decision(content: FirmDecisionContent, texts: BoundTexts) -> list[Block]:
    """Build the body of a decision about a firm: outcome, the registrar's text and next steps."""
    body = [key_line(texts(f"firm_decision.outcome.{content.decision}", firm=content.firm.name))]
    if words := paragraphs(content.words):
        body += [heading(texts(f"firm_decision.words.{content.decision}")), *words]
    is_adverse = content.decision in ("rejected", "suspended")
    appeal = framed(texts("decision.appeal_heading"), [texts("firm_decision.appeal")])
    return [
        *body,
        *([appeal] if is_adverse else []),
        heading(texts("firm_decision.next")),
        paragraph(texts(f"firm_decision.then.{content.decision}")),
        paragraph(texts("firm_decision.questions")),
    ]


def paragraph(text: str) -> Block:
    """Return a paragraph block that preserves line breaks."""
    return {"kind": "paragraph", "lines": text.strip().splitlines()}


def paragraphs(text: str) -> list[Block]:
    """Split user-written text into paragraph blocks at blank lines."""
    return [paragraph(part) for part in _BLANK_LINES.split(text.replace("\r", "")) if part.strip()]


def heading(text: str) -> Block:
    """Return a section heading block."""
    return {"kind": "heading", "text": text}


def key_line(text: str) -> Block:
    """Return a highlighted block for a letter's key fact, such as a deadline or an outcome."""
    return {"kind": "key_line", "text": text}


def note(text: str) -> Block:
    """Return a boxed note block."""
    return {"kind": "note", "text": text}


def table(columns: Iterable[str], rows: Iterable[Iterable[str]], *, narrow: bool = False) -> Block:
    """Return a two-column table block. `narrow` shrinks the first column to fit its content."""
    return {
        "kind": "table",
        "columns": list(columns),
        "rows": [list(row) for row in rows],
        "narrow": narrow,
    }


def answer_list(rows: Iterable[Iterable[str]], texts: BoundTexts) -> Block:
    """Return a table of a form's questions and answers, which a PDF shows as a term list."""
    return table((texts("receipt.field"), texts("receipt.value")), rows) | {"terms": True}


def numbered(points: Iterable[str]) -> Block:
    """Return a numbered list block."""
    return {"kind": "numbered", "points": [point.strip().splitlines() for point in points]}


def framed(title: str, texts: Iterable[str]) -> Block:
    """Return a framed block with a heading and paragraphs that stay on one page."""
    return {"kind": "framed", "title": title, "texts": list(texts)}
