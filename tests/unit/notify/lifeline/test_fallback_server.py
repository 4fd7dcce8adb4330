"""`FALLBACK_PORT` serves the fallback documents, and nothing else in the lifeline's folder."""

from __future__ import annotations

import socket
from pathlib import Path

import httpx
import pytest

from services.notify.lifeline.fallback import Fallback
from services.notify.lifeline.fallback_server import document_for, serve_fallback
from services.notify.lifeline.on_call import OnCallList
from tests.unit.notify.lifeline.test_lifeline_disk import OURS, changed


@pytest.fixture
def first(tmp_path: Path) -> Path:
    """The first document of a chain that dials two phones."""
    on_call = OnCallList(tmp_path, [])
    on_call.update(changed(1, "+4799900001", "+4799900002"))
    fallback = Fallback(tmp_path / "fallback", on_call, "secret", OURS)
    fallback.write()
    return fallback.file_of("eksempel")


def test_every_document_is_served(first: Path) -> None:
    folder = first.parent
    server = serve_fallback("127.0.0.1", 0, folder)
    base = f"http://127.0.0.1:{server.server_port}/fallback/"
    try:
        with httpx.Client(base_url=base, trust_env=False, timeout=30) as client:
            for file in folder.rglob("*.xml"):
                assert client.get(str(file.relative_to(folder))).content == file.read_bytes()
            answer = client.post(first.name, data={"From": "+4799900009"})
            assert "+4799900001" in answer.text
            assert answer.headers["Content-Type"].startswith("text/xml")
            assert client.get("unknown.xml").status_code == 404
        with socket.create_connection(("127.0.0.1", server.server_port)) as raw:
            raw.sendall(f"HEAD /fallback/{first.name} HTTP/1.0\r\n\r\n".encode())
            assert raw.recv(65536, socket.MSG_WAITALL).endswith(b"\r\n\r\n")
    finally:
        server.shutdown()
        server.server_close()


def test_call_ends_after_a_conversation(first: Path) -> None:
    document = document_for(first.parent, f"/fallback/{first.name}?DialBridged=true")
    assert document == (first.parent / "hangup.xml").read_bytes()


@pytest.mark.parametrize("path", ["", "../on_call.json", "../other.xml", "%2e%2e/other.xml"])
def test_other_files_are_not_served(first: Path, tmp_path: Path, path: str) -> None:
    (tmp_path / "other.xml").write_text("<Response/>")
    assert document_for(first.parent, f"/fallback/{path}") is None
