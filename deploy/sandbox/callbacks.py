"""Simulated Twilio webhooks: signed requests to the portal, with a limited number of retries.

Twilio's own package computes the signature (https://www.twilio.com/docs/usage/security).
"""

import asyncio
import logging
import uuid
from dataclasses import dataclass
from urllib.parse import parse_qsl, urlencode, urljoin

import aiohttp
from twilio.request_validator import RequestValidator
from yarl import URL

from . import twiml
from .loopback import LoopbackResolver, ensure_loopback
from .message import Hook
from .metrics import Metrics

TIMEOUT = 15.0
"""Twilio gives up on a webhook after 15 seconds."""
RETRY_DELAYS = (0.2, 1.0, 3.0, 3.0, 3.0)
"""Seconds before each retry. Twilio allows five retries, within 15 seconds in all."""
MAX_BYTES = 64 * 1024
"""The largest TwiML document Twilio reads."""

log = logging.getLogger(__name__)
Parameters = dict[str, str]
SignedRequest = tuple[str, str | None, dict[str, str]]
"""The URL, body and headers of a webhook request."""


class PortalUnreachable(Exception):
    """The portal could not be reached or did not answer in time."""


@dataclass(frozen=True, slots=True)
class Answer:
    """The portal's response to a webhook."""

    status: int
    text: str
    failure: str = ""
    """Why there was no response: ``ct`` (no connection) or ``rt`` (read timeout)."""

    @property
    def ok(self) -> bool:
        return 200 <= self.status < 300


class Callbacks:
    """A webhook client that is limited to loopback and follows no redirects.

    Call `open` inside the event loop.
    """

    AGENT = "TwilioProxy/1.1"

    def __init__(self, auth_token: str, metrics: Metrics) -> None:
        self._validator = RequestValidator(auth_token)
        self._metrics = metrics
        self._session: aiohttp.ClientSession | None = None

    def open(self) -> None:
        connector = aiohttp.TCPConnector(
            resolver=LoopbackResolver(), use_dns_cache=False, limit=0, keepalive_timeout=2.0
        )
        self._session = aiohttp.ClientSession(
            connector=connector,
            cookie_jar=aiohttp.DummyCookieJar(),
            timeout=aiohttp.ClientTimeout(total=TIMEOUT),
            headers={"User-Agent": self.AGENT},
        )

    async def close(self) -> None:
        if self._session is not None:
            await self._session.close()

    async def send_status(self, hook: Hook, parameters: Parameters) -> bool:
        """Report a status, with the vendor's retries. Return whether the portal accepted it."""
        token, retried = str(uuid.uuid4()), 0
        while True:
            answer = await self.send_status_once(hook, parameters, token)
            if retried >= self.retries(hook, answer):
                return answer.ok
            await asyncio.sleep(RETRY_DELAYS[retried])
            retried += 1

    async def send_status_once(self, hook: Hook, parameters: Parameters, token: str) -> Answer:
        """Send a status callback once. A connection failure or timeout is returned as 503."""
        try:
            return await self.ask(hook, parameters, token)
        except PortalUnreachable as silent:
            unconnected = isinstance(silent.__cause__, aiohttp.ClientConnectorError)
            return Answer(503, "", "ct" if unconnected else "rt")

    def retries(self, hook: Hook, answer: Answer) -> int:
        """Return the total number of retries allowed after this response.

        The default is one, and only after a failed connection. The URL's fragment overrides it:
        https://www.twilio.com/docs/usage/webhooks/webhooks-connection-overrides
        """
        overrides = dict(parse_qsl(hook.url.partition("#")[2]))
        policy = overrides.get("rp", "ct").split(",")
        cause = answer.failure or f"{answer.status // 100}xx"
        if answer.ok or not {cause, "all"}.intersection(policy):
            return 0
        return min(int(overrides.get("rc", 1)), len(RETRY_DELAYS))

    async def ask(self, hook: Hook, parameters: Parameters, token: str | None = None) -> Answer:
        """Send one signed request.

        Raises `PortalUnreachable`, or `NotLoopback` for a remote URL.
        """
        ensure_loopback(hook.url)
        if self._session is None:
            raise PortalUnreachable
        url, written, headers = self.write(hook, parameters, token or str(uuid.uuid4()))
        try:
            async with self._session.request(
                hook.method,
                URL(url, encoded=True),
                data=written,
                headers=headers,
                allow_redirects=False,
            ) as response:
                body = await response.content.read(MAX_BYTES)
                text = body.decode("utf-8", errors="replace")
        except (aiohttp.ClientError, OSError, TimeoutError) as error:
            self._metrics.callbacks.labels("silent").inc()
            log.warning("no answer from the portal: %s", type(error).__name__)
            raise PortalUnreachable from error
        self._metrics.callbacks.labels(f"{response.status // 100}xx").inc()
        return Answer(response.status, text)

    def write(self, hook: Hook, parameters: Parameters, token: str) -> SignedRequest:
        """Build a signed request. `token` is the idempotency token, which retries reuse."""
        url, form = _addressed(hook, parameters)
        headers = {
            "X-Twilio-Signature": self._validator.compute_signature(url, form),
            "Content-Type": "application/x-www-form-urlencoded; charset=utf-8",
            "I-Twilio-Idempotency-Token": token,
        }
        return url, urlencode(form) if form else None, headers

    def read(self, text: str) -> tuple[twiml.Verb, ...]:
        """Parse the portal's response into TwiML verbs. Raises `NotTwiml`."""
        return twiml.parse(text)


def absolute(base: str, address: str) -> str:
    """Resolve a URL in a TwiML document against the document's own URL."""
    return urljoin(base, address) if address else base


def _addressed(hook: Hook, parameters: Parameters) -> tuple[str, Parameters]:
    """Return the URL and form to sign: GET has the parameters in the URL, POST in the form."""
    url = hook.url.partition("#")[0]
    if hook.method != "GET":
        return url, parameters
    joint = "&" if "?" in url else "?"
    return url + joint + urlencode(parameters), {}
