"""`plan --rules` names the same new violators as `report --rules` before and after the commit is applied.

The plan reads a part of the account with the role of `planUser`, and the report reads all of it. Two differences are
intended: the plan judges a group without users, and it lists what it has not checked.
"""

from __future__ import annotations

import json
from copy import deepcopy
from pathlib import Path
from random import Random
from typing import Any

import pytest
import yaml
from hypothesis import settings

from freehold_cli.library.platform.plan_user import PLAN_ROLE
from tests.harness.clients.gate import WAREHOUSE, Gate, Manifest, write_checkout
from tests.harness.fakes.emulated_account import OUR_ROLE
from tests.harness.fakes.grants.granted_account import run_cli
from tests.harness.fakes.recorded_use import run_role_script

pytestmark = pytest.mark.slow

_SEEDS = range(4) if settings().derandomize else Random().sample(range(10**6), 40)  # noqa: S311
_COMMITS = 8
_USERS = ("ANA", "BEN", "CY", "DAN", "EVE")
_EMPTY_GROUPS = {"NEW_GROUP", "IDLE_GROUP"}
_GROUPS = ("STAFF_GROUP", *sorted(_EMPTY_GROUPS))
_SETUP = (
    *(f"CREATE USER {name}" for name in (*_USERS, "SAM", "DESK")),
    *(f"CREATE ROLE {name}" for name in (*_GROUPS, "HELPDESK")),
    "GRANT ROLE STAFF_GROUP TO USER SAM",
    "GRANT ROLE HELPDESK TO USER DESK",
    "GRANT OWNERSHIP ON USER BEN TO ROLE HELPDESK",
    "GRANT IMPERSONATE ON USER CY TO ROLE HELPDESK",
)
_DATA = (
    *(f"CREATE TABLE {name} (A INT)" for name in ("HR.PAY.SALARIES", "HR.OPEN.DESKS", "MARTS.SALES.ORDERS")),
    "CREATE VIEW MARTS.PEOPLE.WAGES AS SELECT A FROM HR.PAY.SALARIES",
    "CREATE VIEW MARTS.BOARD.COSTS AS SELECT A FROM MARTS.PEOPLE.WAGES",
    "GRANT SELECT ON TABLE HR.PAY.SALARIES TO USER DAN",
)
_RENAMES = {"HR.OPEN": "PAY_OPEN", "MARTS.BOARD": "CHIEFS", "MARTS.SALES": "SHOP"}
"""No view names these schemas. The first enters the pattern of a rule."""

Violators = set[tuple[str, str]]
"""Pairs of a rule and a name."""


class Company:
    """A platform file and its rules, with random edits. A role's key stays when the role is renamed."""

    def __init__(self, chance: Random) -> None:
        self.chance = chance
        self.names = {f"R{number}": f"R{number}" for number in range(6)}
        self.roles: dict[str, dict[str, set[str]]] = {key: {} for key in (*self.names, "IDLE_GROUP")}
        self.people: dict[str, set[str]] = {user: set() for user in _USERS}
        self.schemas = {name: name for name in ("HR.PAY", "MARTS.PEOPLE", *_RENAMES)}

    def edit(self) -> None:
        """Add or remove one item, rename a role or a schema, or remove a role that no rule needs."""
        chance = self.chance
        key = chance.choice(sorted(self.roles))
        role = self.roles[key]
        kind = chance.choices(("member", "read", "inherits", "groups", "rename", "drop"), (8, 8, 3, 3, 2, 1))[0]
        if kind == "member":
            self.people[chance.choice(_USERS)] ^= {key if key in self.names else "HELPDESK"}
        elif kind == "read":
            level = chance.choice(("read", "read", "write"))
            role[level] = role.get(level, set()) ^ {chance.choice((*self.schemas, "HR.*", "MARTS.*"))}
        elif kind == "inherits" and (lower := [other for other in self.names if other < key or key not in self.names]):
            role[kind] = role.get(kind, set()) ^ {chance.choice(lower)}
        elif kind == "groups" and key in self.names:
            role[kind] = role.get(kind, set()) ^ {chance.choice(("STAFF_GROUP", "NEW_GROUP"))}
        elif kind == "rename":
            self._rename(key)
        elif kind == "drop" and key in ("R4", "R5"):
            del self.roles[key], self.names[key]

    def _rename(self, key: str) -> None:
        if key in self.names and self.chance.random() < 0.5:
            self.names[key] = f"{key}_NEW"
        else:
            old = self.chance.choice(sorted(_RENAMES))
            self.schemas[old] = f"{old.partition('.')[0]}.{_RENAMES[old]}"

    def _current(self, keys: set[str]) -> list[str]:
        known = {**self.names, **self.schemas, **{name: name for name in (*_GROUPS, "HELPDESK", "HR.*", "MARTS.*")}}
        return sorted(known[key] for key in keys if key in known)

    def platform(self) -> str:
        databases: dict[str, Any] = {"HR": {"schemas": {}}, "MARTS": {"schemas": {}}}
        for old, new in self.schemas.items():
            database, name = new.split(".")
            databases[database]["schemas"][name] = {"previousName": old.partition(".")[2]} if old != new else {}
        roles: dict[str, Any] = {}
        for key, lists in self.roles.items():
            name = self.names.get(key, key)
            entry: dict[str, Any] = {field: items for field, keys in lists.items() if (items := self._current(keys))}
            roles[name] = entry | ({"previousName": key} if name != key else {})
        roles["IDLE_GROUP"]["existing"] = True
        people = {user: held for user, keys in self.people.items() if (held := self._current(keys))}
        settings = {"namespace": "n", "existing": {"roles": ["HELPDESK"]}}
        return yaml.safe_dump({**settings, "databases": databases, "roles": roles, "people": people})

    def rules(self) -> str:
        names = self.names
        rules = [
            {"name": "Pay", "objects": ["HR.PAY*"], "only": {"roles": [names["R0"]], "users": ["ANA"]}},
            {"name": "Role", "role": names["R1"], "only": {"roles": [names["R3"]]}},
            {"name": "Duties", "neverTogether": [names["R1"], names["R2"]]},
        ]
        return json.dumps({"administrators": {"roles": ["ACCOUNTADMIN", OUR_ROLE]}, "rules": rules})


