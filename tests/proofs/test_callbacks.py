"""Forged, altered, replayed and reordered SMS callbacks do not corrupt delivery status.

`CALLBACKS` sets how many are sent; `make proofs` uses 10,000.
"""

from __future__ import annotations

import json
import os
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path
from random import Random
from urllib.parse import urlencode

import httpx
import pytest
from sqlalchemy import create_engine, insert, select
from twilio.request_validator import RequestValidator

from deploy.local.description import Description
from services.chassis import clock
from services.notify.delivery.model.deliveries import Attempt, Delivery
from tests.proofs.test_emergencies import text_to
from tests.support import seeded

pytestmark = pytest.mark.timeout(900)
CALLBACKS = int(os.environ.get("CALLBACKS", "300"))
RANDOM = Random(int(os.environ.get("SEED", "20261124")))
AT_ONCE = 16
WAYS = (
    ("queued", "sent", "delivered"),
    ("queued", "sent", "undelivered"),
    ("queued", "sent"),
    (),
)
"""Possible sequences of provider statuses for one SMS, in chronological order."""
ENDS = {"delivered": "delivered", "undelivered": "failed", "sent": "sent", None: "sent"}
FALSE = ("delivered", "undelivered", "failed")


@dataclass(frozen=True)
class Text:
    """An SMS that the provider accepted, and the statuses it will report."""

    delivery_id: str
    sid: str
    words: Sequence[str]

    @property
    def end(self) -> str:
        """The expected delivery state after all callbacks."""
        return ENDS[self.words[-1] if self.words else None]


@dataclass(frozen=True)
class Callback:
    """A callback's path and payload, and the token and parameters used to sign it."""

    path: str
    told: dict[str, str]
    token: str
    signed: dict[str, str]


@pytest.fixture
def texts(testbed: Description) -> Iterator[list[Text]]:
    """Insert sent SMS deliveries, one for every ten callbacks."""
    made = [
        Text(seeded.identifier(), f"SM{seeded.identifier()}", WAYS[number % len(WAYS)])
        for number in range(max(len(WAYS), CALLBACKS // 10))
    ]
    engine = create_engine(testbed.database_urls["notify"])
    with engine.begin() as connection:
        given = {"state": "sent", "attempts": 1, "execute_after": None, "sent_at": clock.now()}
        rows = [
            {**text_to(number), **given, "id": text.delivery_id, "provider_id": text.sid}
            for number, text in enumerate(made)
        ]
        connection.execute(insert(Delivery), rows)
        tries = [
            {
                "delivery_id": text.delivery_id,
                "number": 1,
                "started_at": clock.now(),
                "ended_at": clock.now(),
                "outcome": "accepted",
                "provider_id": text.sid,
            }
            for text in made
        ]
        connection.execute(insert(Attempt), tries)
    yield made
    engine.dispose()


def about(text: Text, word: str, token: str) -> Callback:
    """Return a genuine status callback."""
    reported = {"MessageSid": text.sid, "MessageStatus": word}
    return Callback(f"/hooks/twilio/status?delivery={text.delivery_id}", reported, token, reported)


def forge(text: Text, other: Text, token: str) -> Callback:
    """Return a forged callback: a wrong or missing token, or a signature for another payload."""
    word = RANDOM.choice(FALSE)
    lie, truth = about(text, word, token), about(other, "delivered", token)
    return RANDOM.choice(
        [
            replace(lie, token="another-token"),
            replace(lie, token=""),
            replace(lie, signed=truth.signed),
            replace(truth, path=lie.path, told=lie.told),
            replace(lie, signed={**lie.told, "MessageStatus": "sent"}),
        ]
    )


def send(home: str, http: httpx.Client, callback: Callback) -> int:
    """Sign and post the callback; return the HTTP status."""
    validator = RequestValidator(callback.token)
    signature = validator.compute_signature(home + callback.path, callback.signed)
    answer = http.post(
        home + callback.path,
        content=urlencode(callback.told),
        headers={
            "Content-Type": "application/x-www-form-urlencoded",
            **({"X-Twilio-Signature": signature} if callback.token else {}),
        },
    )
    return answer.status_code


def test_only_genuine_callbacks_change_the_status_in_any_order(
    testbed: Description, texts: list[Text], capsys: pytest.CaptureFixture[str]
) -> None:
    token = json.loads(Path(testbed.environment_file).read_text())["gateway"]["TWILIO_AUTH_TOKEN"]
    true = [about(text, word, token) for text in texts for word in text.words]
    again = RANDOM.choices(true, k=CALLBACKS // 4)
    lies = [forge(*RANDOM.sample(texts, 2), token) for _ in range(CALLBACKS - len(true + again))]
    sent = [*((each, 204) for each in true + again), *((each, 403) for each in lies)]
    RANDOM.shuffle(sent)
    home = testbed.base_url.rstrip("/")

    def wrongly_answered(share):
        # A shared client can close an idle connection just as another thread takes it.
        with httpx.Client(timeout=30) as http:
            return [(each, code) for each, due in share if (code := send(home, http, each)) != due]

    with ThreadPoolExecutor(AT_ONCE) as pool:
        wrong = pool.map(wrongly_answered, (sent[n::AT_ONCE] for n in range(AT_ONCE)))
        assert [each for share in wrong for each in share] == []
    engine = create_engine(testbed.database_urls["notify"])
    with engine.connect() as connection:
        found = dict(connection.execute(select(Delivery.id, Delivery.state)).all())
    engine.dispose()
    assert {text.delivery_id: found[text.delivery_id] for text in texts} == {
        text.delivery_id: text.end for text in texts
    }
    with capsys.disabled():
        counted = Counter(text.end for text in texts)
        sys.stdout.write(
            f"\nmeasured: {len(true)} callbacks, {len(again)} again and {len(lies)} forged, "
            f"mixed; {len(texts)} texts ended as told: {dict(counted)}\n"
        )
