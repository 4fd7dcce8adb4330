"""Every domain error (`Refusal`) is raised and translated into three languages."""

from __future__ import annotations

from gateway.platform.texts import texts
from services.chassis.i18n import LANGUAGES
from tests.architecture.checks import meanings
from tests.architecture.checks.sources import Source, python
from tests.architecture.checks.wording import missing
from tests.architecture.verdict import none_of

NEVER_RAISED = {
    "GatewayRefusal": "gathers what the gateway's own refusals share",
}
"""`Refusal` subclasses that are never raised, with their purpose."""


def refusals() -> dict[str, Source]:
    """Map each domain error (`Refusal` subclass), except `NEVER_RAISED`, to its source file."""
    found = meanings.descendants(python("services", "gateway"), "Refusal")
    return {name: source for name, source in found.items() if name not in NEVER_RAISED}


def test_every_refusal_is_raised_somewhere() -> None:
    code = python("services", "gateway")
    none_of(
        f"{source.path}: {name} is never raised"
        for name, source in refusals().items()
        if not meanings.used(name, code)
    )


def test_every_refusal_is_translated_into_three_languages() -> None:
    has = {language: texts().keys(language) for language in LANGUAGES}
    none_of(missing((f"refusal.{name}" for name in refusals()), has))


def test_refusals_are_collected_from_every_package() -> None:
    homes = {source.parts[:2] for source in refusals().values()}
    services = ("chassis", "identity", "cases", "documents", "notify")
    assert homes >= {("services", service) for service in services}
    assert ("gateway", "platform") in homes


def test_a_refusal_never_raised_is_found() -> None:
    defined = Source(
        "e.py", "class Base(Refusal): ...\nclass Stale(Base): ...\nclass Gone(Refusal): ..."
    )
    code = [defined, Source("a.py", "try:\n    raise Gone\nexcept Stale:\n    pass")]
    assert meanings.descendants([defined], "Refusal").keys() == {"Base", "Stale", "Gone"}
    assert meanings.used("Gone", code)
    assert not meanings.used("Stale", code)
    assert not meanings.used("Base", code)


def test_untranslated_refusal_is_detected() -> None:
    has = {"nb": {"refusal.Gone"}, "nn": {"refusal.Gone"}, "en": set[str]()}
    assert missing(["refusal.Gone"], has) == ["en refusal.Gone: no text"]
