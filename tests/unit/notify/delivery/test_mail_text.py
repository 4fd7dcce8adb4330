"""All text and files of a reply are read, whatever client wrote it."""

from __future__ import annotations

import pytest

from services.notify.delivery.inbound.returned_mail import Answered, understand
from tests.support.mails import HEADERS, apple_mail_reply, file_part, multipart, text_part


def read(body: bytes) -> Answered:
    reply = understand(HEADERS + body)
    assert isinstance(reply, Answered)
    return reply


def files(reply: Answered) -> list[tuple[str, bytes]]:
    return [(each.filename, each.content) for each in reply.files]


def test_an_inline_photo_and_the_text_after_it_are_read() -> None:
    reply = understand(apple_mail_reply("Hei!", "Her.", ("IMG_1.jpeg", b"JPEG"), "Ferdig fredag."))
    assert isinstance(reply, Answered)
    assert (reply.text, files(reply)) == ("Her.\nFerdig fredag.", [("IMG_1.jpeg", b"JPEG")])


def test_a_file_inside_the_html_version_is_found_and_the_text_is_read_once() -> None:
    pdf = file_part(b"%PDF", "inline; filename=kart.pdf")
    html = multipart(
        "mixed", text_part("<p>Før", "text/html"), pdf, text_part("Etter", "text/html")
    )
    reply = read(multipart("alternative", text_part("Før\nEtter"), html))
    assert (reply.text, files(reply)) == ("Før\nEtter", [("kart.pdf", b"%PDF")])


def test_the_html_version_is_read_when_the_plain_one_is_empty() -> None:
    versions = multipart("alternative", text_part(" \n"), text_part("<p>Ja</p>", "text/html"))
    assert read(versions).text == "Ja"


def test_a_large_photo_embedded_in_the_html_is_a_file() -> None:
    image = f'<img src="data:image/png;base64,{"UE5H" * 200_000}">'
    reply = read(text_part(f"<p>Før</p>{image}<p>Etter</p>", "text/html"))
    assert (reply.text, files(reply)) == ("Før\nEtter", [("vedlegg-1.png", b"PNG" * 200_000)])


def test_text_that_exchange_moved_into_a_file_is_text() -> None:
    moved = file_part(b"Etter", "attachment; filename=ATT00001.txt", "text/plain")
    survey = file_part(b".HODE", "inline; filename=kum.sos", "text/plain")
    reply = read(multipart("mixed", text_part("Før"), survey, moved))
    assert (reply.text, files(reply)) == ("Før\nEtter", [("kum.sos", b".HODE")])


def test_a_mail_forwarded_as_an_attachment_is_a_file_with_its_exact_bytes() -> None:
    forwarded = "Subject:  Tilbud på rør\n".encode() + multipart("related", text_part("Kr 100"))
    attached = b"Content-Type: message/rfc822\n\n" + forwarded
    reply = read(multipart("mixed", text_part("Se under."), attached))
    assert (reply.text, files(reply)) == ("Se under.", [("vedlegg-1.eml", forwarded)])


@pytest.mark.parametrize(
    ("disposition", "name"),
    [
        ('attachment; filename="grøft.pdf"', "grøft.pdf"),
        ('attachment; filename="=?utf-8?Q?gr=F8ft.pdf?="', "grøft.pdf"),
        ('attachment; filename="=?windows-874?Q?=B7=E8=CD.pdf?="', "ท่อ.pdf"),
        ('attachment; filename="=?no-such?Q?tilbud.pdf?="', "tilbud.pdf"),
        ('attachment; filename="=?utf-8?Q?gr=C3?=\n =?utf-8?Q?=B8ft.pdf?="', "grøft.pdf"),
        ("attachment; filename*=iso-8859-1''gr%F8ft.pdf", "grøft.pdf"),
        (
            "inline; filename*0*=utf-8''pa%CC;\n filename*1*=%8A; filename*2=\" vei.pdf\"",
            "på vei.pdf",
        ),
        ("attachment; filename*=Ola's%20kart.pdf", "Ola's kart.pdf"),
        ("inline; filename*0*=utf-8''kum; filename*1*=%20'A'.pdf", "kum 'A'.pdf"),
        ("attachment; filename=kum 12.pdf", "kum 12.pdf"),
        ('attachment; filename="a; \\"b\\"\0.pdf"', 'a; "b".pdf'),
        ("attachment; filename=kart", "kart.pdf"),
        ("inline", "vedlegg-1.pdf"),
    ],
)
def test_a_file_name_is_decoded(disposition: str, name: str) -> None:
    reply = read(multipart("mixed", text_part("Se"), file_part(b"%PDF", disposition)))
    assert files(reply) == [(name, b"%PDF")]


