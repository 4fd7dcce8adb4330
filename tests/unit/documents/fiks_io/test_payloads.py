"""Encryption and signatures, checked against `openssl cms` in both directions."""

from __future__ import annotations

import io
from contextlib import suppress
from pathlib import Path
from zipfile import ZIP_BZIP2, ZipFile

import pytest
from cryptography.hazmat.primitives.serialization import Encoding, pkcs7

from deploy.sandbox.fiks.certificates import KeyPair
from deploy.sandbox.fiks.payloads import MANIFEST, encrypt, openssl_cms, signed_entries, zipped
from services.documents.archive.fiks_io import asice, cms
from services.documents.archive.fiks_io.cms import CHUNK_BYTES, InvalidPayloadError
from services.documents.archive.fiks_io.keys import Identity
from tests.support import seeded

FILES = {"arkivmelding-kvittering.xml": b"<kvittering>4711</kvittering>"}


def envelope(data: bytes, recipient: KeyPair) -> cms.Envelope:
    return cms.Envelope(io.BytesIO(data), len(data), recipient.certificate)


@pytest.mark.parametrize(
    "size", [0, 15, 16, 200, CHUNK_BYTES - 1, CHUNK_BYTES, 3 * CHUNK_BYTES + 1]
)
def test_openssl_decrypts_our_payload(theirs: KeyPair, size: int) -> None:
    data = seeded.generator().randbytes(size)
    ours = envelope(data, theirs)
    payload = b"".join(ours)
    keys = ("-recip", theirs.certificate_file, "-inkey", theirs.key_file)

    assert openssl_cms("-decrypt", "-inform", "DER", *keys, data=payload) == data
    assert len(ours) == len(payload)


def test_the_algorithms_are_those_of_fiks_io(theirs: KeyPair) -> None:
    payload = b"".join(envelope(b"text", theirs))

    printed = openssl_cms("-cmsout", "-print", "-inform", "DER", data=payload).decode()

    assert all(name in printed for name in ("aes-256-cbc", "rsaesOaep", "mgf1"))
    assert printed.count(":sha256") == 2


def test_openssl_verifies_our_signature(ours: KeyPair, tmp_path: Path) -> None:
    (tmp_path / "a").write_bytes(b"abc")
    out = io.BytesIO()
    asice.write(out, {"blåkopi & co.pdf": tmp_path / "a"}, Identity(ours.key, [ours.certificate]))
    with ZipFile(out) as container:
        container.extractall(tmp_path)

    manifest = openssl_cms(
        *("-verify", "-inform", "DER", "-in", tmp_path / asice.SIGNATURE),
        *("-content", tmp_path / MANIFEST, "-CAfile", ours.certificate_file, "-purpose", "any"),
    )

    assert b'URI="bl&#229;kopi &amp; co.pdf" MimeType="application/pdf"' in manifest
    assert b"ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0=" in manifest  # SHA-256 of "abc"
    assert out.getvalue()[30:69] == b"mimetypeapplication/vnd.etsi.asic-e+zip"


@pytest.mark.parametrize("stream", [True, False])
def test_we_decrypt_a_payload_by_openssl(ours: KeyPair, theirs: KeyPair, stream: bool) -> None:
    data = seeded.generator().randbytes(20_000)
    payload = encrypt(data, ours.certificate_file, stream=stream)

    assert cms.decrypt(payload, [theirs.key, ours.key]) == data
    with pytest.raises(InvalidPayloadError, match="FIKS_IO_PRIVATE_KEY"):
        cms.decrypt(payload, [theirs.key])


@pytest.mark.parametrize("options", ["-md sha256", "-md sha1", "-noattr", "-keyid"])
def test_we_verify_a_signature_by_openssl(theirs: KeyPair, options: str) -> None:
    entries = signed_entries(FILES, theirs, *options.split())
    assert asice.read(zipped(entries)) == FILES

    entries[MANIFEST] += b" "
    with pytest.raises(InvalidPayloadError, match="signature does not match"):
        asice.read(zipped(entries))


def test_the_manifest_may_be_named_in_lower_case(theirs: KeyPair) -> None:
    entries = signed_entries(FILES, theirs)
    entries["META-INF/asicmanifest.xml"] = entries.pop(MANIFEST)

    assert asice.read(zipped(entries)) == FILES


def test_a_changed_container_is_rejected(theirs: KeyPair) -> None:
    entries = signed_entries(FILES, theirs)
    [name], signature = FILES, list(entries)[-1]
    forged = entries[signature][:-1] + bytes([entries[signature][-1] ^ 1])
    changes: dict[str, dict[str, bytes | None]] = {
        "differs from its signed digest": {name: b"<kvittering>1</kvittering>"},
        "does not list": {"ekstra.xml": b"<a/>"},
        "does not list the": {name: None},
        "not signed": {signature: None},
        "does not match": {signature: forged},
        "no readable manifest": {MANIFEST: None},
        "not an ASiC-E": {"mimetype": None},
        "too large": {name: bytes(asice.MAX_UNPACKED_BYTES)},
    }
    for problem, change in changes.items():
        changed = {n: content for n, content in (entries | change).items() if content is not None}
        with pytest.raises(InvalidPayloadError, match=problem):
            asice.read(zipped(changed))


def test_damage_is_reported_or_harmless(ours: KeyPair, theirs: KeyPair) -> None:
    """A damaged reply must not raise any other error, which would block the queue."""
    entries = signed_entries(FILES, theirs)
    container, signature = zipped(entries), list(entries.values())[-1]
    payload, random = encrypt(container, ours.certificate_file), seeded.generator()

    def damaged(data: bytes) -> bytes:
        at = random.randrange(len(data))
        return data[:at] + (random.randbytes(1) + data[at + 1 :] if at % 8 else b"")

    for _ in range(300):
        with suppress(InvalidPayloadError):
            assert asice.read(cms.decrypt(damaged(payload), [ours.key])) == FILES
        with suppress(InvalidPayloadError):
            assert asice.read(damaged(container)) == FILES
        with pytest.raises(InvalidPayloadError):
            cms.verify(b"another manifest", damaged(signature))


def test_a_weaker_cipher_is_rejected(ours):
    payload = openssl_cms(
        "-encrypt", "-aes128", "-outform", "DER", ours.certificate_file, data=b"a"
    )
    with pytest.raises(InvalidPayloadError, match="not AES-256-CBC"):
        cms.decrypt(payload, [ours.key])


def test_a_certificate_alone_is_no_signature(theirs):
    with pytest.raises(InvalidPayloadError, match="no signer"):
        cms.verify(b"manifest", pkcs7.serialize_certificates([theirs.certificate], Encoding.DER))


def test_a_container_with_an_unusual_compression_is_rejected(theirs):
    with ZipFile(out := io.BytesIO(), "w", ZIP_BZIP2) as container:
        for name, content in signed_entries(FILES, theirs).items():
            container.writestr(name, content)
    with pytest.raises(InvalidPayloadError):
        asice.read(out.getvalue())
