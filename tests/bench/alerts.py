"""Benchmark warning a whole town: the preview, and sending beside a full SMS queue and paging."""

from __future__ import annotations

import math
import statistics
import time

from deploy.local.description import Description
from tests.bench.bulk_mail import RINGS_ALONE, call_until, mail_server, restart, time_rings
from tests.bench.cost import reference_instance, total
from tests.bench.processor_time import by_process
from tests.bench.report import Result
from tests.bench.submit import database
from tests.journeys.conftest import STAFF
from tests.journeys.visitor import Visitor
from tests.proofs.test_emergencies import keep_texts_ahead

SUBSCRIBERS, POLYGONS, CORNERS = 20_000, 10, 200
AIM_SHARE, AIM_PACE, AIM_RING = 1 / 20, 0.9, 1.25
CONNECTIONS, SECONDS_PER_MAIL = 3, 0.06
ADD = """
INSERT INTO address_subscription (subscription_id, utility, recipient_key, mobile, email, language,
    address, lat, lon, code_hash, wrong_codes, asked_at, confirmed_at)
SELECT md5(n::text), 'fjordby', left(md5(n::text), 16),
    CASE n %% 2 WHEN 0 THEN '+4798' || lpad(n::text, 6, '0') ELSE '' END,
    CASE n %% 2 WHEN 1 THEN 'hus' || n || '@lesere.example' ELSE '' END,
    'nb', 'Gata ' || n, 60.38 + random() * 0.02, 5.3 + random() * 0.1, '', 0, now(), now()
FROM generate_series(1, %s) AS n;
ANALYZE address_subscription
"""


def _town() -> list[list[dict[str, float]]]:
    """Return jagged, overlapping polygons that together cover every subscriber."""

    def corner(polygon: int, step: int) -> dict[str, float]:
        angle, radius = math.tau * step / CORNERS, 0.013 + 0.002 * (step % 2)
        east = 5.305 + polygon / 100 + radius * math.cos(angle)
        return {"lat": round(60.39 + radius * math.sin(angle), 6), "lon": round(east, 6)}

    return [[corner(polygon, step) for step in range(CORNERS)] for polygon in range(POLYGONS)]


def _draft(testbed: Description, officer: Visitor) -> str:
    with database(testbed, "notify") as cursor:
        cursor.execute(ADD, [SUBSCRIBERS])
    officer.log_in_anew(*STAFF["duty"])
    notice = {"kind": "acute_closure", "area": "Hele byen", "shapes": _town()}
    return officer.post("/operator/public-notices", notice)["notice_id"]


def _preview_ms(testbed: Description, officer: Visitor, notice_id: str) -> float:
    """Return the processor time of one preview, including work that continues after a time-out."""
    before = total(by_process(testbed))
    is_busy = not officer.request("GET", f"/public-notices/{notice_id}").is_success
    while is_busy:
        used = by_process(testbed)["notify"]
        time.sleep(1)
        is_busy = by_process(testbed)["notify"] - used > 200
    return total(by_process(testbed)) - before


def _compare_previews(testbed: Description, officer: Visitor, notice_id: str) -> Result:
    with reference_instance() as old, Visitor(old, "operator", compares=False) as other:
        reference = _preview_ms(old, other, _draft(old, other))
    ours = [_preview_ms(testbed, officer, notice_id) for _ in range(5)]
    share = statistics.median(ours) / reference
    return Result(
        f"a preview for {SUBSCRIBERS:,} subscribers in {POLYGONS} polygons of {CORNERS} corners",
        f"<= {AIM_SHARE:.0%} of the reference's processor time",
        f"{statistics.median(ours):.0f} ms, {share:.1%} of the reference's {reference:.0f} ms",
        share <= AIM_SHARE,
        {"ours": ours},
    )


def _send(testbed: Description, officer: Visitor, notice_id: str) -> list[Result]:
    rings, mails = time_rings(testbed), SUBSCRIBERS // 2
    with mail_server(SECONDS_PER_MAIL) as server:
        restart(testbed, {"SMTP_PORT": str(server.port), "TEXTS_A_MINUTE": "180"})
        try:
            alone = call_until(lambda rung: rung == RINGS_ALONE, rings)
            keep_texts_ahead(testbed.database_urls["notify"])
            before, started = server.taken()[0], time.monotonic()
            officer.post(f"/operator/public-notices/{notice_id}/publish", {"to_firms": False})
            meanwhile = call_until(lambda _: server.taken()[0] - before >= mails, rings)
            rate = mails / (time.monotonic() - started)
        finally:
            restart(testbed, {})
    pace, usual, loaded = (
        CONNECTIONS / SECONDS_PER_MAIL,
        *map(statistics.median, (alone, meanwhile)),
    )
    return [
        Result(
            f"{mails:,} alerts by mail, while as many SMS wait behind 2,000 others",
            f">= {AIM_PACE:.0%} of the mail server's pace",
            f"{rate:.0f}/s, {rate / pace:.0%} of the server's {pace:.0f}/s",
            rate >= AIM_PACE * pace,
        ),
        Result(
            "the time until an emergency rings meanwhile",
            f"<= {AIM_RING} times that without the load",
            f"{loaded:.2f} s, {loaded / usual:.1f} times {usual:.2f} s",
            loaded <= AIM_RING * usual,
            {"before": alone, "meanwhile": meanwhile},
            "s",
        ),
    ]


def measure(testbed: Description) -> list[Result]:
    """Compare the preview with the latest release's, and then publish the notice."""
    with Visitor(testbed, "operator", compares=False) as officer:
        notice_id = _draft(testbed, officer)
        return [_compare_previews(testbed, officer, notice_id), *_send(testbed, officer, notice_id)]
