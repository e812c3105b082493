"""Slips in a platform file. Each gives the intended result, or one error with its line."""

from __future__ import annotations

import base64
from datetime import UTC, datetime

import pytest
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPublicNumbers
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from freehold_cli.library.platform.render import PlatformError, render
from tests.harness.tenants.sample_estate import public_key
from tests.unit.cli.library.platform.test_render import rendered, specs

HEAD = "environments: [DEV, PROD]\ndatabases: {D: {schemas: [S, PII]}, A_<env>: {}}\nwarehouses: {W: {}, BIG: {}}\n"
ALL_BUT_PII = "grants: {schemas: [{name: D.*, level: Read, except: [D.PII]}]}"
UNTIL = "until: 2999-01-01T00:00:00Z"
SHORT_KEY = (
    RSAPublicNumbers(65537, 2**1023 + 1).public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
)


def role(*lines: str, name: str = "R") -> str:
    return f"{HEAD}roles:\n  {name}:\n" + "".join(f"    {line}\n" for line in lines)


def refined(shared: str, own: str) -> str:
    return role(shared, f"in: {{PROD: {{{own}}}}} #!", name="R_<env>")


def service_user(field: str) -> str:
    return role("warehouses: [W]") + f"serviceUsers:\n  U:\n    roles: [R]\n    {field}\n"


