"""The examples of the PostgreSQL guides, by section."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

import yaml

from tests.harness.doc_examples import section_blocks
from tests.harness.paths import ROOT


@dataclass(frozen=True)
class Section:
    """A section of a page in docs/guides."""

    page: str
    heading: str

    def blocks(self, language: str) -> list[str]:
        return section_blocks(ROOT / "docs/guides" / self.page, self.heading, language)

    def block(self, language: str) -> str:
        """Return the only block in a language."""
        (text,) = self.blocks(language)
        return text

    def document(self, index: int = 0) -> dict[str, Any]:
        """Return the content of a YAML block."""
        return dict(yaml.safe_load(self.blocks("yaml")[index]))


CREATE_DATABASES = Section("postgresql.md", "Create databases")
CONNECT = Section("postgresql-applications.md", "Connect")
VERIFY = Section("postgresql-applications.md", "Verify the server")
DJANGO = Section("postgresql-applications.md", "Django")
ALEMBIC = Section("postgresql-applications.md", "Alembic")
NODE_POSTGRES = Section("postgresql-applications.md", "node-postgres")
PG_DUMP = Section("postgresql-applications.md", "pg_dump")
LAPTOP = Section("postgresql-applications.md", "Connect from a laptop")
MIGRATIONS = Section("postgresql-roles.md", "Roles for migrations")
HIDE = Section("postgresql-roles.md", "Hide a schema or a column")
ROTATION = Section("postgresql-roles.md", "Rotate a password without failed connections")
CHANGE_DATA_CAPTURE = Section("postgresql-roles.md", "Change data capture")
RESTORE = Section("postgresql-existing.md", "Restore a dump from another server")
SINGLE_DATABASE = Section("postgresql-backups.md", "Restore a single database")
LOADER = Section("postgresql-loader.md", "Declare both logins")
LOADER_CONSENT = Section("postgresql-loader.md", "Allow the loader")
LOADER_STREAM = Section("postgresql-loader.md", "Stream the changes")
