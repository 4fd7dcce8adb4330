"""A gateway, a sandbox and the provider clients that connect the two."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from typing import Any

from pydantic import SecretStr

from deploy.sandbox.settings import Vonage as VonageApplication
from gateway.platform.state import Gateway
from services.notify.delivery.providers.twilio import Twilio
from services.notify.delivery.providers.vonage import Vonage
from services.notify.settings import TwilioSettings, VonageAccount
from tests.storage.notify.outside import SECOND_FROM, private_key
from tests.unit.gateway.bus import Bus
from tests.unit.sandbox.outside import ACCOUNT, PORTAL_NUMBER, TOKEN, Sandbox, until

ON_CALL = ["+4799900021", "+4799900022"]
SECRET = "vonage-signature-secret-of-32-letters"


def vonage_application() -> VonageApplication:
    """Return the portal's application at the Vonage stand-in."""
    return VonageApplication(
        application_id="made-up",
        private_key=private_key(),
        signature_secret=SECRET,
        number=SECOND_FROM,
    )


@dataclass(frozen=True)
class Site:
    """A running gateway and sandbox. `url` is the gateway's base URL."""

    url: str
    bus: Bus
    sandbox: Sandbox
    gateway: Gateway

    def twilio_settings(self, **changed: Any) -> TwilioSettings:
        """Return the settings of the account at the stand-in, except those that are `changed`."""
        settings = {
            "twilio_base_url": self.sandbox.url,
            "twilio_account_sid": ACCOUNT,
            "twilio_auth_token": SecretStr(TOKEN),
            "twilio_from": PORTAL_NUMBER,
        }
        return TwilioSettings(**settings | changed)

    def twilio(self, **changed: Any) -> Twilio:
        """Return the portal's Twilio client, with `changed` settings."""
        return Twilio(self.twilio_settings(**changed), self.url, timeout=10)

    def vonage(self, **changed: Any) -> Vonage:
        """Return the portal's Vonage client, with `changed` settings."""
        account = asdict(vonage_application()) | {"url": self.sandbox.url} | changed
        return Vonage(VonageAccount.model_validate(account), self.url, timeout=10)

    def accounts(self, **state: object) -> None:
        """Override the sandbox's provider account state; omitted values keep valid defaults."""
        self.sandbox.http.put("/api/accounts", json=state).raise_for_status()

    def ring(self, caller: str, **more: str) -> str:
        """Call the duty number and return the call's id."""
        answer = self.sandbox.http.post("/api/ring", json={"from": caller, **more})
        return str(answer.raise_for_status().json()["id"])

    def call(self, call_id: str) -> Any:
        """Return the current state of a call or an SMS."""
        return self.sandbox.http.get(f"/api/messages/{call_id}").json()

    def legs(self, call_id: str) -> list[Any]:
        """Return the calls that were dialled for a caller, oldest first."""
        return [each for each in self.sandbox.messages() if each.get("parent") == call_id][::-1]

    def answered_leg(self, call_id: str, number: int) -> Any:
        """Wait until a forwarded call, from index `number` on, awaits a key press; return it."""
        return until(
            lambda: next((leg for leg in self.legs(call_id)[number:] if leg["listening"]), None)
        )

    def hang_up(self, call_id: str) -> None:
        """Hang up the call from the phone's side."""
        self.sandbox.http.post("/api/hangup", json={"call": call_id}).raise_for_status()

    def ended(self, call_id: str) -> Any:
        """Wait until the call is over, and return it."""
        until(lambda: self.call(call_id)["status"] == "completed")
        return self.call(call_id)