WRITERS = role("write: [A_<env>.*]", name="R_<env>")
REFUSED = [
    (refined("write: [A_<env>.*]", "write: []"), "write `in: {DEV: {write: [A_DEV.*]}}`"),
    (refined("write: [A_<env>.*]", "write: "), "could add to the list on line 6"),
    (refined("write: [A_<env>.*]", "write: null"), "must be a list"),
    (refined("groups: [DEVS]", "groups: [OPS]"), "`in: {DEV: {groups: [DEVS]}, PROD: {groups: [OPS]}}`"),
    (refined("warehouses: [W, BIG]", "warehouses: [W]"), "PROD: {warehouses: [W]}"),
    (refined("read: [D.*]\n    types: [TABLE, VIEW]", "types: [VIEW]"), "PROD: {types: [VIEW]}"),
    (refined(ALL_BUT_PII, "grants: {schemas: []}"), "{DEV: {grants: {schemas: [{name: D.*"),
    (refined(ALL_BUT_PII, "grants: {}"), "has no effect, because it is merged with line 6"),
    (role() + "  Q:\nserviceUsers:\n  U_<env>:\n    roles: [R]\n    in: {PROD: {roles: [Q]}} #!", "PROD: {roles: [Q]}"),
    ("environments: [A, B]\ndatabases:\n  D_<env>:\n    schemas: [S, T]\n    in: {B: {schemas: [S]}} #!", "no effect"),
    ("environments: [A, B]\ndatabases:\n  D_<env>:\n    schemas: [S]\n    in: {B: {schemas: []}} #!", "what B must"),
    (role("read: [D.*]", f"{ALL_BUT_PII} #!"), "D.PII is not left out, because D.* on line 6"),
    (role("write: [D.PII]", f"{ALL_BUT_PII} #!"), "because D.PII on line 6"),
    (role("inherits: [Q]", f"{ALL_BUT_PII} #!") + "  Q: {read: [D.*]}", "through the role Q"),
    (role("read: [D.S]", "grants: {objects: [{type: TABLE, name: D.S.*, level: Read, except: [D.S.T]}]} #!"), "D.S.T"),
    (role("warehouses: [BIG]", "grants: {warehouses: [{name: '*', level: Use, except: [BIG]}]} #!"), "BIG is not left"),
    (role(ALL_BUT_PII.replace("PII", "PI") + " #!"), "D.PI matches nothing in the file; did you mean D.PII?"),
    (role(ALL_BUT_PII.replace("PII", "HR_*") + " #!"), "D.HR_* matches nothing"),
    (role("grants: {warehouses: [{name: '*', level: Use, except: [HUGE]}]} #!"), "HUGE matches nothing"),
    (role("write: [D.*]", "read: [D.PII] #!"), "level: Write, except: [D.PII]"),
    (role("write: [D.*]", "grants: {schemas: [{name: D.PII, level: Read}]} #!"), "D.* on line 6 gives more"),
    (role("read: [D.S]", "grants: {schemas: [{name: D.S, level: Read, types: [VIEW]}]} #!"), "D.S on line 6 gives"),
    (role("read: [D.s*] #!"), "schema D.s* is not declared"),
    (role("read: [D.*]", "types: #!"), "roles.R.types: has no value"),
    ("databases: #!\nroles:", "the file is empty"),
    ("warehouses:\n  W: {autoSuspend: 060} #!", "as octal"),
    (role("types: [VIEW] #!", ALL_BUT_PII), "limits only read and write"),
    (role("read: [D.*]", "types: [] #!"), "roles.R.types"),
    (role("read: ['!D.PII'] #!"), "is not declared"),
    (role("read: [D.S D.PII] #!"), "DATABASE.SCHEMA"),
    (role("read: [d.s] #!"), "did you mean D?"),
    (role("groups: [OKTA_<ENV>] #!"), "<ENV> is not replaced; write <env>"),
    (role("parentRole: #!"), "has no value"),
    (role() + "  read: [D.S] #!", "must be a map"),
    (
        role("inherits: [Q]") + f"  Q:\npeople:\n  JO: [R, {{role: Q, {UNTIL}}}] #!",
        "keeps Q after that time, through R",
    ),
    (role() + "people:\n  JO: [{role: R, until: 2020-01-01T00:00:00Z}] #!", "has passed"),
    (role() + "people:\n  JO@A.COM: [R]\n  jo@a.com: [R] #!", "line 7 has the same name as JO@A.COM"),
    (role() + "people:\n  JO:\n  roles: [R] #!", "is read as the name of a person"),
    (role() + "  Q:\nserviceUsers:\n  U: {roles: [R], defaultRole: Q} #!", "U does not have the role Q"),
    ("databases:\n  raw: {} #!", "write RAW. To keep it, write '\"raw\"'"),
    ("databases:\n  D: {schemas: [STAGING, MARTS BILLING]} #!", "separate two names with a comma"),
    ("environments: [DEV]\ndatabases:\n  D_${env}: {} #!", "${env} is not replaced"),
    ("environments: [dev]\nroles:\n  R_<env>: {} #!", "write R_DEV"),
    ("warehouses:\n  ETL-WH: {} #!", "use upper-case letters"),
    ("serviceUsers:\n  dbt: {} #!", "write DBT"),
    ("databases:\n  D: {schemas: [2027-01-01]} #!", "start with a letter"),
    ("databases:\n  D: {schemas: [NO]} #!", "as a boolean"),
    ("roles:\n  SYSADMIN: {} #!", "SYSADMIN"),
    ("roles:\n  A: {comment: &text long}\n  B: {comment: *text} #!", "aliases are not supported"),
    ("defaults: false #!\nroles: {A: {}}", "set `defaults: false` on each entry"),
    ("defaults:\n  roles: {undeclared: {gracePeriod: 1h}} #!\nroles: {A: {}}", "Revoke"),
    ("defaults:\n  serviceUsers: {loginName: X} #!\nserviceUsers: {A: {}, B: {}}", "has the login name X"),
    ("serviceUsers:\n  B: {previousName: A}\n  A: {} #!", "B on line 2 has the login name A"),
    (f"serviceUsers:\n  U: {{rsaPublicKeyValue: {public_key(1)[:-64]}}} #!", "incomplete or damaged"),
    (f"serviceUsers:\n  U: {{rsaPublicKeyValue: {base64.b64encode(SHORT_KEY).decode()}}} #!", "has 1024 bits"),
    (role("write: [A_PROD.*] #!", name="R_<env>"), "R_DEV would write to A_PROD, of the environment PROD"),
    (role("in: {DEV: {createSchemas: [A_PROD]}} #!", name="R_<env>"), "{databases: [{name: A_PROD, level: Write}]}"),
    (role("in: [DEV] #!", name="R_<env>"), "write `environments: [DEV]`"),
    (role("PROD: {read: [D.S]} #!", name="R_<env>"), "write `in: {PROD: {...}}`"),
    (role("read: [D.*, !D.PII] #!"), "starts with ! in quotes"),
    (role("read: [D.*, '!D.PII'] #!"), "! leaves nothing out; write the exception as in grants"),
    (role("read: [D.* except D.PII] #!"), "write the exception as in grants"),
    (role("groups: [JO@A.COM] #!"), "JO@A.COM looks like a user"),
    (role("groups: [JO] #!") + "people: {JO: []}", "JO looks like a user"),
    (role() + "people:\n  JO@A.COM, MAX@A.COM: [R] #!", "a line of their own"),
    (role() + "people:\n  Jo Berg <JO@A.COM>: [R] #!", "only the name that SHOW USERS lists"),
    (role() + "people:\n  R: [JO, MAX] #!", "name the person first"),
    (role() + "serviceUsers:\n  U: [R] #!", "write {roles: [ROLE]"),
    ("warehouses:\n  defaults: {autoSuspend: 300} #!", "move these fields to the top-level defaults"),
    ("databases:\n  D: {schemas: [D.S]} #!", "write only S"),
    ("databases:\n  D:\n    schemas:\n      - S -- for dbt #!", "start a comment with #"),
    ("roles:\n  PUBLIC: {} #!", "`existing: true`"),
    ("existing: {sharedDatabases: [X]}\nroles:\n  R: {read: [X.S]} #!", "write `read: [X.*]`"),
    ("existing: {sharedDatabases: [X]}\nroles:\n  R: {write: [X.*]} #!", "can only be read as a whole"),
    ("roles:\n  R:\n    comment: Ask in #data-help #!", "YAML ignores #data-help"),
    ("environments: [DEV]\nroles:\n  R_<env>:\n    comment: dbt in ${env} #!", "${env} is not replaced"),
    (WRITERS + "serviceUsers:\n  U_<env>: {roles: [R_PROD]} #!", "U_DEV would get R_PROD"),
    (service_user("defaultWarehouse: BIG #!"), "no role of U can use BIG; write W"),
    (service_user("defaultNamespace: A_PORD.S #!"), "did you mean A_PROD?"),
    (service_user(f"rsaPublicKeyValue: {public_key(1)}\n    rsaPublicKey2Value: {public_key(1)} #!"), "the same key"),
    ("warehouses:\n  W: {autoSuspend:300} #!", "add a space after the colon"),
    ("databases:\n  D:\n  schemas: [S] #!", "indent this line under it"),
]
"""A file whose line with `#!` is wrong, and a part of the error."""


