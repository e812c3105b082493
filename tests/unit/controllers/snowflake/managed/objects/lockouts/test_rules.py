"""Edits, credentials, crashes and adoptions in the presence of a lock-out. See `planner/lockouts.py`."""

from __future__ import annotations

from copy import deepcopy
from datetime import timedelta
from typing import Any

import pytest

from freehold.claims.model import CLAIM
from freehold.kube.objects import SECRETS
from tests.harness.fakes.estate import crashed_estates
from tests.harness.fakes.reconciler import ProcessCrashed
from tests.harness.tenants.sample_estate import SampleEstate, public_key

pytestmark = pytest.mark.slow

LEAKED = public_key(1)
NEW = public_key(2)
ENABLE = 'ALTER USER "LOADER" SET DISABLED = FALSE'
DETECT_ONLY = {"driftPolicy": "detect-only"}
TOKEN = "ALTER USER LOADER {} PAT WEB_SHOP"


async def applied(kind: str, *lockouts: str, **fields: Any) -> SampleEstate:
    """Return the applied sample of a kind, with lock-outs that no check has seen yet."""
    estate = SampleEstate(kind, fields, samples=("Table", "ExternalStage") if kind == "Pipe" else ())
    estate.secrets["login"] = ("uid", {"password": "First-password-1111", "key": LEAKED})
    await estate.settle()
    assert not estate.errors
    for statement in lockouts:
        estate.by_hand(statement)
    return estate


async def user(*lockouts: str, **fields: Any) -> SampleEstate:
    return await applied("User", *lockouts, **{"disabled": False, "rsaPublicKeyValue": LEAKED, **fields})


async def person(*lockouts: str) -> SampleEstate:
    return await user(*lockouts, type=None, password={"name": "login", "key": "password"})


def assert_foreign(estate: SampleEstate, name: str) -> None:
    ready = estate.condition("Ready")
    assert (ready["status"], ready["reason"]) == ("False", "ChangedExternally")
    assert f"changed outside Freehold, and may protect less: {name}" in ready["message"]
    assert "lock-out" not in ready["message"]
    assert estate.condition("Stalled")["status"] == "True"
    assert name not in estate.lockouts


async def confirm(estate: SampleEstate) -> list[str]:
    """Set the one token that the status offers, and return the statements of the next reconcile."""
    (token,) = estate.status["offeredTokens"]
    return await estate.reconcile(estate.confirm(estate.sample, token))


def assert_waits(estate: SampleEstate, change: str, lockout: str) -> None:
    error = estate.sync_error(estate.sample)
    assert error.startswith("LockoutKept: ")
    assert f"{change} waits, because it would undo a lock-out: " in error
    assert lockout in error.partition("lock-out: ")[2]


# --- Credentials ---


@pytest.mark.parametrize("grace_period", [None, "1h"])
async def test_new_key_is_applied_and_the_user_stays_disabled(grace_period: str | None) -> None:
    estate = await user("SET DISABLED = TRUE", "UNSET RSA_PUBLIC_KEY", rsaPublicKeyGracePeriod=grace_period)
    assert await estate.change(rsaPublicKeyValue=NEW) == [f"ALTER USER \"LOADER\" SET RSA_PUBLIC_KEY = '{NEW}'"]
    assert (estate.errors, estate.lockouts) == ({}, ["disabled"])


@pytest.mark.parametrize(
    "lockout", ["UNSET RSA_PUBLIC_KEY", f"SET RSA_PUBLIC_KEY = '{NEW}'"], ids=["unset", "replaced"]
)
@pytest.mark.parametrize(
    "fields",
    [
        {"rsaPublicKeyValue": f"-----BEGIN PUBLIC KEY-----\n{LEAKED}\n-----END PUBLIC KEY-----\n"},
        {"rsaPublicKeyValue": None, "rsaPublicKey": {"name": "login", "key": "key"}},
    ],
    ids=["PEM", "Secret"],
)
async def test_same_key_in_another_form_is_not_new(lockout: str, fields: dict[str, Any]) -> None:
    estate = await user(lockout, rsaPublicKeyGracePeriod="1h")
    assert await estate.change(**fields) + await estate.deep_check() == []
    if lockout.startswith("UNSET"):
        assert (estate.errors, estate.lockouts) == ({}, ["rsaPublicKeyValue"])
    else:
        assert_foreign(estate, "rsaPublicKeyValue")


async def test_removed_key_does_not_come_back_as_the_second_key() -> None:
    estate = await user("UNSET RSA_PUBLIC_KEY")
    sent = await estate.change(rsaPublicKeyValue=None, rsaPublicKey2Value=LEAKED) + await estate.deep_check()
    assert LEAKED not in str(sent)


async def test_removed_key_does_not_come_back_beside_a_new_one() -> None:
    estate = await user("UNSET RSA_PUBLIC_KEY")
    sent = await estate.change(rsaPublicKeyValue=NEW, rsaPublicKey2Value=LEAKED) + await estate.deep_check()
    assert sent == [f"ALTER USER \"LOADER\" SET RSA_PUBLIC_KEY = '{NEW}'"]


