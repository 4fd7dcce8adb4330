"""A provider may close an idle connection just as the next request is sent."""

from __future__ import annotations

from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

from pydantic import SecretStr

from services.notify.delivery import lanes
from services.notify.delivery.providers import telephone
from services.notify.delivery.rules.outcome import Accepted
from services.notify.settings import TwilioSettings


class ClosesOnReuse(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    is_used = False

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.close_connection, self.is_used = self.is_used, True
        if not self.close_connection:
            body = b'{"sid": "SM1", "status": "queued"}'
            self.send_response(201)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)


def test_a_login_code_is_not_lost_on_a_connection_that_was_idle(monkeypatch):
    with ThreadingHTTPServer(("127.0.0.1", 0), ClosesOnReuse) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        account = TwilioSettings(
            twilio_base_url=f"http://127.0.0.1:{server.server_port}",
            twilio_account_sid="AC1",
            twilio_auth_token=SecretStr("token"),
            twilio_from="+4759400000",
        )
        monkeypatch.setattr(telephone, "twilio_settings", lambda: account)
        phone = lanes.telephone.__wrapped__()
        outcomes = [phone.text("+4790000001", "123456") for _ in range(2)]
        server.shutdown()

    assert outcomes == [Accepted("SM1", "queued")] * 2
