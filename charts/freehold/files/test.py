"""What `helm test` runs in a pod: is each Deployment available, and does the API server get the webhook's answers?"""

import json
import os
import ssl
import sys
from collections.abc import Iterator
from contextlib import closing
from http.client import HTTPSConnection
from pathlib import Path
from typing import Any

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")


def ask(method: str, path: str, body: str | None = None) -> Any:
    """The API server's answer, also where it is a refusal."""
    host, port = os.environ["KUBERNETES_SERVICE_HOST"], int(os.environ["KUBERNETES_SERVICE_PORT"])
    trust = ssl.create_default_context(cafile=ACCOUNT / "ca.crt")
    trust.verify_flags &= ~ssl.VERIFY_X509_STRICT  # authorities of older clusters lack extensions that this demands
    token = (ACCOUNT / "token").read_text()
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/apply-patch+yaml"}
    with closing(HTTPSConnection(host, port, context=trust, timeout=60)) as connection:
        connection.request(method, path, body, headers)
        return json.load(connection.getresponse())


def unavailable(namespace: str, names: list[str]) -> Iterator[str]:
    """Deployments without all their replicas."""
    for name in names:
        found = ask("GET", f"/apis/apps/v1/namespaces/{namespace}/deployments/{name}")
        if found["kind"] == "Status":
            yield found["message"]
        elif (available := found["status"].get("availableReplicas", 0)) < found["spec"]["replicas"]:
            yield f"Deployment {name} has {available} of {found['spec']['replicas']} replicas available."


def unheard(namespace: str, name: str) -> Iterator[str]:
    """Tries, in a dry run, what the schema takes and only the webhook refuses: a host that isn't allowed."""
    group = "snowflake.freehold.dev/v1alpha1"
    spec = {
        "account": "HELM-TEST",
        "host": "helm-test.invalid",
        "user": "NOBODY",
        "role": "NOBODY",
        "authenticationType": "KeyPair",
        "credentials": {"secretRef": {"name": name, "key": "none"}},
    }
    body = json.dumps({"apiVersion": group, "kind": "ProviderConfig", "metadata": {"name": name}, "spec": spec})
    path = f"/apis/{group}/namespaces/{namespace}/providerconfigs/{name}?dryRun=All&fieldManager={name}"
    said = ask("PATCH", path, body).get("message", "what the webhook refuses was admitted")
    if 'admission webhook "admission.freehold.dev" denied' not in said:
        yield f"The API server did not hear from the webhook: {said}."


if __name__ == "__main__":
    own_name, admitted_in, *deployments = sys.argv[1:]
    faults = list(unavailable((ACCOUNT / "namespace").read_text(), deployments))
    if admitted_in:
        faults += unheard(admitted_in, own_name)
    if faults:
        sys.exit("\n".join([*faults, "`freehold doctor` tells why."]))
