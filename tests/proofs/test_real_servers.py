"""The main case workflow and an emergency on Caddy, RabbitMQ, SeaweedFS, Postfix and Dovecot."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import partial
from pathlib import Path

import pika
import pytest

from deploy.doctor.registry import CHECKS
from deploy.doctor.runner import diagnose
from deploy.local import conda
from services.chassis.objects import content_key, store_from
from tests.journeys import test_emergency_api as emergency
from tests.journeys import test_main_job_api as main_job
from tests.journeys.cases import sent_in
from tests.journeys.conftest import APPLICANT, STAFF, NewClient
from tests.journeys.visitor import Visitor
from tests.proofs.real_site import PhonesAndMailboxes, RealSite, real_site
from tests.support.inputs import INPUTS
from tests.support.waiting import until

pytestmark = [pytest.mark.proof, pytest.mark.timeout(900)]
Staff = Callable[[str], Visitor]


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RealSite]:
    with real_site(tmp_path_factory.mktemp("site")) as running:
        yield running


@pytest.fixture
def new_client(site: RealSite) -> Iterator[NewClient]:
    with ExitStack() as stack:
        yield lambda *portal, **options: stack.enter_context(site.visitor(*portal, **options))


@pytest.fixture
def staff(new_client: NewClient) -> Staff:
    def logged_in(task: str) -> Visitor:
        visitor = new_client("operator")
        visitor.log_in(*STAFF[task])
        return visitor

    return logged_in


def test_requests_pass_caddy_with_verified_tls(new_client: NewClient) -> None:
    answer = new_client().request("GET", "/me")

    assert (answer.url.scheme, answer.status_code) == ("https", 401)
    assert "Caddy" in answer.headers["via"]


def test_the_broker_is_the_pinned_version_with_compose_conf(site: RealSite) -> None:
    with pika.BlockingConnection(
        pika.URLParameters(site.testbed.amqp_uris["gateway"])
    ) as connection:
        version = connection._impl.server_properties["version"]

    assert version == conda.VERSIONS["rabbitmq-server"]
    assert (
        "/rabbitmq/compose.conf" in (Path(site.testbed.data_dir) / "logs/rabbitmq.log").read_text()
    )


def test_case_workflow_uses_seaweedfs_and_postfix(
    site: RealSite, new_client: NewClient, staff: Staff
) -> None:
    phones = PhonesAndMailboxes(site.testbed.sandbox_url, site.mail)
    folder = store_from(f"folder:{site.testbed.data_dir}/objects")
    in_folder = list(folder.walk())

    main_job.test_firm_registers_applies_answers_and_gets_its_decision(new_client, staff, phones)

    upload = INPUTS["situasjonsplan.pdf"]()
    stored = store_from(site.store.address).get(content_key(hashlib.sha256(upload).hexdigest()))
    assert b"".join(stored) == upload
    assert list(folder.walk()) == in_folder
    assert "sasl_username=" in site.mail.log("postfix")


def test_a_mailed_reply_reaches_the_case_through_dovecot(
    site: RealSite, new_client: NewClient
) -> None:
    firm = new_client()
    firm.log_in(*APPLICANT)
    case = sent_in(firm, "RORM")
    [receipt, *_] = until(
        lambda: [
            mail for mail in site.mail.received(APPLICANT[0]) if case["number"] in mail["Subject"]
        ],
        what="the receipt",
    )

    site.mail.reply(receipt, "Kummen er 2 m dyp.")

    messages = partial(firm.get, f"/cases/{case['case_id']}/messages")
    until(lambda: "Kummen er 2 m dyp." in str(messages()), within=60, what="the reply on the case")
    assert "imap-login: Info: Login: user=" in site.mail.log("dovecot")


def test_an_emergency_is_acknowledged_by_a_webhook_through_caddy(
    site: RealSite, new_client: NewClient, staff: Staff
) -> None:
    emergency.test_report_calls_the_on_call_phone_and_is_acknowledged_by_key(
        new_client, staff, site.testbed
    )


def test_the_doctor_passes_the_broker_the_store_and_the_fallback(site: RealSite) -> None:
    checks = [check for check in CHECKS if check.name in ("broker", "store", "fallback")]

    results = diagnose(checks, site.environments()).checks

    assert [(each.state, each.advice) for each in results] == [("ok", [])] * 3


def test_a_wrong_key_in_the_inspector_delays_a_file_and_loses_nothing(
    site: RealSite, new_client: NewClient
) -> None:
    firm, log = new_client(), Path(site.testbed.data_dir) / "logs/documents-inspector.log"
    firm.log_in(*APPLICANT)
    case_id = firm.post("/cases", {"type": "RORM", "title": "Feil nøkkel"})["case_id"]
    wrong = {"OBJECT_STORE": site.store.address.replace("portal:", "portal:wrong")}
    site.testbed.control.stop("documents-inspector")
    site.testbed.control.start("documents-inspector", {**site.changes, **wrong})
    content = INPUTS["trykkprøving og innmåling.pdf"]()

    document_id = firm.upload(case_id, "rapport.pdf", content, "ANNET")
    until(lambda: "inspection_interrupted" in log.read_text(), within=90, what="a failed attempt")
    assert "OBJECT_STORE" in log.read_text()
    site.restart("documents-inspector")

    until(partial(main_job.accepted, firm, document_id), within=90, what="the inspection")
    assert main_job.read(firm, {"document_id": document_id}) == content
