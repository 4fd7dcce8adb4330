"""Drive WebKitGTK, Safari's engine, over WebDriver."""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

import httpx

from deploy.local.debian import WEBKIT, install
from tests.browsers.tab import Tab
from tests.support.ports import free_port
from tests.support.waiting import until

COMMANDS = {
    "GetCurrentURL": ("GET", "url"),
    "Navigate": ("POST", "url"),
    "ExecuteScript": ("POST", "execute/sync"),
    "ElementClear": ("POST", "element/{id}/clear"),
    "ElementClick": ("POST", "element/{id}/click"),
    "ElementSendKeys": ("POST", "element/{id}/value"),
}
STILL_SCROLLING = "element not interactable"
ANY_CERTIFICATE = {"acceptInsecureCerts": True}


class WebKit(Tab):
    """A session with the WebKit driver that listens on `port`."""

    def __init__(self, port: int) -> None:
        self._http = httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=120)
        until(self._is_ready, what="WebKit's driver")
        requested = {"capabilities": {"alwaysMatch": ANY_CERTIFICATE}}
        [made] = self._answer("POST", "/session", requested)
        self._session = f"/session/{made['sessionId']}"

    def request(self, command: str, **parameters: Any) -> Any:
        """Send a command and return its result; raise AssertionError on a WebKit error."""
        method, path = COMMANDS[command]
        address = f"{self._session}/{path.format(id=parameters.pop('id', ''))}"
        return until(lambda: self._answer(method, address, parameters), what=command)[0]

    def close(self) -> None:
        """End the session, which closes the browser."""
        self._http.delete(self._session)
        self._http.close()

    def _is_ready(self) -> bool:
        try:
            return self._http.get("/status").is_success
        except httpx.TransportError:
            return False

    def _answer(self, method: str, address: str, parameters: dict[str, Any]) -> list[Any]:
        """Return the result in a list, or an empty list while the page is still scrolling."""
        answer = self._http.request(method, address, json=parameters if method == "POST" else None)
        value = answer.json()["value"]
        if not answer.is_success and value["error"] == STILL_SCROLLING:
            return []
        assert answer.is_success, value
        return [value]


@contextmanager
def webkit(profile: Path) -> Iterator[WebKit]:
    """Run WebKit on a virtual display, installing it if needed."""
    install(WEBKIT)
    port = free_port()
    with _screen() as display:
        settings = {
            "DISPLAY": display,
            "HOME": str(profile),
            "WEBKIT_DISABLE_COMPOSITING_MODE": "1",
        }
        command = ["WebKitWebDriver", f"--port={port}"]
        with subprocess.Popen(command, env={**os.environ, **settings}) as driver:
            try:
                with closing(WebKit(port)) as page:
                    yield page
            finally:
                driver.terminate()


@contextmanager
def _screen() -> Iterator[str]:
    """Run Xvfb and yield its `DISPLAY` value."""
    command = ["Xvfb", "-displayfd", "1", "-screen", "0", "1280x1000x24", "-nolisten", "tcp"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as running:
        try:
            assert running.stdout is not None
            number = running.stdout.readline().decode().strip()
            assert re.fullmatch(r"\d+", number), "no screen"
            yield f":{number}"
        finally:
            running.terminate()
