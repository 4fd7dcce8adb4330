"""API routes for managing a firm's API keys."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.identity.contract.operations.api_keys import CreateApiKey, ListApiKeys, RevokeApiKey

router = resource("api keys", *WRITES)

router.forward("GET", "/firm/api-keys", ListApiKeys)
router.forward("POST", "/firm/api-keys", CreateApiKey, 201)
router.forward("DELETE", "/firm/api-keys/{key_id}", RevokeApiKey, 204)
