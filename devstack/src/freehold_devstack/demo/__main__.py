"""`python -m freehold_devstack.demo`: run the Snowflake demo."""

from typing import Annotated

import typer

from freehold_devstack.demo.stage import opened, opened_without_containers
from freehold_devstack.demo.story import ENDING, STORY, prepare_quick_start
from freehold_devstack.demo.telling import tell
from freehold_devstack.prerequisites import Tier


def main(
    tier: Annotated[Tier, typer.Option(help="`cluster` has real nodes, and needs root and Go.")] = Tier.CONTROL_PLANE,
) -> None:
    """Run the demo. With KEEP=1 in the environment, leave it running."""
    tell(opened if tier is Tier.CLUSTER else opened_without_containers, STORY, ENDING, [prepare_quick_start])


if __name__ == "__main__":
    typer.run(main)
