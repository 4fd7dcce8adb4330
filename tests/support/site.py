"""A `site.env` for tests."""

from pathlib import Path

from deploy.local.paths import ROOT

KUBERNETES_SITE = {
    "LIFELINE_PHONES": "+4799900001",
    "HELM_RELEASE": "portal",
    "OBJECT_STORE": "s3://a:b@s3.vann.test/portal",
    "TRUSTED_PROXIES": "10.244.0.0/16",
}
"""The settings that a site on Kubernetes must change."""


def site_file(folder: Path, **settings: str) -> Path:
    """Write `site.example` with its placeholders filled in, and with the given settings."""
    text = (ROOT / "deploy" / "images" / "site.example").read_text()
    for example, own in ((".example", ".test"), ("ACCESS:SECRET", "a:b"), ("0000000", "1234567")):
        text = text.replace(example, own)
    path = folder / "site.env"
    path.write_text(text + "".join(f"{name}={value}\n" for name, value in settings.items()))
    return path
