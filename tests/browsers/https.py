"""Serve the portal over HTTPS, since WebKit rejects secure cookies over plain HTTP.

Run as a program, this module is a TLS-terminating TCP proxy that can simulate an outage.
"""

from __future__ import annotations

import asyncio
import ssl
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from sqlalchemy import create_engine, text

from deploy.local.description import Description
from tests.support.ports import free_port

READ_BYTES = 65536
NO_SIGNAL = b""
BAD_GATEWAY = b"HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
MOVE = text("UPDATE utility SET contractor_url = :now WHERE contractor_url = :before")


@dataclass
class Proxy:
    """The proxy in front of the contractor portal."""

    url: str
    folder: Path

    @contextmanager
    def answering(self, response: bytes) -> Iterator[None]:
        """Send this in place of every response, and close the connection."""
        (self.folder / "outage").write_bytes(response)
        try:
            yield
        finally:
            (self.folder / "outage").unlink()


@contextmanager
def over_https(testbed: Description, folder: Path) -> Iterator[Proxy]:
    """Permanently move the contractor portal to a self-signed HTTPS URL."""
    port, certificate = free_port(), folder / "certificate.pem"
    address = f"https://localhost:{port}"
    make = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost"]
    subprocess.run(
        [*make, "-keyout", certificate, "-out", certificate], check=True, capture_output=True
    )
    testbed.control.stop("gateway")
    engine = create_engine(testbed.owner_urls["identity"])
    with engine.begin() as database:
        database.execute(MOVE, {"now": address, "before": testbed.base_url})
    engine.dispose()
    testbed.control.start("gateway", {"PUBLIC_URL": address})
    testbed.control.wait_ready("gateway")
    command = [sys.executable, "-m", __name__, str(port), str(testbed.port), str(certificate)]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as running:
        try:
            assert running.stdout is not None
            assert running.stdout.readline(), "nothing decrypts"
            yield Proxy(address, folder)
        finally:
            running.terminate()


async def decrypt(port: int, behind: int, certificate: str) -> None:
    """Terminate TLS on `port` and forward to `behind` until killed."""

    async def meet(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        there = await asyncio.open_connection("127.0.0.1", behind)

        def request(data: bytes) -> None:
            try:
                writer.write(Path(certificate).with_name("outage").read_bytes())
                writer.close()
            except FileNotFoundError:
                there[1].write(data)

        await asyncio.gather(
            carry(reader, there[1], request), carry(there[0], writer, writer.write)
        )

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)
    server = await asyncio.start_server(meet, "127.0.0.1", port, ssl=context)
    sys.stdout.write("listening\n")
    sys.stdout.flush()
    await server.serve_forever()


async def carry(
    reader: asyncio.StreamReader, writer: asyncio.StreamWriter, send: Callable[[bytes], None]
) -> None:
    """Copy data from reader to writer until either side disconnects."""
    try:
        while some := await reader.read(READ_BYTES):
            send(some)
            await writer.drain()
    except ConnectionError:
        return
    finally:
        writer.close()


if __name__ == "__main__":
    asyncio.run(decrypt(int(sys.argv[1]), int(sys.argv[2]), sys.argv[3]))
