"""The life of a site on Kubernetes. `test_kubernetes.py` runs this in namespaces of its own."""

from __future__ import annotations

import re
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from types import SimpleNamespace

import httpx
import pytest

from deploy.images.build import image
from deploy.images.engine import running
from deploy.images.stand_ins import names
from services.chassis import clock
from tests.journeys.without_sms import main_job
from tests.proofs.attack.attackers import emergency
from tests.proofs.cluster.duty import Duty
from tests.proofs.cluster.load import GIVE_UP_SECONDS, Load
from tests.proofs.compose_site import SANDBOX, mail_server, sandbox
from tests.proofs.helm.release import NAME
from tests.proofs.kubernetes import outside
from tests.proofs.kubernetes.cluster import PAUSE, Node, control_plane
from tests.proofs.kubernetes.installation import (
    IMAGE,
    NEXT_TAG,
    TARGETS,
    TRAEFIK,
    URLS,
    Installation,
)
from tests.proofs.test_emergencies import print_measurement
from tests.proofs.test_submissions import STORED, TYPE, Ledgers
from tests.support import seeded
from tests.support.waiting import until

pytestmark = pytest.mark.timeout(3600)
INSTALL = "deploy.images site.env"
SECONDS_BETWEEN_CASES = 2.0
NODE_DOWN_SECONDS = 100
"""Twice the time after which Kubernetes marks a silent node's pods as not ready."""


def start(stack: ExitStack, folder: Path) -> SimpleNamespace:
    """Start the cluster with Traefik, and the servers outside it."""
    api = stack.enter_context(control_plane(folder))
    engine = stack.enter_context(running(isolated=False))
    tagged = {
        f"{IMAGE['repository']}/{target}:{tag}": image(target)
        for target in TARGETS
        for tag in (IMAGE["tag"], NEXT_TAG)
    }
    for name, built in tagged.items():
        engine.docker("tag", built, name)
    engine.docker("save", f"--output={folder}/images.tar", PAUSE, TRAEFIK, *tagged)
    engine.docker("rmi", *tagged)
    nodes = [Node(number, api, folder) for number in (1, 2)]
    for node in nodes:
        node.start()
        stack.callback(node.kill)
    site = Installation(api, folder)
    site.authority.cert_pem.write_to_path(folder / "ingress.pem")
    stack.enter_context(outside.servers(engine, names(), folder))
    stack.enter_context(
        sandbox(folder, VONAGE=outside.VONAGE, SSL_CERT_FILE=f"{folder}/ingress.pem")
    )
    inbox = stack.enter_context(
        mail_server({"ENGINE_NETWORK": "/proc/self/ns/net"}, site.authority)
    )
    until(lambda: all(node.is_ready() for node in nodes), within=600, what="the nodes")
    site.run("traefik-values.yaml")
    service = api.get("traefik", "services")["traefik"]
    stack.enter_context(outside.load_balancer(folder, service, nodes))
    server = outside.POSTGRES.replace(":", "+psycopg2:", 1)
    databases = {name: f"{server}/{name}" for name in ("cases", "documents")}
    ledgers = Ledgers(SimpleNamespace(sandbox_url=SANDBOX, database_urls=databases))
    stack.callback(ledgers.close)
    return SimpleNamespace(site=site, engine=engine, nodes=nodes, inbox=inbox, ledgers=ledgers)


def install(world: SimpleNamespace) -> str:
    """Install the chart, pass `helm test`, and return the administrator's invitation."""
    world.site.run("kubectl create namespace")
    world.site.provide(world.nodes)
    world.site.run(INSTALL, slice(2))
    outside.import_definitions(world.engine, world.site.site)
    world.site.run(INSTALL)
    output = world.site.run("helm test")
    assert "ok        Databases" in output
    return re.findall(r"https://\S+/invitasjon/\S+", output)[0]


class Reporters(Duty):
    """Each report comes from another network. Reports from one network would share a call."""

    utilities = ("nordvik",)

    def __init__(self, site: Installation, first: int) -> None:
        super().__init__(URLS, first)
        self._site = site

    def send(self, _utility, marker, number):
        options = {"json": emergency(marker), "headers": {"Idempotency-Key": seeded.identifier()}}
        with self._site.visitor(network=number + 1) as outsider:

            def is_accepted():
                with suppress(httpx.TransportError):
                    answer = outsider.request("POST", "/emergencies", timeout=10, **options)
                    return answer.status_code == 201
                return False

            until(is_accepted, within=GIVE_UP_SECONDS, what=f"an answer to {marker}")
        return clock.now()