async def test_removed_key_does_not_come_back_with_the_revert_of_a_rejected_commit() -> None:
    estate = await user("UNSET RSA_PUBLIC_KEY", "CREATE USER TAKEN")
    assert await estate.change(rsaPublicKeyValue=NEW, loginName="TAKEN") == []
    assert LEAKED not in str(await estate.change(rsaPublicKeyValue=LEAKED, loginName=None))
    assert estate.lockouts == ["rsaPublicKeyValue"]


@pytest.mark.parametrize("lockout", ["UNSET PASSWORD", "SET PASSWORD = 'By-hand-password-3333'"])
async def test_only_a_new_password_is_sent_even_if_the_status_is_stale(lockout: str) -> None:
    estate = await person()
    stale = deepcopy(estate.status)
    estate.secrets["login"] = ("uid", {"password": "Leaked-password-2222"})
    assert len(await estate.reconcile(estate.sample)) == 1
    estate.by_hand(lockout)

    estate.stored(estate.sample)["status"] = stale
    assert await estate.deep_check() == []

    estate.secrets["login"] = ("uid", {"password": "New-password-4444"})
    assert await estate.reconcile(estate.sample) == ["ALTER USER \"LOADER\" SET PASSWORD = 'New-password-4444'"]
    assert (estate.errors, estate.lockouts) == ({}, [])


@pytest.mark.parametrize("grace_period", [None, "1h"])
@pytest.mark.parametrize(
    "lockout", ["UNSET RSA_PUBLIC_KEY", f"SET RSA_PUBLIC_KEY = '{NEW}'"], ids=["unset", "replaced"]
)
async def test_ended_key_does_not_come_back_with_the_revert_of_its_rotation(
    lockout: str, grace_period: str | None
) -> None:
    estate = await user(lockout, rsaPublicKeyGracePeriod=grace_period)
    await estate.change(rsaPublicKeyValue=NEW)
    assert await estate.change(rsaPublicKeyValue=LEAKED) + await estate.deep_check() == []
    assert_waits(estate, "the change of rsaPublicKeyValue", "rsaPublicKeyValue was replaced")
    assert await estate.change(rsaPublicKeyValue=NEW) == []
    assert (estate.errors, estate.lockouts) == ({}, [])


async def test_key_that_was_ended_in_its_grace_period_does_not_come_back() -> None:
    estate = await user(rsaPublicKeyGracePeriod="1h")
    await estate.change(rsaPublicKeyValue=NEW)
    estate.by_hand("UNSET RSA_PUBLIC_KEY_2")
    assert await estate.change(rsaPublicKeyValue=LEAKED) + await estate.deep_check() == []


@pytest.mark.parametrize(("grace_period", "days"), [(None, 0), ("1h", 0), ("1h", 1)])
async def test_rotation_of_a_key_that_was_not_ended_can_be_reverted(grace_period: str | None, days: int) -> None:
    estate = await user(rsaPublicKeyGracePeriod=grace_period)
    await estate.change(rsaPublicKeyValue=NEW)
    wait(estate, days)
    assert len(await estate.deep_check()) == days
    (sent,) = await estate.change(rsaPublicKeyValue=LEAKED)
    assert f"RSA_PUBLIC_KEY = '{LEAKED}'" in sent


async def test_removed_password_does_not_come_back_with_a_new_secret_or_a_revert() -> None:
    estate = await person("UNSET PASSWORD")
    await estate.deep_check()
    _, leaked = estate.secrets["login"]
    estate.secrets["login"] = ("second-uid", leaked)
    assert await estate.reconcile(estate.sample) + await estate.deep_check() == []
    assert estate.lockouts == ["password"]

    estate.secrets["login"] = ("third-uid", {"password": "New-password-4444"})
    assert "New-password-4444" in str(await estate.reconcile(estate.sample))
    assert (estate.errors, estate.lockouts) == ({}, [])

    estate.secrets["login"] = ("third-uid", leaked)
    assert await estate.reconcile(estate.sample) + await estate.deep_check() == []
    assert estate.lockouts == ["password"]


async def test_new_password_is_sent_after_the_status_was_lost() -> None:
    estate = await person()
    del estate.stored(estate.sample)["status"]
    estate.secrets["login"] = ("uid", {"password": "New-password-4444"})
    assert "New-password-4444" in str(await estate.reconcile(estate.sample))


# --- Edits ---


async def test_disabling_and_then_enabling_in_the_manifest_enables() -> None:
    estate = await user("SET DISABLED = TRUE")
    assert await estate.change(disabled=True) == []
    assert estate.lockouts == []
    assert await estate.change(disabled=False) == [ENABLE]


async def test_removal_of_the_field_waits_and_other_edits_are_applied_once() -> None:
    estate = await user("SET DISABLED = TRUE")
    assert await estate.change(disabled=None, daysToExpiry=5) == ['ALTER USER "LOADER" SET DAYS_TO_EXPIRY = 5']
    assert await estate.deep_check() == []
    assert_waits(estate, "the change of disabled", "disabled is true")
    assert estate.lockouts == ["disabled"]


