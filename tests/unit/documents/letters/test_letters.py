"""Content and accessibility of letters in each language."""

from __future__ import annotations

import hashlib
import io
import json
import re
from datetime import UTC, datetime
from typing import Any

import pytest
from pypdf import PdfReader

from services.chassis.i18n import LANGUAGES, Language
from services.documents.contract.types import LetterKind
from services.documents.letters.content import CONTENTS
from services.documents.letters.letter import Letter, catalogue, compose
from services.documents.letters.typesetting import LAYOUTS, typeset
from tests.unit.documents.letter_facts import LETTERS, SENDER

EVERY_LETTER = [(kind, language) for kind in LETTERS for language in LANGUAGES]
OUTCOMES = ("approved", "approved_with_conditions", "refused", "dismissed")


def write(kind: LetterKind, language: Language, facts: dict[str, Any], sender: str) -> Letter:
    return compose(CONTENTS[kind].model_validate(facts), language, sender)


def written(kind: LetterKind, language: Language = "nb", **changed: Any) -> Letter:
    return write(kind, language, {**LETTERS[kind], **changed}, SENDER)


def text_of(letter: Letter) -> str:
    """Extract the letter's text, with line breaks as spaces."""
    pages = PdfReader(io.BytesIO(letter.pdf)).pages
    return " ".join(" ".join(page.extract_text() for page in pages).split())


@pytest.mark.parametrize(
    ("language", "heading"), [("nb", "Hjemmel"), ("nn", "Heimel"), ("en", "Legal basis")]
)
def test_a_decision_prints_its_legal_basis(language: Language, heading: str) -> None:
    letter = written("decision", language, legal_basis="VA-normen § 5.4")
    assert f"{heading} VA-normen § 5.4" in text_of(letter)
    assert heading not in text_of(written("decision", language))


def test_an_extended_deficiency_letter_names_new_items_and_enclosures() -> None:
    text = text_of(written("deficiency", added_items=[2, 3], enclosures=["eksempel.pdf"]))
    assert "utvidet mangelbrevet med punkt 2, 3" in text
    assert "Vedlegg eksempel.pdf" in text


def test_translations_are_consistent() -> None:
    assert catalogue().problems() == []


@pytest.mark.parametrize(("kind", "language"), EVERY_LETTER)
def test_every_letter_names_sender_recipient_and_case(kind: LetterKind, language: Language) -> None:
    text = text_of(written(kind, language))

    for output in (
        SENDER,
        "Fjell & Fjord Rør AS",
        "310 529 915",
        "Kari Nordmann",
        "VA-2023-000123",
        "Eksempelveien 14, gnr. 164 bnr. 123",
        "Ny stikkledning",
        LETTERS[kind]["type_title"][language],
        "2023",
        "Siri Saksbehandler",
        "sone.sor@vann.example",
        "55 56 78 15",
    ):
        assert output in text


@pytest.mark.parametrize(("kind", "language"), EVERY_LETTER)
def test_every_letter_is_accessible_and_archivable(kind: LetterKind, language: Language) -> None:
    letter = written(kind, language)
    reader = PdfReader(io.BytesIO(letter.pdf))
    root: Any = reader.trailer["/Root"]

    assert root["/MarkInfo"]["/Marked"].value is True
    assert str(root["/Lang"]).startswith(language)
    output = root["/Metadata"].get_data().decode()
    assert {"pdfuaid:part", "pdfaid:part"} <= set(re.findall(r"pdfu?aid:part", output))
    assert "/OutputIntents" in root
    assert reader.metadata is not None
    assert reader.metadata.title == letter.title


def test_referenced_file_is_named_with_its_number() -> None:
    name = dict.fromkeys(LANGUAGES, "plan.pdf")
    point = {"number": 1, "code": "other", "text": "Uleselig", "about": name, "file_number": 7}
    assert "Gjelder: plan.pdf (dokument 7 i saken)" in text_of(written("deficiency", items=[point]))


def test_pdf_creation_date_is_the_letters_date() -> None:
    reader = PdfReader(io.BytesIO(written("decision").pdf))

    assert reader.metadata is not None
    assert reader.metadata.creation_date is not None
    assert reader.metadata.creation_date.date().isoformat() == "2023-03-13"


