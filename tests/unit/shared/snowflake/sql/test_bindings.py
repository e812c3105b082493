"""Bindings are printed as SQL. Equivalent spellings are equal, and different bindings never collide."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from freehold.base.identifiers import InvalidName
from freehold.base.identity import Binding, Identity, Name
from freehold.snowflake.sql.bindings import (
    ACCOUNT,
    AttachmentTarget,
    BindingPart,
    all_in,
    assignment,
    attachment,
    column,
    constraint,
    future_in,
    grant,
    object_part,
    ownership,
    parse_attachment_target,
    parse_constraint,
    tag_value,
)

R, U, T = object_part("ROLE", "R"), object_part("USER", "U"), object_part("TABLE", "D", "S", "T")
SCHEMA = object_part("SCHEMA", "D", "S")

NAMES = st.sampled_from(["A", "a", "A.B", 'A"', '" TO ROLE "', "ON ACCOUNT", "ALL"])
SECURABLES = st.one_of(
    st.just(ACCOUNT),
    st.builds(object_part, st.sampled_from(["TABLE", "VIEW", "DATABASE ROLE"]), NAMES, NAMES),
    st.builds(object_part, st.just("DATABASE"), NAMES),
    st.builds(
        lambda name, arguments: object_part("FUNCTION", name, arguments=arguments),
        NAMES,
        st.sampled_from([(), ("NUMBER",), ("NUMBER", "VECTOR(INT, 16)")]),
    ),
    st.builds(all_in, st.sampled_from(["TABLES", "VIEWS"]), st.builds(object_part, st.just("SCHEMA"), NAMES, NAMES)),
    st.builds(future_in, st.sampled_from(["TABLES", "VIEWS"]), st.builds(object_part, st.just("DATABASE"), NAMES)),
)
PRIVILEGES = st.sampled_from(["SELECT", "USAGE", "CREATE TABLE", "ALL PRIVILEGES", "REFERENCE_USAGE"])
GRANTEES = st.builds(object_part, st.sampled_from(["ROLE", "SHARE", "USER"]), NAMES)
GRANTS = st.tuples(PRIVILEGES, SECURABLES, GRANTEES)


@pytest.mark.parametrize(
    ("binding", "printed"),
    [
        (grant("SELECT", T, R), 'SELECT ON TABLE "D"."S"."T" TO ROLE "R"'),
        (grant("CREATE DATABASE", ACCOUNT, R), 'CREATE DATABASE ON ACCOUNT TO ROLE "R"'),
        (
            grant("SELECT", future_in("TABLES", SCHEMA), object_part("DATABASE ROLE", "D", "R")),
            'SELECT ON FUTURE TABLES IN SCHEMA "D"."S" TO DATABASE ROLE "D"."R"',
        ),
        (
            grant("USAGE", all_in("SCHEMAS", object_part("DATABASE", "D")), R),
            'USAGE ON ALL SCHEMAS IN DATABASE "D" TO ROLE "R"',
        ),
        (
            grant(
                "USAGE",
                object_part("FUNCTION", "D", "S", "F", arguments=("NUMBER", "VARCHAR")),
                object_part("SHARE", "X"),
            ),
            'USAGE ON FUNCTION "D"."S"."F"(NUMBER, VARCHAR) TO SHARE "X"',
        ),
        (assignment(object_part("ROLE", "A"), U), 'ROLE "A" TO USER "U"'),
        (assignment(object_part("DATABASE ROLE", "D", "A"), R), 'DATABASE ROLE "D"."A" TO ROLE "R"'),
        (ownership(T), 'OWNERSHIP ON TABLE "D"."S"."T"'),
        (ownership(future_in("VIEWS", object_part("DATABASE", "D"))), 'OWNERSHIP ON FUTURE VIEWS IN DATABASE "D"'),
        (attachment("NETWORK POLICY", U), 'NETWORK POLICY OF USER "U"'),
        (attachment("network_policy", ACCOUNT), "NETWORK POLICY OF ACCOUNT"),
        (attachment("MASKING POLICY", column(T, "C")), 'MASKING POLICY OF TABLE "D"."S"."T" COLUMN "C"'),
        (tag_value(("D", "S", "G"), column(T, "C")), 'TAG "D"."S"."G" ON TABLE "D"."S"."T" COLUMN "C"'),
        (tag_value(("D", "S", "G"), object_part("WAREHOUSE", "W")), 'TAG "D"."S"."G" ON WAREHOUSE "W"'),
        (tag_value(("D", "S", "G"), ACCOUNT), 'TAG "D"."S"."G" ON ACCOUNT'),
        (constraint("primary key", "PK", T), 'PRIMARY KEY "PK" ON TABLE "D"."S"."T"'),
    ],
)
def test_binding_prints_as_sql_and_round_trips(binding: Binding, printed: str) -> None:
    assert str(binding) == printed
    assert Identity.parse("R.A", "X", printed).name == binding


@pytest.mark.parametrize(
    ("one", "other"),
    [
        (grant("select", T, R), grant("SELECT", T, R)),
        (grant("ALL", T, R), grant("all  privileges", T, R)),
        (grant("CREATE DATA EXCHANGE LISTING", ACCOUNT, R), grant("CREATE LISTING", ACCOUNT, R)),
        (grant("SELECT", object_part("ICEBERG TABLE", "D", "S", "T"), R), grant("SELECT", T, R)),
        (grant("SELECT", object_part("hybrid_table", "D", "S", "T"), R), grant("SELECT", T, R)),
        (ownership(object_part("MATERIALIZED_VIEW", "D", "S", "V")), ownership(object_part("VIEW", "D", "S", "V"))),
        (ownership(object_part("VOLUME", "V")), ownership(object_part("EXTERNAL VOLUME", "V"))),
    ],
)
def test_equivalent_spellings_are_one_binding(one: Binding, other: Binding) -> None:
    assert one == other


@pytest.mark.parametrize("keywords", ["VIEW", "DYNAMIC TABLE", "EXTERNAL TABLE", "EVENT TABLE", "SEMANTIC VIEW"])
def test_table_like_type_shares_claim_with_table_but_keeps_its_keyword(keywords: str) -> None:
    """GRANT SELECT ON TABLE also accepts a view and results in the same grant."""
    binding = grant("SELECT", object_part(keywords, "D", "S", "T"), R)
    assert Identity("R.A", "GRANT", binding).hash == Identity("R.A", "GRANT", grant("SELECT", T, R)).hash
    assert f"ON {keywords} " in str(binding)


@pytest.mark.parametrize(
    ("one", "other"),
    [
        (grant("SELECT", future_in("VIEWS", SCHEMA), R), grant("SELECT", future_in("TABLES", SCHEMA), R)),
        (grant("CREATE VIEW", SCHEMA, R), grant("CREATE TABLE", SCHEMA, R)),
        (grant("SELECT", object_part("STREAM", "D", "S", "T"), R), grant("SELECT", T, R)),
    ],
)
def test_other_types_have_separate_claims(one: Binding, other: Binding) -> None:
    assert Identity("R.A", "GRANT", one).hash != Identity("R.A", "GRANT", other).hash


def test_bulk_grants_distinguish_iceberg_tables_from_tables() -> None:
    assert future_in("ICEBERG TABLES", SCHEMA) != future_in("TABLES", SCHEMA)


@pytest.mark.slow
@given(GRANTS, GRANTS)
def test_different_grants_are_different_bindings(
    one: tuple[str, BindingPart, BindingPart], other: tuple[str, BindingPart, BindingPart]
) -> None:
    printed, compared = str(grant(*one)), str(grant(*other))
    assert (printed == compared) is (one == other)
    assert Identity.parse("R.A", "GRANT", printed).name == grant(*one)


@pytest.mark.parametrize(
    "keywords",
    ["", " ", "SELECT ON TABLE", "SELECT, INSERT", 'SELECT ON "T"', "SELECT;", "ALL TABLES IN", "select on", "SÉLECT"],
)
def test_ambiguous_privilege_or_object_type_is_rejected(keywords: str) -> None:
    with pytest.raises(InvalidName):
        grant(keywords, T, R)
    with pytest.raises(InvalidName):
        ownership(object_part(keywords, "D"))


@pytest.mark.parametrize(
    ("binding", "target"),
    [
        (attachment("NETWORK POLICY", ACCOUNT), AttachmentTarget("ACCOUNT")),
        (attachment("NETWORK POLICY", object_part("USER", "U")), AttachmentTarget("USER", Name(("U",)))),
        (attachment("MASKING POLICY", column(T, "C")), AttachmentTarget("TABLE", Name(("D", "S", "T")), "C")),
        (
            tag_value(("D", "S", "G"), object_part("DATABASE ROLE", "D", "R")),
            AttachmentTarget("DATABASE ROLE", Name(("D", "R"))),
        ),
        (tag_value(("D", "S", "G"), column(T, "OF U")), AttachmentTarget("TABLE", Name(("D", "S", "T")), "OF U")),
    ],
    ids=str,
)
def test_binding_reports_its_target(binding: Binding, target: AttachmentTarget) -> None:
    assert parse_attachment_target(binding) == target


def test_constraint_types_share_one_namespace_per_table() -> None:
    types = ("PRIMARY KEY", "UNIQUE", "FOREIGN KEY")
    assert len({Identity("A", "C", constraint(each, "N", T)).hash for each in types}) == 1
    assert [parse_constraint(constraint(each, "N", T)).type for each in types] == list(types)
    assert (
        Identity("A", "C", constraint("UNIQUE", "N", T)).hash != Identity("A", "C", constraint("UNIQUE", "M", T)).hash
    )
