"""The first step of `make test-all`: check for root and Go, then install and build everything that its tests need.

Tests can build their own prerequisites, but that would take CPU from the clusters of concurrent tests.
"""

from freehold_devstack import addons, build, cnpg_images, images, prerequisites
from freehold_devstack.errors import reported
from freehold_devstack.prerequisites import Tier
from release import REPOSITORY

EARLY = "0.0.1"
"""Version of the chart and images that test_release.py upgrades from."""


def main() -> None:
    """Build everything that is not in the cache."""
    with reported():
        prerequisites.ensure(Tier.CLUSTER)
        images.pause(build.ensure())
        prerequisites.promtool()
        addons.coredns()
        cnpg_images.ensure()
        images.project(REPOSITORY, (*images.TARGETS, images.EMULATOR))
        images.project(REPOSITORY, tag=EARLY)


if __name__ == "__main__":
    main()
