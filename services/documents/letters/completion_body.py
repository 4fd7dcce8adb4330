"""The body of the completion letter, which tells the customer what was built."""

from __future__ import annotations

from services.chassis.i18n import BoundTexts, last_day, show_date, show_number
from services.chassis.messages.as_built import SurveyDeviation
from services.documents.letters.bodies import (
    Block,
    answer_section,
    heading,
    key_line,
    note,
    paragraph,
    paragraphs,
    table,
)
from services.documents.letters.content import CompletionContent

SERVICES = ("water", "foul", "storm", "combined")
NAMED_MATERIALS = ("copper", "ductile_iron", "grey_iron", "concrete", "steel", "other")
"""The other materials are known by their abbreviations, such as PE."""


def completion(content: CompletionContent, texts: BoundTexts) -> list[Block]:
    """Build a completion letter's body. It attributes the work to the firm's own report, and
    confirms only the utility's review of the documentation.
    """
    summary, language = content.summary, texts.language
    completed_on = show_date(summary.completed_on, language)
    body = [
        key_line(texts("completion.closed", day=show_date(summary.closed_at, language))),
        paragraph(texts("completion.reported", firm=content.firm.name, day=completed_on)),
    ]
    if not summary.closed_by:
        body.append(paragraph(texts("completion.automatic")))
    built = _as_built(content, texts)
    title = texts("completion.applied_heading" if built else "completion.work_heading")
    body += [*built, *answer_section(title, content.answers, texts)]
    for each in content.effects:
        if each.case and each.type_title and (each.state == "applies" or each.effect == "holds"):
            name = f"{each.type_title[language]}, {each.case.number}"
            key = "completion.changed_by" if each.state == "applies" else "completion.not_granted"
            said = texts(key, name=name)
            body += answer_section(said, each.answers, texts) or [paragraph(said)]
    if summary.items:
        rows = [
            (
                each.label.get(language) or each.label["nb"],
                texts(f"completion.review.{each.review}"),
            )
            for each in summary.items
        ]
        body.append(heading(texts("completion.items_heading")))
        body.append(table((texts("completion.item"), texts("completion.result")), rows))
    if summary.inspection_failed:
        body.append(note(texts("completion.inspection_failed")))
    if summary.duties:
        body.append(heading(texts("completion.duties_heading")))
        body.append(paragraph(texts("completion.duties_of", firm=content.firm.name)))
    for duty in summary.duties:
        label = duty.label.get(language) or duty.label["nb"]
        day = show_date(last_day(duty.due_at), language)
        body.append(paragraph(texts("completion.duty", duty=label, day=day)))
    return [*body, note(texts("completion.nature"))]


def _as_built(content: CompletionContent, texts: BoundTexts) -> list[Block]:
    """Return how the work differs from the application, by the survey and by the firm."""
    blocks = []
    if content.deviations:
        columns = texts("completion.item"), texts("completion.deviation.column")
        rows = [(_subject(each, texts), _measured(each, texts)) for each in content.deviations]
        blocks += [paragraph(texts("completion.survey_differs")), table(columns, rows)]
    if content.remark:
        blocks.append(paragraph(texts("completion.remark", firm=content.firm.name)))
        blocks += paragraphs(content.remark)
    return [heading(texts("completion.built_heading")), *blocks] if blocks else []


def _subject(deviation: SurveyDeviation, texts: BoundTexts) -> str:
    aspect, service = texts(f"completion.deviation.{deviation.aspect}"), deviation.service
    is_named = service in SERVICES
    return f"{aspect}, {texts(f'completion.deviation.{service}')}" if is_named else aspect


def _measured(deviation: SurveyDeviation, texts: BoundTexts) -> str:
    def shown(value: int | str) -> str:
        if isinstance(value, int):
            return f"{value} mm"
        return texts(f"completion.deviation.{value}") if value in NAMED_MATERIALS else value.upper()

    sentences = [
        texts(f"completion.deviation.{name}", values=", ".join(map(shown, values)))
        for name, values in (("surveyed", deviation.surveyed), ("permitted", deviation.permitted))
        if values
    ]
    if deviation.distance_m is not None:
        metres = show_number(deviation.distance_m, texts.language, 1)
        sentences.append(texts("completion.deviation.distance", metres=metres))
    return " ".join(sentences) or texts("completion.deviation.unspecified")
