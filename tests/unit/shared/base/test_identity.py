"""Identities round-trip through their printed form, and equal hashes imply equal identities."""

from __future__ import annotations

import re

import pytest
from hypothesis import assume, example, given
from hypothesis import strategies as st

from freehold.base.identifiers import (
    MAX_LENGTH,
    InvalidName,
    needs_quotes,
    qualified,
    quote,
    split,
    unquote,
    validate_name,
)
from freehold.base.identity import HASH_LENGTH, Binding, Identity, Name

NAMES = st.text(st.characters(exclude_categories=["Cs"], exclude_characters="\0"), min_size=1, max_size=MAX_LENGTH)
TYPES = st.sampled_from(
    ["NUMBER", "VARCHAR", "NUMBER(38, 0)", "ARRAY(NUMBER(38, 0) NOT NULL)", "MAP(VARCHAR, NUMBER)", "TIMESTAMP_NTZ(9)"]
)
QUALIFIED = st.builds(
    Name,
    parts=st.lists(NAMES, min_size=1, max_size=3).map(tuple),
    arguments=st.none() | st.lists(TYPES, max_size=3).map(tuple),
)
KEYWORDS = st.sampled_from(
    ["SELECT ON TABLE", "CREATE SNOWFLAKE.ML.FORECAST ON SCHEMA", "TO ROLE", "OF USER", "COLUMN"]
)


@st.composite
def bindings(draw: st.DrawFn) -> Binding:
    """Generate a binding of alternating keywords and names that may end in either."""
    tokens: list[str | Name] = []
    for _ in range(draw(st.integers(1, 3))):
        tokens += [draw(KEYWORDS), draw(QUALIFIED)]
    return Binding(tuple(tokens[: len(tokens) - draw(st.integers(0, 1))]))


IDENTITIES = st.builds(
    Identity,
    account=st.sampled_from(["AWS_EU_CENTRAL_1.AB12345", "AZURE_WESTEUROPE.AB12345"]),
    namespace_class=st.sampled_from(["DATABASE", "SCHEMA", "TABLE", "FUNCTION", "GRANT"]),
    name=QUALIFIED | bindings(),
)


@given(NAMES)
@example("\U0001f9ca" * MAX_LENGTH)
@example('"' * MAX_LENGTH)
@example('a"."b')
@example("a.b")
@example("e\u0301")
@example("\n\u2028 ")
def test_every_name_round_trips_through_quoting(name: str) -> None:
    assert validate_name(name) == name
    assert split(quote(name)) == (name,)
    assert unquote(quote(name)) == name


@given(st.lists(NAMES, min_size=1, max_size=4))
def test_split_inverts_qualified(parts: list[str]) -> None:
    assert split(qualified(parts)) == tuple(parts)


@pytest.mark.slow
@given(IDENTITIES)
def test_identity_round_trips_through_fqn(identity: Identity) -> None:
    assert Identity.parse(identity.account, identity.namespace_class, identity.fqn) == identity


@pytest.mark.slow
@given(IDENTITIES, IDENTITIES)
def test_hashes_are_equal_exactly_when_identities_are(one: Identity, other: Identity) -> None:
    assert (one.hash == other.hash) is (one == other)
    assert (one.fqn == other.fqn) is (one.name == other.name)


@given(st.lists(NAMES, min_size=2, max_size=3))
def test_hash_depends_on_part_boundaries(parts: list[str]) -> None:
    """Names that are equal once joined with dots still identify different objects."""
    joined = ".".join(parts)
    assume(len(joined) <= MAX_LENGTH)
    assert Identity("A.B", "X", Name(tuple(parts))).hash != Identity("A.B", "X", Name((joined,))).hash


def test_hash_is_valid_object_name_and_label_value() -> None:
    longest = Identity("R.L", "FUNCTION", Name(("\U0001f9ca" * MAX_LENGTH,) * 3, ("VARCHAR",)))
    assert len(longest.hash) == HASH_LENGTH <= 63
    assert re.fullmatch(r"[a-z2-7]+", longest.hash)


