"""The guarantees that `make proofs` checks, and the tests that check each."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Proof:
    """A claim and the test files that check it. docs/reliability.md lists what they leave out."""

    name: str
    claim: str
    tests: tuple[str, ...]


PROOFS = (
    Proof(
        "submissions",
        "1,000 cases are submitted while processes, the broker and the database are killed at "
        "random; each is stored once, with one number, one receipt and its mail",
        ("tests/proofs/test_submissions.py",),
    ),
    Proof(
        "feed",
        "consumers that follow the feed during 1,000 concurrent submissions with random kills see "
        "every change once, in order per case, and nothing of another firm",
        ("tests/proofs/test_feed.py",),
    ),
    Proof(
        "lives",
        "in 2,000 random lives of a case, nobody reads more than a model allows, and answers, "
        "fees, notices, feeds and the archive agree with it",
        ("tests/storage/lives/test_random_lives.py", "tests/journeys/test_disposal.py"),
    ),
    Proof(
        "meters",
        "1,000 swaps against 100,000 meters are exported once each, despite random kills",
        ("tests/proofs/test_meter_export.py",),
    ),
    Proof(
        "client",
        "a client generated from the OpenAPI description runs the programmer's guide",
        ("tests/proofs/test_generated_client.py",),
    ),
    Proof(
        "webhooks",
        "the standardwebhooks library verifies deliveries, a receiver that is down for an hour "
        "gets everything afterwards, and no request goes to an internal address",
        (
            "tests/storage/notify/webhooks/test_webhooks.py",
            "tests/unit/notify/webhooks/test_guard.py",
        ),
    ),
    Proof(
        "kill-points",
        "no work is lost or repeated when a process dies before or after a commit, between "
        "publishing and marking an event, during an inspection, or during a delivery",
        (
            "tests/wire/test_events.py",
            "tests/journeys/test_parts_down.py",
            "tests/journeys/test_emergencies_parts_down.py",
            "tests/storage/documents/inspector/test_inspector.py",
        ),
    ),
    Proof(
        "emergencies",
        "an accepted emergency report reaches the phone on call with any one part stopped, while "
        "parts are killed at random, and with 2,000 SMS queued ahead of it",
        ("tests/journeys/test_emergencies_parts_down.py", "tests/proofs/test_emergencies.py"),
    ),
    Proof(
        "uncertain-delivery",
        "when the provider's answer is lost, an emergency message is resent after 15 s, an "
        "ordinary SMS is looked up at the provider, and a one-time code is never resent "
        "automatically",
        ("tests/storage/notify/delivery/test_ambiguity.py",),
    ),
    Proof(
        "guesses",
        "of parallel guesses at most five are compared and all are counted; an authenticator code "
        "works once",
        (
            "tests/storage/identity/login/test_parallel_guesses.py",
            "tests/storage/identity/login/test_totp.py",
            "tests/proofs/test_guesses.py",
        ),
    ),
    Proof(
        "single-sign-on",
        "staff log in through an independent OpenID Connect provider, and a duty officer whose "
        "sign-on has expired is still called",
        (
            "tests/proofs/test_single_sign_on.py",
            "tests/storage/identity/login/test_independent_provider.py",
            "tests/storage/identity/login/test_provider_on_call.py",
        ),
    ),
    Proof(
        "stolen-password",
        "a stolen password enrols no phone, app or passkey and opens no case",
        (
            "tests/journeys/test_factors_api.py",
            "tests/storage/identity/login/test_stolen_password.py",
            "tests/storage/identity/login/test_enrolment.py",
        ),
    ),
    Proof(
        "authorization",
        "every route that needs a session answers each firm, role, utility, API key and anonymous "
        "client as its access rule says",
        ("tests/proofs/test_authorization.py", "tests/architecture/test_access_rules.py"),
    ),
    Proof(
        "viruses",
        "no file is served until the virus scanner has reported it clean: the test virus in nine "
        "container formats, and twelve scanner failures",
        ("tests/storage/documents/inspector/test_viruses.py",),
    ),
    Proof(
        "archive",
        "1,000 cases are handed over while processes are killed at random; every message is valid "
        "by KS's schemas and code lists, and each entry is filed once",
        ("tests/proofs/test_archive.py",),
    ),
    Proof(
        "broker",
        "after each kill of the broker, calls, events and consumers recover within 15 s",
        ("tests/proofs/test_broker.py", "tests/wire/test_outages.py"),
    ),
    Proof(
        "failover",
        "during 1,000 submissions and 50 emergency reports, each node of a cluster is killed and "
        "four are cut off; nothing is lost or doubled, every emergency rings, and service is back "
        "within 30 s",
        ("tests/proofs/cluster/test_failover.py",),
    ),
    Proof(
        "rolling",
        "a rolling restart of every portal process under load fails no request",
        ("tests/proofs/cluster/test_rolling.py",),
    ),
    Proof(
        "poison-messages",
        "a message that always fails is parked, the others are processed, and an operator can "
        "replay it once",
        ("tests/wire/test_events.py", "tests/wire/test_calls.py"),
    ),
    Proof(
        "event-order",
        "events that arrive repeatedly and in any order give the same state as one delivery each",
        (
            "tests/storage/test_any_arrival.py",
            "tests/storage/cases/test_any_order.py",
            "tests/storage/documents/updates/test_following.py",
            "tests/storage/notify/notifications/test_any_order.py",
        ),
    ),
    Proof(
        "upgrade",
        "data written by an earlier release opens after an upgrade, and the backup taken before "
        "the upgrade restores it",
        ("tests/proofs/test_upgrade.py",),
    ),
    Proof(
        "deadlines",
        "deadlines, lead times and freezes agree with an independent calculation for every hour "
        "of 2023 to 2030 in Oslo",
        ("tests/proofs/test_deadlines.py",),
    ),
    Proof(
        "backup",
        "a backup taken under load restores every row, file and emergency report in a new folder, "
        "and pending events are still delivered; a restore undoes no withdrawal, and reuses no "
        "number",
        ("tests/proofs/test_backup.py", "tests/storage/lives/test_restores.py"),
    ),
    Proof(
        "mail-outage",
        "while the SMTP password is wrong for ten minutes, 500 mails wait; then each leaves once, "
        "and no address is marked",
        ("tests/proofs/test_mail_outage.py",),
    ),
    Proof(
        "callbacks",
        "of 10,000 forged, altered, repeated and reordered SMS provider callbacks, only the "
        "genuine ones change a delivery's status",
        ("tests/proofs/test_callbacks.py", "tests/unit/notify/delivery/test_callback_words.py"),
    ),
    Proof(
        "hostile-files",
        "every hostile file gets a verdict, and no other firm's file waits more than 5 s for its "
        "inspection",
        (
            "tests/unit/documents/inspection/test_hostile_files.py",
            "tests/unit/documents/surveys/test_hostile_surveys.py",
            "tests/storage/documents/inspector/test_hostile_files.py",
            "tests/unit/documents/inspection/test_isolation.py",
            "tests/architecture/test_patterns.py",
        ),
    ),
    Proof(
        "floods",
        "during ten minutes of floods, large bodies, guesses and false emergencies from 50 "
        "addresses, users wait at most twice as long, a real emergency rings within 5 s, and the "
        "phone rings at most 6 times a minute",
        ("tests/proofs/test_floods.py", "tests/unit/gateway/edge/test_connections.py"),
    ),
    Proof(
        "interruptions",
        "nothing typed is lost and nothing is sent twice in 200 forms, each interrupted twice by "
        "a reload, a closed tab, a lost connection or an expired session",
        ("tests/browser/test_interruptions.py", "tests/browser/test_typed_text.py"),
    ),
    Proof(
        "documented-commands",
        "every command of the deployment guide works as written",
        ("tests/proofs/test_documented_commands.py",),
    ),
    Proof(
        "previews",
        "each of 200 hostile PDF, image and Office files is previewed or given up within its "
        "limits, external links are not followed, and the next file is previewed",
        (
            "tests/unit/documents/inspection/test_page_pictures.py",
            "tests/unit/documents/inspection/test_office_pages.py",
        ),
    ),
    Proof(
        "tracing",
        "one trace leads from an HTTP request to its SMS, mail or call, and a collector that hangs "
        "fails no request",
        ("tests/proofs/test_tracing.py",),
    ),
    Proof(
        "real-servers",
        "the main job and an emergency run through Caddy with TLS, RabbitMQ 4.2, SeaweedFS, "
        "Postfix and Dovecot, and the emergency fallback is served while the gateway is down",
        ("tests/proofs/test_real_servers.py", "tests/proofs/test_proxy.py"),
    ),
    Proof(
        "file-stores",
        "the bundled S3 server needs a key and opens an earlier release's volume, and a folder "
        "store syncs each file before it acknowledges it",
        ("tests/proofs/test_bundled_store.py",),
    ),
    Proof(
        "helm",
        "a real Kubernetes API server accepts the Helm chart's manifests and pods under the "
        "restricted Pod Security level, and every container's settings load",
        ("tests/proofs/helm",),
    ),
    Proof(
        "kubernetes",
        "on two kubelets, the chart installs, decides a case and restores a backup; a rolling "
        "upgrade and a lost node lose no confirmed case, and every emergency rings",
        ("tests/proofs/kubernetes",),
    ),
    Proof(
        "slow-tests",
        "the remaining tests that CI leaves out, for their size or for a server, pass",
        ("tests",),
    ),
)
