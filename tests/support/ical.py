"""Parse iCalendar feeds with ical.js, the parser that Thunderbird uses."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

ROOT = Path(__file__).parents[2]
READER = """
import ICAL from "ical.js";
import { readFileSync } from "node:fs";
const calendar = new ICAL.Component(ICAL.parse(readFileSync(0, "utf8")));
const events = calendar.getAllSubcomponents("vevent").map((each) => {
  const event = new ICAL.Event(each);
  const said = {};
  for (const property of each.getAllProperties()) {
    said[property.name] = String(property.getFirstValue());
  }
  return { ...said, starts: event.startDate.toString(), ends: event.endDate.toString() };
});
const name = calendar.getFirstPropertyValue("x-wr-calname");
const zones = calendar.getAllSubcomponents("vtimezone").length;
console.log(JSON.stringify({ name, zones, events }));
"""


def read_calendar(written: bytes) -> dict[str, Any]:
    """Return the calendar's `name`, its number of time `zones`, and its `events`."""
    done = subprocess.run(
        ["node", "--input-type=module", "-e", READER],
        input=written,
        capture_output=True,
        cwd=ROOT,
        check=False,
    )
    assert done.returncode == 0, done.stderr.decode()
    read: dict[str, Any] = json.loads(done.stdout)
    return read
