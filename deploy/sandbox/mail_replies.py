"""Reply to a mail as its recipient, from the page or the API. The reply goes to the portal."""

import re
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import format_datetime, make_msgid, parseaddr
from typing import Annotated
from urllib.parse import quote

from fastapi import APIRouter, File, Form, HTTPException, Request, Response, UploadFile
from fastapi.responses import RedirectResponse

from . import clock
from .message import Mail
from .parties import canonical
from .world import TheWorld, World

router = APIRouter(tags=["Sandbox"])
_ADDRESSING = (b"from:", b"to:", b"cc:", b"in-reply-to:", b"references:")
_END_OF_HEADERS = re.compile(rb"\n\r?\n")


@router.post("/api/messages/{id}/reply", status_code=201)
async def reply_with_body(id: str, request: Request, world: TheWorld) -> dict[str, int]:
    """Deliver the request body, a raw .eml, as a reply to the mail."""
    reply = _readdress(await request.body(), _mail(world, id))
    return {"uid": world.portal_mailbox.deliver(reply).uid}


@router.post("/post/{address}/{id}/svar", include_in_schema=False)
async def reply_with_form(
    address: str,
    id: str,
    world: TheWorld,
    tekst: Annotated[str, Form()] = "",
    vedlegg: Annotated[list[UploadFile] | None, File()] = None,
) -> Response:
    """Write a reply as a mail client does, with the mail quoted below the text."""
    mail, files = _mail(world, id, address), [each for each in vedlegg or [] if each.filename]
    if not tekst.strip() and not files:
        return _back_to(mail, "feil=tom")
    reply = EmailMessage(SMTP)
    reply["Subject"], reply["Date"] = f"Re: {mail.subject}", format_datetime(clock.now())
    reply["Message-ID"] = make_msgid(domain="sandkasse.example")
    quoted = "\n".join(f"> {line}" for line in mail.body.splitlines())
    reply.set_content(f"{tekst}\n\n{mail.sent_at:%d.%m.%Y %H:%M} skrev {mail.sender}:\n{quoted}")
    for file in files:
        name = " ".join(str(file.filename).split())
        reply.add_attachment(await file.read(), "application", "octet-stream", filename=name)
    world.portal_mailbox.deliver(_readdress(reply.as_bytes(), mail))
    return _back_to(mail, "sendt=ja")


@router.post("/post/{address}/{id}/eml", include_in_schema=False)
async def reply_with_file(
    address: str, id: str, world: TheWorld, eml: Annotated[UploadFile | None, File()] = None
) -> Response:
    mail, content = _mail(world, id, address), await eml.read() if eml else b""
    if not content:
        return _back_to(mail, "feil=ingen-fil")
    world.portal_mailbox.deliver(_readdress(content, mail))
    return _back_to(mail, "sendt=ja")


def _readdress(content: bytes, mail: Mail) -> bytes:
    """Replace the sender, recipient and thread headers. All other bytes are unchanged."""
    end = _END_OF_HEADERS.search(content)
    split = end.start() + 1 if end else len(content)
    kept, is_replaced = [], False
    for line in content[:split].removeprefix(b"\xef\xbb\xbf").splitlines(keepends=True):
        if not line.startswith((b" ", b"\t")):
            is_replaced = line.lower().startswith((*_ADDRESSING, b"from "))
        if not is_replaced:
            kept.append(line)
    to = mail.reply_to or parseaddr(mail.sender)[1]
    headers = f"From: {mail.to}\r\nTo: {to}\r\nIn-Reply-To: {mail.message_id}\r\n"
    return b"".join([headers.encode(), *kept, content[split:]])


def _mail(world: World, id: str, address: str | None = None) -> Mail:
    found = world.ledger.get(id)
    if not isinstance(found, Mail) or (address is not None and found.to != canonical(address)):
        raise HTTPException(404, "no such mail")
    if world.settings.inbox is None:
        raise HTTPException(409, "the portal has no mailbox: set INBOX")
    return found


def _back_to(mail: Mail, query: str) -> Response:
    return RedirectResponse(f"/post/{quote(mail.to, safe='@+')}/{mail.id}?{query}", 303)
