"""Encryption and detached signatures in the Cryptographic Message Syntax (RFC 5652).

`cryptography` has no PKCS#7 call for RSA-OAEP, for streams or for verification, so the structures
are built and read with `asn1crypto`.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import IO, Any

from asn1crypto import cms, core, parser
from asn1crypto import x509 as asn1_x509
from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.hazmat.primitives.padding import PKCS7
from cryptography.hazmat.primitives.serialization import Encoding, load_der_public_key, pkcs7

from services.documents.archive.fiks_io.keys import Identity

OAEP = padding.OAEP(padding.MGF1(hashes.SHA256()), hashes.SHA256(), None)
KEY_BYTES, BLOCK_BYTES, CHUNK_BYTES = 32, 16, 64 * 1024
SEQUENCE, TAGGED, END = b"\x30\x80", b"\xa0\x80", b"\x00\x00"
"""BER: the start of a SEQUENCE and of a `[0]` of indefinite length, and the end of either."""
TRAILER = END * 5
OCTET_STRING, SET_OF = 0x04, b"\x31"
SIGNATURE_DIGESTS: dict[str, type[hashes.HashAlgorithm]] = {
    "sha1": hashes.SHA1,  # Digdir's ASiC library for Java signs with it
    "sha256": hashes.SHA256,
    "sha384": hashes.SHA384,
    "sha512": hashes.SHA512,
}


class InvalidPayloadError(Exception):
    """A payload cannot be decrypted, parsed or verified."""


class Envelope:
    """The `size` bytes of a file as EnvelopedData, encrypted piece by piece while iterated.

    The encoding is BER with indefinite lengths: Bouncy Castle, which KS's clients use, cannot read
    a definite length of 2 GiB or more.
    """

    def __init__(self, file: IO[bytes], size: int, recipient: x509.Certificate) -> None:
        self._file, self._size = file, size
        self._key, self._iv = os.urandom(KEY_BYTES), os.urandom(BLOCK_BYTES)
        self._header = _header(recipient, self._key, self._iv)

    def __len__(self) -> int:
        whole, rest = divmod(self._size, CHUNK_BYTES)
        last = rest - rest % BLOCK_BYTES + BLOCK_BYTES
        content = whole * len(_octets(bytes(CHUNK_BYTES))) + len(_octets(bytes(last)))
        return len(self._header) + content + len(TRAILER)

    def __iter__(self) -> Iterator[bytes]:
        encryptor = Cipher(algorithms.AES(self._key), modes.CBC(self._iv)).encryptor()
        self._file.seek(0)
        yield self._header
        while len(chunk := self._file.read(CHUNK_BYTES)) == CHUNK_BYTES:
            yield _octets(encryptor.update(chunk))
        padder = PKCS7(BLOCK_BYTES * 8).padder()
        last = encryptor.update(padder.update(chunk) + padder.finalize()) + encryptor.finalize()
        yield _octets(last) + TRAILER


def decrypt(payload: bytes, keys: Sequence[rsa.RSAPrivateKey]) -> bytes:
    """Open an envelope that is encrypted for one of the keys. Raises InvalidPayloadError."""
    with _parsing("the envelope"):
        envelope = cms.ContentInfo.load(payload)["content"]
        content = envelope["encrypted_content_info"]
        algorithm = content["content_encryption_algorithm"]
        if algorithm["algorithm"].native != "aes256_cbc":
            raise InvalidPayloadError("the cipher is not AES-256-CBC")
        key = _content_key(envelope["recipient_infos"], keys)
        decryptor = Cipher(algorithms.AES(key), modes.CBC(algorithm.encryption_iv)).decryptor()
        padded = decryptor.update(_joined(content["encrypted_content"])) + decryptor.finalize()
        unpadder = PKCS7(BLOCK_BYTES * 8).unpadder()
        return unpadder.update(padded) + unpadder.finalize()


def sign(data: bytes, identity: Identity) -> bytes:
    """Return a detached SHA-256 signature that includes the certificate chain."""
    certificate, *issuers = identity.chain
    builder = pkcs7.PKCS7SignatureBuilder().set_data(data)
    builder = builder.add_signer(certificate, identity.key, hashes.SHA256())
    for issuer in issuers:
        builder = builder.add_certificate(issuer)
    options = pkcs7.PKCS7Options
    return builder.sign(
        Encoding.DER, [options.DetachedSignature, options.Binary, options.NoCapabilities]
    )


def verify(data: bytes, signature: bytes) -> None:
    """Check a detached signature against the certificates in it. Raises InvalidPayloadError.

    This proves integrity, not identity: Fiks IO does not publish the accounts' signing keys.
    """
    with _parsing("the signature"):
        signed = cms.ContentInfo.load(signature)["content"]
        if not len(signed["signer_infos"]):
            raise InvalidPayloadError("the signature has no signer")
        for signer in signed["signer_infos"]:
            _verify_signer(data, signer, _signer_key(signer["sid"], signed["certificates"]))


@contextmanager
def _parsing(subject: str) -> Iterator[None]:
    """Translate the errors with which both libraries report malformed input."""
    try:
        yield
    except InvalidSignature as error:
        raise InvalidPayloadError("the signature does not match") from error
    except (
        *(ValueError, TypeError, LookupError, AttributeError),
        *(OverflowError, RecursionError, UnsupportedAlgorithm),
    ) as error:
        raise InvalidPayloadError(f"{subject} is malformed") from error


def _header(recipient: x509.Certificate, key: bytes, iv: bytes) -> bytes:
    cipher = cms.EncryptionAlgorithm({"algorithm": "aes256_cbc", "parameters": iv})
    parts = [
        *(SEQUENCE, cms.ContentType("enveloped_data").dump(), TAGGED),
        *(SEQUENCE, cms.CMSVersion("v0").dump(), _recipient_infos(recipient, key)),
        *(SEQUENCE, cms.ContentType("data").dump(), cipher.dump(), TAGGED),
    ]
    return b"".join(parts)


def _recipient_infos(recipient: x509.Certificate, key: bytes) -> bytes:
    public_key = recipient.public_key()
    if not isinstance(public_key, rsa.RSAPublicKey):
        raise TypeError("the recipient's key is not an RSA key")
    certificate = asn1_x509.Certificate.load(recipient.public_bytes(Encoding.DER))
    name = {"issuer": certificate.issuer, "serial_number": certificate.serial_number}
    sha256 = {"algorithm": "sha256", "parameters": core.Null()}
    mask = {"algorithm": "mgf1", "parameters": sha256}
    transport = {
        "version": "v0",
        "rid": {"issuer_and_serial_number": name},
        "key_encryption_algorithm": {
            "algorithm": "rsaes_oaep",
            "parameters": {"hash_algorithm": sha256, "mask_gen_algorithm": mask},
        },
        "encrypted_key": public_key.encrypt(key, OAEP),
    }
    return bytes(cms.RecipientInfos([cms.RecipientInfo({"ktri": transport})]).dump())


def _octets(content: bytes) -> bytes:
    return bytes(parser.emit(0, 0, OCTET_STRING, content))


def _content_key(recipients: Any, keys: Sequence[rsa.RSAPrivateKey]) -> bytes:
    for recipient in (each.chosen for each in recipients if each.name == "ktri"):
        for key in keys:
            with suppress(ValueError):
                return key.decrypt(recipient["encrypted_key"].native, OAEP)
    raise InvalidPayloadError("not encrypted with RSA-OAEP (SHA-256) for FIKS_IO_PRIVATE_KEY")


def _joined(octets: Any) -> bytes:
    """Return the value of an OCTET STRING. asn1crypto joins the chunks in quadratic time."""
    encoded: bytes = octets.contents
    if not octets.method:
        return encoded
    chunks, at = [], 0
    while at < len(encoded):
        tag, length, at = encoded[at], encoded[at + 1], at + 2
        if tag != OCTET_STRING:
            raise ValueError("not an OCTET STRING")
        if length & 0x80:
            end = at + (length & 0x7F)
            length, at = int.from_bytes(encoded[at:end]), end
        chunks.append(encoded[at : at + length])
        at += length
    return b"".join(chunks)


def _signer_key(signer_id: Any, certificates: Any) -> rsa.RSAPublicKey:
    wanted = signer_id.chosen
    for certificate in (each.chosen for each in certificates if each.name == "certificate"):
        if signer_id.name == "subject_key_identifier":
            matches = certificate.key_identifier == wanted.native
        else:
            same_number = certificate.serial_number == wanted["serial_number"].native
            matches = same_number and certificate.issuer == wanted["issuer"]
        if matches:
            key = load_der_public_key(certificate.public_key.dump())
            if isinstance(key, rsa.RSAPublicKey):
                return key
    raise InvalidPayloadError("the signature lacks the signer's RSA certificate")


def _verify_signer(data: bytes, signer: Any, key: rsa.RSAPublicKey) -> None:
    digest = SIGNATURE_DIGESTS[signer["digest_algorithm"]["algorithm"].native]()
    if attributes := signer["signed_attrs"]:
        stated = [a["values"].native for a in attributes if a["type"].native == "message_digest"]
        if stated != [[hashlib.new(digest.name, data).digest()]]:
            raise InvalidSignature
        data = SET_OF + attributes.dump()[1:]  # RFC 5652, 5.4: signed without the implicit tag
    key.verify(signer["signature"].native, data, padding.PKCS1v15(), digest)
