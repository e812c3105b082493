"""Conflict messages reveal the owner according to the detail level and the requester's namespace."""

from __future__ import annotations

import pytest

from freehold.base.identity import Identity, Name
from freehold.catalog.conflicts import OwnerDetail, conflict_message, describe
from freehold.claims.acquire import ClaimConflict, HolderUnknown, TransferPending
from freehold.claims.model import Claim, Holder, new_claim
from freehold.claims.succession import BindDenial
from freehold.postgres.api.common import POSTGRES_GROUP
from freehold.postgres.api.database import ROLE_CLASS
from freehold.snowflake.sql.bindings import grant, object_part


def holder(namespace: str, name: str, kind: str = "Table") -> Holder:
    return Holder(group="snowflake.freehold.dev", kind=kind, namespace=namespace, name=name, uid="1")


def claim(kind: str = "Table") -> Claim:
    identity = Identity("R.A", "TABLE", Name(("D", "S", "T")))
    return new_claim(identity, "ACME.PROD", holder("secret-team", "orders", kind))


@pytest.mark.parametrize(
    ("detail", "namespace", "owner"),
    [
        (OwnerDetail.FULL, "secret-team", "Table secret-team/orders"),
        (OwnerDetail.FULL, "b", "Table secret-team/orders"),
        (OwnerDetail.NAMESPACE, "secret-team", "Table secret-team/orders"),
        (OwnerDetail.NAMESPACE, "b", "a Table in another namespace"),
        (OwnerDetail.NONE, "secret-team", "another resource"),
        (OwnerDetail.NONE, "b", "another resource"),
    ],
)
@pytest.mark.parametrize(
    ("outcome", "verb"),
    [
        (ClaimConflict(claim()), "is owned by"),
        (HolderUnknown(claim(), ""), "is claimed by"),
        (TransferPending(claim()), "will be transferred from"),
    ],
)
def test_message_names_object_and_reveals_owner_by_detail_level(
    outcome: ClaimConflict | HolderUnknown | TransferPending, verb: str, detail: OwnerDetail, namespace: str, owner: str
) -> None:
    message = describe(outcome, holder(namespace, "mine"), detail)
    assert message.startswith(f'Table "D"."S"."T" in account ACME.PROD {verb} {owner}')
    assert ("orders" in message) is ("orders" in owner)
    assert "\n" not in message


def test_full_detail_explains_how_to_transfer_ownership() -> None:
    message = conflict_message(claim(), holder("b", "mine"), OwnerDetail.FULL)
    assert "make the change in that resource" in message
    assert "freehold.dev/transfer-to=b/mine" in message


@pytest.mark.parametrize(
    ("owner", "requester", "step"),
    [
        ("PostgresDatabase", "PostgresRole", "remove the role from the spec of that PostgresDatabase"),
        ("PostgresRole", "PostgresDatabase", "delete that PostgresRole"),
    ],
)
def test_remedy_for_a_postgres_role_never_drops_a_database(owner: str, requester: str, step: str) -> None:
    theirs, ours = (
        Holder(group=POSTGRES_GROUP, kind=kind, namespace="dbs", name="shop", uid=kind) for kind in (owner, requester)
    )
    role = new_claim(Identity("dbs/main", ROLE_CLASS, Name(("agent",))), "dbs/main", theirs)
    for outcome in (ClaimConflict(role), TransferPending(role), ClaimConflict(role, denial=BindDenial.KIND)):
        message = describe(outcome, ours, OwnerDetail.NAMESPACE)
        assert step in message
        assert "deletionPolicy" not in message


def test_transfer_is_not_suggested_for_other_kind() -> None:
    message = conflict_message(claim("View"), holder("b", "mine"), OwnerDetail.FULL)
    assert "make the change in that resource" in message
    assert "transfer-to" not in message


@pytest.mark.parametrize("detail", [OwnerDetail.NAMESPACE, OwnerDetail.NONE])
def test_hidden_owner_message_refers_to_administrator(detail: OwnerDetail) -> None:
    message = conflict_message(claim(), holder("b", "mine"), detail)
    assert "Choose another name, or ask your Freehold administrator" in message
    assert "secret-team" not in message
    assert ("freehold.dev/transfer-to=b/mine" in message) is (detail is OwnerDetail.NAMESPACE)


@pytest.mark.parametrize("detail", OwnerDetail)
def test_duplicate_grant_must_be_removed_from_one_resource(detail: OwnerDetail) -> None:
    kind = "GrantPrivilegesToAccountRole"
    identity = Identity("R.A", "GRANT", grant("USAGE", object_part("DATABASE", "D"), object_part("ROLE", "R")))
    message = conflict_message(new_claim(identity, "ACME.PROD", holder("a", "x", kind)), holder("b", "y", kind), detail)
    assert "Remove it from one of the two resources." in message
    assert "Choose another name" not in message
