"""A real API server accepts the chart under the restricted Pod Security level."""

from __future__ import annotations

import copy
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from tests.proofs.helm.api_server import ApiServer, api_server
from tests.proofs.helm.release import (
    CHART,
    NAME,
    PAGE,
    Manifest,
    Release,
    helm,
    output_of,
    pod_templates,
)

pytestmark = [pytest.mark.proof, pytest.mark.timeout(900)]
CRDS = os.environ.get("CRDS")
CUSTOM_KINDS = {
    "Cluster": ("postgresql.cnpg.io", "v1"),
    "RabbitmqCluster": ("rabbitmq.com", "v1beta1"),
    "PodMonitor": ("monitoring.coreos.com", "v1"),
    "PrometheusRule": ("monitoring.coreos.com", "v1"),
}


def schemaless_definition(kind: str) -> Manifest:
    """Return a CRD that accepts any fields."""
    group, version = CUSTOM_KINDS[kind]
    anything = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{kind.lower()}s.{group}"},
        "spec": {
            "group": group,
            "scope": "Namespaced",
            "names": {"kind": kind, "plural": f"{kind.lower()}s"},
            "versions": [{"name": version, "served": True, "storage": True, "schema": anything}],
        },
    }


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ApiServer]:
    with api_server(tmp_path_factory.mktemp("kubernetes")) as running:
        if CRDS:
            folder = Path(CRDS).expanduser()
            output_of(running.kubectl("apply", "--server-side", f"--filename={folder}"))
        else:
            output_of(running.apply("default", [*map(schemaless_definition, CUSTOM_KINDS)]))
        output_of(running.kubectl("wait", "crd", "--all", "--for=condition=Established"))
        yield running


def pod_from(workload: Manifest, template: Manifest) -> Manifest:
    """Return the pod that the workload's controller would create."""
    spec = copy.deepcopy(template["spec"])
    for claim in workload["spec"].get("volumeClaimTemplates", []):
        name = claim["metadata"]["name"]
        spec["volumes"].append({"name": name, "persistentVolumeClaim": {"claimName": name}})
    metadata = {**template["metadata"], "name": workload["metadata"]["name"]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}


def prepare(server: ApiServer, release: Release, namespace: str) -> None:
    server.create_restricted_namespace(namespace)
    secrets = yaml.safe_load_all((release.folder / "kubernetes/secrets.yaml").read_text())
    output_of(server.apply(namespace, list(secrets)))


def test_every_manifest_and_a_pod_from_every_template_is_accepted(
    server: ApiServer, release: Release, capsys: pytest.CaptureFixture[str]
) -> None:
    prepare(server, release, release.namespace)
    pods = [pod_from(*pair) for pair in pod_templates(release.manifests)]

    output_of(server.apply(release.namespace, release.manifests))
    output_of(server.apply(release.namespace, pods))

    assert len(server.get(release.namespace, "pods")) == len(pods) > 15
    with capsys.disabled():
        counts = f"{len(release.manifests)} manifests and {len(pods)} pods"
        validated = "with" if CRDS else "WITHOUT (set CRDS)"
        sys.stdout.write(f"\nmeasured: {release.namespace}: {counts}, {validated} real CRDs\n")


def test_a_privileged_pod_and_an_unknown_field_are_refused(
    server: ApiServer, with_operators: Release
) -> None:
    server.create_restricted_namespace("control")
    manifests = with_operators.render("--namespace=control")
    output_of(server.apply("control", [m for m in manifests if m["kind"] == "ServiceAccount"]))
    [pod, *_] = [pod_from(*pair) for pair in pod_templates(manifests)]
    [container, *_] = pod["spec"]["containers"]

    container["securityContext"] |= {"privileged": True, "allowPrivilegeEscalation": True}
    assert 'violates PodSecurity "restricted:latest"' in server.apply("control", [pod]).stderr
    container["securityContext"] = {"readOnlyRootFileSystem": True}
    assert "readOnlyRootFileSystem" in server.apply("control", [pod]).stderr
    assert server.get("control", "pods") == {}