@pytest.mark.parametrize("kind", LETTERS)
def test_rendering_is_deterministic(kind: LetterKind) -> None:
    stored = json.dumps(written(kind).sheet, sort_keys=True)
    assert written(kind).pdf == typeset(json.loads(stored))


def test_released_layouts_are_unchanged() -> None:
    """Queued letters may still use a released layout.

    To change a layout, copy it to the next number and update `LAYOUT`.
    """
    digests = {
        file.stem: hashlib.sha256(file.read_bytes()).hexdigest()[:16]
        for file in [*LAYOUTS.glob("[0-9]*.typ"), LAYOUTS / "wrapping.typ"]
    }
    assert digests == {
        "1": "75ead1714a2432f3",
        "2": "788b44b2a37cbdc9",
        "3": "bfab6e15ca0bc22b",
        "4": "70f1628b0a32826d",
        "5": "775cc33ecab1be39",
        "wrapping": "3ce87782cc3359be",
    }


def test_the_receipt() -> None:
    letter = written("receipt")
    text = text_of(letter)

    assert letter.filename == "Kvittering VA-2023-000123.pdf"
    assert "Vi mottok saken 13. mars 2023 kl. 10:30" in text
    assert "svare innen 3. april 2023" in text
    assert "ikke en tillatelse" in text
    assert "Sone sør, som har ansvar for området" in text
    assert "Dimensjon 32 mm PE" in text


def test_receipt_translates_the_answers() -> None:
    fields = {"nb": "1. desember 2026", "nn": "1. desember 2026", "en": "1 December 2026"}
    start = [{"nb": "Oppstart", "nn": "Oppstart", "en": "Start"}, fields["nb"]]
    facts = {"summary": [*LETTERS["receipt"]["summary"], start], "translations": {1: fields}}

    assert "Start 1 December 2026" in text_of(written("receipt", "en", **facts))
    assert "Oppstart 1. desember 2026" in text_of(written("receipt", "nn", **facts))
    assert "Dimension 32 mm PE" in text_of(written("receipt", "en", **facts))


def test_a_receipt_without_zone_and_expected_day_leaves_them_out() -> None:
    text = text_of(written("receipt", contact=None, expected_by=None, summary=[]))

    assert "Saken går til en saksbehandler" in text
    assert "regner med" not in text
    assert "Dette sendte dere inn" not in text
    assert "Spørsmål om saken" not in text


def test_the_deficiency_letter() -> None:
    letter = written("deficiency")
    text = text_of(letter)

    assert letter.filename == "Mangelbrev VA-2023-000123.pdf"
    assert "Svarfrist: til og med 3. april 2023" in text
    assert "svar på punktene nedenfor" in text
    assert "1 Dokument som mangler: Situasjonsplan i 1:500" in text
    assert "2 Avstand til fjernvarme" in text
    assert "løper videre når vi har fått svar" in text


def test_letter_mentions_the_marked_page() -> None:
    plan = {"nb": "plan.pdf", "nn": "plan.pdf", "en": "plan.pdf"}
    item = {"number": 1, "code": "clarify", "text": "Hvor dypt?", "about": plan, "marked_page": 2}

    text = text_of(written("deficiency", items=[item]))
    assert "Gjelder: plan.pdf" in text
    assert "merket på side 2 av dokumentet" in text


def test_a_second_deficiency_letter_has_a_name_of_its_own() -> None:
    letter = written(
        "deficiency", letter=2, severity="major", items=LETTERS["deficiency"]["items"][:1]
    )

    assert letter.filename == "Mangelbrev 2 VA-2023-000123.pdf"
    assert "svar på punktet nedenfor" in text_of(letter)
    assert "først begynner å løpe når vi har fått alt" in text_of(letter)


@pytest.mark.parametrize("outcome", OUTCOMES)
@pytest.mark.parametrize("language", LANGUAGES)
def test_every_outcome_explains_how_to_appeal(outcome: str, language: Language) -> None:
    """Forvaltningsloven § 27: the right to appeal, deadline, appeal body and procedure."""
    letter = written("decision", language, outcome=outcome)
    text = text_of(letter)

    assert catalogue().text(f"decision.title.{outcome}", language) == letter.title
    for reference in ("29", "32", "18", "19", "42"):
        assert reference in text
    assert catalogue().text("decision.appeal_limit", language, weeks=3) in text
    for output in ("how", "who", "rights"):
        assert catalogue().text(f"decision.appeal_{output}", language) in text


