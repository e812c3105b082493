"""Compares the emulator's journal of writes with the logs and the counts of the processes."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterable, Sequence

from prometheus_client.parser import text_string_to_metric_families

from freehold_controllers.snowflake.main import FIELD_MANAGER
from freehold_devstack.snowflake.engine.journal import JournalEntry
from tests.harness.processes.controllers import ControllerProcess, SnowflakeProcesses

_FIELD = re.compile(r' (\w+)=("(?:[^"\\]|\\.)*"|\S+)')


def assert_cause(writes: Iterable[JournalEntry], cause: str) -> None:
    """Assert that the query tags of all statements have this cause."""
    assert not [(each.text, each.query_tag) for each in writes if json.loads(each.query_tag)["cause"] != cause]


def assert_recorded(journal: Iterable[JournalEntry], processes: SnowflakeProcesses) -> None:
    """Assert that each write has one log line and one count, and that the webhook has logged its change."""
    sent = (each for each in journal if each.kind == "statement" and '"kind"' in each.query_tag)
    writes = {each.query_id: each for each in sent if not each.is_read_only}
    logs = "".join(each.log.read_text() for each in processes.controllers)
    lines = [dict(_FIELD.findall(each)) for each in logs.splitlines() if ": write statement " in each]
    assert sorted(each["query_id"] for each in lines) == sorted(writes)
    assert Counter((each["kind"], each["cause"], each["result"]) for each in lines) == _counts(processes.controllers)

    admitted = [
        json.loads(each) for each in processes.webhook_log.read_text().splitlines() if "admitted change" in each
    ]
    changed = {(each["uid"], each["generation"]) for each in admitted if each["user"]}
    deleted = {each["uid"] for each in admitted if each["operation"] == "DELETE"}
    for line in lines:
        entry = writes[line["query_id"]]
        tag = json.loads(entry.query_tag)
        expected = {name: str(tag[name]) for name in ("kind", "namespace", "uid", "generation", "cause", "manager")}
        expected |= {"resource": tag["name"], "result": "ok" if entry.outcome == "ok" else "failed"}
        assert expected.items() <= line.items()
        assert tag["manager"] != FIELD_MANAGER
        if tag["cause"] == "deletion":
            assert tag["uid"] in deleted
        else:
            assert (tag["uid"], tag["generation"]) in changed
        if tag["kind"] == "SQLStatement":
            assert line["statement"] == entry.text.split()[0]
            assert entry.text not in logs


def _counts(controllers: Sequence[ControllerProcess]) -> Counter[tuple[str, str, str]]:
    counts = Counter[tuple[str, str, str]]()
    for controller in controllers:
        series = re.findall(r"^freehold_writes_total.*\n", controller.metrics(), re.MULTILINE)
        for family in text_string_to_metric_families("".join(series)):
            for each in family.samples:
                counts[each.labels["kind"], each.labels["cause"], each.labels["result"]] += int(each.value)
    return counts