async def test_new_field_does_not_undo_an_earlier_lockout() -> None:
    estate = await user("SET DISABLED = TRUE", disabled=None)
    assert await estate.change(disabled=False) == []
    assert estate.lockouts == ["disabled"]


async def test_edit_of_a_list_keeps_the_blocked_address_until_the_manifest_has_it() -> None:
    estate = await applied("NetworkPolicy", "SET BLOCKED_IP_LIST = ('192.0.2.66', '192.0.2.1')")
    (sent,) = await estate.change(blockedIPList=["192.0.2.2"])
    assert sent.endswith("= ('192.0.2.1', '192.0.2.2')")
    assert (estate.errors, estate.lockouts) == ({}, ["blockedIPList"])
    assert await estate.change(blockedIPList=["192.0.2.2", "192.0.2.1"]) == []
    assert (estate.errors, estate.lockouts) == ({}, [])
    assert len(await estate.change(blockedIPList=[])) == 1


async def test_new_account_of_a_share_is_added_without_the_removed_one() -> None:
    estate = SampleEstate("Share", {"accounts": ["ACME.VAULT"]}, samples=["GrantPrivilegesToShare"])
    await estate.settle()
    estate.by_hand("REMOVE ACCOUNTS = ACME.VAULT")
    attempts: list[str] = []
    estate.before_write = attempts.append
    await estate.change(accounts=["ACME.VAULT", "ACME.OTHER"])
    await estate.deep_check()
    assert "OTHER" in str(attempts)
    assert "VAULT" not in str(attempts)


async def test_edit_that_needs_create_or_alter_waits() -> None:
    estate = await applied("MaskingPolicy", "SET BODY -> '***'")
    assert await estate.change(exemptOtherPolicies=True) == []
    assert_waits(estate, "the change of exemptOtherPolicies", "body")
    await confirm(estate)
    assert (estate.errors, await estate.deep_check()) == ({}, [])


@pytest.mark.parametrize("declared", [False, None])
async def test_recreation_waits(declared: bool | None) -> None:
    estate = await applied("Pipe", executionPaused=declared)
    await estate.change(autoIngest=False)
    estate.confirm(estate.sample)
    estate.by_hand("SET PIPE_EXECUTION_PAUSED = TRUE")
    assert await estate.reconcile(estate.sample) == []
    assert_waits(estate, "its recreation", "executionPaused is true")


async def test_suspended_task_is_edited_and_not_resumed() -> None:
    estate = await applied("Task", "SUSPEND", suspend=False)
    (sent,) = await estate.change(sqlStatement="SELECT 1")
    assert "MODIFY AS" in sent
    assert (estate.errors, estate.lockouts) == ({}, ["suspend"])


async def test_rename_keeps_a_lockout() -> None:
    estate = await user("SET DISABLED = TRUE")
    assert await estate.change(name="NEW", previousName="LOADER") == ['ALTER USER "LOADER" RENAME TO "NEW"']
    assert estate.lockouts == ["disabled"]


async def test_rename_does_not_create_a_dropped_role() -> None:
    estate = await applied("AccountRole", "DROP ROLE {name}")
    assert await estate.change(name="NEW", previousName="ANALYST") + await estate.settle() == []


async def test_other_drift_is_corrected() -> None:
    estate = await user("SET DISABLED = TRUE COMMENT = 'theirs'", comment="ours")
    assert await estate.deep_check() == ["ALTER USER \"LOADER\" SET COMMENT = 'ours'"]
    (token,) = estate.status["offeredTokens"]
    assert estate.condition("DriftDetected")["message"] == (
        "A lock-out made outside Freehold is kept: disabled is true, should be false (to undo it, set "
        f"freehold.dev/confirm={token}). If it is intended, change the manifest to match. Otherwise undo the change in "
        "Snowflake."
    )


@pytest.mark.parametrize("declared", ["SERVICE", "PERSON"])
async def test_user_that_became_a_legacy_service_is_corrected(declared: str) -> None:
    estate = await user("SET TYPE = LEGACY_SERVICE", type=declared)
    assert await estate.deep_check() == [f'ALTER USER "LOADER" SET TYPE = {declared}']


async def test_lockout_during_the_retries_of_a_rejected_edit_is_kept() -> None:
    estate = await applied("NetworkPolicy")
    estate.sql("GRANT OWNERSHIP ON NETWORK POLICY FROM_THE_OFFICE TO ROLE ACCOUNTADMIN")
    estate.sql("GRANT USAGE ON NETWORK POLICY FROM_THE_OFFICE TO ROLE R")
    assert await estate.change(blockedIPList=["192.0.2.2"]) == []
    estate.by_hand("SET BLOCKED_IP_LIST = ('192.0.2.1')")
    estate.sql("GRANT OWNERSHIP ON NETWORK POLICY FROM_THE_OFFICE TO ROLE R REVOKE CURRENT GRANTS")
    (sent,) = await estate.deep_check()
    assert sent.endswith("= ('192.0.2.1', '192.0.2.2')")
    assert estate.lockouts == ["blockedIPList"]


