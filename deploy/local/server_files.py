"""Where Debian puts the programs of the servers.

Standard library only: this runs before `.venv` exists.
"""

import re
from pathlib import Path

RABBITMQ_SERVER = Path("/usr/lib/rabbitmq/bin/rabbitmq-server")
CLAMD = Path("/usr/sbin/clamd")
PATRONI = Path("/usr/bin/patroni")
HAPROXY = Path("/usr/sbin/haproxy")
NFT = Path("/usr/sbin/nft")
LIBREOFFICE = Path("/usr/lib/libreoffice/program")
FONTS = Path("/usr/share/fonts/truetype")
OLDEST_POSTGRES = 15


def postgres_programs() -> Path:
    """Return the bin folder of the newest supported PostgreSQL. Raises FileNotFoundError."""
    found = {
        int(match[1]): place
        for place in Path("/usr/lib/postgresql").glob("*/bin")
        if (match := re.fullmatch(r"/usr/lib/postgresql/(\d+)/bin", str(place)))
        and int(match[1]) >= OLDEST_POSTGRES
        and (place / "postgres").exists()
        and (place / "initdb").exists()
    }
    if not found:
        raise FileNotFoundError("PostgreSQL 15 or newer")
    return found[max(found)]


def postgres_contrib() -> bool:
    """Return whether the required PostgreSQL extensions are installed."""
    version = postgres_programs().parent.name
    return Path(f"/usr/share/postgresql/{version}/extension/pg_trgm.control").exists()
