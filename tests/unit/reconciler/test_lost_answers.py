"""Tests for statements that succeed in Snowflake but whose response is lost."""

from __future__ import annotations

from freehold.kube.objects import Key
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import OutcomeUnknown
from tests.chaos.samples import sample
from tests.harness.rig import Rig
from tests.model.account import OURS


async def unanswered(rig: Rig, key: Key) -> None:
    """Reconcile once, executing the first write statement but losing its response."""

    def lose_the_answer(text: str) -> None:
        rig.before = lambda _text: None
        rig.sql(text, OURS)
        raise OutcomeUnknown("no answer", error_class=ErrorClass.TRANSIENT)

    rig.before = lose_the_answer
    await rig.work(key)


async def test_object_typed_by_detail_query_is_dropped_after_lost_create_response() -> None:
    rig = Rig([f"CREATE ROLE {OURS}", f"GRANT CREATE INTEGRATION, RESOLVE ALL ON ACCOUNT TO ROLE {OURS}"])
    key = rig.apply("StorageIntegrationAWS", "lake", sample("StorageIntegrationAWS")["spec"])
    await unanswered(rig, key)
    assert await rig.work(rig.delete(key)) == ['DROP STORAGE INTEGRATION "LAKE"']
    assert not rig.claims


async def test_previous_binding_value_is_not_owned_after_lost_rebind_response() -> None:
    rig = Rig([f"CREATE ROLE {OURS}", f"GRANT CREATE USER, CREATE NETWORK POLICY ON ACCOUNT TO ROLE {OURS}"])
    rig.sql("CREATE USER ANNA", OURS)
    for policy in ("OLD", "NEW"):
        rig.sql(f"CREATE NETWORK POLICY {policy} ALLOWED_IP_LIST = ('127.0.0.1')", OURS)
    key = rig.apply("NetworkPolicyAttachment", "a", {"policyName": "OLD", "targetType": "USER", "targetName": "ANNA"})
    await rig.work(key)
    rig.stored(key)["spec"]["policyName"] = "NEW"
    await unanswered(rig, key)
    await rig.work(key)
    assert not rig.trouble(key)
    rig.sql("ALTER USER ANNA SET NETWORK_POLICY = OLD", OURS)
    assert await rig.work(rig.delete(key)) == []
