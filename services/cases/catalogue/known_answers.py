"""Answers that a new draft need not ask for: about the firm, its people, and choices of one."""

from __future__ import annotations

from collections.abc import Sequence

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.copying import fitting_answers
from services.cases.catalogue.form_check import Values
from services.cases.catalogue.prefill import prefill
from services.cases.contract.types.applicant import Applicant, Certificate
from services.chassis.messages import Actor


def only_options(case_type: CaseType) -> Values:
    """Answer each required choice that has a single option, unless it is a promise."""
    return {
        name: field.choices[0].value if field.type == "choice" else [field.choices[0].value]
        for name, field in case_type.fields.items()
        if field.required and len(field.choices) == 1 and name not in prefill().promises
    }


def defaults(case_type: CaseType) -> Values:
    """Return the answers that apply unless the user changes them."""
    answers = prefill().defaults
    given = dict(fitting_answers(list(answers), answers, case_type))
    return only_options(case_type) | {x: given[x] for x in given if case_type.fields[x].required}


def about_firm(case_type: CaseType, actor: Actor, earlier: Sequence[Values]) -> Values:
    """Name the actor's firm. Its rows among the responsible firms repeat the latest `earlier`."""
    firm, rows_field = {"name": actor.firm_name, "orgnr": actor.firm_orgnr}, prefill().firm_rows
    answers: Values = {}
    if "rorlegger" in actor.professions:
        answers = {name: firm[part] for name, part in prefill().firm.items()}
    # An unfinished row would block a form in which the group is optional.
    if (field := case_type.field(rows_field)) and field.required:
        own = (
            [row for row in form.get(rows_field, []) if row.get("orgnr") == actor.firm_orgnr]
            for form in earlier
        )
        rows: list[Values] = next(filter(None, own), [{}])
        answers[rows_field] = [row | firm for row in rows]
    return dict(fitting_answers(list(answers), answers, case_type))


def about_person(
    case_type: CaseType, actor: Actor, applicant: Applicant, earlier: Sequence[Values]
) -> Values:
    """Name the responsible person, with a mobile number and certificates that are their own.

    `earlier` are the user's forms by role, newest first. Of an earlier answer and a registered
    certificate, the one issued later applies.
    """
    fields = prefill().person
    name = next((form[fields.name] for form in earlier if form.get(fields.name)), None)
    name = name or _first_responsible(case_type, actor, applicant)
    if not name:
        return {}
    own = [form for form in earlier if _same_person(form.get(fields.name, ""), name)]
    held = [each for each in applicant.certificates if _same_person(each.holder, name)]
    mobile = applicant.mobile if _same_person(name, actor.name) else None
    types = {each.type for each in held}
    proved = [each.answer for each in prefill().proofs if each.certificates <= types]
    sources = [
        {fields.name: name, fields.mobile: mobile},
        _latest_certificate(own, held),
        *({key: form.get(key) for key in (fields.mobile, fields.qualification)} for form in own),
        *({fields.qualification: answer} for answer in proved),
    ]
    answers: Values = {}
    for source in sources:
        answers = dict(fitting_answers(fields.names, source, case_type)) | answers
    return answers


def _first_responsible(case_type: CaseType, actor: Actor, applicant: Applicant) -> str:
    """Return the user or, if the form asks for a certificate that one person holds, the holder."""
    fields = prefill().person
    holders = [
        each.holder for each in applicant.certificates if each.type == fields.certificate_type
    ]
    is_one = bool(holders) and all(_same_person(each, holders[0]) for each in holders)
    if is_one and case_type.field(fields.certificate_number):
        return holders[0]
    return "" if actor.professions and actor.professions <= prefill().planners else actor.name


def _latest_certificate(forms: Sequence[Values], held: Sequence[Certificate]) -> Values:
    """Return the number and date together, so that they are never of different certificates."""
    fields = prefill().person
    number, issued = fields.certificate_number, fields.certificate_date
    answered = [
        {number: form[number], issued: form.get(issued)} for form in forms if number in form
    ]
    registered = [
        {number: each.number, issued: each.issued_on.isoformat()}
        for each in held
        if each.type == fields.certificate_type
    ]
    return max([*answered[:1], *registered], key=lambda each: each[issued] or "", default={})


def _same_person(one: str, other: str) -> bool:
    return one.casefold().split() == other.casefold().split()
