"""Tests of PostgresDatabase Secrets with the chart's permissions and the real garbage collector."""

from __future__ import annotations

from dataclasses import replace

from freehold.kube.objects import NAMESPACES, SECRETS
from freehold.postgres.common import DATABASES
from freehold.postgres.names import DatabaseNames
from freehold.postgres.placing import RETAINED_FROM_ANNOTATION
from tests.integration.postgres.clusters.team import Team


def test_foreground_deletion_keeps_retained_secrets_in_both_namespaces(team: Team) -> None:
    guest = replace(team, namespace=f"{team.namespace}-guest")
    guest.apply(NAMESPACES, guest.namespace)
    team.provide()
    team.declare("orders", allowedNamespaces=[guest.namespace])
    entries = [{"name": "kept", "deletionPolicy": "Retain"}, {"name": "gone"}]
    reference = {"name": "orders", "namespace": team.namespace}
    guest.apply(DATABASES, "app", spec={"clusterRef": reference, "databases": entries})
    guest.says("app", "SecretsReady", "SecretsCreated", DATABASES)
    kept, gone = (DatabaseNames(guest.namespace, "app", each, team.namespace) for each in ("kept", "gone"))
    data = team.there(SECRETS, kept.role_secret("rw")).raw["data"]
    guest.delete(DATABASES, "app", "--cascade=foreground")
    guest.gone(DATABASES, "app")
    for left in (team.there(SECRETS, kept.role_secret("rw")), guest.there(SECRETS, kept.application_secret("rw"))):
        assert (left.raw["data"], left.annotations[RETAINED_FROM_ANNOTATION]) == (data, f"{guest.namespace}/app")
        assert not left.metadata.get("ownerReferences")
    team.gone(SECRETS, gone.role_secret("rw"))
    guest.gone(SECRETS, gone.application_secret("rw"))
