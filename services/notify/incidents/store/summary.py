"""The query for a period's incident figures."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import text
from sqlalchemy.orm import Session

from services.notify.contract.types.incident_summary import IncidentSummary
from services.notify.incidents.store.logbook import COUNTED

_FIGURES = text(f"""
SELECT month, severity, count(*) AS incidents,
    percentile_disc(0.5) WITHIN GROUP (ORDER BY minutes) AS median_minutes_to_taken,
    percentile_disc(0.9) WITHIN GROUP (ORDER BY minutes) AS p90_minutes_to_taken,
    percentile_disc(0.5) WITHIN GROUP (ORDER BY to_water_off) AS median_minutes_to_water_off,
    percentile_disc(0.5) WITHIN GROUP (ORDER BY without_water) FILTER (WHERE without_water >= 0)
        AS median_minutes_without_water
FROM (
    SELECT CAST(date_trunc('month', reported_at AT TIME ZONE 'Europe/Oslo') AS date) AS month,
        severity,
        CAST(extract(epoch FROM acknowledged_at - reported_at) / 60 AS integer) AS minutes,
        CAST(extract(epoch FROM water.off - reported_at) / 60 AS integer) AS to_water_off,
        CAST(extract(epoch FROM water.on_again - water.off) / 60 AS integer) AS without_water
    FROM {COUNTED}
) AS counted
GROUP BY GROUPING SETS ((month), (severity), ()) ORDER BY month, severity
""")  # noqa: S608 - joins constants


def count(session: Session, utility: str, since: datetime, until: datetime) -> IncidentSummary:
    """Return the figures of the incidents reported in `[since, until)`."""
    found = session.execute(_FIGURES, {"utility": utility, "since": since, "until": until})
    rows = [
        {name: value for name, value in row.items() if value or name not in {"month", "severity"}}
        for row in found.mappings()
    ]
    return IncidentSummary.model_validate(
        {
            "total": rows[-1],  # it has neither month nor severity, and nulls sort last
            "by_month": [row for row in rows if "month" in row],
            "by_severity": [row for row in rows if "severity" in row],
        }
    )
