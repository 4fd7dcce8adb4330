"""Any file name survives Content-Disposition intact and cannot inject headers."""

from __future__ import annotations

from random import Random

from aiohttp.multipart import content_disposition_filename, parse_content_disposition
from werkzeug.http import parse_options_header

from gateway.platform.api.downloads import disposition
from services.documents.files.rules.filenames import clean

NAMES = 5000
PIECES = (
    *('"', "'", "\\", ";", ",", "=", "%", "%22", "%00", "''", "\r\n", "\n", "\0", "\x7f", "\x85"),
    *("\t", " ", ".", "..", "../", "..\\", "/", ":", "|", "?", "*", "<script>", "&quot;", "$(x)"),
    *(
        "filename=",
        "filename*=UTF-8''",
        "attachment",
        "inline",
        "\r\nSet-Cookie: a=b",
        "=?utf-8?Q?a?=",
    ),
    *(
        "æøå",
        "ÆØÅ",
        "e\u0301",
        "水",
        "Ж",
        "👩\u200d🔧",
        "\u202efdp",
        "\u2028",
        "\ufeff",
        "plan",
        "A" * 90,
    ),
    *(".pdf", ".exe", ".PDF", "CON", "-", "_", "(1)", "½"),
)


def hostile(random: Random) -> str:
    """Generate a malicious file name."""
    return "".join(random.choices(PIECES, k=random.randint(1, 9)))


def test_two_parsers_read_the_same_name_from_every_header() -> None:
    random = Random("20261223")
    for _ in range(NAMES):
        given = hostile(random)
        for name in (given, clean(given)):
            header = disposition(name)
            assert header.isascii()
            assert header.isprintable(), repr(header)
            kind, options = parse_options_header(header)
            other_kind, parameters = parse_content_disposition(header)
            assert kind == other_kind == "attachment"
            assert options == {"filename": name}
            assert content_disposition_filename(parameters) == name
            assert parameters.keys() == {"filename", "filename*"}