def test_the_decision() -> None:
    letter = written("decision")
    text = text_of(letter)

    assert letter.filename == "Vedtak VA-2023-000123.pdf"
    assert "godkjenner den på vilkårene nedenfor" in text
    assert "1. Trykkprøving før grøften fylles. 2. Innmåling som SOSI." in text
    assert "Kravene er oppfylt. Kapasiteten er god." in text
    assert "til og med 3. april 2023" in text
    assert "Med vennlig hilsen Arne Godkjenner" in text


def test_a_decision_without_conditions_or_date_of_appeal_leaves_them_out() -> None:
    text = text_of(written("decision", outcome="approved", conditions=[], appeal_until=None))

    assert "Vilkår" not in text
    assert "regnet fra datoen" not in text
    assert "3 uker" in text


def test_longer_appeal_period_is_stated() -> None:
    assert "Klagefristen er 6 uker" in text_of(written("decision", appeal_weeks=6))


def test_statement_says_that_it_is_not_a_decision() -> None:
    letter = written("statement")

    assert letter.filename == "Forhåndsuttalelse VA-2023-000123.pdf"
    assert "ikke et vedtak, kan ikke påklages" in text_of(letter)
    assert "§ 29" not in text_of(letter)
    assert "Overvann fordrøyes på egen grunn." in text_of(letter)


def test_acceptance_is_signed_by_a_person_or_names_the_rule() -> None:
    manual = text_of(written("acceptance"))
    rule = {"rule_id": "r", "version": 3, "name": "Målerbytte"}
    automatic = text_of(written("acceptance", rule=rule))

    assert "Husk plomben." in manual
    assert "Arne Godkjenner" in manual
    assert "automatisk" not in manual
    assert "behandlet automatisk" in automatic
    assert "«Målerbytte», utgave 3" in automatic
    assert "Arne Godkjenner" not in automatic


def test_the_interim_answer() -> None:
    letter = written("interim")

    assert letter.filename == "Foreløpig svar VA-2023-000123.pdf"
    assert "13. februar 2023" in text_of(letter)
    assert "§ 11 a" in text_of(letter)
    assert "svar senest 3. april 2023" in text_of(letter)
    assert "så snart vi kan" in text_of(written("interim", expected_by=None))
    passed = datetime(2023, 1, 2, tzinfo=UTC)
    assert "så snart vi kan" in text_of(written("interim", expected_by=passed))


def test_the_closing_letter_says_that_a_new_application_is_needed() -> None:
    letter = written("closing")
    text = text_of(letter)

    assert letter.filename == "Avslutning VA-2023-000123.pdf"
    assert "13. januar 2023, med svarfrist til og med 3. februar 2023" in text
    assert "Kartet kom ikke. Vi har minnet om det." in text
    assert "ny søknad" in text


def test_the_decision_names_the_appeal_body() -> None:
    body = {"nb": "Statsforvalteren", "nn": "Statsforvaltaren", "en": "The county governor"}

    assert "Klageinstans: Statsforvalteren." in text_of(written("decision", appeal_body=body))


def test_decision_names_the_client_and_its_org_number() -> None:
    """The firm's client is the legal party, but the letter goes to the firm that applied."""
    client = {"kind": "business", "name": "Fisk og Frityr AS", "orgnr": "312124718"}
    for language, words in (
        ("nb", "Fjell & Fjord Rør AS følger opp saken på vegne av Fisk og Frityr AS."),
        ("nn", "Fjell & Fjord Rør AS følgjer opp saka på vegner av Fisk og Frityr AS."),
        ("en", "Fjell & Fjord Rør AS handles the case on behalf of Fisk og Frityr AS."),
    ):
        text = text_of(written("decision", language, client=client))  # type: ignore[arg-type]  # one of three
        assert words in text
        assert "Fisk og Frityr AS, Org.nr. 312 124 718" in text or language == "en"
    person = {"kind": "person", "name": "Ola Huseier"}
    assert "Gjelder for Ola Huseier" in text_of(written("receipt", client=person))
    assert "Gjelder for" not in text_of(written("statement"))


