"""`python -m freehold_devstack.demo.postgres`: run the PostgreSQL demo."""

from freehold_devstack.demo.postgres.stage import opened
from freehold_devstack.demo.postgres.story import ENDING, STORY
from freehold_devstack.demo.telling import tell

if __name__ == "__main__":
    tell(opened, STORY, ENDING)
