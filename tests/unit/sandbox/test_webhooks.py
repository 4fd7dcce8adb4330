"""The sandbox receives webhooks, but none can reach its other routes."""

from .outside import Sandbox

SIGNED = {"webhook-id": "1", "webhook-timestamp": "2", "webhook-signature": "v1,3"}


def test_a_receiver_lists_its_own_deliveries_as_they_were_signed(sandbox: Sandbox) -> None:
    for name in ("timeliste", "annen"):
        sandbox.http.post(f"/webhooks/{name}", content='{"a":  1}', headers=SIGNED)

    (delivery,) = sandbox.http.get("/webhooks/timeliste").json()
    assert (delivery["headers"], delivery["body"]) == (SIGNED, '{"a":  1}')


def test_a_webhook_cannot_control_the_sandbox(sandbox: Sandbox) -> None:
    fault = {"target": "sms", "mode": "down"}

    assert sandbox.http.post("/api/faults", json=fault, headers=SIGNED).status_code == 403
