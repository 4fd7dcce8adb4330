"""Signed and encrypted ASiC-E payloads. The `openssl` command does all the cryptography."""

from __future__ import annotations

import base64
import hashlib
import io
import subprocess
from collections.abc import Mapping
from pathlib import Path
from uuid import uuid4
from xml.sax.saxutils import quoteattr
from zipfile import ZIP_DEFLATED, ZIP_STORED, BadZipFile, ZipFile

from lxml import etree

from deploy.sandbox.fiks.certificates import KeyPair

MEDIA_TYPE = b"application/vnd.etsi.asic-e+zip"
MANIFEST = "META-INF/ASiCManifest.xml"
ASIC = "{http://uri.etsi.org/2918/v1.2.1#}"
"""The only namespace that both of KS's clients read."""
DSIG = "{http://www.w3.org/2000/09/xmldsig#}"
SHA256 = "http://www.w3.org/2001/04/xmlenc#sha256"
OAEP = ("rsa_padding_mode:oaep", "rsa_oaep_md:sha256", "rsa_mgf1_md:sha256")


class PayloadError(Exception):
    """The payload cannot be decrypted or verified."""


def openssl_cms(*arguments: str | Path, data: bytes = b"") -> bytes:
    """Run `openssl cms` on binary data and return its output. Raises PayloadError."""
    command = ["openssl", "cms", "-binary", *map(str, arguments)]
    done = subprocess.run(command, input=data, capture_output=True, check=False)
    if done.returncode:
        raise PayloadError(done.stderr.decode(errors="replace").partition("\n")[0])
    return done.stdout


def signed_entries(files: Mapping[str, bytes], signer: KeyPair, *options: str) -> dict[str, bytes]:
    """Return a container's entries as the Java client writes them. `options` go to `openssl`."""
    name = f"META-INF/signature-{uuid4()}.p7s"
    references = "".join(
        f'<DataObjectReference URI={quoteattr(file)} MimeType="application/xml">'
        f'<ns2:DigestMethod Algorithm="{SHA256}"/>'
        f"<ns2:DigestValue>{_base64(hashlib.sha256(content).digest())}</ns2:DigestValue>"
        "</DataObjectReference>"
        for file, content in files.items()
    )
    manifest = (
        f'<ASiCManifest xmlns="http://uri.etsi.org/02918/v1.2.1#" xmlns:ns2="{DSIG[1:-1]}">'
        f'<SigReference URI="{name}" MimeType="application/x-pkcs7-signature"/>'
        f"{references}</ASiCManifest>"
    ).encode()
    keys = ("-signer", signer.certificate_file, "-inkey", signer.key_file)
    signature = openssl_cms("-sign", *keys, "-outform", "DER", *options, data=manifest)
    return {"mimetype": MEDIA_TYPE, **files, MANIFEST: manifest, name: signature}


def zipped(entries: Mapping[str, bytes]) -> bytes:
    """Return the entries as a ZIP file."""
    out = io.BytesIO()
    with ZipFile(out, "w") as container:
        for name, content in entries.items():
            container.writestr(name, content, ZIP_STORED if name == "mimetype" else ZIP_DEFLATED)
    return out.getvalue()


def encrypt(data: bytes, certificate_file: Path, *, stream: bool = True) -> bytes:
    """Encrypt as KS's clients do. `stream` selects BER in chunks instead of DER."""
    options = [word for option in OAEP for word in ("-keyopt", option)]
    options += ["-outform", "DER", *(["-stream"] if stream else [])]
    return openssl_cms("-encrypt", "-aes256", "-recip", certificate_file, *options, data=data)


def unpack(payload: Path, recipient: KeyPair, authority: Path) -> dict[str, Path]:
    """Decrypt and verify a payload, and extract its files next to it. Raises PayloadError."""
    container = payload.with_suffix(".asice")
    keys = ("-recip", recipient.certificate_file, "-inkey", recipient.key_file)
    openssl_cms("-decrypt", *keys, "-inform", "DER", "-in", payload, "-out", container)
    try:
        with ZipFile(container) as opened:
            return _verified_files(opened, payload.with_suffix(""), authority)
    except (BadZipFile, LookupError, etree.XMLSyntaxError) as error:
        raise PayloadError(f"Invalid container: {error}") from error
    finally:
        container.unlink()


def _verified_files(container: ZipFile, folder: Path, authority: Path) -> dict[str, Path]:
    first = container.infolist()[0]
    found = (first.filename, first.compress_type, container.read(first))
    if found != ("mimetype", ZIP_STORED, MEDIA_TYPE):
        raise PayloadError("The first entry must be the uncompressed mimetype")
    paths = {name: Path(container.extract(name, folder)) for name in container.namelist()[1:]}
    manifest = etree.fromstring(paths[MANIFEST].read_bytes())
    signature = paths[manifest.findall(f"{ASIC}SigReference")[0].get("URI", "")]
    trust = ("-CAfile", authority, "-no-CApath", "-no-CAstore", "-purpose", "any")
    openssl_cms("-verify", *trust, "-inform", "DER", "-in", signature, "-content", paths[MANIFEST])
    files = {name: path for name, path in paths.items() if not name.startswith("META-INF/")}
    signed = {
        each.get("URI"): each.findtext(f"{DSIG}DigestValue")
        for each in manifest.iterfind(f"{ASIC}DataObjectReference")
    }
    if signed != {name: _base64(sha256_of(path)) for name, path in files.items()}:
        raise PayloadError("The files differ from the manifest")
    return files


def sha256_of(path: Path) -> bytes:
    """Return the digest of a file."""
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").digest()


def _base64(digest: bytes) -> str:
    return base64.b64encode(digest).decode()
