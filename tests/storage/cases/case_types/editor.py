"""A browser without JavaScript for the form editor: it posts exactly what a page's forms hold."""

from __future__ import annotations

from dataclasses import dataclass, field
from html import unescape
from html.parser import HTMLParser
from typing import Any

from httpx import AsyncClient, Response


@dataclass
class Form:
    """A rendered form, with the values that a browser would submit."""

    action: str
    client: AsyncClient
    values: dict[str, list[str]] = field(default_factory=dict)

    async def post(
        self, changes: dict[str, str | list[str]] | None = None, go: str = ""
    ) -> Response:
        """Submit the form with changed values and the pressed button."""
        data = {**self.values, **(changes or {}), **({"go": go} if go else {})}
        return await self.client.post(self.action, data=data)


class _Parser(HTMLParser):
    def __init__(self, client: AsyncClient) -> None:
        super().__init__()
        self.client = client
        self.forms: list[Form] = []
        self.area = self.select = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, Any]]) -> None:
        given = dict(attrs)
        name = given.get("name", "")
        if tag == "form":
            self.forms.append(Form(given.get("action", ""), self.client))
        elif tag == "textarea":
            self.area, self.forms[-1].values[name] = name, [""]
        elif tag == "select":
            self.select = name
        elif tag == "option" and ("selected" in given or self.select not in self.forms[-1].values):
            self.forms[-1].values[self.select] = [given["value"]]
        elif tag == "input" and name:
            unticked = given.get("type") in ("radio", "checkbox") and "checked" not in given
            if not unticked:
                self.forms[-1].values.setdefault(name, []).append(given.get("value", ""))

    def handle_data(self, data: str) -> None:
        if self.area:
            self.forms[-1].values[self.area][0] += data.replace("\n", "\r\n")

    def handle_endtag(self, tag: str) -> None:
        if tag == "textarea":
            self.area = ""


@dataclass
class Editor:
    """An administrator in the operator portal."""

    client: AsyncClient

    async def text(self, path: str) -> str:
        """Return a page's HTML with its character references resolved."""
        response = await self.client.get(path)
        assert response.status_code == 200, path
        return unescape(response.text)

    async def form(self, path: str, action: str = "") -> Form:
        """Open a page and return its form that posts to `action`, or else to the page itself."""
        return self.form_in(await self.client.get(path), action or path.partition("?")[0])

    def form_in(self, response: Response, action: str) -> Form:
        """Return the first form in a response whose action contains `action`."""
        return next(form for form in self._parse(response).forms if action in form.action)

    async def save(
        self, path: str, changes: dict[str, Any] | None = None, go: str = ""
    ) -> Response:
        """Open a page, change its form and submit it. Fails unless the form is accepted."""
        response = await (await self.form(path)).post(changes, go)
        assert response.status_code == 303, (
            path,
            response.text.partition('class="summary"')[2][:600],
        )
        return response

    def _parse(self, response: Response) -> _Parser:
        parser = _Parser(self.client)
        parser.feed(response.text)
        return parser