def stored(world: SimpleNamespace) -> dict[str, str]:
    return dict(world.ledgers.rows("cases", STORED, type=TYPE))


def under_load(world: SimpleNamespace, cookies: dict[str, str], first_report: int, event) -> str:
    """Submit cases and emergency reports during the event. Return the measurements."""
    load = Load(lambda: world.site.visitor(cookies=dict(cookies)), retries=True)
    duty, earlier = Reporters(world.site, first_report), stored(world)
    with duty.answering():
        with load.running(SECONDS_BETWEEN_CASES), ThreadPoolExecutor(1) as pool:
            happening = pool.submit(event)
            while not happening.done():
                duty.report_if_due()
                time.sleep(0.1)
            happening.result()
        rang = duty.seconds_to_call().values()
    assert load.confirmed
    assert stored(world) == earlier | load.confirmed
    until(lambda: world.ledgers.receipts().keys() >= load.confirmed.keys(), within=300)
    assert {world.ledgers.receipts()[case_id] for case_id in load.confirmed} == {1}
    failures = Counter(x.split()[0] for each in load.exchanges for x in each.failures[:1])
    return (
        f"{len(load.confirmed)} cases, 0 lost; {failures.total()} of {len(load.exchanges)} requests"
        f" failed at first {dict(failures)}, and the slowest took"
        f" {max(each.ended - each.began for each in load.exchanges):.0f} s with its repeats;"
        f" {len(rang)} emergencies rang, within {max(rang):.0f} s"
    )


def upgrade(world: SimpleNamespace) -> None:
    world.site.use_next_images()
    world.site.run(INSTALL)
    pods = world.site.api.get(NAME, "pods").values()
    live = [
        x
        for x in pods
        if x["status"]["phase"] == "Running" and "deletionTimestamp" not in x["metadata"]
    ]
    assert {pod["spec"]["containers"][0]["image"].rpartition(":")[2] for pod in live} == {NEXT_TAG}


def with_most_gateways(world: SimpleNamespace) -> Node:
    pods = world.site.api.get(NAME, "pods")
    hosts = Counter(pods[f"{NAME}-gateway-{number}"]["spec"]["nodeName"] for number in range(3))
    return max(world.nodes, key=lambda node: hosts[node.name])


def lose(node: Node) -> None:
    time.sleep(10)
    node.kill()
    time.sleep(NODE_DOWN_SECONDS)


def restore(world: SimpleNamespace, cookies: dict[str, str], number: str) -> None:
    saved = stored(world)
    assert "Saved" in world.site.run("tool follow", slice(2, 3))
    load = Load(lambda: world.site.visitor(cookies=dict(cookies)), retries=True)
    with load.client() as firm:
        load.submit(firm)
    assert stored(world) != saved
    world.ledgers.close()  # a connected client prevents the restore
    assert "0 differences" in world.site.run("tool restore")
    assert stored(world) == saved
    world.site.own["VA-2026-000001"] = number
    assert "decided_alone" in world.site.run("tool follow", slice(1, 2))


@contextmanager
def pods_on_failure(site: Installation):
    try:
        yield
    except BaseException as failure:
        for report in (("get", "pods", "--output=wide"), ("events", "--types=Warning")):
            failure.add_note(site.api.kubectl(*report, "--all-namespaces").stdout[-6000:])
        raise


def test_a_site_is_installed_upgraded_and_restored_and_survives_a_lost_node(tmp_path, capsys):
    with ExitStack() as stack:
        world = start(stack, tmp_path)
        site = world.site
        stack.enter_context(pods_on_failure(site))
        invitation = install(world)
        with site.visitor("operator") as staff, site.visitor() as firm:
            number = main_job(staff, firm, world.inbox.to, invitation)
        site.configure(VONAGE=outside.VONAGE)
        site.run(INSTALL)

        rolling = under_load(world, firm.cookies, 0, lambda: upgrade(world))
        print_measurement(capsys, f"rolling upgrade: {rolling}")
        node = with_most_gateways(world)
        lost = under_load(world, firm.cookies, 100, lambda: lose(node))
        print_measurement(capsys, f"lost node: {lost}")
        node.start()
        until(node.is_ready, within=180, what="the node")
        restore(world, firm.cookies, number)
