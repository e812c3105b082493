"""An idle day and one new person in the company of `benchmarks.account.company`.

The day is measured as in `benchmarks.account.day`. Then a person gets the large role in the platform file. At the
end the controllers stop, and the same edit for a second person is planned with the cluster.

Metrics:
    platform_person_statements: All statements from the apply until Ready, also those of a resync in the same seconds.
    platform_person_claim_reads: The claims that the webhook reads for that edit.
    platform_plan_person_statements: The statements and logins of `freehold plan` for the second person.
    platform_plan_all_statements: The same with `--all`.
    platform_plan_person_ratio: The first of these two divided by the second.
    platform_plan_unchanged_statements: The statements and logins of `freehold plan` before that edit.
    platform_render_cpu_seconds: The whole process of `freehold render` for the first edit, with existing output.
"""

from __future__ import annotations

import tempfile
from functools import partial
from pathlib import Path

from benchmarks.account import day
from benchmarks.account.company import LARGE_ROLE, Company, create_person
from benchmarks.account.measurement import Measurement
from benchmarks.account.simulation import Simulation, simulate
from freehold.claims.model import CLAIM
from freehold_cli.library.planner.review.summary import Review

_NEW_PERSON = "NEW@ACME.COM"
_PLANNED_PERSON = "PLANNED@ACME.COM"


def measure(scale: float) -> Measurement:
    """Apply the platform file, let a day pass and add a person.

    Raises:
        RuntimeError: The controllers have not done their work, or have changed the idle account.
    """
    with tempfile.TemporaryDirectory() as folder:
        return simulate(partial(_measure, company=Company(Path(folder), scale)))


async def _measure(simulation: Simulation, *, company: Company) -> Measurement:
    company.render()
    async with simulation.controllers():
        keys = await company.deploy(simulation)
        cost = await day.measure_hours(simulation, keys)
        cost.require_no_writes()
        person = await _add_person(simulation, company)
    idle = day.per_day("platform_idle", cost)
    plans = await _plan_person(simulation, company)
    return Measurement(
        {**idle.metrics, **person.metrics, **plans.metrics}, {**idle.details, **person.details, **plans.details}
    )


async def _add_person(simulation: Simulation, company: Company) -> Measurement:
    create_person(simulation, _NEW_PERSON)
    before = company.specs()
    company.people[_NEW_PERSON] = LARGE_ROLE
    render_seconds = company.render()
    ((key, spec),) = ((key, spec) for key, spec in company.specs().items() if spec != before.get(key))

    with simulation.measure() as cost:
        reads = await simulation.admit(key, spec)
        await simulation.wait_until_ready(simulation.apply(key.kind, key.name, spec))
    roles = [row["role"] for row in simulation.sql(f'SHOW GRANTS TO USER "{_NEW_PERSON}"', "SECURITYADMIN")]
    if LARGE_ROLE not in roles:
        raise RuntimeError(f"{key} is Ready, but {_NEW_PERSON} lacks the role {LARGE_ROLE}")

    metrics = {
        "platform_person_statements": cost.statements,
        "platform_person_claim_reads": reads[CLAIM.path.plural],
        "platform_render_cpu_seconds": render_seconds,
    }
    return Measurement(metrics, {"platform_person_statements": cost.breakdown()})


async def _plan_person(simulation: Simulation, company: Company) -> Measurement:
    create_person(simulation, _PLANNED_PERSON)
    unchanged_plan, unchanged = await simulation.plan(company.manifests())
    if unchanged_plan.entries:
        raise RuntimeError(f"the plan of the unchanged file has {len(unchanged_plan.entries)} entries")

    company.people[_PLANNED_PERSON] = LARGE_ROLE
    company.render()
    plan, cost = await simulation.plan(company.manifests())
    full_plan, full_cost = await simulation.plan(company.manifests(), plans_all=True)
    for review in (Review(plan), Review(full_plan)):
        if review.headline != "1 user gains access; 1 to alter":
            raise RuntimeError(f"the plan for {_PLANNED_PERSON} says: {review.headline}")

    metrics = {
        "platform_plan_person_statements": cost.statements,
        "platform_plan_all_statements": full_cost.statements,
        "platform_plan_person_ratio": cost.statements / full_cost.statements,
        "platform_plan_unchanged_statements": unchanged.statements,
    }
    return Measurement(metrics, {"platform_plan_person_statements": cost.breakdown()})
