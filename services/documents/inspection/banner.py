"""Print a notice above a PDF page."""

from __future__ import annotations

from pikepdf import Dictionary, Name, Page, Pdf, Rectangle, Stream

WIDTH, HEIGHT = 595, 20
"""The banner's size in points on an A4 page. It is scaled to the page's width."""


def add_banner(pdf: Pdf, page: Page, text: str) -> None:
    """Extend the page at its displayed top edge and print the text there, covering no content."""
    box = Rectangle(page.cropbox)
    left, bottom, right, top = box.llx, box.lly, box.urx, box.ury
    rotation = int(page.obj.get(Name.Rotate, 0)) % 360
    scale = (box.height if rotation in (90, 270) else box.width) / WIDTH
    band = HEIGHT * scale
    upright = ((scale, 0, 0, scale, left, top), (left, bottom, right, top + band))
    matrix, extended = {
        90: ((0, scale, -scale, 0, left, bottom), (left - band, bottom, right, top)),
        180: ((-scale, 0, 0, -scale, right, bottom), (left, bottom - band, right, top)),
        270: ((0, -scale, scale, 0, right, top), (left, bottom, right + band, top)),
    }.get(rotation, upright)
    page.obj.MediaBox = page.obj.CropBox = list(extended)
    for name in (Name.TrimBox, Name.BleedBox, Name.ArtBox):
        if name in page.obj:
            del page.obj[name]
    banner = page.add_resource(_banner(pdf, text), Name.XObject)
    placed = " ".join(f"{number:.4f}" for number in matrix)
    page.contents_add(b"q\n", prepend=True)
    page.contents_add(f"\nQ /Artifact BMC q {placed} cm {banner} Do Q EMC".encode())


def _banner(pdf: Pdf, text: str) -> Stream:
    font = Dictionary(
        Type=Name.Font,
        Subtype=Name.Type1,
        BaseFont=Name("/Helvetica-Bold"),
        Encoding=Name.WinAnsiEncoding,
    )
    encoded = text.encode("cp1252", errors="replace").hex()
    drawing = (
        f"1 g 0 0 {WIDTH} {HEIGHT} re f 0.63 0.08 0.08 rg BT /F 9 Tf 20 4 Td <{encoded}> Tj ET"
    )
    return Stream(
        pdf,
        drawing.encode(),
        Type=Name.XObject,
        Subtype=Name.Form,
        BBox=[0, 0, WIDTH, HEIGHT],
        Resources=Dictionary(Font=Dictionary(F=font)),
    )
