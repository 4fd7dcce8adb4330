"""Every container has the settings, files, folders and ports that its process needs."""

from __future__ import annotations

import inspect
import os
import re
from importlib import import_module
from pathlib import PurePosixPath
from unittest.mock import patch
from urllib.parse import urlsplit

import pytest
from pydantic_settings import BaseSettings

from deploy.images.site_settings import deployed
from deploy.local.settings_page import SECTIONS
from tests.proofs.helm.release import (
    NAME,
    Manifest,
    Release,
    containers_of,
    pod_templates,
)

pytestmark = [pytest.mark.proof, pytest.mark.timeout(600)]
PROCESSES = {process.name: process for process in deployed()}
OWN_SETTINGS = {
    "gateway": "gateway.settings",
    "identity": "services.identity.settings",
    "documents": "services.documents.settings",
    "documents-inspector": "services.documents.settings",
    "notify": "services.notify.settings",
    "lifeline": "services.notify.lifeline.settings",
}


def settings_classes(process: str) -> dict[str, type[BaseSettings]]:
    modules = {"services.chassis.settings", OWN_SETTINGS.get(process)} & set(SECTIONS)
    found = {
        f"{module}:{name}": value
        for module in modules
        for name, value in inspect.getmembers(import_module(module), inspect.isclass)
        if issubclass(value, BaseSettings) and value.__module__ == module
    }
    if process == "lifeline":
        telephone = ("TwilioSettings", "SecondTelephone", "Addresses")
        found |= {k: v for k, v in settings_classes("notify").items() if k.endswith(telephone)}
    return found


def containers(release: Release) -> list[tuple[Manifest, Manifest]]:
    pods = [pod for _, pod in pod_templates(release.manifests)]
    return [(pod, container) for pod in pods for container in containers_of(pod)]


def test_each_process_loads_its_settings(release: Release) -> None:
    found = {each["name"]: each for _, each in containers(release) if each["name"] in PROCESSES}
    assert set(found) == set(PROCESSES)
    for name, container in found.items():
        classes = settings_classes(name)
        assert container["command"] == ["python", *PROCESSES[name].command]
        # The classes ignore unknown variables, so a misspelt one would have no effect.
        known = {field.upper() for model in classes.values() for field in model.model_fields}
        assert {each["name"] for each in container.get("env", [])} <= known
        with patch.dict(os.environ, release.environment(container), clear=True):
            for model in classes.values():
                model()


def test_each_path_in_the_settings_is_mounted(release: Release) -> None:
    checked = 0
    for pod, container in containers(release):
        if container["name"] == "await-schema":  # reads only DATABASE_URL
            continue
        volumes = {each["name"]: each for each in pod["spec"]["volumes"]}
        mounts = {each["mountPath"]: each["name"] for each in container["volumeMounts"]}
        for value in release.environment(container).values():
            if not value.startswith("/data/"):
                continue
            path, checked = PurePosixPath(value), checked + 1
            if path.suffix:
                secret = volumes[mounts[str(path.parent)]]["secret"]["secretName"]
                assert path.name in release.secrets[secret]
            else:
                assert {value, str(path.parent)} & set(mounts), (container["name"], value)
    assert checked > 15


def test_the_chart_uses_exactly_the_generated_secrets_and_contains_none(release: Release) -> None:
    text = str(release.manifests)
    pattern = r"'(?:secretName|(?:secretRef|superuserSecret|externalSecret)': \{'name)': '([^']+)"
    named = {name for name in re.findall(pattern, text) if name.startswith(f"{NAME}-")}

    assert named == set(release.secrets)
    assert release.of_kind("Secret") == {}
    assert urlsplit(release.secrets[f"{NAME}-cases"]["DATABASE_URL"]).password not in text


def test_a_long_running_container_gets_only_its_own_secrets(release: Release) -> None:
    for pod, container in containers(release):
        name = container["name"]
        if name in PROCESSES and not PROCESSES[name].task:
            mounted = {each["name"] for each in container["volumeMounts"]}
            volumes = [each for each in pod["spec"]["volumes"] if each["name"] in mounted]
            files = {each["secret"]["secretName"] for each in volumes if "secret" in each}
            assert files <= {f"{NAME}-{name}-keys"}
            assert container["envFrom"] == [{"secretRef": {"name": f"{NAME}-{name}"}}]


def test_containers_are_read_only_and_have_requests_but_no_token(release: Release) -> None:
    for pod, container in containers(release):
        assert pod["spec"]["automountServiceAccountToken"] is False
        assert container["securityContext"]["readOnlyRootFilesystem"] is True
        assert set(container["resources"]["requests"]) == {"cpu", "memory"}


def test_each_process_listens_on_the_ports_of_its_container(release: Release) -> None:
    for _, container in containers(release):
        if container["name"] in PROCESSES and not PROCESSES[container["name"]].task:
            settings = release.environment(container)
            names = settings.keys() & {"PORT", "METRICS_PORT", "PEER_PORT", "FALLBACK_PORT"}
            declared = {each["containerPort"] for each in container["ports"]}
            assert {int(settings[name]) for name in names} == declared


def test_each_possible_gateway_is_a_peer(release: Release) -> None:
    gateway = release.of_kind("StatefulSet")[f"{NAME}-gateway"]["spec"]
    autoscaler = release.of_kind("HorizontalPodAutoscaler").get(f"{NAME}-gateway")
    count = autoscaler["spec"]["maxReplicas"] if autoscaler else gateway["replicas"]
    settings = release.environment(gateway["template"]["spec"]["containers"][0])

    domain = f"{gateway['serviceName']}.{release.namespace}.svc.cluster.local."
    expected = [f"http://{NAME}-gateway-{n}.{domain}:{settings['PEER_PORT']}" for n in range(count)]
    assert settings["PEER_URLS"].split(",") == expected
    assert release.of_kind("Service")[gateway["serviceName"]]["spec"]["clusterIP"] == "None"
