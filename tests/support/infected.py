"""The EICAR antivirus test file, nested in the formats that users can upload."""

from __future__ import annotations

import gzip
import io
import tarfile
import zipfile
import zlib
from collections.abc import Callable
from email.message import EmailMessage

from deploy.clamav.signatures import TEST_FILE


def pdf_with(attachment: bytes) -> bytes:
    """Build a one-page PDF with an embedded file."""
    packed = zlib.compress(attachment)
    objects = [
        b"<</Type/Catalog/Pages 2 0 R/Names<</EmbeddedFiles<</Names[(a)4 0 R]>>>>>>",
        b"<</Type/Pages/Kids[3 0 R]/Count 1>>",
        b"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]>>",
        b"<</Type/Filespec/F(vedlegg)/EF<</F 5 0 R>>>>",
        b"<</Type/EmbeddedFile/Filter/FlateDecode/Length %d>>stream\n%b\nendstream"
        % (len(packed), packed),
    ]
    whole, places = b"%PDF-1.7\n", []
    for number, content in enumerate(objects, 1):
        places.append(b"%010d 00000 n \n" % len(whole))
        whole += b"%d 0 obj\n%b\nendobj\n" % (number, content)
    table = b"xref\n0 %d\n0000000000 65535 f \n%b" % (len(places) + 1, b"".join(places))
    end = b"trailer<</Root 1 0 R/Size %d>>\nstartxref\n%d\n%%%%EOF\n" % (
        len(places) + 1,
        len(whole),
    )
    return whole + table + end


def zipped(
    content: bytes, name: str = "a.com", method: int = zipfile.ZIP_DEFLATED, *, zip64: bool = False
) -> bytes:
    out = io.BytesIO()
    with (
        zipfile.ZipFile(out, "w", method) as archive,
        archive.open(name, "w", force_zip64=zip64) as member,
    ):
        member.write(content)
    if zip64:
        # The marker that the sizes are in the ZIP64 field, which Python before 3.11.4 omits.
        out.seek(18)
        out.write(b"\xff" * 8)
    return out.getvalue()


def document(embedded: bytes) -> bytes:
    """Build an Office document with an embedded object."""
    out = io.BytesIO()
    types = '<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>'
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("[Content_Types].xml", f'<?xml version="1.0"?>{types}')
        archive.writestr("word/document.xml", "<w:document/>")
        archive.writestr("word/embeddings/oleObject1.bin", embedded)
    return out.getvalue()


def tarred(content: bytes) -> bytes:
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w:gz") as archive:
        member = tarfile.TarInfo("a.com")
        member.size = len(content)
        archive.addfile(member, io.BytesIO(content))
    return out.getvalue()


def mailed(content: bytes) -> bytes:
    mail = EmailMessage()
    mail["From"], mail["To"], mail["Subject"] = "a@vann.example", "b@vann.example", "Hei"
    mail.set_content("Se vedlegg.")
    mail.add_attachment(content, maintype="application", subtype="octet-stream", filename="a.com")
    return mail.as_bytes()


def nested(content: bytes, depth: int) -> bytes:
    """Wrap the content in `depth` nested ZIP archives."""
    for _ in range(depth):
        content = zipped(content, "a.zip")
    return content


CONTAINERS: dict[str, Callable[[bytes], bytes]] = {
    "as it is": bytes,
    "a ZIP": zipped,
    "a ZIP in a ZIP": lambda content: nested(content, 2),
    "an Office document": document,
    "a ZIP in an Office document": lambda content: document(zipped(content)),
    "a tarball": tarred,
    "gzip": gzip.compress,
    "a mail": mailed,
    "another PDF": pdf_with,
}
"""Container formats to attach to a PDF; the scanner must unpack each."""
INFECTED = {name: pdf_with(hide(TEST_FILE)) for name, hide in CONTAINERS.items()}
