"""Debian's Postfix and Dovecot on loopback, with a private configuration and no relaying.

    with mail_servers() as mail:
        environment = mail.environment()  # notify's settings
        [letter] = until(lambda: mail.received("nora@muffe.example"))
        mail.reply(letter, "Takk!")

Every address under `.example` has a mailbox, except two kinds: `unknown...@` is refused at RCPT TO,
and `gone...@` is accepted and then bounced. Both servers need root to start.
"""

from __future__ import annotations

import json
import os
import pwd
import shutil
import smtplib
import socket
import ssl
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from email import message_from_bytes, policy
from email.message import EmailMessage
from pathlib import Path

import trustme

from deploy.local import debian
from deploy.local.failure import CannotStart
from deploy.local.ports import assign
from tests.support.servers import mail_config, mail_tokens
from tests.support.waiting import until

ADDRESS, PASSWORD = "portalen@vann.example", "made-up blåbær"
HOST = "localhost"
"""The only name in the servers' certificate."""
PORTS = ("mx", "submission", "submissions", "imap", "imaps")
QUEUES = ("active", "bounce", "corrupt", "defer", "deferred", "hold", "incoming", "trace")
UNTIL_STDIN_CLOSES = '"$@" & read -r _; kill $!; wait'
"""A shell wrapper that stops a server when the test process closes its stdin.

A parent-death signal would not survive the server's `seteuid`.
"""


@dataclass(frozen=True)
class MailServers:
    """A handle to the running Postfix and Dovecot servers."""

    folder: Path
    ports: dict[str, int]
    tokens: mail_tokens.Tokens

    def environment(self, *, oauth: bool = False, implicit_tls: bool = False) -> dict[str, str]:
        """Return notify's mail settings; by default a password login over STARTTLS."""
        password = "" if oauth else PASSWORD
        inbox = {"host": HOST, "port": self.ports["imaps"], "user": ADDRESS, "password": password}
        client = {
            "token_url": f"https://{HOST}:{self.tokens.port}{mail_tokens.TOKEN_PATH}",
            "client_id": mail_tokens.CLIENT_ID,
            "client_secret": mail_tokens.CLIENT_SECRET,
        }
        return {
            "SMTP_HOST": HOST,
            "SMTP_PORT": str(self.ports["submissions" if implicit_tls else "submission"]),
            "SMTP_TLS": "implicit" if implicit_tls else "starttls",
            "SMTP_USER": ADDRESS,
            "SMTP_PASSWORD": password,
            "MAIL_FROM": ADDRESS,
            "MAIL_CA": (self.folder / "ca.pem").read_text().replace("\n", "\\n"),
            "MAIL_OAUTH": json.dumps(client if oauth else {}),
            "INBOX": json.dumps({**inbox, "subaddresses": True, "poll_seconds": 1}),
        }

    def received(self, to: str = "") -> list[EmailMessage]:
        """Return the mails delivered to an address, or to anybody but the portal; oldest first."""
        files = (self.folder / "mail" / "others" / "new").glob("*")
        mails = [
            message_from_bytes(file.read_bytes(), policy=policy.default)
            for file in sorted(files, key=lambda file: file.stat().st_mtime_ns)
        ]
        return [mail for mail in mails if not to or mail["X-Original-To"].lower() == to.lower()]

    def reply(self, original: EmailMessage, text: str) -> None:
        """Answer a received mail as its recipient."""
        answer = EmailMessage()
        answer["From"] = original["To"]
        answer["To"] = original["Reply-To"] or original["From"]
        answer["Subject"] = f"Re: {original['Subject']}"
        answer["In-Reply-To"] = original["Message-ID"]
        answer.set_content(text)
        self.submit(answer)

    def submit(self, mail: EmailMessage) -> None:
        """Deliver a mail as another domain's server would."""
        with smtplib.SMTP("127.0.0.1", self.ports["mx"], "muffe.example", timeout=20) as server:
            server.send_message(mail)

    def set_password(self, password: str) -> None:
        """Change the portal's password on the servers; Dovecot notices within a second."""
        (self.folder / "passwords").write_text(f"{ADDRESS}:{{PLAIN}}{password}\n", encoding="utf-8")

    def log(self, server: str) -> str:
        """Return the log of `postfix` or `dovecot`."""
        file = self.folder / f"{server}.log"  # Postfix creates it with its first line
        return file.read_text() if file.exists() else ""


@contextmanager
def mail_servers() -> Iterator[MailServers]:
    """Run both servers until the block ends. Raises CannotStart with the reason."""
    if absent := debian.missing(debian.MAIL_SERVERS):
        raise CannotStart(f"Debian's {', '.join(absent)} are not installed")
    if os.geteuid() != 0:
        raise CannotStart("Postfix and Dovecot need root")
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="mail-")))
        folder.chmod(0o755)  # the servers' system users need to traverse it
        tokens = stack.enter_context(mail_tokens.token_server(ADDRESS, _certify(folder)))
        servers = MailServers(folder, assign(PORTS, {}, ()), tokens)
        _configure(servers)
        stack.enter_context(_running(debian.DOVECOT, "-F", "-c", folder / "dovecot.conf"))
        stack.enter_context(_running(debian.POSTFIX_MASTER, "-d", "-c", folder / "postfix"))
        until(
            lambda: all(map(_listens, servers.ports.values())), within=60, what="the mail servers"
        )
        yield servers


def _certify(folder: Path) -> ssl.SSLContext:
    authority = trustme.CA()
    certificate = authority.issue_cert(HOST)
    authority.cert_pem.write_to_path(folder / "ca.pem")
    certificate.private_key_and_cert_chain_pem.write_to_path(folder / "server.pem")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    certificate.configure_cert(context)
    return context


def _configure(servers: MailServers) -> None:
    folder, owner = servers.folder, pwd.getpwnam("nobody")
    for name in ("postfix", "queue", "queue/pid"):
        (folder / name).mkdir()
    owners = {f"queue/{name}": "postfix" for name in (*QUEUES, "private", "public")}
    for name, user in {**owners, "data": "postfix", "mail": "nobody"}.items():
        (folder / name).mkdir()
        shutil.chown(folder / name, user)
    facts = {"folder": folder, "address": ADDRESS, "uid": owner.pw_uid, "gid": owner.pw_gid}
    files = {
        "postfix/main.cf": mail_config.MAIN_CF,
        "postfix/master.cf": mail_config.MASTER_CF,
        "mailboxes": mail_config.MAILBOXES,
        "dovecot.conf": mail_config.DOVECOT_CONF,
        "oauth2.conf": mail_config.OAUTH2_CONF,
    }
    servers.set_password(PASSWORD)
    for name, template in files.items():
        text = template.format(tokens=servers.tokens.port, **facts, **servers.ports)
        (folder / name).write_text(text, encoding="utf-8")
        os.utime(folder / name, (0, 0))  # Postfix delays reading a newly changed file


@contextmanager
def _running(*command: str | Path) -> Iterator[None]:
    with subprocess.Popen(
        ["/bin/sh", "-c", UNTIL_STDIN_CLOSES, "sh", *command],
        stdin=subprocess.PIPE,
        start_new_session=True,
    ):
        yield


def _listens(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
