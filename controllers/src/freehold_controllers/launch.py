"""Entry points of the controllers. They configure the garbage collector before a program is imported."""

from __future__ import annotations

from importlib.util import find_spec

from freehold.base.imports import rare_collections


def account() -> None:
    """Run `freehold-account`."""
    with rare_collections():
        from freehold_controllers.snowflake.main import account_main  # noqa: PLC0415
    account_main()


def schema() -> None:
    """Run `freehold-schema`."""
    with rare_collections():
        from freehold_controllers.snowflake.main import schema_main  # noqa: PLC0415
    schema_main()


def postgres() -> None:
    """Run `freehold-postgres`, or exit with 1 if the extra `postgres` is not installed."""
    if missing := [each for each in ("kopf", "psycopg") if find_spec(each) is None]:
        raise SystemExit(f"freehold-postgres needs {' and '.join(missing)}; install freehold-controllers[postgres]")
    with rare_collections():
        from freehold_controllers.postgres.main import main  # noqa: PLC0415
    main()