@pytest.mark.parametrize(
    ("label", "written_in"),
    [
        ("iso-8859-1", "cp1252"),
        ("us-ascii", "cp1252"),
        ("utf-8", "cp1252"),
        ("iso-8859-1", "utf-8"),
        ("unknown-8bit", "utf-8"),
        ("base64", "utf-8"),
    ],
)
def test_a_wrong_charset_label_changes_no_character(label: str, written_in: str) -> None:
    text = "Grøfta er 1,5–2 m, “målt” i går"
    headers = f"Content-Type: text/plain; charset={label}\n\n"
    assert read((headers + text).encode(written_in)).text == text


def test_control_characters_are_removed() -> None:
    assert read(text_part("Ja\0, i dag.\x1b")).text == "Ja, i dag."


@pytest.mark.parametrize(
    ("html", "text"),
    [
        ("<table><tr><td>32</td><td>40</td></tr><tr><td>50<td>63</table>", "32 | 40\n50 | 63"),
        ("<table><tr><td><p>32</p></td><td><p>40</p></td></tr></table>Ok", "32 | 40\nOk"),
        ("<div>32</div>40", "32\n40"),
        ("<ol><li>Ja<li>Nei</ol>", "1. Ja\n2. Nei"),
        ("<ul><li>Ja<li>Nei</ul>", "Ja\nNei"),
        ("</blockquote></ol><li>Ja", "Ja"),
        ('<a href="https://sky.example/1">https://sky.example/1</a>', "https://sky.example/1"),
        ("10<sup>3</sup> liter", "10^3 liter"),
        ('<a href="https://sky.example/1">Film</a>', "Film <https://sky.example/1>"),
        ('<blockquote style="margin:0 0 0 40px;border:none">Innrykk</blockquote>', "Innrykk"),
        ("<head><style>p{}</style><body><![if !x]>Ja<![x]> R&D", "Ja R&D"),
        ("</title><p>Se <b>her</b>.</p><blockquote>Hei!<br>Svar</blockquote>Takk", "Se her.\nTakk"),
    ],
)
def test_html_is_read_as_it_is_shown(html: str, text: str) -> None:
    assert read(text_part(html, "text/html")).text == text


def test_flowed_lines_are_joined_and_an_escaped_mark_is_no_quote() -> None:
    flowed = text_part(
        "Vi kommer på \ntorsdag.\n >ti meter\n> Hei \n> der", "text/plain; format=flowed"
    )
    assert read(flowed).text == "Vi kommer på torsdag.\n >ti meter"


def test_a_multipart_without_its_boundary_is_read_as_text() -> None:
    assert read(b"Content-Type: multipart/mixed; boundary=x\n\nJa.").text == "Ja."


def test_a_flowed_signature_separator_stays_on_its_own_line() -> None:
    assert read(text_part("Ja.\n-- \nNora", "text/plain; format=flowed")).text == "Ja.\n--\nNora"


def test_a_signed_mail_has_its_files_but_not_the_signature() -> None:
    content = multipart("mixed", text_part("Se"), file_part(b"%PDF", "inline; filename=kart.pdf"))
    signature = file_part(b"0", "attachment; filename=smime.p7s", "application/pkcs7-signature")
    assert files(read(multipart("signed", content, signature))) == [("kart.pdf", b"%PDF")]


def test_a_named_html_part_is_one_file_with_its_images() -> None:
    html = b'<img src="data:image/png;base64,UE5H">'
    attached = file_part(html, "attachment; filename=kum.html", "text/html")
    assert files(read(multipart("alternative", text_part("Se"), attached))) == [("kum.html", html)]
