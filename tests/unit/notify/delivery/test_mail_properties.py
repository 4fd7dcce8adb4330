"""Properties of the mail reader, on generated and on damaged mails. The seed is fixed."""

from __future__ import annotations

from email.message import EmailMessage

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from services.notify.delivery.inbound.mail_parts import MAX_DEPTH, MAX_PARTS, UnreadableMail
from services.notify.delivery.inbound.returned_mail import Answered, understand
from tests.support.mails import HEADERS, apple_mail_reply, file_part, multipart, text_part
from tests.unit.notify.delivery.test_bounces import BOUNCES
from tests.unit.notify.delivery.test_mail_quotes import OUTLOOK, SENT
from tests.unit.notify.delivery.test_mail_text import files, read

SEEDED = settings(derandomize=True, max_examples=200)
WORD = st.text("abcxyzæøåÆØÅčŋ0123456789", min_size=1, max_size=12)
LINES = st.lists(st.lists(WORD, min_size=1, max_size=12).map(" ".join), min_size=1, max_size=6)
SAMPLES = [
    apple_mail_reply(SENT, "Før", ("a.jpg", b"JPEG"), "Etter"),
    HEADERS + text_part("<table><td>32<td><a href='http://a'>40</a></table>", "text/html"),
    HEADERS + multipart("mixed", file_part(b"%PDF", "inline; filename*=utf-8''gr%C3%B8ft.pdf")),
    *(content for content, _ in BOUNCES.values()),
]
TOKENS = [b"\0", b"\xff", b"\r", b"\n", b'"', b";", b"*", b"=?", b"?=", b"<![", b"&#", b"--"]
DAMAGE = st.tuples(st.integers(0, 999), st.integers(0, 9), st.sampled_from(TOKENS) | st.binary())


@SEEDED
@given(
    LINES,
    st.lists(st.tuples(WORD, st.binary(), st.sampled_from(["inline", "attachment"])), max_size=4),
    st.sampled_from(["utf-8", "utf-16", "iso-8859-10"]),
    st.sampled_from(["base64", "quoted-printable"]),
)
def test_what_a_client_encodes_is_read_back(
    lines: list[str], attached: list[tuple[str, bytes, str]], charset: str, encoding: str
) -> None:
    mail, text = EmailMessage(), "\n".join(lines)
    mail.set_content(text.encode(charset), "text", "plain", encoding, params={"charset": charset})
    for name, content, disposition in attached:
        mail.add_attachment(
            content, "image", "png", filename=f"{name * 9}.png", disposition=disposition
        )
    reply = read(mail.as_bytes())
    assert reply.text == text
    assert files(reply) == [(f"{name * 9}.png", content) for name, content, _ in attached]


@SEEDED
@given(LINES, st.sampled_from(["", "> "]), st.data())
def test_inline_answers_anywhere_in_our_mail_are_extracted(
    answers: list[str], mark: str, data: st.DataObject
) -> None:
    lines = [mark + line for line in f"{OUTLOOK}\n{SENT}".splitlines()]
    first = len(OUTLOOK.splitlines()) + 1
    written = [f"Svar: {each} ok" for each in answers]
    for answer in written:
        first = data.draw(st.integers(first, len(lines))) + 1
        lines.insert(first - 1, answer)
    text = read(text_part("\n".join(lines))).text_without(SENT)
    assert [line for line in text.splitlines() if line] == written


@SEEDED
@given(st.sampled_from(SAMPLES), st.lists(DAMAGE, max_size=8))
def test_a_damaged_mail_gives_text_that_the_database_accepts(
    content: bytes, damage: list[tuple[int, int, bytes]]
) -> None:
    for place, removed, added in damage:
        at = place % (len(content) + 1)
        content = content[:at] + added + content[at + removed :]
    reply = understand(content)
    if isinstance(reply, Answered):
        texts = [reply.text, reply.text_without(SENT), *(each.filename for each in reply.files)]
        assert b"\0" not in "".join(texts).encode()


def test_a_mail_beyond_the_structural_limits_is_unreadable() -> None:
    nested = text_part("Hei")
    for level in range(MAX_DEPTH):
        nested = multipart(f"x{level}x", nested)
    assert read(nested).text == "Hei"
    many_parts = multipart("mixed", *[b"\nx"] * (MAX_PARTS + 1))
    much_text = multipart("mixed", *[text_part("x" * 100_001)] * 5)
    for body in (multipart("mixed", nested), many_parts, much_text, b"Cc: a@b\n" * 1000):
        with pytest.raises(UnreadableMail):
            understand(HEADERS + body)
