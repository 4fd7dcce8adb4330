"""API routes for managing the utility's own API keys."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.identity.contract.operations.api_keys import (
    CreateUtilityKey,
    ListUtilityKeys,
    RevokeUtilityKey,
)

router = resource("api keys", *WRITES)

router.forward("GET", "/operator/api-keys", ListUtilityKeys)
router.forward("POST", "/operator/api-keys", CreateUtilityKey, 201)
router.forward("DELETE", "/operator/api-keys/{key_id}", RevokeUtilityKey, 204)
