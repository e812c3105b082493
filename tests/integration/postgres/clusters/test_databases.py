"""Tests of PostgresDatabase Secrets with the chart's permissions and the real garbage collector."""

from __future__ import annotations

from dataclasses import replace

from freehold.api.annotations import RETAINED_FROM_ANNOTATION
from freehold.kube.objects import NAMESPACES, SECRETS
from freehold.postgres.api.common import DATABASES, DatabaseNames
from tests.integration.postgres.clusters.tenant import ClusterTenant


def test_foreground_deletion_keeps_retained_secrets_in_both_namespaces(tenant: ClusterTenant) -> None:
    guest = replace(tenant, namespace=f"{tenant.namespace}-guest")
    guest.apply(NAMESPACES, guest.namespace)
    tenant.apply_class()
    tenant.apply_cluster("orders", allowedNamespaces=[guest.namespace])
    entries = [{"name": "kept"}, {"name": "gone", "deletionPolicy": "Delete"}]
    reference = {"name": "orders", "namespace": tenant.namespace}
    guest.apply(DATABASES, "app", spec={"clusterRef": reference, "databases": entries})
    guest.wait_for_reason("app", "SecretsReady", "SecretsCreated", DATABASES)
    kept, deleted = (DatabaseNames(guest.namespace, "app", each, tenant.namespace) for each in ("kept", "gone"))
    secrets = [(tenant, kept.role_secret("rw")), (guest, kept.application_secret("rw"))]
    before = [each.wait_for(SECRETS, name).raw["data"] for each, name in secrets]
    assert before[0]["password"] == before[1]["password"]
    guest.delete(DATABASES, "app", "--cascade=foreground")
    guest.wait_deleted(DATABASES, "app")
    for (each, name), data in zip(secrets, before, strict=True):
        retained = each.wait_for(SECRETS, name)
        assert (retained.raw["data"], retained.annotations[RETAINED_FROM_ANNOTATION]) == (
            data,
            f"{guest.namespace}/app",
        )
        assert not retained.metadata.get("ownerReferences")
    tenant.wait_deleted(SECRETS, deleted.role_secret("rw"))
    guest.wait_deleted(SECRETS, deleted.application_secret("rw"))