def errors_of(source: str, existing: str | None = None) -> tuple[str, ...]:
    try:
        render(source, source_name="p", read_key=str, existing_output=existing, now=datetime(2027, 1, 1, tzinfo=UTC))
    except PlatformError as error:
        return error.errors
    return ()


@pytest.mark.parametrize(("source", "expected"), REFUSED, ids=[expected for _, expected in REFUSED])
def test_slip_is_one_error_with_its_line(source: str, expected: str) -> None:
    (error,) = errors_of(source)
    line = source.partition("#!")[0].count("\n") + 1
    assert error.startswith(f"p:{line}: ")
    assert expected in error


@pytest.mark.parametrize(
    ("source", "clean"),
    [
        ("warehouses: {W: {warehouseSize: X-Small}}", "warehouses: {W: {}}"),
        ("defaults: {warehouses: {warehouseSize: xsmall}}\nwarehouses: {W: {}}", "warehouses: {W: {}}"),
        ("warehouses: {W: {warehouseSize: 2X-Large}}", "warehouses: {W: {warehouseSize: XXLARGE}}"),
        ("databases:\n  RAW:\n  D:\n    schemas:\n      S:", "databases: {RAW: {}, D: {schemas: [S]}}"),
        ("roles:\n  R:\n    read:\n    # - D.S\npeople:\n  JO:\n  # - R", "roles: {R: {}}"),
        (role("read: [D.S]", "types: [table]"), role("read: [D.S]", "types: [TABLE]")),
        (role(ALL_BUT_PII.replace("Read", "read")), role(ALL_BUT_PII)),
        ("roles: {'\"R\"': {}}\npeople: {JO: ['\"R\"']}", "roles: {R: {}}\npeople: {JO: [R]}"),
        (
            role("read: [X.*]") + "existing: {sharedDatabases: [X]}",
            role("grants: {databases: [{name: X, privileges: [IMPORTED PRIVILEGES]}]}") + "existing: {databases: [X]}",
        ),
    ],
)
def test_other_form_gives_the_same_output(source: str, clean: str) -> None:
    assert rendered(source).text == rendered(clean).text


@pytest.mark.parametrize(
    "source",
    [
        role("read: [D.PII]", ALL_BUT_PII.replace("Read", "Write")),
        role("read: [D.*]", "types: [VIEW]", ALL_BUT_PII),
        role("read: [A_PROD.*]", "write: [A_<env>.*]", name="R_<env>"),
        role("grants: {schemas: [{name: A_DEV.*, level: Read, except: [A_DEV.OF_OTHERS]}]}"),
        refined("groups: [DEVS]", "groups: [DEVS, OPS]"),
        role("write: [A_PROD.*]"),
        role("write: [D.S]", "grants: {schemas: [{name: A_PROD.*, level: Write}]}", name="R_<env>"),
        role("groups: [TEAM@A.COM]") + "existing: {roles: [TEAM@A.COM]}",
        role() + "people: {R: [R]}",
        "databases: {old: {defaults: false, managementPolicies: {adoptionPolicy: adopt}}}",
        "existing: {roles: [old]}\nroles: {R: {groups: [Data Team]}}\npeople: {jo: [old]}",
        "serviceUsers: {B: {previousName: A, loginName: B}, A: {}}",
        "roles:\n  R:\n    comment: Analysts # and others\n  Q:\n    comment: 'Ask in #data-help'",
        "roles:\n  R:\n    comment: Reads each D_${env}",
        role("read: [A_<env>.*]", name="R_<env>") + "serviceUsers: {U_<env>: {roles: [R_PROD]}}",
        WRITERS + "    in: {PROD: {grants: {members: {users: [U_DEV]}}}}\nserviceUsers: {U_<env>: {roles: [R_<env>]}}",
        service_user("defaultWarehouse: BIG").replace("  R:", "  Q: {warehouses: [BIG], groups: [R]}\n  R:"),
        service_user("defaultWarehouse: BIG").replace("  R:", "  Q: {warehouses: [BIG], groups: [PUBLIC]}\n  R:"),
        service_user("defaultNamespace: SNOWFLAKE.ACCOUNT_USAGE"),
    ],
)
def test_similar_file_that_means_what_it_says_is_accepted(source: str) -> None:
    assert errors_of(source) == ()


