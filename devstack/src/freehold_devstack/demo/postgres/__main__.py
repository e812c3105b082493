"""`python -m freehold_devstack.demo.postgres`: run the PostgreSQL demo."""

from freehold_devstack.demo.postgres.environment import start_postgres_demo
from freehold_devstack.demo.postgres.steps import CLEANUP_STEPS, STEPS
from freehold_devstack.demo.runner import run_demo

if __name__ == "__main__":
    run_demo(start_postgres_demo, STEPS, CLEANUP_STEPS)
