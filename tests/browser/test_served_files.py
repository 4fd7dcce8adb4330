"""Download headers stop a browser from executing scripts in a served file.

Inspection rejects HTML and SVG, but these tests serve them as if it had not. Only the portal's
response headers are used; the portal itself does not run.
"""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from playwright.sync_api import Browser, Error

from gateway.platform.api.downloads import download
from services.chassis.objects import content_key, store_from
from services.documents.contract.types import OpenDocument

CALL = "new Image().src = '/ran?' + encodeURIComponent(document.baseURI)"
PAGE = f'<!doctype html><title>a</title><body onload="{CALL}"><script>{CALL}</script>'
DRAWING = f'<svg xmlns="http://www.w3.org/2000/svg" onload="{CALL}"><script>{CALL}</script></svg>'
ACTION = "<< /S /JavaScript /JS (app.launchURL('/ran?pdf', true); this.submitForm('/ran?form')) >>"
SCRIPTED_PDF = (
    f"%PDF-1.7\n1 0 obj << /Type /Catalog /Pages 2 0 R /OpenAction {ACTION} >> endobj\n"
    "2 0 obj << /Type /Pages /Kids [3 0 R] /Count 1 >> endobj\n"
    f"3 0 obj << /Type /Page /Parent 2 0 R /MediaBox [0 0 99 99] /AA << /O {ACTION} >> >> endobj\n"
    "trailer << /Root 1 0 R >>\n%%EOF\n"
)
FILES = {
    "side.html": ("text/html", PAGE),
    "tegning.svg": ("image/svg+xml", DRAWING),
    "plan.pdf": ("application/pdf", SCRIPTED_PDF),
    "side.pdf": ("application/pdf", PAGE),
}
WAYS = ("iframe src", "object data", "embed src", "img src", "script src")


def headers_of(folder: Path, name: str) -> dict[str, str]:
    """Return the headers with which the portal would serve the file."""
    media_type, content = FILES[name]
    store, body = store_from(f"folder:{folder}"), content.encode()
    key = content_key("ab" * 32)
    store.put(key, [body], len(body))
    opened = OpenDocument(
        key=key, filename=name, media_type=media_type, size=len(body), sha256="ab" * 32
    )
    with ThreadPoolExecutor(1) as apart:  # this thread runs Playwright's event loop
        return dict(apart.submit(asyncio.run, download(store, opened)).result().headers)


@contextmanager
def served(folder: Path) -> Iterator[tuple[str, list[str]]]:
    """Serve the files; yield the server's URL and the list of requested paths.

    `/held/NAME` has the portal's headers, `/shown/NAME` does not force a download, and `/free/NAME`
    has only the content type.
    """
    answers: dict[str, tuple[dict[str, str], str]] = {}
    for name, (media_type, content) in FILES.items():
        held = headers_of(folder, name) | {"x-content-type-options": "nosniff"}
        shown = {key: value for key, value in held.items() if key != "content-disposition"}
        answers |= {
            f"/held/{name}": (held, content),
            f"/shown/{name}": (shown, content),
            f"/free/{name}": ({"content-type": media_type}, content),
        }
        for way in ("held", "shown", "free"):
            tags = (f'<{tag}="/{way}/{name}"></{tag.partition(" ")[0]}>' for tag in WAYS)
            page = f"<!doctype html><title>a</title>{''.join(tags)}"
            answers[f"/around/{way}/{name}"] = ({"content-type": "text/html"}, page)
    asked: list[str] = []

    class Handler(BaseHTTPRequestHandler):
        """Serves the prepared responses."""

        def do_GET(self) -> None:
            asked.append(self.path)
            headers, content = answers.get(self.path, ({}, ""))
            self.send_response(200 if headers else 404)
            for key, value in headers.items():
                if key.lower() not in ("content-length", "transfer-encoding"):
                    self.send_header(key, value)
            self.send_header("Content-Length", str(len(content.encode())))
            self.end_headers()
            self.wfile.write(content.encode())

        def log_message(self, *_: object) -> None:
            """Log nothing."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        yield f"http://127.0.0.1:{server.server_port}", asked
    finally:
        server.shutdown()
        server.server_close()


def visited(browser: Browser, address: str, paths: list[str]) -> None:
    """Open each path in its own tab, long enough for a script to run."""
    for path in paths:
        page = browser.new_page()
        with suppress(Error):  # a download aborts the navigation
            page.goto(address + path)
        page.wait_for_timeout(300)
        page.close()


def test_html_svg_and_scripted_pdf_run_nothing(browser: Browser, tmp_path: Path) -> None:
    with served(tmp_path) as (address, requested):
        visited(browser, address, ["/free/side.html", "/around/free/tegning.svg"])
        assert [path for path in requested if path.startswith("/ran")], (
            "they would, if they were let"
        )
        requested.clear()
        ways = [
            f"{around}/{way}/{name}"
            for around in ("", "/around")
            for way in ("held", "shown")
            for name in FILES
        ]
        visited(browser, address, ways)
        assert set(ways) <= set(requested)
        assert [path for path in requested if path.startswith("/ran")] == []