@pytest.mark.skipif(not CRDS, reason="CRDS names no folder with the operators' definitions")
@pytest.mark.parametrize("kind", CUSTOM_KINDS)
def test_a_custom_resource_with_an_unknown_field_is_refused(
    server: ApiServer, with_operators: Release, kind: str
) -> None:
    [manifest, *_] = with_operators.of_kind(kind).values()
    changed = {**manifest, "metadata": {"name": "control"}, "spec": manifest["spec"] | {"typo": 1}}

    refusal = server.apply("default", [changed])

    assert refusal.returncode == 1
    assert re.search(r'unknown field "(spec\.)?typo"|typo: field not declared', refusal.stderr)


def test_helm_installs_upgrades_and_uninstalls(server: ApiServer, release: Release) -> None:
    namespace = f"helm-{release.namespace}"
    prepare(server, release, namespace)

    def run(*arguments: str | Path) -> str:
        done = helm(*arguments, f"--namespace={namespace}", kubeconfig=str(server.kubeconfig))
        assert "Warning" not in done.stderr
        return output_of(done)

    def replicas() -> set[int]:
        return {each["spec"]["replicas"] for each in server.get(namespace, "deployments").values()}

    assert "set_up" in run("upgrade", "--install", NAME, CHART, *release.options)
    first_jobs = set(server.get(namespace, "jobs"))
    run("upgrade", NAME, CHART, *release.options, "--set=image.tag=next")
    next_jobs = set(server.get(namespace, "jobs"))
    assert (len(first_jobs), len(next_jobs), first_jobs & next_jobs) == (2, 2, set())

    run("upgrade", NAME, CHART, "--reuse-values", "--set=maintenance=true")
    assert replicas() == {0}
    assert set(server.get(namespace, "hpa")) <= {f"{NAME}-gateway"}
    in_maintenance = server.get(namespace, "statefulsets")[f"{NAME}-gateway"]["spec"]
    run("upgrade", NAME, CHART, "--reuse-values", "--set=maintenance=false")
    assert 0 not in replicas()
    afterwards = server.get(namespace, "statefulsets")[f"{NAME}-gateway"]["spec"]
    assert in_maintenance["replicas"] > 0
    assert in_maintenance["template"] != afterwards["template"]

    run("rollback", NAME, "1")
    assert set(server.get(namespace, "jobs")) == first_jobs
    run("uninstall", NAME)
    left = set(server.get(namespace, "deployments,statefulsets,clusters,rabbitmqclusters"))
    assert left == {*release.of_kind("Cluster"), *release.of_kind("RabbitmqCluster")}


def test_the_documented_function_starts_a_tool_with_arguments(
    server: ApiServer, with_operators: Release
) -> None:
    tools = with_operators.render("--namespace=default", "--show-only=templates/cronjobs.yaml")
    output_of(server.apply("default", tools))
    [until_created] = re.findall(r"^tool\(\) \{.*?\|\| return$", PAGE, re.S | re.M)
    script = f"{until_created}\n}}\ntool doctor --test-phone 55500098"

    subprocess.run(["sh", "-c", script], env=server.environment, check=True)

    [job] = server.get("default", "jobs").values()
    [container] = job["spec"]["template"]["spec"]["containers"]
    assert container["env"] == [{"name": "ARGS", "value": "--test-phone 55500098"}]
    assert container["command"][-1].endswith("deploy.doctor --folder /site $ARGS")


def test_turning_on_autoscaling_stops_no_replica(server, with_operators):
    prepare(server, with_operators, "scaling")
    upgrade = ("upgrade", "--install", NAME, CHART, *with_operators.options, "--namespace=scaling")
    turn_on = [f"--set=processes.{name}.autoscaling.enabled=true" for name in ("gateway", "cases")]
    for more in ([], turn_on, turn_on):
        output_of(helm(*upgrade, *more, kubeconfig=str(server.kubeconfig)))
        found = server.get("scaling", "deployments,statefulsets")
        assert [found[f"{NAME}-{x}"]["spec"]["replicas"] for x in ("gateway", "cases")] == [3, 2]
