"""The operator portal's main menu: which entries each role gets, and in which order."""

from __future__ import annotations

from dataclasses import dataclass

from services.cases.contract.readers import OPINION_GIVERS, STAFF_READERS
from services.chassis.messages import Actor

MAX_IN_BAR = 6
"""The number of entries that fit on one line at 1280 px. Further entries go under "More"."""
EVERY_ROLE = (*STAFF_READERS, "firm_registrar", "editor")


@dataclass(frozen=True)
class Entry:
    """A menu entry."""

    href: str
    label: str
    """A translation key."""
    daily: tuple[str, ...]
    """The roles that get the entry in the bar."""
    occasional: tuple[str, ...] = ()
    """The roles that get the entry under "More"."""
    covers: tuple[str, ...] = ()
    """Other paths that belong to the entry, with everything below them."""
    count: str = ""
    """The field of `GET /api/v1/operator/menu-counts` that is shown beside the label."""
    counted_for: tuple[str, ...] = ()
    """The roles that get the count."""


ENTRIES = (
    Entry("/i-dag", "today.title", ("editor", "archivist", "firm_registrar", "administrator")),
    Entry("/dagens-jobber", "day.title", ("zone_operator",), ("duty_officer",)),
    Entry(
        "/hendelser",
        "incidents.title",
        ("duty_officer", "administrator"),
        ("auditor",),
        covers=("/ny-hendelse", "/tavle", "/vaktstatistikk"),
        count="incidents",
        counted_for=("duty_officer", "administrator"),
    ),
    Entry(
        "/",
        "queue.title",
        ("caseworker", "approver", "zone_operator", "archivist", "administrator", "auditor"),
        STAFF_READERS,
        covers=("/saker", "/fordel", "/ubesvarte", "/fravar"),
        count="cases",
        counted_for=("caseworker", "approver"),
    ),
    Entry(
        "/bestillinger",
        "orders.title",
        ("caseworker", "approver", "zone_operator", "duty_officer"),
        ("administrator",),
        count="orders",
        counted_for=("zone_operator", "duty_officer"),
    ),
    Entry(
        "/dokumentasjon",
        "documentation.title",
        ("caseworker", "approver", "zone_operator"),
        count="documentation",
        counted_for=("caseworker", "approver", "zone_operator"),
    ),
    Entry(
        "/uttalelser",
        "opinions.menu",
        OPINION_GIVERS,
        count="opinions",
        counted_for=OPINION_GIVERS,
    ),
    Entry(
        "/journal",
        "journals.title",
        ("archivist",),
        ("caseworker", "approver", "auditor"),
        count="journal",
        counted_for=("archivist",),
    ),
    Entry("/innsyn", "access.title", ("archivist",), ("caseworker", "approver", "auditor")),
    Entry("/arkiv", "archive.title", ("archivist",), ("administrator", "auditor")),
    Entry("/sporing", "trail.title", ("auditor",), ("administrator",)),
    Entry(
        "/foretak",
        "firms.title",
        ("firm_registrar", "auditor"),
        ("administrator",),
        covers=("/kompetanse",),
        count="firms",
        counted_for=("firm_registrar",),
    ),
    Entry("/eiendommer", "property_page.menu", (), STAFF_READERS),
    Entry("/rapporter", "report.menu", ("approver",), STAFF_READERS, covers=("/statistikk",)),
    Entry("/ansatte", "staff.title", ("auditor",)),
    Entry("/brukere", "users.title", ("firm_registrar", "administrator"), ("auditor",)),
    Entry("/vaktplan", "roster.title", ("duty_officer",), ("administrator",)),
    Entry(
        "/driftsmeldinger",
        "public_notices.title",
        ("duty_officer", "zone_operator"),
        ("administrator",),
    ),
    Entry("/nyheter", "desk.title", ("editor",), covers=("/bilder", "/vedlegg", "/filer")),
    Entry("/fagdager", "seminars.title", ("editor",)),
    Entry("/hjelpesider", "manual_desk.title", ("editor",)),
    Entry(
        "/administrasjon",
        "administration.title",
        ("administrator",),
        EVERY_ROLE,
        covers=(
            "/ansatte",
            "/api-nokler",
            "/drift",
            "/enheter",
            "/fakturagrunnlag",
            "/feilmeldinger",
            "/import",
            "/kartlag",
            "/katalog",
            "/kontaktpunkter",
            "/meldinger",
            "/nedetid",
            "/oppsett",
            "/ordlyd",
            "/priser",
            "/regler",
            "/skjermer",
            "/soner",
            "/standardtekster",
            "/webhooks",
        ),
        count="problem_reports",
        counted_for=("administrator",),
    ),
)


@dataclass(frozen=True)
class Menu:
    """One user's main menu on one page."""

    bar: list[Entry]
    more: list[Entry]
    current: Entry | None
    """The entry that the page belongs to."""


def menu_for(actor: Actor, path: str) -> Menu:
    """Return the menu for the actor's roles, with the entry that `path` belongs to."""
    bar = [entry for entry in ENTRIES if actor.has(*entry.daily)][:MAX_IN_BAR]
    more = [
        entry
        for entry in ENTRIES
        if entry not in bar and actor.has(*entry.daily, *entry.occasional)
    ]
    return Menu(bar, more, _entry_of(path, [*bar, *more]))


def _entry_of(path: str, entries: list[Entry]) -> Entry | None:
    """Return the entry with the longest path that equals `path` or is a parent of it."""
    owners = {prefix: entry for entry in entries for prefix in entry.covers}
    owners |= {entry.href: entry for entry in entries}
    matching = [prefix for prefix in owners if path == prefix or path.startswith(f"{prefix}/")]
    return owners[max(matching, key=len)] if matching else None
