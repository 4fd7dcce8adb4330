"""Request the gateway's read routes, taken from its route table, and look for markers."""

from __future__ import annotations

import itertools
import os
import re

from tests.architecture.checks.routes import endpoints
from tests.storage.lives.model import MARKER, PRIVATE, READERS
from tests.support.markers import text_of

SAMPLE = os.environ.get("READS", "3")
"""The number of random requests after a step that creates no new kind of secret, or `all`."""
SKIPPED = re.compile(
    r"/events$|manual\.pdf|openapi|^/utviklere|/addresses|/registry|/ready|/health|/oving|/logg-inn/"
    r"|/ansattporten"
)
"""The endless stream, large fixed documents, look-ups at third parties, probes and logins."""
UNKNOWN = "0"
PARAMETER = re.compile(r"\{(\w+)\}")


class Reader:
    """Reads as every caller. It outlives the lives, so that it need not repeat a complete check."""

    def __init__(self, town):
        self.town = town
        found = (x for x in endpoints(town.portal.routes) if x.method == "GET")
        self.routes = sorted({x.path for x in found if not SKIPPED.search(x.path)})
        self.requests = 0
        self._checked, self._lists = set(), set()
        self._useful, self._useless = {}, set()

    def check(self, model, ids, dice):
        """Read everything as each caller with a new kind of secret, and a sample as the others."""
        for who in READERS:
            standing = model.standing(who), who.endswith("key")
            reasons = {text: model.secrecy(who, text) for text in model.texts.values()}
            kinds = {
                (standing, why, x.kind if why in ("shielded", "internal", "scope") else "")
                for x, why in reasons.items()
                if why
            }
            if SAMPLE == "all" or not kinds <= self._checked:
                self.read_all(model, ids, who)
                self._checked |= kinds
        for _ in range(0 if SAMPLE == "all" or not self._useful else int(SAMPLE)):
            who, route = dice.choice(READERS), dice.choice(list(self._useful))
            if paths := list(self._paths(model, ids, who, route)):
                self._read(model, who, route, dice.choice(paths))

    def read_all(self, model, ids, who):
        """Return the texts that the caller finds. Fails if it finds one that it may not read."""
        seen = set()
        for route in self.routes:
            if (who, route) not in self._useless:
                for path in self._paths(model, ids, who, route):
                    seen |= self._read(model, who, route, path)
        return seen

    def _paths(self, model, ids, who, route):
        """Fill in each known id. A route that has listed the case is also searched for secrets."""
        names = PARAMETER.findall(route)
        for values in itertools.product(*(ids.get(name, [UNKNOWN]) for name in names)):
            yield route.format(**dict(zip(names, values, strict=True)))
        if route in self._lists:
            secrets = {x.kind: x for x in model.texts.values() if model.secrecy(who, x)}
            variant = "&shared=true" if model.standing(who) == "party" else ""
            yield from (f"{route}?q=zqk{x.number}x{variant}" for x in secrets.values())
            if variant:
                yield f"{route}?{variant}"

    def _read(self, model, who, route, path):
        response, number = self.town.get(who, path), self.town.number
        self.requests += 1
        assert response.status_code < 500, f"{who} gets {response.status_code} from {path}"
        if not self.town.portal.called - {"identity"} and who not in model.locked_out:
            self._useless.add((who, route))  # closed to the caller, or without the data of cases
        if response.is_client_error and UNKNOWN in path.split("/"):
            self._useless.add((who, route))  # about a kind of object that the lives do not have
        content = f"{response.headers.get('content-disposition')} {text_of(response.content)}"
        assert who in ("staff", "utility key") or PRIVATE not in content, f"{who} at {path}"
        searched = MARKER.search(path)
        if searched and not (route.startswith("/api/") and number in content):
            content = content.replace(searched[0], "")  # an echo, unless the case was found by it
        elif searched:
            content += searched[0]
        elif number in content and path == route and route not in self._useful:
            self._useful[route] = None
            if number not in self.town.get(who, f"{route}?q=ingenting").text:
                self._lists.add(route)
        found = model.found_in(content)
        if found and PARAMETER.search(route):
            self._useful[route] = None
        for text in found:
            why = f"{model.secrecy(who, text)}: {who} reads a {text.kind} at {route}"
            assert model.may_read(who, text, route), why
        return found
