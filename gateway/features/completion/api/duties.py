"""API route that lists permit obligations. They are answered through a case action."""

from __future__ import annotations

from gateway.platform.api.router import SESSION, resource
from services.cases.contract.operations.duties import ListDuties

router = resource("duties", *SESSION)

router.forward("GET", "/duties", ListDuties)
