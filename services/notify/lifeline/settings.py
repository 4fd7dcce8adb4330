"""Settings of the lifeline."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from pydantic import Field, field_validator
from pydantic_settings import BaseSettings, NoDecode, SettingsConfigDict

from services.chassis.messages.modules import Telephony
from services.chassis.norway import Phone


class LifelineSettings(BaseSettings):
    """The lifeline's settings: the spool folder, its data folder, and the fallback phones."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    spool_dir: Path
    lifeline_dir: Path
    """Folder for the lifeline's copy of the on-call roster and for Twilio's fallback documents."""
    lifeline_phones: Annotated[tuple[Phone, ...], NoDecode] = ()
    """Comma-separated phone numbers to call while the lifeline has no roster, or the roster has no
    phone for that time.
    """
    fallback_port: int = Field(default=0, ge=0, le=65535)
    """Port, on `METRICS_HOST`, at which the lifeline serves Twilio's fallback documents under
    `/fallback/`; 0 leaves that to the proxy.
    """
    telephony: Telephony = "sms_and_calls"
    amqp_uri: str = ""
    metrics_port: int = 0
    metrics_host: str = "127.0.0.1"

    @field_validator("lifeline_phones", mode="before")
    @classmethod
    def _listed(cls, written: object) -> object:
        """Split a comma- or space-separated environment value into phone numbers."""
        if isinstance(written, str):
            return [part for part in written.replace(",", " ").split() if part]
        return written
