"""The registry of object types and their keywords."""

from collections.abc import Iterable, Iterator, Mapping

from freehold_devstack.snowflake.catalog.access import KNOWN_PRIVILEGES
from freehold_devstack.snowflake.catalog.object_type import ObjectType
from freehold_devstack.snowflake.sql.parser import KeywordTable, Parser
from freehold_devstack.snowflake.sql.unsupported import UNIMPLEMENTED_TYPES


class TypeRegistry(Mapping[str, ObjectType]):
    """The object types by kind, with keyword tables for their names, privileges, modifiers and extra statements."""

    def __init__(self, declared: Iterable[ObjectType]) -> None:
        self._by_kind = {object_type.kind: object_type for object_type in declared}
        types = self._by_kind.values()
        privileges = {privilege: privilege for each in types for privilege in each.access.grantable}
        self.privileges = KeywordTable(privileges)
        other_privileges = KNOWN_PRIVILEGES.union(*(each.grantable for each in UNIMPLEMENTED_TYPES.values()))
        self.grantable = KeywordTable({**privileges, **{privilege: privilege for privilege in other_privileges}})
        self.modifiers = KeywordTable({clause.words: clause.words for each in types for clause in each.modifiers})
        self.extra_shows = KeywordTable(dict(extra for each in types for extra in each.extra_shows))
        self.extra_describes = KeywordTable(dict(extra for each in types for extra in each.extra_describes))
        self.user_shows = KeywordTable({f"USER {each.plural}": each for each in types if each.show.has_user_form})
        self._words = {
            (plural, creating): self._build_keywords(plural=plural, creating=creating)
            for plural in (False, True)
            for creating in (False, True)
        }

    def __getitem__(self, kind: str) -> ObjectType:
        return self._by_kind[kind]

    def __iter__(self) -> Iterator[str]:
        return iter(self._by_kind)

    def __len__(self) -> int:
        return len(self._by_kind)

    def _build_keywords(self, *, plural: bool, creating: bool) -> KeywordTable[ObjectType]:
        by_words: dict[str, ObjectType] = {}
        for object_type in self.values():
            by_words[object_type.plural if plural else object_type.kind] = object_type
            for singular, plural_alias in () if creating else object_type.aliases:
                by_words[plural_alias if plural else singular] = object_type
        return KeywordTable(by_words)

    def at_type(self, parser: Parser) -> bool:
        """Return whether the next tokens name an object type."""
        return parser.at_any(self._words[False, False])

    def parse(self, parser: Parser, *, plural: bool, creating: bool) -> ObjectType | None:
        """Parse an object type, or return None if none comes next. The longest match wins."""
        return parser.accept_any(self._words[plural, creating])
