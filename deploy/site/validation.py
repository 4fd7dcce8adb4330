"""Validate the values in `site.env` against the classes that the processes read them with."""

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from pydantic import ValidationError
from pydantic_settings import BaseSettings, EnvSettingsSource, SettingsError

from deploy.images.alarm_mail import json_object
from deploy.images.site_settings import read_site
from deploy.local.failure import CannotStart
from deploy.local.settings_page import settings_classes
from services.documents.archive.fiks_io.settings import FiksIoSettings


def validate(path: Path) -> None:
    """Raise CannotStart, naming each invalid setting and what it should be."""
    site = read_site(path)
    models = (model for section in settings_classes().values() for model in section)
    problems = dict(each for model in models for each in _problems(model, site))
    for name in ("ALARMS_TO", "MAIL_FROM"):
        if not re.search(r"\S@\S", site[name]):
            problems[name] = "Input should be a mail address"
    ports = {
        "SMTP_PORT": site["SMTP_PORT"],
        "ALARMS_SMTP": str(json_object(site, "ALARMS_SMTP").get("port", 1)),
    }
    for name, port in ports.items():
        if not (port.isdecimal() and 0 < int(port) < 2**16):
            problems[name] = "The port should be a number from 1 to 65535"
    if problems:
        listed = " ".join(f"{name}: {problem}." for name, problem in problems.items())
        raise CannotStart(f"{path} has invalid values. {listed}")


def _problems(model: type[BaseSettings], site: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Yield each rejected setting with the reason. The generated settings are not known here."""
    source = EnvSettingsSource(model)
    values: dict[str, Any] = {}
    for name in model.model_fields:
        if text := site.get(name.upper()):
            source.env_vars = {name: text}
            try:
                values |= source()
            except SettingsError:
                yield name.upper(), "Input should be one line of JSON"
    try:
        model(**values)
    except ValidationError as error:
        for each in error.errors():
            if each["loc"] and each["loc"][0] in values:
                setting, *keys = map(str, each["loc"])
                yield ".".join([setting.upper(), *keys]), each["msg"]
            elif model is FiksIoSettings and site.get("ARCHIVE") == "fiks-io":
                setting = "".join(map(str, each["loc"])).upper()
                yield f"{setting} for ARCHIVE" if setting else "ARCHIVE", each["msg"]
