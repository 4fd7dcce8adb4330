"""DNS results are not cached, so a broker that changes address is found immediately."""

from __future__ import annotations

import subprocess
import sys

PROGRAM = """
import eventlet
eventlet.monkey_patch()
import socket
import dns.message, dns.rrset
from eventlet.support import greendns
from services.chassis.transport.names import clear_dns_cache

address = "10.0.0.1"
server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
server.bind(("127.0.0.1", 0))

def answer():
    while True:
        asked, who = server.recvfrom(512)
        reply = dns.message.make_response(dns.message.from_wire(asked))
        reply.answer.append(dns.rrset.from_text(reply.question[0].name, 600, "IN", "A", address))
        server.sendto(reply.to_wire(), who)

def found():
    resolver = greendns.resolver._resolver
    resolver.nameservers, resolver.port = ["127.0.0.1"], server.getsockname()[1]
    return socket.getaddrinfo("rabbitmq.test", 5672, socket.AF_INET)[0][4][0]

eventlet.spawn(answer)
print(found())
address = "10.0.0.2"
print(found())
clear_dns_cache()
print(found())
"""


def test_host_name_is_resolved_again() -> None:
    """Runs in a subprocess, because eventlet monkey-patches the whole process."""
    done = subprocess.run(
        [sys.executable, "-W", "ignore", "-c", PROGRAM], capture_output=True, text=True, check=True
    )
    assert done.stdout.split() == ["10.0.0.1", "10.0.0.1", "10.0.0.2"]
