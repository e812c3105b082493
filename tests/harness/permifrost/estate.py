"""A generated account with its Permifrost file, in the proportions of the large public files.

Each user has a role of the same name, which is a member of team roles. Team roles are members of roles that read a few
schemas. Service roles read and write whole databases, and some users own two databases of their own.
"""

from __future__ import annotations

import random
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import yaml

from tests.harness.permifrost.statements import SYSTEM_ROLES, SchemaContent, Schemas, entries, grant_statements

_DATABASES = ("raw", "prep", "prod")
_AREAS = ("sales", "finance", "product", "people", "marketing", "support", "billing", "security")
_IRREGULAR_EVERY = 10


@dataclass(frozen=True)
class Estate:
    """A Permifrost file, and the schemas, tables and views of its account.

    Attributes:
        file: The parsed file.
    """

    file: Mapping[str, Any]
    schemas: Schemas

    @property
    def text(self) -> str:
        """The file in block style, without anchors, comments or blank lines."""
        return yaml.dump(dict(self.file), Dumper=_Dumper, sort_keys=False)

    def create_statements(self) -> Iterator[tuple[str, str]]:
        """Yield the role and the statement that create each object. Permifrost creates none."""
        for name in entries(self.file, "roles"):
            if name not in SYSTEM_ROLES:
                yield "USERADMIN", f"CREATE ROLE {name}"
        for name, settings in entries(self.file, "users").items():
            yield "USERADMIN", f"CREATE USER {name} DISABLED = {not settings['can_login']}"
        for name, settings in entries(self.file, "warehouses").items():
            yield "SYSADMIN", f"CREATE WAREHOUSE {name} WAREHOUSE_SIZE = '{settings['size']}'"
        for name, settings in entries(self.file, "databases").items():
            if not settings["shared"]:
                yield "SYSADMIN", f"CREATE DATABASE {name}"
        for name, content in self.schemas.items():
            yield "SYSADMIN", f"CREATE SCHEMA IF NOT EXISTS {name}"
            yield from (("SYSADMIN", f"CREATE TABLE {name}.{each} (N INT)") for each in content.tables)
            yield from (("SYSADMIN", f"CREATE VIEW {name}.{each} AS SELECT 1 AS N") for each in content.views)

    def statements(self) -> Iterator[tuple[str, str]]:
        """Yield the role and the statement that create the objects, make the grants and then the irregular changes."""
        yield from self.create_statements()
        grants = grant_statements(self.file, self.schemas)
        yield from (("SECURITYADMIN", each) for each in (*grants, *self._irregular(grants)))

    def _irregular(self, grants: Sequence[str]) -> Iterator[str]:
        """Yield the changes by hand: one role in ten gets extra grants, loses some, or both."""
        chance = random.Random(0)  # noqa: S311  # test data
        tables = _tables(self.schemas)
        roles = [each for each in entries(self.file, "roles") if each not in SYSTEM_ROLES]
        for number, role in enumerate(roles[::_IRREGULAR_EVERY]):
            held = [each for each in grants if each.endswith(f" TO ROLE {role.upper()}")]
            missing = list(self._revocations(held, chance)) if number % 3 else []
            yield from (f"REVOKE {each} FROM ROLE {role}" for each in missing)
            if number % 3 != 1 or not missing:
                for table in chance.sample(tables, 2):
                    yield f"GRANT {chance.choice(('SELECT', 'INSERT'))} ON TABLE {table} TO ROLE {role}"
                yield f"GRANT CREATE TASK ON SCHEMA {chance.choice(list(self.schemas))} TO ROLE {role}"

    def _revocations(self, held: Sequence[str], chance: random.Random) -> Iterator[str]:
        """Yield one privilege each on a table, on future views and on a warehouse, if the role has such a grant."""
        text = "\n".join(held).lower()
        if schemas := [each for each in re.findall(r"all tables in schema (\S+)", text) if self.schemas[each].tables]:
            schema = chance.choice(schemas)
            yield f"SELECT ON TABLE {schema}.{chance.choice(self.schemas[schema].tables)}"
            yield f"SELECT ON FUTURE VIEWS IN SCHEMA {chance.choice(schemas)}"
        yield from re.findall(r"operate on warehouse \S+", text)[:1]


class _Dumper(yaml.SafeDumper):
    def ignore_aliases(self, _data: object) -> bool:
        return True


def _tables(schemas: Schemas) -> list[str]:
    return [f"{name}.{table}" for name, content in schemas.items() for table in content.tables]