HOSTILE = (
    '#set text(red) #import "/etc/passwd": * *fet* _kursiv_ $x^2$ @ref <merke> // bort '
    '`kode` \\ "]#panic("x")[" {nb} = Tittel ~ -- #sys.inputs'
)


@pytest.mark.parametrize("kind", LETTERS)
def test_user_text_is_printed_and_never_executed(kind: LetterKind) -> None:
    own: dict[LetterKind, dict[str, Any]] = {
        "receipt": {"summary": [[{"nb": HOSTILE, "nn": HOSTILE, "en": HOSTILE}, HOSTILE]]},
        "deficiency": {"items": [{"number": 1, "code": "clarify", "text": HOSTILE}]},
        "decision": {"text": HOSTILE, "conditions": [HOSTILE], "signed_by": HOSTILE},
        "appeal": {"letter": HOSTILE, "view": HOSTILE, "text": HOSTILE},
        "statement": {"text": HOSTILE, "conditions": [HOSTILE], "signed_by": HOSTILE},
        "acceptance": {"rule": {"rule_id": "r", "version": 1, "name": HOSTILE}},
        "interim": {"attention": HOSTILE},
        "closing": {"reason": HOSTILE},
    }
    firm = {"firm_id": "f", "name": HOSTILE, "orgnr": HOSTILE}
    letter = write(
        kind,
        "nb",
        {**LETTERS[kind], **own[kind], "firm": firm, "title": HOSTILE, "place": HOSTILE},
        HOSTILE,
    )

    assert text_of(letter).replace(" ", "").count(HOSTILE.replace(" ", "")) >= 4


@pytest.mark.parametrize(
    ("wrote", "shown"),
    [
        ("Grøft \U0001fa8f nå", "Grøft □ nå"),
        ("\U00030000 og ŋ og Ж og ≥", "□ og ŋ og Ж og ≥"),
        ("\u202esnudd\x00 \ttekst", "snudd tekst"),
        ("čáhci, 1/2 ½ m³ Ø110", "čáhci, 1/2 ½ m³ Ø110"),
        ("\U0001fa8f\u200d\U0001fa8f", "□□"),
        ("to\vtre", "to tre"),
    ],
)
def test_no_character_breaks_rendering(wrote: str, shown: str) -> None:
    assert shown in text_of(written("decision", text=wrote))


def test_line_breaks_are_preserved() -> None:
    letter = written("decision", text="Første linje\nandre linje\r\n\r\nNytt avsnitt")
    lines = PdfReader(io.BytesIO(letter.pdf)).pages[0].extract_text().splitlines()

    assert {"Første linje", "andre linje", "Nytt avsnitt"} <= {line.strip() for line in lines}


def test_a_long_decision_numbers_its_pages() -> None:
    pages = PdfReader(io.BytesIO(written("decision", text="Ord på rad. " * 1600).pdf)).pages

    assert len(pages) > 2
    for number, page in enumerate(pages, start=1):
        assert f"Side {number} av {len(pages)}" in " ".join(page.extract_text().split())


DECISIONS = ("approved", "rejected", "suspended", "lifted")


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("decision", DECISIONS)
def test_a_decision_about_a_firm_names_it_and_no_case(decision: str, language: Language) -> None:
    common = {name: LETTERS["decision"][name] for name in ("dated", "firm")}
    about_no_case = {"number": "", "type_title": {}, "title": "", "place": ""}
    facts = {**common, **about_no_case, "decision": decision, "words": "Først.\n\nSå."}
    letter = write("firm_decision", language, facts, SENDER)
    text = text_of(letter)
    for output in ("Fjell & Fjord Rør AS", "310 529 915", SENDER, "Først.", "Så.", letter.title):
        assert output in text
    assert letter.title == catalogue().bound(language)(f"firm_decision.title.{decision}")
    assert letter.filename.endswith(".pdf")
    assert " .pdf" not in letter.filename
    silent = text_of(write("firm_decision", language, {**facts, "words": ""}, SENDER))
    assert catalogue().bound(language)(f"firm_decision.words.{decision}") not in silent
