"""The Secrets that the Helm chart refers to, and the chart values that follow from `site.env`.

Each process gets the environment of its Compose container, with the cluster's server addresses.
"""

import base64
import hashlib
import json
from collections.abc import Mapping
from dataclasses import asdict
from pathlib import PurePosixPath
from typing import Any
from urllib.parse import unquote, urlsplit

import yaml

from deploy.images.kubernetes_site import Cluster
from deploy.images.site_settings import at_server, env_file
from deploy.rabbitmq.definitions import NOTHING, USERS, definitions, password_hash

Data = dict[str, str]
"""The contents of one Secret: environment variables or files, by name."""

KEY_FOLDER = PurePosixPath("/data/keys")
OPERATOR_USER = "operator"
"""The read-only account with which RabbitMQ's cluster operator queries the nodes."""
SUPERUSER, BROKER_USERS = "postgres-superuser", "rabbitmq-definitions"


def kubernetes_files(
    cluster: Cluster,
    environments: Mapping[str, Data],
    secrets: Mapping[str, str],
    keys: Mapping[str, str],
    database_script: str,
) -> dict[str, str]:
    """Return `secrets.yaml` and `values.yaml` by relative path. `keys` maps file names to keys."""
    settings = {name: _relocated(each, cluster) for name, each in environments.items()}
    # Only a gateway's own pod mounts these folders.
    del settings["backup"]["SPOOL_DIR"], settings["backup"]["LIFELINE_DIR"]
    settings["gateway"]["PEER_SECRET"] = secrets["peers"]
    contents = {
        **settings,
        **{f"{name}-keys": own for name in settings if (own := _keys_of(settings[name], keys))},
        "doctor": {f"{name}.env": env_file(each) for name, each in settings.items()},
        "databases": _psql_variables(settings["backup"]["SUPERUSER_URL"], cluster),
        "databases-script": {"databases.sql": database_script},
    }
    checksums = {
        name: _checksum(each, contents.get(f"{name}-keys")) for name, each in settings.items()
    }
    checksums["databases"] = _checksum(contents["databases"], database_script)
    if cluster.postgres is None:
        contents[SUPERUSER] = {"username": "postgres", "password": secrets["postgres/postgres"]}
    if cluster.rabbitmq is None:
        passwords = {user: secrets[f"rabbitmq/{user}"] for user in USERS}
        operator = secrets["rabbitmq-operator"]
        contents |= _broker_secrets(passwords, operator)
        # Not of the file: its password hashes get a new salt each time.
        permissions = {name: asdict(user) for name, user in USERS.items()}
        checksums["rabbitmq"] = _checksum(passwords, operator, permissions)
    manifests = [_secret(cluster.release, name, data) for name, data in contents.items()]
    return {
        "kubernetes/secrets.yaml": yaml.safe_dump_all(manifests, sort_keys=False),
        "kubernetes/values.yaml": "# Generated from site.env; contains no secrets. Do not edit.\n"
        + yaml.safe_dump(_values(cluster, checksums), sort_keys=False),
    }


def _relocated(environment: Data, cluster: Cluster) -> Data:
    settings = dict(environment)
    for name in settings.keys() & {"DATABASE_URL", "SUPERUSER_URL"}:
        settings[name] = at_server(settings[name], _authority(*cluster.postgres_address))
        settings |= cluster.libpq_variables
    if "SUPERUSER_URL" in settings and cluster.postgres:
        settings["SUPERUSER_URL"] = f"postgresql+psycopg2://{cluster.postgres.netloc}/postgres"
    if "AMQP_URI" in settings:
        broker = _authority(*cluster.rabbitmq_address)
        settings["AMQP_URI"] = at_server(settings["AMQP_URI"], broker)
    if "VIRUS_SCANNER" in settings:
        settings["VIRUS_SCANNER"] = f"{cluster.release}-{settings['VIRUS_SCANNER']}"
    return settings


def _authority(host: str, port: int) -> str:
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def _keys_of(settings: Data, keys: Mapping[str, str]) -> Data:
    """Return the key files that the process's settings name."""
    return {name: key for name, key in keys.items() if str(KEY_FOLDER / name) in settings.values()}


def _psql_variables(superuser_url: str, cluster: Cluster) -> Data:
    url, (host, port) = urlsplit(superuser_url), cluster.postgres_address
    return {
        "PGHOST": host,
        "PGPORT": str(port),
        "PGUSER": unquote(url.username or ""),
        "PGPASSWORD": unquote(url.password or ""),
        "PGDATABASE": "postgres",
        **cluster.libpq_variables,
    }


def _broker_secrets(passwords: Data, operator_password: str) -> dict[str, Data]:
    """Return the broker's users, and the operator's login under the name that it looks for.

    A node that imports definitions does not create the operator's default user.
    """
    users = definitions(passwords)
    users["users"].append(
        users["users"][0]
        | {
            "name": OPERATOR_USER,
            "password_hash": password_hash(operator_password),
            "tags": "monitoring",
        }
    )
    nothing = dict.fromkeys(("configure", "write", "read"), NOTHING)
    users["permissions"].append({"user": OPERATOR_USER, "vhost": "/", **nothing})
    conf = f"default_user = {OPERATOR_USER}\ndefault_pass = {operator_password}\n"
    return {
        BROKER_USERS: {"definitions.json": json.dumps(users, indent=2)},
        "rabbitmq-default-user": {
            "username": OPERATOR_USER,
            "password": operator_password,
            "default_user.conf": conf,
        },
    }


def _secret(release: str, name: str, data: Data) -> dict[str, Any]:
    return {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": f"{release}-{name}", "labels": _labels(release, name)},
        "type": "kubernetes.io/basic-auth" if name == SUPERUSER else "Opaque",
        # Unlike `stringData`, `data` lets a server-side apply remove a key.
        "data": {key: base64.b64encode(value.encode()).decode() for key, value in data.items()},
    }


def _labels(release: str, name: str) -> Data:
    """Return a Secret's labels. Each operator watches only the Secrets that have its label."""
    if name.startswith("rabbitmq-"):
        return {"app.kubernetes.io/part-of": "rabbitmq"}
    own = {"app.kubernetes.io/name": "entreprenorportalen", "app.kubernetes.io/instance": release}
    return own | ({"cnpg.io/reload": "true"} if name == SUPERUSER else {})


def _checksum(*parts: object) -> str:
    """Return a short hash. Every input includes a random password, so it reveals nothing."""
    digest = hashlib.sha256(json.dumps(parts, sort_keys=True).encode()).hexdigest()
    return f"sha256-{digest[:16]}"  # without a prefix, Helm reads one like 123e9 as a number


def _values(cluster: Cluster, checksums: Data) -> dict[str, Any]:
    ports = cluster.ports | {
        "postgres": [cluster.postgres_address[1]],
        "rabbitmq": [cluster.rabbitmq_address[1]],
    }
    return {
        "site": {"release": cluster.release, "hosts": cluster.hosts, "checksums": checksums},
        "postgres": {"enabled": cluster.postgres is None},
        "rabbitmq": {"enabled": cluster.rabbitmq is None},
        "networkPolicy": {"egress": {name: {"ports": each} for name, each in ports.items()}},
    }
