"""Compare rendered HTML without depending on how its template is laid out."""

from __future__ import annotations

import re


def compact(page: str) -> str:
    """Remove the spaces after an opening tag, before a closing tag, and between tags."""
    page = re.sub(" +", " ", page).replace(" >", ">").replace("> <", "><").replace(" </", "</")
    return re.sub(r"(<\w[^>]*>) ", r"\1", page)
