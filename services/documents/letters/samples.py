"""Letters with fictional data, for previewing a utility's wording."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import lru_cache
from pathlib import Path

import yaml

from services.chassis.i18n import Language
from services.documents.letters.content import CONTENTS, LetterContent
from services.documents.letters.letter import Letter, compose


@lru_cache(maxsize=1)
def variants() -> Mapping[str, Sequence[LetterContent]]:
    """Return the fictional data of each kind of letter, the most common variant first."""
    data = yaml.safe_load(Path(__file__).with_name("samples.yaml").read_text("utf-8"))
    return {
        kind: [content.model_validate({**data["shared"], **each}) for each in data[kind]]
        for kind, content in CONTENTS.items()
    }


def letters_showing(
    kind: str, language: Language, sender: str, texts: Mapping[str, str]
) -> list[Letter]:
    """Compose the variants that it takes to show every reworded text, and at least one."""
    unseen, shown = dict(texts), []
    for content in variants()[kind]:
        default = compose(content, language, sender)
        used = [
            name
            for name, text in unseen.items()
            if compose(content, language, sender, {name: text}).sheet != default.sheet
        ]
        if used:
            shown.append(compose(content, language, sender, texts))
            unseen = {name: text for name, text in unseen.items() if name not in used}
    return shown or [compose(variants()[kind][0], language, sender, texts)]
