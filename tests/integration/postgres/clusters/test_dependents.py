"""What a pass reads of the resources that name its cluster."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

import pytest

from freehold.kube.objects import NAMESPACES, Key, Object
from freehold.postgres.common import CLUSTERS, DATABASES
from freehold_controllers.postgres.dependents import databases_on
from tests.integration.postgres.clusters.team import Team


@pytest.mark.parametrize("selectable", [True, False])
def test_the_databases_of_a_cluster_are_found_and_no_others_read_where_the_api_server_selects(
    team: Team, monkeypatch: pytest.MonkeyPatch, selectable: bool
) -> None:
    guest = replace(team, namespace=f"{team.namespace}-guest")
    guest.apply(NAMESPACES, guest.namespace)
    for where, name, reference in (
        (team, "beside", {"name": "orders"}),
        (team, "explicit", {"name": "orders", "namespace": team.namespace}),
        (guest, "guest", {"name": "orders", "namespace": team.namespace}),
        (team, "neighbour", {"name": "billing"}),
        (guest, "namesake", {"name": "orders"}),
    ):
        where.apply(DATABASES, name, spec={"clusterRef": reference, "databases": [{"name": name}]})
    read, real = set[str](), team.kube.list_all

    async def listing(*place: Any, field_selector: str = "") -> Sequence[Object]:
        fields = field_selector if selectable else field_selector.replace("clusterRef", "unknown")
        listed = await real(*place, field_selector=fields)
        read.update(each.name for each in listed)
        return listed

    with monkeypatch.context() as patched:
        patched.setattr(team.kube, "list_all", listing)
        found = team.runner.run(databases_on(team.kube, Key(CLUSTERS.kind, team.namespace, "orders")))
    guest.leave()
    assert sorted(each.name for each in found) == ["beside", "explicit", "guest"]
    assert (read == {each.name for each in found}) == selectable
