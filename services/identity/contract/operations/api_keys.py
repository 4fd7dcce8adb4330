"""Requests for managing and checking API keys."""

from __future__ import annotations

from typing import Annotated, ClassVar

from pydantic import Field

from services.chassis.messages import PUBLIC, Command, Nothing, OneLine, Query, firm, staff
from services.identity.contract.operations.origin import Caller
from services.identity.contract.types.api_keys import ApiKeys, ApiScope, NewApiKey, UtilityScope
from services.identity.contract.types.enums import SecretText
from services.identity.contract.types.login import CheckedSession


class CreateApiKey(Command[NewApiKey]):
    """Create an API key for the current firm and utility (firm administrator, with step-up).

    Raises FirmNotOpen, TooManyApiKeys.
    """

    access = firm("firm_admin")
    step_up = "any_factor"
    secret_reply: ClassVar[bool] = True
    name: Annotated[str, Field(min_length=2, max_length=60), OneLine]
    scopes: Annotated[list[ApiScope], Field(min_length=1, max_length=10)]
    valid_days: Annotated[int, Field(ge=1, le=365)] = 365


class ListApiKeys(Query[ApiKeys]):
    """List the firm's active API keys."""

    access = firm("firm_admin")


class RevokeApiKey(Command[Nothing]):
    """Revoke an API key immediately. Raises ApiKeyNotFound."""

    access = firm("firm_admin")

    key_id: str


class CreateUtilityKey(Command[NewApiKey]):
    """Create an API key for one of the utility's own systems (administrator, with step-up).

    Raises TooManyApiKeys.
    """

    access = staff("administrator")
    step_up = "any_factor"
    secret_reply: ClassVar[bool] = True
    name: Annotated[str, Field(min_length=2, max_length=60), OneLine]
    scopes: Annotated[list[UtilityScope], Field(min_length=1, max_length=10)]
    valid_days: Annotated[int, Field(ge=1, le=365)] = 365


class ListUtilityKeys(Query[ApiKeys]):
    """List the utility's own active API keys."""

    access = staff("administrator", "auditor")


class RevokeUtilityKey(Command[Nothing]):
    """Revoke one of the utility's own API keys. Raises ApiKeyNotFound."""

    access = staff("administrator")

    key_id: str


class CheckApiKey(Query[CheckedSession]):
    """Authenticate an API key by its secret (public). Raises SessionEnded."""

    access = PUBLIC

    secret: SecretText
    caller: Caller = Caller()
