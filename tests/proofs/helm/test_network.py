"""The Ingress routes and the network policies, evaluated by the rules of the NetworkPolicy API."""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import product
from urllib.parse import urlsplit

import pytest

from tests.proofs.helm.release import (
    COMPONENT,
    NAME,
    Manifest,
    Release,
    containers_of,
    pod_templates,
)

pytestmark = pytest.mark.proof
INTERNAL_PORTS = (3310, 5432, 5672, 8000, 8001, 8002, 9090, 9091, 15672)
SERVERS = {
    "postgres": {"cnpg.io/cluster": f"{NAME}-postgres"},
    "rabbitmq": {"app.kubernetes.io/name": f"{NAME}-rabbitmq"},
}
"""The labels that the operators give their pods."""


@dataclass(frozen=True)
class Endpoint:
    """A pod, or an address outside the cluster if it has no namespace."""

    namespace: str | None
    labels: dict[str, str]


OUTSIDE = Endpoint(None, {})


def selects(selector: Manifest, labels: dict[str, str]) -> bool:
    assert set(selector) <= {"matchLabels"}
    return selector.get("matchLabels", {}).items() <= labels.items()


class Network:
    """The pods of a release, and the TCP connections that its policies allow."""

    def __init__(self, release: Release) -> None:
        self._namespace = release.namespace
        self._policies = [each["spec"] for each in release.of_kind("NetworkPolicy").values()]
        own = [pod["metadata"]["labels"] for _, pod in pod_templates(release.manifests)]
        labels = {each[COMPONENT]: each for each in own}
        labels |= SERVERS if release.of_kind("Cluster") else {}
        self.pods = {name: Endpoint(release.namespace, each) for name, each in labels.items()}

    def allows(self, source: Endpoint, target: Endpoint, port: int) -> bool:
        may_leave = self._passes(source, "Egress", target, port)
        return may_leave and self._passes(target, "Ingress", source, port)

    def _passes(self, pod: Endpoint, direction: str, other: Endpoint, port: int) -> bool:
        applying = [
            policy
            for policy in self._policies
            if pod.namespace == self._namespace
            and direction in policy["policyTypes"]
            and selects(policy["podSelector"], pod.labels)
        ]
        rules = [rule for policy in applying for rule in policy.get(direction.lower(), [])]
        return not applying or any(self._matches(rule, other, port) for rule in rules)

    def _matches(self, rule: Manifest, other: Endpoint, port: int) -> bool:
        ports, peers = rule.get("ports"), rule.get("to") or rule.get("from")
        return (not ports or {"port": port, "protocol": "TCP"} in ports) and (
            not peers or any(self._is_peer(peer, other) for peer in peers)
        )

    def _is_peer(self, peer: Manifest, other: Endpoint) -> bool:
        if "ipBlock" in peer or other.namespace is None:
            return "ipBlock" in peer and other.namespace is None
        name = "kubernetes.io/metadata.name"
        namespaces = peer.get("namespaceSelector", {"matchLabels": {name: self._namespace}})
        return selects(namespaces, {name: other.namespace}) and selects(
            peer.get("podSelector", {}), other.labels
        )


def connections_in(settings: dict[str, str]) -> set[tuple[str, int]]:
    """Return the hosts and ports that a process with these settings connects to."""
    names = ("DATABASE_URL", "SUPERUSER_URL", "AMQP_URI", "OBJECT_STORE", "REGISTRY_URL")
    names += ("ADDRESSES_URL", "OTEL_EXPORTER_OTLP_ENDPOINT")
    urls = [settings[name] for name in names if name in settings]
    urls += [url for url in settings.get("PEER_URLS", "").split(",") if url]
    urls += [
        f"//{settings[f'{kind}HOST']}:{settings[f'{kind}PORT']}"
        for kind in ("PG", "SMTP_")
        if f"{kind}HOST" in settings
    ]
    if "TWILIO_AUTH_TOKEN" in settings:
        urls.append("https://api.twilio.com")
    if settings.get("PROCESS") == "documents-inspector":
        urls.append(f"//{settings['VIRUS_SCANNER']}")
    return {(str(url.hostname), url.port or 443) for url in map(urlsplit, urls)}


def needed_connections(release: Release) -> set[tuple[str, str, int]]:
    """Return (component, component or "outside", port) for every address in the settings."""
    needed = set()
    for _, pod in pod_templates(release.manifests):
        source = pod["metadata"]["labels"][COMPONENT]
        settings = [release.environment(each) for each in containers_of(pod)]
        if source == "doctor":
            files = release.secrets[f"{NAME}-doctor"].values()
            settings = [dict(line.split("=", 1) for line in text.splitlines()) for text in files]
            settings = [{k: v for k, v in each.items() if "OTEL" not in k} for each in settings]
        for host, port in set().union(*map(connections_in, settings)):
            target = host.split("-")[1] if host.startswith(f"{NAME}-") else "outside"
            needed.add((source, target, port))
    return needed


