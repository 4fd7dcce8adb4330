"""Which claim is proven by which tests; the numbers are those of the quality page."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Proof:
    """A claim and the pytest selections that prove it, and what of the claim they do not cover."""

    id: str
    claim: str
    tests: tuple[str, ...]
    not_covered: str = ""


PROOFS = (
    Proof(
        "P1",
        "1,000 cases are sent in while processes, the broker and the database are killed at "
        "random: each is there once, with one number, one receipt and its mail",
        ("tests/proofs/test_p1_submissions.py",),
    ),
    Proof(
        "P2",
        "named kill points: before and after COMMIT, between publish and mark, in the inspector, "
        "between claim and send, between the provider's answer and the status write",
        (
            "tests/wire/test_events.py",
            "tests/journeys/test_parts_down.py",
            "tests/journeys/test_emergencies_parts_down.py",
            "tests/storage/documents/test_inspector.py",
        ),
    ),
    Proof(
        "P3",
        "an accepted emergency report reaches the duty phone with any one part stopped, 1,000 do "
        "while parts die at random, and a call comes at once with 2,000 texts queued ahead",
        (
            "tests/journeys/test_emergencies_parts_down.py",
            "tests/proofs/test_p3_emergencies.py",
        ),
    ),
    Proof(
        "P4",
        "a message whose fate nobody knows: an emergency is sent again after 15 s, an ordinary "
        "text is asked for at the provider, a one-time code is never sent again by itself",
        ("tests/storage/notify/test_ambiguity.py",),
    ),
    Proof(
        "P5",
        "parallel guesses: at most five are compared, and every one is counted; an app's code is "
        "used once",
        (
            "tests/storage/identity/test_parallel_guesses.py",
            "tests/storage/identity/test_totp.py",
            "tests/proofs/test_p5_guesses.py",
        ),
    ),
    Proof(
        "P6",
        "a stolen password enrols no phone, app or passkey and reaches no case",
        (
            "tests/journeys/test_factors_api.py",
            "tests/storage/identity/test_stolen_password.py",
            "tests/storage/identity/test_enrolment.py",
        ),
    ),
    Proof(
        "P7",
        "no firm, role, utility, stranger or machine passes a border: every route that wants a "
        "session, asked by everybody, answers as classified",
        ("tests/proofs/test_p7_borders.py", "tests/architecture/test_borders.py"),
    ),
    Proof(
        "P8",
        "nothing is served that the virus scanner has not called clean: the test file inside nine "
        "containers, and twelve ways in which a scanner fails, for a firm, its reader, a "
        "caseworker and a stranger",
        ("tests/storage/documents/test_viruses.py",),
    ),
    Proof(
        "P9",
        "broker killed again and again: calls, events and consumers are back within 15 s",
        ("tests/proofs/test_p9_broker.py", "tests/wire/test_outages.py"),
        "a connection reset or black-holed by a proxy; ten minutes of absence",
    ),
    Proof(
        "P10",
        "poison is parked, its neighbours go through, an operator replays it once; also as RPC",
        ("tests/wire/test_events.py", "tests/wire/test_calls.py"),
        "three in a thousand under load",
    ),
    Proof(
        "P11",
        "what is heard, in any order and repeated, ends as if told once",
        (
            "tests/storage/test_any_arrival.py",
            "tests/storage/cases/test_any_order.py",
            "tests/storage/documents/test_following.py",
            "tests/storage/notify/test_any_order.py",
        ),
    ),
    Proof(
        "P12",
        "the release before is upgraded on its own data: it goes on working on the new tables, the "
        "new one goes on with its cases, and the backup taken first brings all of it back",
        ("tests/proofs/test_upgrade.py",),
        "requests while processes are exchanged one by one",
    ),
    Proof(
        "P13",
        "deadlines, lead times and freezes are right for every hour 2023-2030 in Oslo, against "
        "an oracle of whole numbers",
        ("tests/proofs/test_p13_deadlines.py",),
    ),
    Proof(
        "P14",
        "a portal is saved at work, its machine is gone, and another goes on from the backup: each "
        "row, file and report is back, the store has what the journal names, and what was on its "
        "way arrives",
        ("tests/proofs/test_p14_backup.py",),
    ),
    Proof(
        "P15",
        "10,000 callbacks of the telephone provider, forged, altered, repeated and in any order: "
        "each text ends as the provider told, and no forged one is listened to",
        ("tests/proofs/test_p15_callbacks.py", "tests/unit/notify/test_callback_words.py"),
    ),
    Proof(
        "P16",
        "hostile files take their sender's place in the inspection and nobody else's: each gets "
        "its verdict, and no honest file beside them waits for more than 5 s",
        (
            "tests/unit/documents/test_hostile_files.py",
            "tests/unit/documents/test_hostile_surveys.py",
            "tests/storage/documents/test_hostile_files.py",
            "tests/unit/documents/test_isolation.py",
            "tests/architecture/test_patterns.py",
        ),
    ),
    Proof(
        "P17",
        "one caller costs one caller's share: beside ten minutes of floods, heavy bodies, guesses "
        "and false emergencies from 50 addresses, a firm and a caseworker wait at most twice as "
        "long, and a real emergency is heard within 5 s by a phone that rings 6 times a minute",
        ("tests/proofs/test_p17_attack.py", "tests/unit/gateway/test_served.py"),
        "hostile files are P16's; attackers who ask more often than every 1.5 s",
    ),
    Proof(
        "P18",
        "nothing typed is lost and nothing is sent twice: 200 forms of both portals, each cut off "
        "twice by a reload, a dropped tab, a lost line or an ended session, some by a colleague "
        "who was first, and sent impatiently, without a line or into a line that breaks",
        ("tests/browser/test_interruptions.py", "tests/browser/test_typed_text.py"),
        "files chosen but not yet uploaded",
    ),
    Proof(
        "P19",
        "every command of deploy/README.md does what it says, typed as it stands there",
        ("tests/proofs/test_p19_documented.py",),
        "those for containers: `make images` types them",
    ),
    Proof(
        "P20",
        "200 hostile PDFs, pictures and Office files are looked at page by page: each is shown or "
        "given up within its limits, links lead nowhere, and the next file is shown",
        (
            "tests/unit/documents/test_page_pictures.py",
            "tests/unit/documents/test_office_pages.py",
        ),
    ),
)
