"""`python -m deploy.follow VA-2026-000001`: trace a case from HTTP request to SMS.

It prints each action and its actor, each event published and received, and the state of each
notification. A line ends with the request id, which also appears in the logs and in the
`X-Request-Id` response header.
"""

from __future__ import annotations

import os
import sys

from deploy.follow.steps import NoSuchCase, Step, steps_of
from deploy.postgres.server import Server


def format_step(step: Step) -> str:
    """Format a step as one line of output."""
    at = step.at.strftime("%Y-%m-%d %H:%M:%S.%f")[:-3]
    return f"{at}  {step.where:<10} {step.what}  {step.trace}".rstrip()


def main(arguments: list[str]) -> int:
    """Print the trace. Return 0 on success, or print an error and return 1."""
    if len(arguments) != 1:
        sys.stderr.write("usage: python -m deploy.follow NUMBER, as in VA-2026-000001\n")
        return 1
    try:
        steps = steps_of(Server.at(os.environ["SUPERUSER_URL"]), arguments[0])
    except NoSuchCase as number:
        sys.stderr.write(f"There is no case {number}.\n")
        return 1
    sys.stdout.write("".join(f"{format_step(step)}\n" for step in steps))
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
