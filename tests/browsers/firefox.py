"""Drive Firefox over its Marionette protocol."""

from __future__ import annotations

import json
import re
import socket
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from deploy.local.debian import FIREFOX, install
from tests.browsers.tab import Tab
from tests.support.waiting import until

PREFERENCES = {
    "marionette.port": 0,
    "network.proxy.type": 0,
    "intl.accept_languages": '"nb-NO"',
    "browser.shell.checkDefaultBrowser": "false",
    "datareporting.policy.dataSubmissionEnabled": "false",
    "app.update.disabledForTesting": "true",
    "network.captive-portal-service.enabled": "false",
    "network.connectivity-service.enabled": "false",
}


class Firefox(Tab):
    """A Firefox tab controlled over one Marionette connection."""

    def __init__(self, port: int) -> None:
        self._line = socket.create_connection(("127.0.0.1", port), timeout=120)
        self._replies = self._line.makefile("rb")
        self._asked = 0
        self._read()
        self.request("NewSession", acceptInsecureCerts=True)

    def request(self, command: str, **parameters: Any) -> Any:
        """Send a command and return its result; raise AssertionError on a Firefox error."""
        self._asked += 1
        requested = [0, self._asked, f"WebDriver:{command}", parameters]
        message = json.dumps(requested).encode()
        self._line.sendall(b"%d:%s" % (len(message), message))
        _, _, problem, answer = self._read()
        assert problem is None, problem
        return answer.get("value", answer) if isinstance(answer, dict) else answer

    def _read(self) -> Any:
        length = b""
        while (sign := self._replies.read(1)) != b":":
            length += sign
        return json.loads(self._replies.read(int(length)))

    def close(self) -> None:
        """Close the Marionette connection."""
        self._replies.close()
        self._line.close()


@contextmanager
def firefox(profile: Path) -> Iterator[Firefox]:
    """Run headless Firefox with a private profile, installing it if needed."""
    install(FIREFOX)
    lines = [f'user_pref("{name}", {value});' for name, value in PREFERENCES.items()]
    (profile / "user.js").write_text("\n".join(lines))
    command = ["firefox-esr", "--headless", "--marionette", "--no-remote", "--profile", profile]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as running:
        try:
            reported = profile / "MarionetteActivePort"
            until(
                lambda: reported.exists() and re.fullmatch(r"\d+", reported.read_text()),
                what="Firefox",
            )
            with closing(Firefox(int(reported.read_text()))) as page:
                yield page
        finally:
            running.terminate()