def test_name_in_quotes_is_exact_and_needs_none_once_it_is_rendered() -> None:
    source = (
        "databases: {'\"my db\"': {}}\nwarehouses: {'\"w\"': {}}\nroles: {R: {read: [my db.*], warehouses: ['\"w\"']}}"
    )
    assert [spec.get("name") for spec in specs(source).values()] == ["my db", "w", "R", None]
    output = rendered(source).text
    assert rendered(source.replace('"', ""), output).text == output


def test_membership_that_has_ended_since_it_was_rendered_is_accepted() -> None:
    source = "roles: {R: {}}\npeople: {JO: [{role: R, until: 2020-01-01T00:00:00Z}]}"
    assert errors_of(source, rendered(source).text) == ()


def test_login_name_of_a_user_that_was_renamed_earlier_is_refused() -> None:
    output = rendered("serviceUsers: {B: {previousName: A}}", rendered("serviceUsers: {A: {}}").text).text
    (error,) = errors_of("serviceUsers: {B: {}, A: {}}", output)
    assert "B on line 1 has the login name A" in error


def test_errors_are_one_for_each_cause_and_at_most_twenty() -> None:
    (error,) = errors_of("roles: {ANALIST: {}}\npeople:\n" + "".join(f"  P{n}: [ANALYST]\n" for n in range(1050)))
    assert error.startswith("p:3: people.P0: role ANALYST is not declared; did you mean ANALIST?")
    assert "(also on lines 4, 5" in error
    errors = errors_of("people:\n" + "".join(f"  P{number}: [R{number}]\n" for number in range(100)))
    assert len(errors) == 20
    assert errors[-1].endswith("(further errors are not shown)")


def test_name_of_others_in_lower_case_is_a_warning() -> None:
    (warning,) = rendered("roles: {'\"r\"': {}}\npeople:\n  jo: [r]").find_warnings()
    assert warning.line == 3
    assert warning.message.endswith("You probably mean JO")


def test_warning_of_a_kind_has_its_line() -> None:
    (warning,) = rendered("serviceUsers:\n  U: {type: LEGACY_SERVICE}").find_warnings()
    assert warning.line == 2
    assert "converts LEGACY_SERVICE users" in warning.message


def test_unusual_access_that_is_in_the_output_stays_valid() -> None:
    explicit = "grants: {schemas: [{name: A_PROD.*, level: Write}], members: {roles: ['\"TEAM@A.COM\"']}}"
    output = rendered(role(explicit, name="R_<env>")).text
    assert errors_of(role("write: [A_PROD.*]", "groups: [TEAM@A.COM]", name="R_<env>"), output) == ()


def test_unusual_value_that_is_in_the_output_stays_valid() -> None:
    source = "roles:\n  R:\n    comment: Analysts #412"
    assert errors_of(source, rendered(source.removesuffix(" #412")).text) == ()


def test_rotation_can_copy_the_second_key_to_the_first() -> None:
    source = f"serviceUsers:\n  U: {{rsaPublicKeyValue: FIRST, rsaPublicKey2Value: {public_key(2)}}}"
    output = rendered(source.replace("FIRST", public_key(1))).text
    assert errors_of(source.replace("FIRST", public_key(2)), output) == ()


def test_new_service_user_cannot_take_the_key_file_of_another() -> None:
    def render_users(*names: str, existing: str | None) -> str:
        source = "serviceUsers:\n" + "".join(f"  {name}: {{publicKeyFile: a.pub}}\n" for name in names)
        return render(source, source_name="p", read_key=lambda _: public_key(1), existing_output=existing).text

    with pytest.raises(PlatformError, match=r"p:2: serviceUsers\.NEW\.publicKeyFile: OLD on line 3 also has a\.pub"):
        render_users("NEW", "OLD", existing=render_users("OLD", existing=None))