@pytest.mark.parametrize(
    ("namespace_class", "name", "expected"),
    [
        ("DATABASE", Name(("ANALYTICS",)), "yfh3xyv2lwp4h7chwm4dq7sxlfjfqhhydqz2v46l2hsaevtr5bkq"),
        ("SCHEMA", Name(("a.b", 'é"')), "7k53bn2eh2s6bwfv5av4rmef7rt7nhlw4fvwihz5mwrkvkbm57oq"),
        ("FUNCTION", Name(("D", "S", "F"), ()), "f2uwblsjfzcxihmraltswy5kaa37yr3w56hahylxy7rjeif67jwa"),
        (
            "FUNCTION",
            Name(("D", "S", "F"), ("NUMBER", "VECTOR(INT, 16)")),
            "hpqtxbx6hggiqcopf45b4vph2dbb6o3pud6ipfcseqnwgc4x6pqa",
        ),
        (
            "GRANT",
            Binding(("CREATE DATABASE ON ACCOUNT TO ROLE", Name(("R",)))),
            "rqypdfm2zbptz76aepjeupkjm6e5bxstylopm4foz6jdingxor3q",
        ),
    ],
)
def test_identity_hash_is_stable_across_releases(namespace_class: str, name: Name | Binding, expected: str) -> None:
    """Existing claims are named by this hash."""
    assert Identity("AWS_EU_CENTRAL_1.AB12345", namespace_class, name).hash == expected


@pytest.mark.parametrize("name", ["", "x" * (MAX_LENGTH + 1), "a\0b", "\ud800"])
def test_name_that_snowflake_cannot_store_is_rejected(name: str) -> None:
    with pytest.raises(InvalidName):
        validate_name(name)
    with pytest.raises(InvalidName):
        Name((name,))


@pytest.mark.parametrize("text", ["", ".", "a.", ".a", "a..b", '"a', 'a"', '""', "a b", '"a"b', "é", "1a", '"a".'])
def test_split_rejects_malformed_qualified_name(text: str) -> None:
    with pytest.raises(InvalidName):
        split(text)


@pytest.mark.parametrize(
    ("text", "parts"),
    [("db.schema", ("DB", "SCHEMA")), ('"db".Schema', ("db", "SCHEMA")), ('a$1."b.c"', ("A$1", "b.c"))],
)
def test_only_unquoted_parts_are_uppercased(text: str, parts: tuple[str, ...]) -> None:
    assert split(text) == parts


@pytest.mark.parametrize("arguments", [("NUMBER, VARCHAR",), (" NUMBER",), ('"',), ("NUMBER(38",), (")(",), ("",)])
def test_argument_type_that_would_not_round_trip_is_rejected(arguments: tuple[str, ...]) -> None:
    with pytest.raises(InvalidName):
        Name(("F",), arguments)


@pytest.mark.parametrize("fqn", ['"F"', '"F"()', '"F"(NUMBER)', '"F(X)"', '"F(X)"(NUMBER)', '"F)"'])
def test_functions_differ_from_names_with_parentheses(fqn: str) -> None:
    assert Identity.parse("A.B", "FUNCTION", fqn).fqn == fqn


@pytest.mark.parametrize(("name", "expected"), [("ORDERS", False), ("_A$1", False), ("orders", True), ("A B", True)])
def test_name_that_is_not_a_plain_uppercase_identifier_needs_quotes(name: str, *, expected: bool) -> None:
    assert needs_quotes(name) is expected


@pytest.mark.parametrize(
    "tokens",
    [
        (),
        (Name(("D",)),),
        ("ROLE", Name(("A",)), Name(("B",))),
        ("ROLE", "A"),
        ("select on table", Name(("T",))),
        ("SELECT  ON", Name(("T",))),
        ("SELECT ON ", Name(("T",))),
        ('ROLE "A" TO ROLE', Name(("B",))),
        ("",),
    ],
)
def test_binding_that_would_not_round_trip_is_rejected(tokens: tuple[str | Name, ...]) -> None:
    with pytest.raises(InvalidName):
        Binding(tokens)


@pytest.mark.parametrize(
    "fqn",
    ["", "d", '"D" ', '"D""', '"D"x', '"D"(', '"D"."S".', 'ROLE "A"  TO', 'ROLE "A"TO', 'ROLE  "A"', '"A" TO "B"'],
)
def test_malformed_fqn_is_rejected(fqn: str) -> None:
    with pytest.raises(InvalidName):
        Identity.parse("A.B", "DATABASE", fqn)


@pytest.mark.parametrize("parts", [("D",), ("D", "S")])
def test_binding_identity_has_no_name_parts(parts: tuple[str, ...]) -> None:
    assert Identity("A.B", "GRANT", Binding(("USAGE ON SCHEMA", Name(parts)))).parts == ()
    assert Identity("A.B", "SCHEMA", Name(parts)).parts == parts


def test_name_requires_at_least_one_part() -> None:
    with pytest.raises(InvalidName):
        Name(())