async def test_lockout_stays_reported_while_the_resource_is_paused() -> None:
    estate = await user("SET DISABLED = TRUE")
    await estate.deep_check()
    await estate.change(paused=True)
    assert estate.lockouts == ["disabled"]
    assert estate.condition("DriftDetected")
    assert await estate.change(paused=None) == []


# --- Lists ---

A, B, C, D = (f"192.0.2.{host}" for host in range(1, 5))
RANGE = "192.0.2.0/24"
OWN = "127.0.0.1"
"""The address of each session in the emulator."""


@pytest.mark.parametrize(
    ("declared", "by_hand", "edited", "sent", "reason", "is_lockout"),
    [
        pytest.param([A, B], [B, C], None, [A, B], "Available", False, id="swapped"),
        pytest.param([A, B], ["0.0.0.0/0"], None, [A, B], "Available", False, id="widened"),
        pytest.param([RANGE], [A], None, None, "Available", True, id="narrowed"),
        pytest.param([RANGE], [A, "10.0.0.1"], None, [RANGE], "Available", False, id="narrowed beside a foreign item"),
        pytest.param([A, B, C], [B, C], [A, C, D], [C, D], "Available", True, id="edited"),
        pytest.param([A, B], [B], [A, B, RANGE], None, "LockoutKept", True, id="new item includes the removed one"),
        pytest.param([A, B], [B], [A], None, "LockoutKept", True, id="edit would empty it"),
        pytest.param([A], [B], None, [A], "Available", False, id="only item swapped"),
        pytest.param([A], [B], [C], [C], "Available", False, id="new value"),
        pytest.param([A], [], None, [A], "Available", False, id="emptied"),
    ],
)
async def test_allow_list_is_judged_item_by_item(
    declared: list[str],
    by_hand: list[str],
    edited: list[str] | None,
    sent: list[str] | None,
    reason: str,
    is_lockout: bool,
) -> None:
    def clause(addresses: list[str]) -> str:
        return f"SET ALLOWED_IP_LIST = ({', '.join(map(repr, addresses))})"

    estate = await applied("NetworkPolicy", clause(by_hand), allowedIPList=declared)
    statements = await (estate.change(allowedIPList=edited) if edited else estate.deep_check())
    statements += await estate.deep_check()
    assert statements == ([f'ALTER NETWORK POLICY "FROM_THE_OFFICE" {clause(sent)}'] if sent else [])
    assert (estate.condition("Ready")["reason"], bool(estate.lockouts)) == (reason, is_lockout)


@pytest.mark.parametrize(
    ("field", "declared", "by_hand", "repaired"),
    [
        pytest.param("allowedIPList", [A, B], f"ALLOWED_IP_LIST = ('{B}', '{OWN}')", [B, OWN], id="swapped"),
        pytest.param("allowedIPList", [A, B], "ALLOWED_IP_LIST = ('0.0.0.0/0')", [B, OWN], id="widened"),
        pytest.param("blockedIPList", [OWN], "BLOCKED_IP_LIST = ()", [C], id="unblocked"),
    ],
)
async def test_correction_that_would_block_the_own_address_is_not_ready(
    field: str, declared: list[str], by_hand: str, repaired: list[str]
) -> None:
    estate = await applied("NetworkPolicy", f"SET {by_hand}", **{"allowedIPList": [OWN], field: declared})
    estate.sql("ALTER ACCOUNT SET NETWORK_POLICY = FROM_THE_OFFICE")
    before = estate.sql("DESCRIBE NETWORK POLICY FROM_THE_OFFICE", "R")
    assert await estate.deep_check() == []
    assert await estate.reconcile(estate.sample) == []
    ready = estate.condition("Ready")
    assert (ready["status"], ready["reason"]) == ("False", "ChangedExternally")
    assert f"may protect less: {field}" in ready["message"]
    assert "would lock Freehold out" in ready["message"]
    assert estate.condition("Stalled")["status"] == "True"
    assert estate.condition("DriftDetected")["reason"] == "ChangedExternally"
    assert estate.sql("DESCRIBE NETWORK POLICY FROM_THE_OFFICE", "R") == before
    await estate.change(**{field: repaired})
    assert (estate.errors, estate.lockouts, estate.condition("Ready")["reason"]) == ({}, [], "Available")


def allowed_addresses(estate: SampleEstate) -> list[str]:
    rows = estate.sql("DESCRIBE NETWORK POLICY FROM_THE_OFFICE", "R")
    return [address for row in rows if row["name"] == "ALLOWED_IP_LIST" for address in str(row["value"]).split(",")]


@pytest.mark.parametrize("later", [f"'{C}', '{D}'", "'0.0.0.0/0'", ""], ids=["swapped", "widened", "emptied"])
async def test_address_that_an_earlier_read_found_removed_stays_out(later: str) -> None:
    estate = await applied("NetworkPolicy", f"SET ALLOWED_IP_LIST = ('{B}', '{C}')", allowedIPList=[A, B, C])
    assert await estate.deep_check() == []
    estate.by_hand(f"SET ALLOWED_IP_LIST = ({later})")
    await estate.deep_check()
    assert (allowed_addresses(estate), estate.lockouts, estate.errors) == ([B, C], ["allowedIPList"], {})


