"""Open an encrypted, authenticated SMTP session, and send a mail's envelope."""

from __future__ import annotations

import smtplib
from base64 import b64encode
from collections.abc import Iterator, Sequence
from contextlib import ExitStack

from services.notify.delivery.providers import mail_oauth
from services.notify.delivery.providers.mail_tls import (
    NO_ENCRYPTION,
    NOT_REACHED,
    LoginFailed,
    connection_failure,
    tls_context,
)
from services.notify.delivery.rules.outcome import AccountFault, NotTaken, Refused
from services.notify.delivery.rules.smtp_replies import Stage, classify_login, classify_reply
from services.notify.settings import MailSettings

TIMEOUT_SECONDS = 10.0
NO_LOGIN_METHOD = "no login method"
CONTINUE, AUTHENTICATED = 334, 235


def open_session(settings: MailSettings) -> smtplib.SMTP:
    """Connect, encrypt and log in. Raises LoginFailed."""
    try:
        with ExitStack() as on_failure:
            server = _connect(settings)
            on_failure.callback(server.close)
            server.ehlo_or_helo_if_needed()
            if settings.encryption == "starttls":
                _start_tls(server, settings)
            if settings.smtp_user:
                _log_in(server, settings)
            on_failure.pop_all()
            return server
    except smtplib.SMTPResponseException as reply:
        outcome = classify_reply("greeting", reply.smtp_code, _text(reply.smtp_error))
        raise LoginFailed(outcome if isinstance(outcome, NotTaken) else NOT_REACHED) from reply
    except OSError as error:  # smtplib's and ssl's errors are subclasses
        raise connection_failure(error, host="SMTP_HOST", mode="SMTP_TLS") from error


def send_envelope(
    server: smtplib.SMTP, sender: str, to: str, *, with_data: bool = True
) -> NotTaken | Refused | None:
    """Send the envelope (ASCII addresses).

    Return None, or an error after which the caller must disconnect.
    """
    commands: dict[Stage, str] = {
        "mail": f"MAIL FROM:{smtplib.quoteaddr(sender)}",
        "rcpt": f"RCPT TO:{smtplib.quoteaddr(to)}",
    }
    if with_data:
        commands["data"] = "DATA"
    try:
        for stage, (code, text) in zip(
            commands, _send_commands(server, *commands.values()), strict=True
        ):
            if code >= 400:
                return classify_reply(stage, code, _text(text))
    except OSError:
        return NOT_REACHED
    return None


def _send_commands(server: smtplib.SMTP, *commands: str) -> Iterator[tuple[int, bytes]]:
    """Send SMTP commands, pipelined if the server supports it, and yield their replies.

    Replies are read one by one, because a server may disconnect after a refusal (RFC 2920).
    """
    if not server.has_extn("pipelining"):
        return (server.docmd(command) for command in commands)
    server.send("".join(f"{command}\r\n" for command in commands))
    return (server.getreply() for _ in commands)


def _connect(settings: MailSettings) -> smtplib.SMTP:
    host, port = settings.smtp_host, settings.smtp_port
    if settings.encryption == "implicit":
        context = tls_context(settings.mail_ca)
        return smtplib.SMTP_SSL(host, port, timeout=TIMEOUT_SECONDS, context=context)
    return smtplib.SMTP(host, port, timeout=TIMEOUT_SECONDS)


def _start_tls(server: smtplib.SMTP, settings: MailSettings) -> None:
    try:
        server.starttls(context=tls_context(settings.mail_ca))
    except (smtplib.SMTPNotSupportedError, smtplib.SMTPResponseException) as refusal:
        raise LoginFailed(AccountFault(NO_ENCRYPTION, "SMTP_TLS")) from refusal
    server.ehlo()


def _log_in(server: smtplib.SMTP, settings: MailSettings) -> None:
    """Try one mechanism.

    `SMTP.login` tries them all, which multiplies failed logins, and cannot send a non-ASCII
    password. Responses go on lines of their own, since a token is too long for a command line.
    """
    user, password = settings.smtp_user, settings.smtp_password.get_secret_value()
    offered = server.esmtp_features.get("auth", "").upper().split()
    if settings.uses_oauth(settings.smtp_password):
        setting = mail_oauth.SETTING
        known = {"XOAUTH2": [mail_oauth.xoauth2(user, settings), b""]}  # b"" answers an error
    else:
        setting = "SMTP_PASSWORD"
        known = {
            "PLAIN": [f"\0{user}\0{password}".encode()],
            "LOGIN": [user.encode(), password.encode()],
        }
    mechanism = next((each for each in known if each in offered), None)
    if mechanism is None:
        blamed = mail_oauth.SETTING if "XOAUTH2" in offered else setting
        raise LoginFailed(AccountFault(NO_LOGIN_METHOD, blamed if offered else "SMTP_USER"))
    code, text = _authenticate(server, mechanism, known[mechanism])
    if code != AUTHENTICATED:
        if mechanism == "XOAUTH2":
            mail_oauth.discard_token(settings)
        raise LoginFailed(classify_login(code, _text(text), setting))


def _authenticate(
    server: smtplib.SMTP, mechanism: str, responses: Sequence[bytes]
) -> tuple[int, bytes]:
    reply = server.docmd("AUTH", mechanism)
    for response in responses:
        if reply[0] == CONTINUE:
            reply = server.docmd(b64encode(response).decode())
    return reply


def _text(reply: bytes | str) -> str:
    return reply if isinstance(reply, str) else reply.decode(errors="replace")
