"""The `helm test` script: checks that all Deployments are available and that the API server reaches the webhook."""

import json
import os
import ssl
import sys
from collections.abc import Iterator
from contextlib import closing
from http.client import HTTPSConnection
from pathlib import Path
from typing import Any

SERVICE_ACCOUNT_DIR = Path("/var/run/secrets/kubernetes.io/serviceaccount")


def api_request(method: str, path: str, body: str | None = None) -> Any:
    """Send a request to the API server and return its JSON response, even for an error."""
    host, port = os.environ["KUBERNETES_SERVICE_HOST"], int(os.environ["KUBERNETES_SERVICE_PORT"])
    tls_context = ssl.create_default_context(cafile=SERVICE_ACCOUNT_DIR / "ca.crt")
    # The CAs of older clusters lack extensions that strict mode requires.
    tls_context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    token = (SERVICE_ACCOUNT_DIR / "token").read_text()
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/apply-patch+yaml"}
    with closing(HTTPSConnection(host, port, context=tls_context, timeout=60)) as connection:
        connection.request(method, path, body, headers)
        return json.load(connection.getresponse())


def deployment_errors(namespace: str, names: list[str]) -> Iterator[str]:
    """Yield an error for each Deployment that does not have all its replicas available."""
    for name in names:
        deployment = api_request("GET", f"/apis/apps/v1/namespaces/{namespace}/deployments/{name}")
        if deployment["kind"] == "Status":
            yield deployment["message"]
        elif (available := deployment["status"].get("availableReplicas", 0)) < deployment["spec"]["replicas"]:
            yield f"Deployment {name} has {available} of {deployment['spec']['replicas']} replicas available."


def webhook_errors(namespace: str, name: str) -> Iterator[str]:
    """Yield an error unless the webhook denies a dry run with a disallowed host, which the CRD schema accepts."""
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
    message = api_request("PATCH", path, body).get("message", "an invalid ProviderConfig was admitted")
    if 'admission webhook "admission.freehold.dev" denied' not in message:
        yield f"The API server did not reach the webhook: {message}."


if __name__ == "__main__":
    test_name, admission_namespace, *deployments = sys.argv[1:]
    errors = list(deployment_errors((SERVICE_ACCOUNT_DIR / "namespace").read_text(), deployments))
    if admission_namespace:
        errors += webhook_errors(admission_namespace, test_name)
    if errors:
        sys.exit("\n".join([*errors, "Run `freehold doctor` for details."]))
