"""Two installations: one with the operators and default values, one with existing servers."""

from __future__ import annotations

import pytest

from tests.proofs.helm.release import Release

EXISTING_SERVERS = {
    "POSTGRES_SERVER": "postgresql://admin:p%40ss@db.vann.test:6432?sslmode=verify-full",
    "RABBITMQ_SERVER": "mq.vann.test:5673",
    "OBJECT_STORE": "s3://a:b@s3.vann.test:9000/portal",
    "INBOX": '{"host": "imap.vann.test", "user": "portal", "password": "secret"}',
    "OTEL_EXPORTER_OTLP_ENDPOINT": "http://collector.vann.test:4318",
    "FIKS_IO_API_URL": "https://api.fiks.test",
    "FIKS_IO_AMQP_URL": "amqps://io.fiks.test",
}
AUTOSCALED = {"autoscaling": {"enabled": True}}
OTHER_VALUES = {
    "image": {"digests": {"cases": f"sha256:{'a' * 64}"}, "pullSecrets": ["registry"]},
    "spread": "preferred",
    "processes": {
        **dict.fromkeys(("gateway", "identity", "documents", "notify", "inspector"), AUTOSCALED),
        "cases": {**AUTOSCALED, "env": {"WORKERS": "24"}},
    },
    "pods": {
        "user": None,
        "labels": {"team": "vann"},
        "annotations": {"vann.test/owner": "drift"},
        "nodeSelector": {"pool": "portal"},
        "tolerations": [{"key": "pool", "operator": "Exists"}],
        "priorityClassName": "system-cluster-critical",
        "extraVolumes": [{"name": "ca", "configMap": {"name": "ca"}}],
        "extraVolumeMounts": [{"name": "ca", "mountPath": "/etc/ca"}],
    },
    "ingress": {"extraHosts": ["vestvik.test", "*.region.test"], "tlsSecret": "all-hosts"},
    "networkPolicy": {"egress": {"postgres": {"to": [{"ipBlock": {"cidr": "192.0.2.0/24"}}]}}},
}


@pytest.fixture(scope="session")
def with_operators(tmp_path_factory: pytest.TempPathFactory) -> Release:
    return Release.prepare("operators", tmp_path_factory.mktemp("operators"), {}, {})


@pytest.fixture(scope="session")
def with_existing_servers(tmp_path_factory: pytest.TempPathFactory) -> Release:
    folder = tmp_path_factory.mktemp("existing")
    return Release.prepare("existing", folder, EXISTING_SERVERS, OTHER_VALUES)


@pytest.fixture(params=["with_operators", "with_existing_servers"])
def release(request: pytest.FixtureRequest) -> Release:
    return request.getfixturevalue(request.param)
