"""`python -m tests.bench.mail_server PORT SECONDS`: an SMTP sink that takes that long per mail.

It answers HELP with the number of mails and of distinct recipients.
"""

from __future__ import annotations

import asyncio
import sys

taken = 0
addresses: set[bytes] = set()
ANSWERS = {
    b"EHLO": b"250-there\r\n250 PIPELINING",
    b"DATA": b"354 go on",
    b"QUIT": b"221 bye",
}


async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Handle one SMTP connection (RFC 5321)."""
    global taken  # noqa: PLW0603 - the process is the counter
    writer.write(b"220 there\r\n")
    while line := await reader.readline():
        command = line[:4].upper()
        if command == b"RCPT":
            addresses.add(line)
            answer = b"250 ok"
        elif command == b"HELP":
            answer = f"214 {taken} {len(addresses)}".encode()
        else:
            answer = ANSWERS.get(command, b"250 ok")
        writer.write(answer + b"\r\n")
        if command == b"DATA":
            await reader.readuntil(b"\r\n.\r\n")
            if seconds := float(sys.argv[2]):
                await asyncio.sleep(seconds)
            taken += 1
            writer.write(b"250 taken\r\n")
        if command == b"QUIT":
            break
    writer.close()


async def main(port: int) -> None:
    """Serve until the process is stopped."""
    server = await asyncio.start_server(serve, "127.0.0.1", port, limit=2**20)
    await server.serve_forever()


if __name__ == "__main__":
    asyncio.run(main(int(sys.argv[1])))