async def test_list_whose_items_all_stay_out_is_not_emptied() -> None:
    estate = await applied("NetworkPolicy", f"SET ALLOWED_IP_LIST = ('{A}')", allowedIPList=[RANGE])
    await estate.deep_check()
    estate.by_hand("SET ALLOWED_IP_LIST = ('0.0.0.0/0')")
    assert await estate.deep_check() == []
    assert_foreign(estate, "allowedIPList")


async def test_method_of_a_group_that_was_found_removed_stays_out() -> None:
    by_hand = "SET MFA_POLICY = (ALLOWED_METHODS = ({}))"
    declared = {"allowedMethods": ["PASSKEY", "TOTP"]}
    estate = await applied("AuthenticationPolicy", by_hand.format("'PASSKEY'"), mfaPolicy=declared)
    assert await estate.deep_check() == []
    estate.by_hand(by_hand.format("'ALL'"))
    (sent,) = await estate.deep_check()
    assert "ALLOWED_METHODS = ('PASSKEY')" in sent
    assert (estate.errors, estate.lockouts) == ({}, ["mfaPolicy"])


@pytest.mark.parametrize(
    ("by_hand", "result"), [(f"'{B}', '{C}'", [B]), ("'0.0.0.0/0'", [A, B]), ("", [A, B]), (f"'{C}'", [C])]
)
async def test_claim_of_an_earlier_release_records_each_missing_item(by_hand: str, result: list[str]) -> None:
    estate = await applied("NetworkPolicy", f"SET ALLOWED_IP_LIST = ({by_hand})", allowedIPList=[A, B])
    (claim,) = estate.claims
    del estate.kube.objects[CLAIM.path.plural, "", claim.name]["spec"]["object"]["knownValues"]["removed"]
    await estate.deep_check()
    await estate.deep_check()
    assert allowed_addresses(estate) == result


async def test_removed_address_stays_out_after_a_crash_in_an_edit() -> None:
    async def prepare() -> SampleEstate:
        estate = await applied("NetworkPolicy", f"SET ALLOWED_IP_LIST = ('{B}', '{C}')", allowedIPList=[A, B, C])
        estate.edit(estate.sample, allowedIPList=[A, C, D])
        return estate

    async for estate, _ in crashed_estates(prepare):
        await estate.settle([estate.sample])
        rows = estate.sql("DESCRIBE NETWORK POLICY FROM_THE_OFFICE", "R")
        assert {row["name"]: row["value"] for row in rows}["ALLOWED_IP_LIST"] == f"{C},{D}"
        assert f"allowedIPList lacks {A}" in estate.condition("DriftDetected")["message"]


async def test_group_is_judged_setting_by_setting() -> None:
    by_hand = "SET PAT_POLICY = (MAX_EXPIRY_IN_DAYS = 20 NETWORK_POLICY_EVALUATION = NOT_ENFORCED)"
    estate = await applied("AuthenticationPolicy", by_hand, patPolicy={"maxExpiryInDays": 90})
    (sent,) = await estate.deep_check()
    assert "MAX_EXPIRY_IN_DAYS = 20" in sent
    assert "ENFORCED_REQUIRED" in sent
    assert (estate.errors, estate.lockouts) == ({}, ["patPolicy"])


async def test_host_that_was_added_to_an_egress_rule_is_removed() -> None:
    estate = await applied("NetworkRule", "SET VALUE_LIST = ('a.example', 'c.example')", valueList=["a.example"])
    (sent,) = await estate.deep_check()
    assert sent.endswith("SET VALUE_LIST = ('a.example')")


async def test_new_account_of_a_group_is_added_without_the_removed_one() -> None:
    by_hand = "REMOVE ACME.VAULT FROM ALLOWED_ACCOUNTS"
    estate = await applied("ReplicationGroup", by_hand, allowedAccounts=["ACME.VAULT"])
    attempts: list[str] = []
    estate.before_write = attempts.append
    await estate.change(allowedAccounts=["ACME.VAULT", "ACME.OTHER"])
    assert "OTHER" in str(attempts)
    assert "VAULT" not in str(attempts)


async def test_new_account_of_a_replication_is_enabled_without_the_removed_one() -> None:
    def replication(*accounts: str) -> dict[str, Any]:
        return {"enableToAccounts": [{"accountIdentifier": f"ACME.{account}"} for account in accounts]}

    estate = SampleEstate("Database", {"replication": replication("VAULT")}, ["GRANT ROLE ACCOUNTADMIN TO ROLE R"])
    await estate.settle()
    estate.by_hand("DISABLE REPLICATION TO ACCOUNTS ACME.VAULT")
    attempts: list[str] = []
    estate.before_write = attempts.append
    await estate.change(replication=replication("VAULT", "OTHER"))
    assert "OTHER" in str(attempts)
    assert "VAULT" not in str(attempts)


# --- Policy bodies and parameters ---