def generate(scale: float = 1.0) -> Estate:
    """Return an estate, which is the same for each call.

    Args:
        scale: The size. 1 means 400 roles, 250 users, 300 schemas, 3,000 tables, 300 views, 83 databases and 25
            warehouses. The minimum is 0.05.
    """
    chance = random.Random(0)  # noqa: S311  # test data

    def names(prefix: str, count: int) -> list[str]:
        return [f"{prefix}_{number:03}" for number in range(max(1, round(count * scale)))]

    def some(population: Sequence[str], *counts: int) -> list[str]:
        return sorted(chance.sample(population, min(len(population), chance.choice(counts))))

    users, warehouses = names("user", 250), names("warehouse", 25)
    sandboxes = {user: [f"{user}_prep", f"{user}_prod"] for user in users[: len(names("", 40))]}
    personal = [each for pair in sandboxes.values() for each in pair]
    schemas = _schemas(personal, round(300 * scale), round(3_000 * scale))
    common = [each for each in schemas if each.startswith(_DATABASES) and not each.endswith(".public")]

    readers = {name: _role(read=some(common, 1, 1, 2, 2, 2, 3, 4, 12)) for name in names("reader", 105)}
    for name in list(readers)[3::7]:
        schema = chance.choice(common)
        readers[name] = _role(read=[schema])
        readers[name]["privileges"]["tables"]["read"] = some(_tables({schema: schemas[schema]}), 10, 15, 20)
    for name in list(readers)[1::21]:
        readers[name] = _role(read=[f"{chance.choice(common).rpartition('_')[0]}_*"])
    for name in list(readers)[::3] + list(readers)[1::3]:
        readers[name] = {"warehouses": some(warehouses, 1, 1, 2), **readers[name]}

    services = {}
    for number, name in enumerate(names("service", 10)):
        source, target = _DATABASES[number % 3], _DATABASES[(number + 1) % 3]
        owned = [each for each in common[number::13] if each.startswith(source)][:3]
        role = _role(read=[f"{source}.*"], write=[f"{target}.*"] if number < 7 else [], owned=owned)
        role["privileges"]["databases"]["read"].append("snowflake")
        services[name] = {"warehouses": some(warehouses, 2, 3), **role}

    teams = {
        name: {"member_of": some([*readers, *services], 3, 5, 8, 14), "warehouses": some(warehouses, 1, 2, 3)}
        for name in names("team", 35)
    }
    people: dict[str, Any] = {}
    for user in users:
        people[user] = {"member_of": some([*teams, *readers], 1, 2, 2, 3, 4), "warehouses": some(warehouses, 1, 1, 2)}
        if databases := sandboxes.get(user):
            people[user] |= _role(owned=[f"{each}.*" for each in databases])
            people[user]["owns"]["databases"] = databases

    sections: dict[str, Mapping[str, Any]] = {
        "databases": {each: {"shared": each == "snowflake"} for each in ("snowflake", *_DATABASES, *personal)},
        "roles": {"sysadmin": {"member_of": ["*"]}, **services, **readers, **teams, **people},
        "users": {each: {"can_login": number % 25 != 7, "member_of": [each]} for number, each in enumerate(users)},
        "warehouses": {each: {"size": chance.choice(("x-small", "small", "medium", "large"))} for each in warehouses},
    }
    file = {section: [{name: each} for name, each in settings.items()] for section, settings in sections.items()}
    return Estate({"version": "1.0", **file}, schemas)


def _schemas(personal: Sequence[str], count: int, tables: int) -> Schemas:
    """Return `count` schemas, of which those named PUBLIC are empty, with `tables` tables and a tenth as many views."""
    schemas = {f"{each}.public": SchemaContent() for each in (*_DATABASES, *personal)}
    schemas |= {f"{each}.scratch": SchemaContent(["draft", "sample_rows", "trial"]) for each in personal}
    common = [SchemaContent() for _ in range(count - len(schemas))]
    for number in range(tables - len(_tables(schemas))):
        common[number % len(common)].tables.append(f"table_{number:04}")
    for number in range(tables // 10):
        common[number % len(common)].views.append(f"view_{number:04}")
    for number, content in enumerate(common):
        schemas[f"{_DATABASES[number % 3]}.{_AREAS[number % len(_AREAS)]}_{number:03}"] = content
    return schemas


def _role(*, read: Sequence[str] = (), write: Sequence[str] = (), owned: Sequence[str] = ()) -> dict[str, Any]:
    """Return the settings of a role from names or patterns of schemas. As is usual, it also reads what it writes."""
    levels = {"read": [*read, *write, *owned], "write": [*write, *owned]}
    levels = {level: schemas for level, schemas in levels.items() if schemas}
    privileges = {
        "databases": {level: sorted({each.partition(".")[0] for each in names}) for level, names in levels.items()},
        "schemas": levels,
        "tables": {level: [f"{each}.*" for each in names] for level, names in levels.items()},
    }
    owns = {"owns": {"schemas": list(owned), "tables": [f"{each}.*" for each in owned]}} if owned else {}
    return {**owns, "privileges": privileges}
