"""The columns of the firm and user imports."""

from __future__ import annotations

from services.chassis.messages.tables import STATUSES, ColumnSpec

_ORGNR = ["orgnr", "organisasjonsnummer", "orgnummer", "organisasjonsnr", "organisationnumber"]
_STATUS = ["status", "aktiv", "active"]
_STATUSES = [*STATUSES, "sperret", "utestengt", "suspendert", "last", "sluttet", "avslatt"]
_EMAIL = ["epost", "epostadresse", "epostadressa", "email", "mail"]

FIRM_COLUMNS = ColumnSpec(
    headers={
        "orgnr": _ORGNR,
        "name": [
            *("foretaksnavn", "foretaksnamn", "firmanavn", "foretak", "firma"),
            *("navn", "namn", "name"),
        ],
        "municipality": ["kommune", "kommunenavn", "municipality", "poststed", "sted"],
        "phone": ["telefon", "telefonnummer", "tlf", "phone", "mobil", "mobilnummer"],
        "post": _EMAIL,
        "professions": ["fagomrade", "fagomrader", "fagomrada", "professions", "fag"],
        "status": _STATUS,
    },
    required=["orgnr", "name", "municipality", "phone", "post", "professions"],
    with_fallback=["phone"],
    contents={"orgnr": "orgnr", "phone": "phone", "post": "email"},
    words={"status": _STATUSES},
)
USER_COLUMNS = ColumnSpec(
    headers={
        "email": _EMAIL,
        "name": ["fulltnavn", "fulltnamn", "navn", "namn", "name"],
        "orgnr": _ORGNR,
        "roles": ["roller", "rolle", "roles", "role"],
        "language": ["sprak", "malform", "language"],
        "status": _STATUS,
    },
    required=["email", "name", "orgnr", "roles"],
    contents={"email": "email", "orgnr": "orgnr"},
    words={"status": _STATUSES},
)