@pytest.mark.parametrize(
    ("kind", "body", "is_kept"),
    [
        *(("MaskingPolicy", body, True) for body in ("NULL", "('it''s hidden')", "null::varchar(9)", "$$x$$")),
        *(("MaskingPolicy", body, False) for body in ("'*' || VAL || '*'", "$$a$$ || VAL || $$b$$", "SHA2(VAL)")),
        ("RowAccessPolicy", "(false)", True),
        ("RowAccessPolicy", "FALSE OR TRUE", False),
        ("AggregationPolicy", "AGGREGATION_CONSTRAINT(MIN_GROUP_SIZE => 2)", False),
    ],
)
async def test_only_a_body_that_plainly_restricts_is_kept(kind: str, body: str, is_kept: bool) -> None:
    estate = await applied(kind, f"SET BODY -> {body}")
    assert len(await estate.deep_check()) == (0 if is_kept else 1)
    assert (estate.errors, estate.lockouts) == ({}, ["body"] if is_kept else [])


@pytest.mark.parametrize(
    ("kind", "body", "is_kept"),
    [
        ("MaskingPolicy", "'***' /* INC-12 */", True),
        ("MaskingPolicy", "-- it's INC-12\n('***') // see (1", True),
        ("MaskingPolicy", "/* ' */ VAL /* ' */", False),
        ("RowAccessPolicy", "FALSE -- INC-12", True),
        ("AggregationPolicy", "AGGREGATION_CONSTRAINT(MIN_GROUP_SIZE => /* was 5 */ 500) /* INC-12 */", True),
        ("ProjectionPolicy", "/* INC-12 */ PROJECTION_CONSTRAINT(ALLOW => FALSE)", True),
    ],
)
async def test_comments_in_a_body_do_not_count(kind: str, body: str, is_kept: bool) -> None:
    declared = {"body": "PROJECTION_CONSTRAINT(ALLOW => TRUE)"} if kind == "ProjectionPolicy" else {}
    estate = await applied(kind, f"SET BODY -> {body}", **declared)

    def with_comments(query: str, rows: Any) -> Any:
        """Show the body as it was typed. The emulator leaves out the comments around it."""
        is_as_typed = query.startswith("DESCRIBE") and not attempts
        return [{**row, "body": body} for row in rows] if is_as_typed else rows

    attempts: list[str] = []
    estate.before_write = attempts.append
    estate.rewrite_rows = with_comments
    assert len(await estate.deep_check()) == (0 if is_kept else 1)
    assert (estate.errors, estate.lockouts) == ({}, ["body"] if is_kept else [])


async def test_open_mask_whose_correction_is_refused_is_reported() -> None:
    estate = await applied("MaskingPolicy", "SET BODY -> VAL")
    name = estate.status["fullyQualifiedName"]
    estate.sql("ALTER SCHEMA SALES.RAW DISABLE MANAGED ACCESS", "R")
    estate.sql(f"GRANT OWNERSHIP ON MASKING POLICY {name} TO ROLE ACCOUNTADMIN")
    estate.sql(f"GRANT APPLY ON MASKING POLICY {name} TO ROLE R")
    assert await estate.deep_check() == []
    assert estate.condition("DriftDetected")["reason"] == "ChangedExternally"


async def test_security_parameter_of_a_user_that_was_unset_is_set_again() -> None:
    key = "CLIENT_SESSION_KEEP_ALIVE"
    estate = await user(f"UNSET {key}", parameters={key: "true"})
    assert await estate.deep_check() == [f'ALTER USER "LOADER" SET {key} = TRUE']


# --- Foreign values ---


@pytest.mark.parametrize(("body", "statements"), [("'***'", 1), ("VAL", 0)])
async def test_new_body_in_the_manifest_ends_a_foreign_one(body: str, statements: int) -> None:
    estate = await applied("MaskingPolicy", "SET BODY -> VAL", managementPolicies=DETECT_ONLY)
    assert await estate.deep_check() + await estate.reconcile(estate.sample) == []
    assert_foreign(estate, "body")
    assert len(await estate.change(body=body)) == statements
    assert (estate.errors, estate.condition("DriftDetected")) == ({}, {})


async def test_revert_of_a_rejected_body_does_not_replace_a_foreign_one() -> None:
    estate = await applied("MaskingPolicy", "SET BODY -> VAL", body="upper(val)", managementPolicies=DETECT_ONLY)
    assert await estate.change(body="NO_SUCH_ARGUMENT") == []
    assert estate.sync_error(estate.sample).startswith("TerminalError")
    assert await estate.change(body="upper(val)") == []
    assert_foreign(estate, "body")


async def test_value_that_may_allow_or_block_is_foreign() -> None:
    by_hand = f"SET VALUE_LIST = ('{A}', '0.0.0.0/0')"
    estate = await applied("NetworkRule", by_hand, type="IPV4", mode="INGRESS", valueList=[A])
    assert await estate.deep_check() == []
    assert_foreign(estate, "valueList")


async def test_foreign_key_gets_no_grace_period() -> None:
    estate = await user(f"SET RSA_PUBLIC_KEY = '{public_key(3)}'", rsaPublicKeyGracePeriod="1h")
    assert await estate.change(rsaPublicKeyValue=NEW) == [f"ALTER USER \"LOADER\" SET RSA_PUBLIC_KEY = '{NEW}'"]


