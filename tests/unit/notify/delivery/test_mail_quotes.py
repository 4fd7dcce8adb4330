"""Only the portal's own quoted mail is removed from a reply."""

from __future__ import annotations

import pytest

from tests.support.mails import text_part
from tests.unit.notify.delivery.test_mail_text import read

OWN = "Vi kommer på torsdag.\n\nHilsen Nora"
OUTLOOK = (
    "________________________________\nFra: Eksempel VA <portal@vann.example>\n"
    "Sendt: torsdag 24. desember 2026 08:00\nTil: Nora\nEmne: Sak 12\n"
)
SENT = (
    "Sak 12\nHei!\n\nHvilken dimensjon har ledningen, 32 eller 40 mm?\nSvar ja eller nei.\n\n"
    "Se saken:\nhttps://vann.example/saker/12\n"
)


@pytest.mark.parametrize(
    "quoted",
    [
        "tor. 24. des. 2026 kl. 08:00 skrev Eksempel VA <portal@vann.example>:\n> Hei!",
        "On Thu, 24 Dec 2026 at 08:00, Eksempel VA\n<portal@vann.example> wrote:\n> Hello",
        "> 24. des. 2026 kl. 08:00 skrev VA <portal@vann.example>:\n>\n> 1. Vis kummen.",
        "Fra: Eksempel VA\nSendt: torsdag 24. desember 2026 08:00\nTil: Nora\n\nHei!",
        "-------- Opprinnelig melding --------\nFra: VA\nDato: 24.12.2026\n\nHei!",
        "-------- Opprinnelig melding --------\n\nFra: VA\nDato: 24.12.2026\n\nHei!",
        f"{OUTLOOK}\nHei!",
        "> Hei!\n> Dere må svare.",
    ],
)
def test_the_quoted_mail_is_removed(quoted: str) -> None:
    assert read(text_part(f"{OWN}\n\n{quoted}\n")).text == OWN


@pytest.mark.parametrize(
    "written",
    [
        "Vi må stenge slik:\nFra: kum 12\nTil: kum 14\nDato: 5. januar kl. 10.00\nSykehjemmet òg.",
        "Fallet er\n>10 promille\n> 2 m dypt",
        "Mål:\n________________________________\n32 mm",
        "Ja.\n--\nNora Muffe, tlf. 900 00 000",
        "Fra: kum 12\nEmne: lekkasje\nDen er tettet.",
        "Målt kl. 10:15:\n>10 promille",
        "Dere (portal@vann.example) skrev dette:\nVis kummen.",
        "Kunden skrev:\nNei takk.",
        "Kunden skrev 3.12.2026:\nNei takk.",
        "Per (per@kunde.example) skrev dette:\nNei takk.",
        "Fra: Per <per@kunde.example>\nSendt: 3. mars 2026 10:15\nEmne: Graving\n\nDere kan grave.",
        "Videresendt melding:\n\n> Fra: Per\n> Emne: Graving\n> Dato: 3. mars 10:15\n>\n> Grav.",
    ],
)
def test_text_that_only_resembles_our_quote_is_retained(written: str) -> None:
    assert read(text_part(written)).text == written
    above_quote = read(text_part(f"{written}\n\n{OUTLOOK}\nHei!"))
    assert above_quote.text == above_quote.text_without(SENT) == written


@pytest.mark.parametrize(
    "quote",
    [
        OUTLOOK.partition("\n")[2] + "Hei!",
        "VA <portal@vann.example> skrev:\n> Hei!",
        "3. mars 2026 kl. 10:15 skrev VA <portal@vann.example>:\n> Hei!",
    ],
)
@pytest.mark.parametrize(
    "written", ["Fra: kum 12\nDato: 5. januar", "Til: kum 14", "Vi kommer 5.1.2027 kl. 10:15"]
)
def test_the_line_directly_above_the_quote_is_retained(written: str, quote: str) -> None:
    assert read(text_part(f"{written}\n{quote}")).text == written


def test_answers_between_quoted_lines_are_retained() -> None:
    reply = read(
        text_part(
            "Se under.\n> 3. mars 2026 kl. 10:15 skrev VA <portal@vann.example>:\n"
            "> Hvilket fall?\n>10 promille\n> Når?\nUke 12."
        )
    )
    assert reply.text == "Se under.\n>10 promille\nUke 12."


def test_answers_typed_into_an_unmarked_quote_are_retained() -> None:
    wrapped = "https://eur01.safelinks.example/?url=https%3A%2F%2Fvann.example%2Fsaker%2F12&d=1"
    quote = (
        "Sak 12\nHei!\n\nHvilken dimensjon har ledningen, 32 eller\n40 mm?\n32\n"
        f"Svar ja eller nei. Nei, dessverre.\nja\nSe saken<{wrapped}>\nhttps://sky.example/film"
    )
    assert read(text_part(f"Se under.\n{OUTLOOK}\n{quote}")).text_without(SENT) == (
        "Se under.\n\n32\nSvar ja eller nei. Nei, dessverre.\nja\nhttps://sky.example/film"
    )


def test_a_quote_of_something_else_is_retained() -> None:
    reply = read(text_part("> Kummen skal ha lokk.\nDet står i normen.\n> Hei!"))
    assert reply.text_without(SENT) == "> Kummen skal ha lokk.\nDet står i normen."


def test_an_answer_below_a_marked_header_block_is_retained() -> None:
    quote = "> Fra: VA <portal@vann.example>\n> Dato: 3. mars 10:15\n>\n> Når?"
    assert read(text_part(f"{quote}\nUke 12.")).text == "Uke 12."


def test_a_time_directly_above_a_dated_attribution_is_retained() -> None:
    quote = "3. mars 2026 kl. 10:15 skrev VA <portal@vann.example>:\n> Når?"
    assert read(text_part(f"5. mars kl. 08:00\n{quote}")).text == "5. mars kl. 08:00"