def test_pods_reach_exactly_the_pods_in_their_settings(release: Release) -> None:
    network = Network(release)
    allowed = {
        (source, target, port)
        for source, target, port in product(network.pods, network.pods, INTERNAL_PORTS)
        if network.allows(network.pods[source], network.pods[target], port)
        and not (source == target and source in SERVERS)
    }

    assert allowed == {each for each in needed_connections(release) if each[1] != "outside"}


def test_pods_reach_the_outside_servers_in_their_settings(release: Release) -> None:
    network = Network(release)
    needed = [(source, port) for source, to, port in needed_connections(release) if to == "outside"]

    assert len(needed) > 8
    assert [
        each for each in needed if not network.allows(network.pods[each[0]], OUTSIDE, each[1])
    ] == []
    assert all(network.allows(pod, OUTSIDE, 53) for pod in network.pods.values())
    assert not any(network.allows(pod, OUTSIDE, 80) for pod in network.pods.values())
    assert not network.allows(network.pods["cases"], OUTSIDE, 443)


def test_only_the_inspector_reaches_fiks_io_and_only_if_it_is_set(release: Release) -> None:
    network = Network(release)
    is_set = bool(release.secrets[f"{NAME}-documents-inspector"]["FIKS_IO_AMQP_URL"])

    reaching = [name for name, pod in network.pods.items() if network.allows(pod, OUTSIDE, 5671)]

    assert reaching == (["documents-inspector"] if is_set else [])


@pytest.mark.parametrize(
    ("namespace", "reached"),
    [
        ("traefik", {("gateway", 8000), ("gateway", 8002)}),
        ("cnpg-system", {("postgres", 5432), ("postgres", 8000)}),
        ("rabbitmq-system", {("rabbitmq", 15672)}),
        ("operators", set()),
        ("another-application", set()),
    ],
)
def test_other_pods_reach_only_their_ports(
    with_operators: Release, namespace: str, reached: set[tuple[str, int]]
) -> None:
    network = Network(with_operators)

    assert reached == {
        (name, port)
        for name, port in product(network.pods, INTERNAL_PORTS)
        if network.allows(Endpoint(namespace, {}), network.pods[name], port)
    }


def test_prometheus_selects_and_reaches_every_metrics_port(release: Release) -> None:
    network, monitor = Network(release), release.of_kind("PodMonitor")[f"{NAME}-processes"]["spec"]
    scraped = {each["port"] for each in monitor["podMetricsEndpoints"]}
    serving = [
        (Endpoint(release.namespace, pod["metadata"]["labels"]), container)
        for _, pod in pod_templates(release.manifests)
        for container in containers_of(pod)
        if "ports" in container and container["name"] != "clamav"
    ]

    assert len(serving) == 11
    for pod, container in serving:
        [port] = [each["containerPort"] for each in container["ports"] if each["name"] in scraped]
        assert str(port) == release.environment(container)["METRICS_PORT"]
        assert selects(monitor["selector"], pod.labels)
        assert network.allows(Endpoint("monitoring", {}), pod, port)


def test_every_host_has_tls_and_a_fallback_that_outlives_the_gateways(release: Release) -> None:
    [ingress] = [each["spec"] for each in release.of_kind("Ingress").values()]
    hosts = {rule["host"] for rule in ingress["rules"]}

    assert hosts >= {"entreprenor.vann.test", "operator.vann.test"}
    assert hosts == {host for certificate in ingress["tls"] for host in certificate["hosts"]}
    for rule in ingress["rules"]:
        names = {each["path"]: each["backend"]["service"]["name"] for each in rule["http"]["paths"]}
        services = {path: release.of_kind("Service")[name]["spec"] for path, name in names.items()}
        assert services["/"]["ports"][0]["targetPort"] == "http"
        assert services["/fallback"]["ports"][0]["targetPort"] == 8002
        assert services["/fallback"]["publishNotReadyAddresses"] is True


def test_the_database_reaches_its_wal_archive_only_if_it_is_set(with_operators):
    options = (*with_operators.options, "--set=networkPolicy.egress.walArchive.ports={9000}")
    networks = map(Network, (with_operators, replace(with_operators, options=options)))
    assert [each.allows(each.pods["postgres"], OUTSIDE, 9000) for each in networks] == [False, True]
