"""Of an answer, only what its writer said is kept."""

from __future__ import annotations

from email.message import EmailMessage

import pytest

from services.notify.domain.mail_text import files, own_words

OWN = "Vi kommer på torsdag.\n\nHilsen Nora"


@pytest.mark.parametrize(
    "quoted",
    [
        "tor. 24. des. 2026 kl. 08:00 skrev Eksempel VA <portal@vann.example>:\n> Hei!",
        "On Thu, 24 Dec 2026 at 08:00, Eksempel VA\n<portal@vann.example> wrote:\n> Hello",
        "Fra: Eksempel VA\nSendt: torsdag 24. desember 2026 08:00\nTil: Nora\n\nHei!",
        "-----Opprinnelig melding-----\nHei!",
        "________________________________\nFrom: Eksempel VA",
        "-- \nNora Muffe, daglig leder",
        "> Hei!\n> Dere må svare.",
    ],
)
def test_what_is_quoted_is_left_out(quoted: str) -> None:
    mail = EmailMessage()
    mail.set_content(f"{OWN}\n\n{quoted}\n")
    assert own_words(mail) == OWN


@pytest.mark.parametrize(
    "said",
    [
        "Fra: porten til kummen.\nDet er 3 m.",
        "Han skrev: nei.\nOk?",
        "Kunden skrev:\nNei takk.",
        "Send til per@muffe.example:\nKartet.",
    ],
)
def test_ones_own_words_may_look_like_a_heading(said: str) -> None:
    mail = EmailMessage()
    mail.set_content(said)
    assert own_words(mail) == said


def test_a_mail_without_a_plain_version_is_read_and_its_files_found() -> None:
    mail = EmailMessage()
    quoted = "<blockquote>Hei!<br>Svar oss</blockquote>"
    mail.set_content(f"</title><p>Se <b>vedlegg</b>.</p>{quoted}<style>p</style>", subtype="html")
    mail.add_attachment(b"%PDF", maintype="application", subtype="pdf", filename="søknad.pdf")
    mail.add_attachment(b"x", maintype="image", subtype="png", disposition="inline", cid="<logo>")
    mail.add_attachment(b"x", maintype="image", subtype="png")  # without a name
    mail.add_attachment(EmailMessage(), filename="videresendt.eml")
    assert own_words(mail) == "Se vedlegg."
    assert [(each.filename, each.content) for each in files(mail)] == [("søknad.pdf", b"%PDF")]
