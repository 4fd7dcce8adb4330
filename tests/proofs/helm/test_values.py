"""The chart lints, and reports invalid values by name."""

from __future__ import annotations

import pytest

from tests.proofs.helm.release import CHART, NAME, Release, helm, output_of

pytestmark = pytest.mark.proof


def test_lint_passes_with_and_without_values(release: Release) -> None:
    for options in ((), release.options):
        assert "0 chart(s) failed" in output_of(helm("lint", "--strict", CHART, *options))


def test_all_missing_values_are_reported_at_once() -> None:
    error = helm("template", NAME, CHART).stderr

    for value in ("HELM_RELEASE", "image.repository", "networkPolicy.from.ingress", "backup.claim"):
        assert value in error


@pytest.mark.parametrize(
    ("setting", "message"),
    [
        ("processes.cases.replica=3", "'replica' not allowed"),
        ("processes.gateway.replicas=0", "/processes/gateway/replicas"),
        ("processes.cases.env.WORKERS=24", "/processes/cases/env/WORKERS"),
        ("processes.cases.resources.limits.memory=1GB", "/processes/cases/resources/limits/memory"),
        ("postgres.instances=2", "/postgres/instances"),
        ("postgres.image=postgresql:18.1", "/postgres/image"),
        ("rabbitmq.replicas=2", "/rabbitmq/replicas"),
        ("ingress.extraHosts={https://vestvik.test}", "/ingress/extraHosts/0"),
        ("image.repository=entreprenorportalen", "must begin with a registry"),
        ("site.release=other", "generated for HELM_RELEASE=other"),
        ("processes.cases.replicas=20", "max_connections must be at least 884"),
        (
            "processes.cases.autoscaling.enabled=true,processes.cases.autoscaling.minReplicas=5",
            "processes.cases.autoscaling.minReplicas is above maxReplicas",
        ),
    ],
)
def test_an_invalid_value_is_refused(with_operators: Release, setting: str, message: str) -> None:
    done = helm("template", NAME, CHART, *with_operators.options, f"--set={setting}")

    assert done.returncode == 1
    assert message in done.stderr


def test_optional_parts_can_be_turned_off(with_operators: Release) -> None:
    off = [f"--set={part}.enabled=false" for part in ("ingress", "networkPolicy", "monitoring")]
    manifests = with_operators.render(*off, "--set=backup.enabled=false,backup.claim=")

    kinds = {manifest["kind"] for manifest in manifests}
    assert not kinds & {"Ingress", "NetworkPolicy", "PodMonitor", "PrometheusRule"}
    assert "claimName" not in str(manifests)


def test_extra_spec_is_merged_into_a_single_instance_database(with_operators: Release) -> None:
    [cluster] = with_operators.render(
        "--set=postgres.instances=1,postgres.extraSpec.affinity.nodeSelector.pool=db",
        "--show-only=templates/postgres.yaml",
    )

    assert "synchronous" not in cluster["spec"]["postgresql"]
    assert {"nodeSelector", "podAntiAffinityType"} <= set(cluster["spec"]["affinity"])


def test_the_gateways_grace_period_covers_its_drain_settings(with_operators: Release) -> None:
    manifests = with_operators.render(
        "--set-string=processes.gateway.env.DRAIN_DELAY_SECONDS=30.5",
        "--set-string=processes.gateway.env.DRAIN_SECONDS=60",
        "--show-only=templates/gateway.yaml",
    )
    [gateway] = [each for each in manifests if each["kind"] == "StatefulSet"]
    pod = gateway["spec"]["template"]["spec"]

    assert with_operators.environment(pod["containers"][0])["DRAIN_DELAY_SECONDS"] == "30.5"
    assert pod["terminationGracePeriodSeconds"] == 5 + 31 + 60 + 20


@pytest.mark.parametrize(("nodes", "clustered"), [(1, "false"), (3, "true")])
def test_queues_are_replicated_on_several_broker_nodes(
    with_operators: Release, nodes: int, clustered: str
) -> None:
    manifests = with_operators.render(f"--set=rabbitmq.replicas={nodes}")
    pods = [
        each["spec"]["template"]["spec"]
        for each in manifests
        if each["kind"] in ("Job", "StatefulSet")
    ]
    found = {
        container["name"]: with_operators.environment(container)["BROKER_CLUSTERED"]
        for pod in pods
        for container in (*pod["containers"], *pod.get("initContainers", ()))
        if container["name"] in ("topology", "gateway", "lifeline")
    }

    assert found == dict.fromkeys(("topology", "gateway", "lifeline"), clustered)


def test_the_brokers_log_fits_three_times_below_its_memory_alarm(with_operators):
    """The operator reports 80 % of the limit to the node, which raises its alarm at 60 %."""
    [spec] = [each["spec"] for each in with_operators.of_kind("RabbitmqCluster").values()]
    settings = dict(line.split(" = ") for line in spec["rabbitmq"]["additionalConfig"].splitlines())
    limit = int(spec["resources"]["limits"]["memory"].removesuffix("Gi")) * 2**30
    assert 3 * int(settings.get("raft.wal_max_size_bytes", 512 * 2**20)) < 0.8 * 0.6 * limit
