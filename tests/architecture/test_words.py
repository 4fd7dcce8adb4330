"""Norwegian texts use the terms that services/GLOSSARY.md prescribes."""

from __future__ import annotations

from tests.architecture.checks.sources import ROOT, Source, files
from tests.architecture.checks.vocabulary import never, unwanted
from tests.architecture.verdict import none_of

HEADING = "Terms in Norwegian texts"
TEXTS = (
    "gateway",
    "services/notify/delivery/messages/texts",
    "services/notify/delivery/messages",
    "services/documents/letters/texts",
    "services/cases/catalogue",
    "deploy/local/demo",
)
TO_THE_FIRM = ("services/documents/letters/texts", "services/cases/catalogue")
"""Forms and letters address the firm in the plural (`dere`)."""
TO_A_PERSON = "/access.yaml"
"""The answer to an access request goes to a person."""


def test_norwegian_texts_use_no_banned_synonyms() -> None:
    words = never((ROOT / "services/GLOSSARY.md").read_text("utf-8"), HEADING)
    assert "ballen" in words
    none_of(unwanted([each for home in TEXTS for each in files(home, ".yaml", ".md")], words))


def test_forms_and_letters_address_the_firm_in_the_plural() -> None:
    sources = [each for home in TO_THE_FIRM for each in files(home, ".yaml")]
    sources = [each for each in sources if not each.path.endswith(TO_A_PERSON)]
    none_of(unwanted(sources, ["du", "deg", "din", "ditt", "dine"]))


def test_banned_word_is_detected() -> None:
    own = Source("a/nb/b.yaml", "a: Se /finn-firma\nb: Firmaet ditt")
    mixed = Source("c.yaml", "- {nb: Ballen er hos oss, en: firmaet}")
    assert unwanted([own, mixed], ["firma", "firmaet", "ballen"]) == [
        "a/nb/b.yaml: «Firmaet» in «Firmaet ditt»",
        "c.yaml: «Ballen» in «Ballen er hos oss»",
    ]
