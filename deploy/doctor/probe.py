"""The subprocess of one check: `python -m deploy.doctor.probe module:name [PHONE]`.

Prints the problems as JSON on its last line.
"""

from __future__ import annotations

import json
import sys
from dataclasses import asdict
from importlib import import_module

from pydantic import ValidationError
from pydantic_settings import SettingsError

from deploy.doctor.check import Problem


def probe(function: str, *arguments: str) -> list[Problem]:
    """Run the check. An exception becomes a problem without its message, which may be secret."""
    module, _, name = function.partition(":")
    problems: list[Problem] = []
    try:
        problems.extend(getattr(import_module(f"deploy.doctor.checks.{module}"), name)(*arguments))
    except ValidationError as invalid:
        problems += [
            Problem("invalid_setting", {"setting": _setting(each["loc"]), "reason": each["msg"]})
            for each in invalid.errors()
        ]
    except SettingsError as unreadable:  # 'error parsing value for field "inbox" from ...'
        setting = str(unreadable).partition('"')[2].partition('"')[0]
        problems.append(Problem("invalid_json", {"setting": setting.upper()}))
    except Exception as error:
        problems.append(Problem("crashed", {"error": type(error).__name__}))
    return problems


def _setting(location: tuple[int | str, ...]) -> str:
    """Format a validation error's location as a setting name, such as `INBOX.port`."""
    variable, *inner = [str(part) for part in location] or ["?"]
    return ".".join([variable.upper(), *inner])


if __name__ == "__main__":
    sys.stdout.write(f"\n{json.dumps([asdict(each) for each in probe(*sys.argv[1:])])}\n")
