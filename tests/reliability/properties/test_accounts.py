"""One file for several accounts gives each account the output of a file of its own.

The files are merged by code of this test, which shares nothing with the projection.
"""

from __future__ import annotations

from random import Random
from typing import Any

import pytest
import yaml
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

from freehold_cli.library.platform.inverse.editing import rewrite
from freehold_cli.library.platform.inverse.merging import merge_account
from freehold_cli.library.platform.render import render
from tests.harness.tenants.sample_estate import public_key

pytestmark = pytest.mark.slow

File = dict[str, Any]
Files = dict[str, File]
"""A file for each environment."""

DATABASES, SCHEMAS, WAREHOUSES = ("SALES", "HR", "EVENTS"), ("RAW", "MARTS", "PII"), ("ETL", "BI")
ROLES, PEOPLE, SERVICES = ("ANALYST", "ENGINEER", "LEAD", "AUDITOR"), ("JO@ACME.COM", "AL@ACME.COM"), ("DBT", "LOADER")
ACCESS_LISTS = ("warehouses", "read", "createSchemas", "inherits")
SECTIONS = ("databases", "warehouses", "roles", "serviceUsers")
KEYS = {"PROD": 1, "DEV": 2, "QA": 3}


class Generator:
    """Writes the file of one account. Most choices are the same in all accounts."""

    def __init__(self, seed: int, environment: str) -> None:
        self._shared, self._own = Random(seed), Random(f"{seed} {environment}")  # noqa: S311
        self._environment = environment

    def _choose(self, *options: Any) -> Any:
        shared, own = self._shared.choice(options), self._own.choice(options)
        return own if self._own.random() < 0.3 else shared

    def _some(self, names: Any) -> list[str]:
        return [name for name in names if self._choose(True, True, False)]

    def _fields(self, **options: tuple[Any, ...]) -> File:
        chosen = {key: self._choose(None, *values) for key, values in options.items()}
        return {key: value for key, value in chosen.items() if value is not None}

    def _entries(self, entries: File) -> File:
        return {name: entries[name] for name in self._some(entries)}

    def _database(self) -> File:
        schemas = self._entries({name: self._fields(managedAccess=(False,), comment=("a", "b")) for name in SCHEMAS})
        return {**self._fields(dataRetentionTimeInDays=(0, 30)), "schemas": schemas}

    def _role(self, name: str) -> File:
        return {
            **self._fields(comment=("a", "b"), groups=(["OKTA_A"], ["OKTA_B"]), accountPrivileges=(["EXECUTE TASK"],)),
            "warehouses": self._some(WAREHOUSES),
            "read": self._some(("SALES.*", "HR.MARTS", "EVENTS.RAW", "EVENTS.PII")),
            "createSchemas": self._some(DATABASES[1:]),
            "inherits": self._some(ROLES[: ROLES.index(name)]),
        }

    def _memberships(self) -> list[Any]:
        ends = {role: self._choose(None, None, "2099-01-01T00:00:00Z") for role in ROLES}
        roles = self._some(ROLES)
        # An end for a role that the user also inherits is refused.
        return [{"role": role, "until": ends[role]} if ends[role] and role == roles[-1] else role for role in roles]

    def generate(self) -> File:
        environment = self._environment.lower()
        services = {
            name: {"roles": self._some(ROLES[:2]), "publicKeyFile": f"{name}-{self._environment}"} for name in SERVICES
        }
        file = {
            "namespace": f"data-{environment}",
            **self._fields(
                parentRole=("SECURITYADMIN",),
                useRole=("OWNER", "OTHER"),
                defaults=({"warehouses": {"autoSuspend": 120}}, {"roles": {"undeclared": {"members": "Revoke"}}}),
                planUser=({"publicKeyFile": f"PLAN-{self._environment}"},),
            ),
            "databases": self._entries({name: self._database() for name in DATABASES}),
            "warehouses": self._entries({name: self._fields(warehouseSize=("SMALL", "LARGE")) for name in WAREHOUSES}),
            "roles": self._entries({name: self._role(name) for name in ROLES}),
            "people": {name: self._memberships() for name in PEOPLE},
            "serviceUsers": self._entries(services),
        }
        for role in file["roles"].values():
            role.update({key: [item for item in role[key] if has(file, item)] for key in ACCESS_LISTS})
        for roles in (*file["people"].values(), *(user["roles"] for user in file["serviceUsers"].values())):
            roles[:] = [item for item in roles if has(file, item)]
        return file


def has(file: File, item: Any) -> bool:
    """Return True if a file declares the object that an item names."""
    name, _, schema = (item if isinstance(item, str) else item["role"]).partition(".")
    if schema not in ("", "*"):
        return schema in file["databases"].get(name, {}).get("schemas", ())
    return any(name in file[section] for section in SECTIONS)


def merge_section(sections: Files, files: Files) -> File:
    merged = {}
    for name in dict.fromkeys(name for section in sections.values() for name in section):
        entries = {environment: section[name] for environment, section in sections.items() if name in section}
        merged[name] = merge_entry(entries, files)
        if len(entries) < len(sections):
            merged[name]["environments"] = list(entries)
    return merged