def check_out(folder: Path, company: Company, earlier: Path | None) -> list[Manifest]:
    manifests = write_checkout(folder, company.platform(), earlier)
    (folder / "rules.yaml").write_text(company.rules())
    return manifests


def report(gate: Gate, checkout: Path) -> Violators:
    gate.estate.role = "FREEHOLD_REPORT"
    result = run_cli(gate.estate, "report", f"--rules={checkout / 'rules.yaml'}", "-o", "json", has_cluster=False)
    gate.estate.role = OUR_ROLE
    document = json.loads(result.stdout)
    assert document["incomplete"] == []
    return {(violation["rule"], violation["principal"]["name"]) for violation in document["violations"]}


def find_not_checked(limits: list[str], before: Company, after: Company) -> set[str]:
    """Return the users whose violations the sentences of "Not checked against the rules" leave to the report."""
    users = set[str]()
    if any("after they leave" in limit for limit in limits):
        users.update(user for user in _USERS if (before.people[user] - after.people[user]) & {"R0", "R3"})
    if any("who may impersonate" in limit for limit in limits) and before.people["CY"] == after.people["CY"]:
        users.update(("DESK", *(user for user in _USERS if "HELPDESK" in after.people[user])))
    return users


@pytest.mark.parametrize("seed", _SEEDS)
def test_plan_names_the_new_violators_of_the_report(seed: int, tmp_path: Path) -> None:
    company = Company(Random(seed))  # noqa: S311  # must be reproducible
    base = tmp_path / "0"
    gate = Gate(tmp_path, check_out(base, company, None), setup=_SETUP)
    gate.by_hand(*_DATA, f"GRANT DATABASE ROLE SNOWFLAKE.OBJECT_VIEWER TO ROLE {PLAN_ROLE}")
    run_role_script(gate.estate, "--report", f"--warehouse={WAREHOUSE}")
    before = report(gate, base)
    seen = set(before)
    for number in range(1, _COMMITS + 1):
        earlier, head = deepcopy(company), tmp_path / str(number)
        for _ in range(company.chance.choice((1, 2, 4, 8))):
            company.edit()
        manifests = check_out(head, company, base)
        rules = [f"--rules={head / 'rules.yaml'}", f"--base-rules={base / 'rules.yaml'}"]
        plan = gate.check_folders(head, base, cluster=bool(seed % 2), arguments=rules).json
        gate.merge(manifests)
        after = report(gate, head)

        commit = f"{earlier.platform()}\nbecomes\n\n{company.platform()}\n{plan['ruleFailures']}"
        assert all(failure.get("principals") for failure in plan["ruleFailures"]), commit
        named = {(failure["rule"], name) for failure in plan["ruleFailures"] for name in failure["principals"]}
        assert {pair for pair in named - after if pair[1] not in _EMPTY_GROUPS} == set(), commit
        not_checked = find_not_checked(plan["rulesNotChecked"], earlier, company)
        assert {pair for pair in after - before - named if pair[1] not in not_checked} == set(), commit
        assert plan["viewsNotChecked"] == []
        base, before = head, after
        seen |= after
    assert seen, "the commits break no rule"
