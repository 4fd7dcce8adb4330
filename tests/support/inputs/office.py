"""Minimal valid text documents and spreadsheets in Office formats."""

from __future__ import annotations

import io
from collections.abc import Mapping
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile, ZipInfo

_DRAWN_AT = (2023, 3, 13, 10, 0, 0)
_PACKAGE = "http://schemas.openxmlformats.org/package/2006"
_OFFICE = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
_TYPES = "application/vnd.openxmlformats-officedocument"
_ODF = "urn:oasis:names:tc:opendocument:xmlns"
Parts = Mapping[str, str | bytes]


def packed(parts: Parts) -> bytes:
    """Return a ZIP of the parts, with `mimetype` uncompressed as OpenDocument requires."""
    out = io.BytesIO()
    with ZipFile(out, "w") as archive:
        for name, content in parts.items():
            how = ZIP_STORED if name == "mimetype" else ZIP_DEFLATED
            archive.writestr(ZipInfo(name, _DRAWN_AT), content, how)
    return out.getvalue()


def docx(*paragraphs: str, body: str = "", beside: Parts | None = None) -> bytes:
    """Return a DOCX; `body` is extra WordprocessingML to append."""
    words = "".join(f"<w:p><w:r><w:t>{each}</w:t></w:r></w:p>" for each in paragraphs)
    schema = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
    return packed(
        {
            **_openxml("word/document.xml", "wordprocessingml.document.main"),
            "word/document.xml": f'<w:document xmlns:w="{schema}" xmlns:r="{_OFFICE}"><w:body>'
            f"{words}{body}</w:body></w:document>",
            **(beside or {}),
        }
    )


def xlsx(rows: list[list[str]], beside: Parts | None = None) -> bytes:
    """Return an XLSX; cells that start with `=` are formulas without a cached value."""
    schema = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
    cells = "".join(f"<row>{''.join(map(_cell, row))}</row>" for row in rows)
    return packed(
        {
            **_openxml("xl/workbook.xml", "spreadsheetml.sheet.main"),
            "xl/_rels/workbook.xml.rels": _relation("worksheet", "worksheets/sheet1.xml"),
            "xl/workbook.xml": f'<workbook xmlns="{schema}" xmlns:r="{_OFFICE}"><sheets>'
            '<sheet name="Trykktap" sheetId="1" r:id="r1"/></sheets></workbook>',
            "xl/worksheets/sheet1.xml": f'<worksheet xmlns="{schema}"><sheetData>{cells}'
            "</sheetData></worksheet>",
            **(beside or {}),
        }
    )


def odt(*paragraphs: str, body: str = "", beside: Parts | None = None) -> bytes:
    """Return an OpenDocument text file."""
    words = "".join(f"<text:p>{each}</text:p>" for each in paragraphs)
    return packed({**_opendocument("text", words + body), **(beside or {})})


def ods(*rows: str) -> bytes:
    """Return a one-column OpenDocument spreadsheet."""
    cells = "".join(
        '<table:table-row><table:table-cell office:value-type="string">'
        f"<text:p>{each}</text:p></table:table-cell></table:table-row>"
        for each in rows
    )
    table = f'<table:table table:name="Kummer">{cells}</table:table>'
    return packed(_opendocument("spreadsheet", table))


def docx_method() -> bytes:
    """Return a sample method statement."""
    return docx(
        "Metodebeskrivelse",
        "Grøfta graves med skråning 1:1. Ledningen legges frostfritt og trykkprøves.",
    )


def xlsx_pressure_loss() -> bytes:
    """Return a sample calculation of pressure loss in a pipe."""
    return xlsx(
        [["Strekning", "Lengde (m)", "Trykktap (m)"], ["K1 til K2", "42", "=ROUND(B2*0.031,2)"]]
    )


def _openxml(main: str, kind: str) -> dict[str, str]:
    return {
        "[Content_Types].xml": f'<Types xmlns="{_PACKAGE}/content-types">'
        '<Default Extension="rels" '
        'ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
        '<Default Extension="xml" ContentType="application/xml"/>'
        f'<Override PartName="/{main}" ContentType="{_TYPES}.{kind}+xml"/></Types>',
        "_rels/.rels": _relation("officeDocument", main),
    }


def _relation(kind: str, target: str) -> str:
    return (
        f'<Relationships xmlns="{_PACKAGE}/relationships">'
        f'<Relationship Id="r1" Type="{_OFFICE}/{kind}" Target="{target}"/></Relationships>'
    )


def _cell(content: str) -> str:
    if content.startswith("="):
        return f"<c><f>{content[1:]}</f></c>"
    if content.isdigit():
        return f"<c><v>{content}</v></c>"
    return f'<c t="inlineStr"><is><t>{content}</t></is></c>'


def _opendocument(kind: str, body: str) -> dict[str, str]:
    media_type = f"application/vnd.oasis.opendocument.{kind}"
    names = {"office": "office", "text": "text", "table": "table", "draw": "drawing"}
    schemas = " ".join(f'xmlns:{short}="{_ODF}:{name}:1.0"' for short, name in names.items())
    return {
        "mimetype": media_type,
        "META-INF/manifest.xml": f'<manifest:manifest xmlns:manifest="{_ODF}:manifest:1.0">'
        f'<manifest:file-entry manifest:full-path="/" manifest:media-type="{media_type}"/>'
        '<manifest:file-entry manifest:full-path="content.xml" manifest:media-type="text/xml"/>'
        "</manifest:manifest>",
        "content.xml": f'<office:document-content {schemas} xmlns:xlink="http://www.w3.org/1999/xlink"'
        f' office:version="1.3"><office:body><office:{kind}>{body}</office:{kind}></office:body>'
        "</office:document-content>",
    }