def merge_entry(entries: Files, files: Files) -> File:
    merged: File = {}
    for key in dict.fromkeys(key for entry in entries.values() for key in entry):
        values: dict[str, Any] = {environment: entry.get(key) for environment, entry in entries.items()}
        longest = max(values.values(), key=lambda value: len(str(value)))
        if key == "schemas":
            merged[key] = merge_section(values, files)
        elif key == "roles":
            merged[key] = merge_memberships(values, files)
        elif key == "publicKeyFile":
            merged[key] = f"{longest.partition('-')[0]}-<env>"
        elif all(value == longest for value in values.values()):
            merged[key] = longest
        elif key in ACCESS_LISTS and all(
            value == [item for item in longest if has(files[environment], item)]
            for environment, value in values.items()
        ):
            merged[key] = longest  # The items of the absent objects are left out.
        else:
            for environment, value in values.items():
                merged.setdefault("in", {}).setdefault(environment, {}).update({} if value is None else {key: value})
    return merged


def merge_memberships(lists: Files, files: Files) -> list[Any]:
    distinct: dict[str, Any] = {str(item): item for own in lists.values() for item in own}
    merged: list[Any] = []
    for item in sorted(
        distinct.values(), key=lambda item: ROLES.index(item if isinstance(item, str) else item["role"])
    ):
        if all(item in own or not has(files[environment], item) for environment, own in lists.items()):
            merged.append(item)
        else:
            environments = [environment for environment, own in lists.items() if item in own]
            merged.append({**(item if isinstance(item, dict) else {"role": item}), "environments": environments})
    return merged


def merge(files: Files) -> File:
    merged: File = {"environments": {}}
    for environment, file in files.items():
        own = {key: value for key, value in file.items() if key not in (*SECTIONS, "people")}
        merged["environments"][environment] = {
            "account": f"ACME-{environment}",
            "folder": folder_of(environment),
            **own,
        }
    for key in ("parentRole", "useRole", "defaults"):
        values = [file.get(key) for file in files.values()]
        if values[0] and all(value == values[0] for value in values):
            merged[key] = values[0]
            for own in merged["environments"].values():
                del own[key]
    for section in SECTIONS:
        merged[section] = merge_section({environment: file[section] for environment, file in files.items()}, files)
    merged["people"] = {
        name: merge_memberships({environment: file["people"][name] for environment, file in files.items()}, files)
        for name in PEOPLE
    }
    return merged


class _Dumper(yaml.SafeDumper):
    def ignore_aliases(self, _data: Any) -> bool:
        return True


def folder_of(environment: str) -> str:
    return "manifests" if environment == "PROD" else f"manifests-{environment.lower()}"


def output(file: File, folder: str = "manifests") -> str:
    def read_key(path: str) -> str:
        user, _, environment = path.partition("-")
        return public_key(KEYS[environment] + 3 * (*SERVICES, "PLAN").index(user))

    text = yaml.dump(file, Dumper=_Dumper, sort_keys=False)
    return render(text, source_name="../platform.yaml", read_key=read_key, existing_output=None, folder=folder).text


@settings(max_examples=12 if settings().derandomize else 150, deadline=None, phases=[Phase.generate])
@given(st.integers(0, 2**32))
def test_each_account_gets_the_output_of_its_own_file_whichever_others_the_file_has(seed: int) -> None:
    files = {environment: Generator(seed, environment).generate() for environment in KEYS}
    expected = {environment: output(file) for environment, file in files.items()}
    for environments in (("PROD",), ("PROD", "DEV"), ("QA", "DEV", "PROD"), ("DEV", "QA"), ("DEV",)):
        merged = merge({environment: files[environment] for environment in environments})
        for environment in environments:
            assert output(merged, folder_of(environment)) == expected[environment], (environment, merged)


@settings(max_examples=6 if settings().derandomize else 100, deadline=None, phases=[Phase.generate])
@given(st.integers(0, 2**32), st.sampled_from([False, True, None]))
def test_any_account_can_be_added_to_the_text_of_a_file(seed: int, flow: bool | None) -> None:
    """This is what an import does. `flow` writes the file in blocks, in brackets, or with both."""
    files = {environment: Generator(seed, environment).generate() for environment in ("PROD", "QA")}
    before = merge(files)
    files["DEV"] = Generator(seed + seed % 2, "DEV").generate()
    new = {"account": "ACME-DEV", "namespace": "data-dev", "folder": folder_of("DEV")}
    after = merge_account(
        {**before, "environments": {**before["environments"], "DEV": new}}, new["folder"], files["DEV"]
    )
    text = yaml.dump(before, Dumper=_Dumper, sort_keys=False, default_flow_style=flow)
    edited = rewrite(text, before, after, {})
    assert edited
    for environment, file in files.items():
        assert output(yaml.safe_load(edited), folder_of(environment)) == output(file), (environment, edited)