async def test_foreign_value_stays_reported_beside_another_blocker() -> None:
    estate = await user(f"SET RSA_PUBLIC_KEY = '{NEW}'", "CREATE USER TAKEN")
    await estate.deep_check()
    for fields in ({"loginName": "TAKEN"}, {"paused": True}):
        await estate.change(**fields)
        assert estate.condition("Ready")["reason"] not in ("ChangedExternally", "Available")
        assert estate.condition("DriftDetected")["reason"] == "ChangedExternally"


async def test_loosening_that_only_a_recreation_corrects_is_not_ready() -> None:
    estate = await applied("Share", "SET SECURE_OBJECTS_ONLY = FALSE", secureObjectsOnly=True, accounts=None)
    assert await estate.deep_check() == []
    assert_foreign(estate, "secureObjectsOnly")


@pytest.mark.parametrize("is_edited", [False, True])
@pytest.mark.parametrize("kind", ["User", "Table"])
async def test_other_policy_is_replaced_after_a_token_or_an_edit(kind: str, is_edited: bool) -> None:
    def fields(name: str) -> dict[str, Any]:
        column = {"name": "C", "type": "VARCHAR", "maskingPolicy": {"policy": f"D.PUBLIC.{name}"}}
        return (
            {"networkPolicy": name} if kind == "User" else {"columns": [column], "constraints": None, "clusterBy": None}
        )

    setup = ["CREATE DATABASE D", "GRANT USAGE ON DATABASE D TO ROLE R", "GRANT USAGE ON SCHEMA D.PUBLIC TO ROLE R"]
    for name in ("OURS", "THEIRS", "NEXT"):
        setup += [
            f"CREATE MASKING POLICY D.PUBLIC.{name} AS (V VARCHAR) RETURNS VARCHAR -> V",
            f"GRANT APPLY ON MASKING POLICY D.PUBLIC.{name} TO ROLE R",
            f"CREATE NETWORK POLICY {name} ALLOWED_IP_LIST = ('{A}')",
            f"GRANT OWNERSHIP ON NETWORK POLICY {name} TO ROLE R",
        ]
    estate = SampleEstate(kind, fields("OURS"), [*setup, "CREATE WAREHOUSE W", "GRANT USAGE ON WAREHOUSE W TO ROLE R"])
    estate.warehouse = "W"
    estate.apply_provider_config(warehouse="W")
    await estate.settle()
    assert not estate.errors
    mask = "MODIFY COLUMN C SET MASKING POLICY D.PUBLIC.THEIRS FORCE"
    estate.by_hand("SET NETWORK_POLICY = THEIRS" if kind == "User" else mask)

    assert await estate.deep_check() + await estate.reconcile(estate.sample) == []
    assert_foreign(estate, "networkPolicy" if kind == "User" else "columns[C].maskingPolicy")
    (sent,) = await (estate.change(**fields("NEXT")) if is_edited else confirm(estate))
    assert ("NEXT" if is_edited else "OURS") in sent
    assert not estate.errors


# --- Confirmations ---


async def test_token_undoes_only_its_own_lockout_and_only_once() -> None:
    estate = await user("SET DISABLED = TRUE")
    await estate.deep_check()
    estate.by_hand("UNSET RSA_PUBLIC_KEY")
    assert await confirm(estate) == [ENABLE]
    estate.by_hand("SET DISABLED = TRUE")
    assert await estate.deep_check() == []


async def test_token_does_not_replace_another_foreign_value() -> None:
    estate = await user(f"SET RSA_PUBLIC_KEY = '{NEW}'")
    await estate.deep_check()
    estate.by_hand(f"SET RSA_PUBLIC_KEY = '{public_key(3)}'")
    assert await confirm(estate) == []


async def test_token_ends_with_its_lockout() -> None:
    estate = await user("SET DISABLED = TRUE")
    await estate.deep_check()
    estate.by_hand("SET DISABLED = FALSE")
    await confirm(estate)
    estate.by_hand("SET DISABLED = TRUE")
    assert await estate.deep_check() == []


async def test_token_does_not_work_twice_after_a_crash() -> None:
    async def prepare() -> SampleEstate:
        estate = await user("SET DISABLED = TRUE")
        await estate.deep_check()
        estate.confirm(estate.sample, *estate.status["offeredTokens"])
        return estate

    async for estate, _ in crashed_estates(prepare):
        if estate.sql("SHOW USERS LIKE 'LOADER'", "R")[0]["disabled"] == "false":
            estate.by_hand("SET DISABLED = TRUE")
            assert await estate.deep_check() == []


async def test_password_that_a_token_put_back_is_no_longer_ended() -> None:
    estate = await person("UNSET PASSWORD")
    await estate.deep_check()
    assert "First-password-1111" in str(await confirm(estate))
    del estate.stored(estate.sample)["status"]
    await estate.deep_check()
    assert (estate.errors, estate.lockouts) == ({}, [])


