"""Raw email messages structured like those of real mail clients."""

from __future__ import annotations

from base64 import encodebytes

DELIVERY = "a1" * 16
HEADERS = (
    "From: Nora Muffe <nora@muffe.example>\nTo: portal+abc@vann.example\nSubject: Re: Sak\n"
    f"In-Reply-To: <{DELIVERY}@vann.example>\nMIME-Version: 1.0\n"
).encode()


def text_part(text: str, media_type: str = "text/plain") -> bytes:
    """A body part in UTF-8."""
    return f"Content-Type: {media_type}; charset=utf-8\n\n{text}".encode()


def file_part(content: bytes, disposition: str, media_type: str = "application/pdf") -> bytes:
    """A file part; `disposition` is written as given."""
    headers = f"Content-Type: {media_type}\nContent-Disposition: {disposition}\n"
    return f"{headers}Content-Transfer-Encoding: base64\n\n".encode() + encodebytes(content)


def multipart(subtype: str, *parts: bytes) -> bytes:
    """Nested multiparts need different subtypes, since the boundary is made from it."""
    boundary = f"Apple-Mail=_{subtype}"
    head = f'Content-Type: multipart/{subtype};\n\tboundary="{boundary}"\n'.encode()
    return f"\n--{boundary}\n".encode().join([head, *parts]) + f"\n--{boundary}--\n".encode()


def apple_mail_reply(quoted: str, before: str, photo: tuple[str, bytes], after: str) -> bytes:
    """A reply with an inline photo, given as name and content, between two texts."""
    name, content = photo
    media_type = "image/heic" if name.lower().endswith(".heic") else "image/jpeg"
    attribution = "3. mars 2026 kl. 10:15 skrev Vannverket <entreprenorportalen@vann.example>:"
    quote = "\n".join(f"> {line}" for line in (attribution, "", *quoted.splitlines()))
    body = multipart(
        "mixed",
        text_part(before),
        file_part(content, f"inline;\n\tfilename={name}", media_type),
        text_part(f"{after}\n{quote}\n"),
    )
    return (HEADERS + b"X-Mailer: iPhone Mail (22D72)\n" + body).replace(b"\n", b"\r\n")
