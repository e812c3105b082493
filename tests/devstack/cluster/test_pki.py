"""Tests that the devstack's certificates pass strict X.509 verification."""

from __future__ import annotations

import socket
import ssl
import threading
from pathlib import Path

import pytest
import yaml
from cryptography import x509
from cryptography.x509.oid import NameOID

from freehold_devstack.pki import CertificatePair, LocalCA, kubeconfig


def handshake(folder: Path, server: CertificatePair, client: CertificatePair, trust: bytes, name: str) -> str:
    """Perform a mutual TLS handshake with strict verification and return the client's common name."""
    for pair, file in ((server, "server"), (client, "client")):
        pair.write(folder, file)
    server_context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cadata=trust.decode())
    server_context.verify_mode = ssl.CERT_REQUIRED
    server_context.load_cert_chain(folder / "server.crt", folder / "server.key")
    client_context = ssl.create_default_context(cadata=trust.decode())
    client_context.load_cert_chain(folder / "client.crt", folder / "client.key")
    for context in (server_context, client_context):
        context.verify_flags |= ssl.VERIFY_X509_STRICT
    left, right = socket.socketpair()
    with right:

        def connect() -> None:
            with client_context.wrap_socket(left, server_hostname=name) as connection:
                connection.recv(1)

        thread = threading.Thread(target=connect)
        thread.start()
        with server_context.wrap_socket(right, server_side=True) as connection:
            presented = connection.getpeercert(binary_form=True)
            connection.send(b".")
        thread.join()
    assert presented
    (common_name,) = x509.load_der_x509_certificate(presented).subject.get_attributes_for_oid(NameOID.COMMON_NAME)
    return str(common_name.value)


@pytest.mark.parametrize("name", ["localhost", "127.0.0.1"])
def test_mutual_tls_passes_strict_verification(tmp_path: Path, name: str) -> None:
    authority = LocalCA()
    server = authority.issue("server", names=("localhost", "127.0.0.1"))
    client = authority.issue("alice", organization="group")
    assert handshake(tmp_path, server, client, authority.pair.certificate, name) == "alice"


@pytest.mark.parametrize("credentials", [CertificatePair(b"certificate", b"key"), "token"])
def test_kubeconfig_is_self_contained(credentials: CertificatePair | str) -> None:
    config = yaml.safe_load(kubeconfig("https://server:1", b"ca", credentials, "team"))
    assert config["clusters"][0]["cluster"] == {"server": "https://server:1", "certificate-authority-data": "Y2E="}
    assert config["contexts"][0]["context"]["namespace"] == "team"
    user = config["users"][0]["user"]
    assert user == (
        {"token": "token"}
        if credentials == "token"
        else {"client-certificate-data": "Y2VydGlmaWNhdGU=", "client-key-data": "a2V5"}
    )
