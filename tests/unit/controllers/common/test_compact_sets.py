"""A compact set has the members that a `set` would have."""

from itertools import product

from freehold_controllers.common.compact_sets import CompactSet, with_member, without_member


def test_every_short_sequence_of_changes_matches_a_set() -> None:
    for changes in product(product("abc", (True, False)), repeat=4):
        members: CompactSet[str] = ()
        expected = set[str]()
        for member, is_added in changes:
            if is_added:
                members = with_member(members, member)
                expected.add(member)
            else:
                members = without_member(members, member)
                expected.discard(member)
            assert sorted(members) == sorted(expected), changes
