"""ASiC-E containers with a CAdES signature (ETSI TS 102 918): a ZIP file and a signed manifest."""

from __future__ import annotations

import base64
import hashlib
import io
import mimetypes
import zlib
from collections.abc import Mapping
from pathlib import Path
from typing import IO
from xml.etree.ElementTree import Element
from zipfile import ZIP_DEFLATED, ZIP_STORED, BadZipFile, ZipFile, ZipInfo

from lxml import etree

from services.chassis import clock
from services.documents.archive import untrusted_xml
from services.documents.archive.fiks_io import cms
from services.documents.archive.fiks_io.cms import InvalidPayloadError
from services.documents.archive.fiks_io.keys import Identity

MEDIA_TYPE = b"application/vnd.etsi.asic-e+zip"
MANIFEST, SIGNATURE = "META-INF/ASiCManifest.xml", "META-INF/signature.p7s"
ASIC = "http://uri.etsi.org/2918/v1.2.1#"
"""The namespace of the standard's first schema. KS's .NET client reads no other; the Java client
also reads the corrected `02918`.
"""
DSIG = "http://www.w3.org/2000/09/xmldsig#"
SHA256 = "http://www.w3.org/2001/04/xmlenc#sha256"
DIGESTS = ("sha256", "sha384", "sha512")
CHUNK_BYTES = 1024 * 1024
MAX_UNPACKED_BYTES, MAX_ENTRIES = 32 * 1024 * 1024, 100


def is_valid_name(name: str) -> bool:
    """Return whether a file can have this name in the root of a container."""
    reserved = name.lower() in ("", ".", "..", "mimetype", "meta-inf")
    return name.isprintable() and not (reserved or "/" in name or "\\" in name)


def write(out: IO[bytes], files: Mapping[str, Path], identity: Identity) -> None:
    """Write a signed container to a seekable file, reading each file once, in pieces.

    Nothing is compressed: the large files are photos, videos and PDFs.
    """
    with ZipFile(out, "w") as container:
        container.writestr(_entry("mimetype"), MEDIA_TYPE)
        digests = {name: _add(container, name, path) for name, path in files.items()}
        manifest = _manifest(digests)
        container.writestr(_entry(MANIFEST), manifest)
        container.writestr(_entry(SIGNATURE), cms.sign(manifest, identity))


def read(data: bytes) -> dict[str, bytes]:
    """Return the files of a container whose signature covers them all.

    Raises InvalidPayloadError.
    """
    entries = _unpack(data)
    if entries.pop("mimetype", b"").strip() != MEDIA_TYPE:
        raise InvalidPayloadError("not an ASiC-E container")
    # The .NET client writes the manifest's name in lower case.
    meta = {n.lower(): entries.pop(n) for n in list(entries) if n.upper().startswith("META-INF/")}
    references = _signed_references(meta)
    if set(references) != set(entries):
        raise InvalidPayloadError("the manifest does not list the container's files")
    if not all(_has_digest(entries[name], each) for name, each in references.items()):
        raise InvalidPayloadError("a file differs from its signed digest")
    return entries


def _entry(name: str) -> ZipInfo:
    entry = ZipInfo(name, clock.now().astimezone(clock.OSLO).timetuple()[:6])
    entry.external_attr = 0o644 << 16
    return entry


def _add(container: ZipFile, name: str, path: Path) -> bytes:
    entry, digest = _entry(name), hashlib.sha256()
    entry.file_size = path.stat().st_size  # decides whether the entry needs ZIP64
    with path.open("rb") as source, container.open(entry, "w") as target:
        while chunk := source.read(CHUNK_BYTES):
            digest.update(chunk)
            target.write(chunk)
    return digest.digest()


def _manifest(digests: Mapping[str, bytes]) -> bytes:
    root = etree.Element(f"{{{ASIC}}}ASiCManifest", nsmap={"asic": ASIC, "ds": DSIG})
    signature = {"URI": SIGNATURE, "MimeType": "application/x-pkcs7-signature"}
    etree.SubElement(root, f"{{{ASIC}}}SigReference", signature)
    for name, digest in digests.items():
        media_type = mimetypes.guess_type(name)[0] or "application/octet-stream"
        file = etree.SubElement(
            root, f"{{{ASIC}}}DataObjectReference", URI=name, MimeType=media_type
        )
        etree.SubElement(file, f"{{{DSIG}}}DigestMethod", Algorithm=SHA256)
        etree.SubElement(file, f"{{{DSIG}}}DigestValue").text = base64.b64encode(digest).decode()
    # ASCII with character references: the Java client decodes it in the platform's character set.
    return b'<?xml version="1.0" encoding="UTF-8"?>\n' + bytes(etree.tostring(root))


def _unpack(data: bytes) -> dict[str, bytes]:
    try:
        with ZipFile(io.BytesIO(data)) as container:
            entries = [entry for entry in container.infolist() if not entry.is_dir()]
            size = sum(entry.file_size for entry in entries)
            if len(entries) > MAX_ENTRIES or size > MAX_UNPACKED_BYTES:
                raise InvalidPayloadError("the container is too large")
            return {entry.filename: _content(container, entry) for entry in entries}
    except (BadZipFile, zlib.error, EOFError, ValueError, RuntimeError, LookupError) as error:
        raise InvalidPayloadError("the container is not a readable ZIP file") from error


def _content(container: ZipFile, entry: ZipInfo) -> bytes:
    if entry.compress_type not in (ZIP_STORED, ZIP_DEFLATED):
        raise BadZipFile("ASiC allows no other compression")
    with container.open(entry) as file:
        return file.read(entry.file_size + 1)  # bounds the inflation if the stated size is false


def _signed_references(meta: Mapping[str, bytes]) -> dict[str, Element]:
    manifest = meta.get(MANIFEST.lower(), b"")
    root = untrusted_xml.parse(manifest)
    if root is None:
        raise InvalidPayloadError("the container has no readable manifest")
    reference = root.find("{*}SigReference")
    name = SIGNATURE if reference is None else reference.get("URI", SIGNATURE)
    if name.lower() not in meta:
        raise InvalidPayloadError("the container is not signed")
    cms.verify(manifest, meta[name.lower()])
    return {each.get("URI", ""): each for each in root.iterfind("{*}DataObjectReference")}


def _has_digest(content: bytes, reference: Element) -> bool:
    method = reference.find("{*}DigestMethod")
    algorithm = "" if method is None else method.get("Algorithm", "").rpartition("#")[2]
    if algorithm not in DIGESTS:
        return False
    stated = "".join(reference.findtext("{*}DigestValue", "").split())
    return stated == base64.b64encode(hashlib.new(algorithm, content).digest()).decode()