# --- Deletion and adoption ---


@pytest.mark.parametrize(("lockouts", "sent"), [((), [ENABLE]), (("SET DISABLED = TRUE",), [])])
async def test_only_a_user_that_the_deletion_disabled_is_enabled_again(
    lockouts: tuple[str, ...], sent: list[str]
) -> None:
    estate = await user(*lockouts, "UNSET RSA_PUBLIC_KEY")
    estate.apply_provider_config(deletion={})
    spec = estate.stored(estate.sample)["spec"]
    await estate.reconcile(estate.delete(estate.sample))
    assert not estate.stored(estate.sample)
    assert await estate.reconcile(estate.apply("User", estate.sample.name, spec)) == sent
    assert "rsaPublicKeyValue" in estate.lockouts


@pytest.mark.parametrize(("assumed", "kept"), [(False, ["disabled"]), (True, ["disabled", "rsaPublicKeyValue"])])
async def test_adoption_does_not_enable_a_user(assumed: bool, kept: list[str]) -> None:
    policies = {"adoptionPolicy": "adopt", "assumeApplied": assumed}
    estate = SampleEstate("User", {"disabled": False, "managementPolicies": policies})
    estate.sql("CREATE USER LOADER TYPE = SERVICE DISABLED = TRUE", "R")
    assert "DISABLED" not in str(await estate.settle())
    assert (estate.errors, estate.lockouts) == ({}, kept)


# --- Freehold's own work ---


@pytest.mark.parametrize("is_dropped", [False, True])
async def test_crash_between_create_and_resume_is_no_lockout(is_dropped: bool) -> None:
    async def prepare() -> SampleEstate:
        if is_dropped:
            return await applied("Task", "DROP TASK {name}", suspend=False)
        estate = SampleEstate("Task", {"suspend": False})
        await estate.settle([key for key in estate.keys if key != estate.sample])
        return estate

    async for estate, _ in crashed_estates(prepare):
        await estate.settle([estate.sample])
        assert [row["state"] for row in estate.sql("SHOW TASKS IN SCHEMA SALES.RAW", "R")] == ["started"]
        assert "DriftDetected" not in dict(estate.events)


async def test_result_of_an_interrupted_update_is_no_lockout() -> None:
    async def prepare() -> SampleEstate:
        estate = await user()
        estate.edit(estate.sample, disabled=True)
        return estate

    async for estate, _ in crashed_estates(prepare):
        await estate.change(disabled=False)
        assert [row["disabled"] for row in estate.sql("SHOW USERS LIKE 'LOADER'", "R")] == ["false"]


async def test_root_that_is_suspended_for_the_change_of_another_task_is_no_lockout() -> None:
    estate = await applied("Task", suspend=False)
    spec = {"schemaRef": {"name": "sales-raw"}, "name": "NEXT", "after": [{"name": "NIGHTLY_LOAD"}]}
    child = estate.apply("Task", "next", {**spec, "sqlStatement": "SELECT 1"})

    def crash_before_resume(text: str) -> None:
        if text.endswith("RESUME"):
            raise ProcessCrashed

    estate.before_write = crash_before_resume
    with pytest.raises(ProcessCrashed):
        await estate.reconcile(child)
    estate.before_write = lambda _text: None
    estate.cached_kinds = (CLAIM.kind,)
    await estate.deep_check()
    assert "DriftDetected" not in dict(estate.events)


# --- Tokens ---


def wait(estate: SampleEstate, days: int) -> None:
    clock = estate._engine._clock
    estate._engine._clock = lambda: clock() + timedelta(days=days).total_seconds()
    estate.kube.advance(timedelta(days=days))


@pytest.mark.parametrize(
    ("statement", "lockouts"),
    [(TOKEN.format("MODIFY") + " SET DISABLED = TRUE", ["disabled"]), (TOKEN.format("ROTATE"), [])],
)
async def test_token_is_not_replaced_for_any_other_reason(statement: str, lockouts: list[str]) -> None:
    estate = await applied("ProgrammaticAccessToken", statement)
    assert await estate.deep_check() == []
    if lockouts:
        estate.kube.remove(SECRETS, "loader-token", "n")
        assert await estate.deep_check() == []
    for days in (21, 10):
        # The rotation is due, and then the token has expired.
        wait(estate, days)
        assert await estate.deep_check() == []
    assert estate.lockouts == lockouts
    assert await estate.change(roleRestriction="DATA_STEWARD") == []
    if lockouts:
        assert_waits(estate, "the change of roleRestriction", "disabled")
    else:
        assert estate.condition("Ready")["reason"] == "ChangedExternally"


@pytest.mark.parametrize("statement", [TOKEN.format("REMOVE"), TOKEN.format("MODIFY") + " RENAME TO HIDDEN"])
async def test_no_value_outlasts_a_token_that_is_gone(statement: str) -> None:
    estate = await applied("ProgrammaticAccessToken")
    wait(estate, days=21)
    await estate.deep_check()
    estate.by_hand(statement)
    await estate.deep_check()
    assert estate.sql("SHOW USER PATS FOR USER LOADER", "R") == []
