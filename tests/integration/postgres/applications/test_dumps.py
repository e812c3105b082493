"""pg_dump of a database of Freehold, and pg_restore of a dump from another server."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.harness.processes.postgres import MAJOR_VERSIONS, OLDEST, run_postgres
from tests.integration.postgres.applications.guides import HIDE, PG_DUMP, RESTORE, SINGLE_DATABASE
from tests.integration.postgres.applications.pods import OWNER, READ_ONLY, READ_WRITE, CommandFailed, Site

pytestmark = pytest.mark.client

each_major = pytest.mark.parametrize("major", MAJOR_VERSIONS, ids="postgres{}".format)

CONTENTS = """
CREATE EXTENSION citext;
CREATE SCHEMA billing;
CREATE TABLE items (id serial PRIMARY KEY, name citext);
CREATE TABLE billing.invoices (id int GENERATED ALWAYS AS IDENTITY, item int REFERENCES items);
CREATE VIEW billing.sold AS SELECT name FROM billing.invoices JOIN items ON items.id = item;
COMMENT ON TABLE items IS 'For sale';
INSERT INTO items (name) VALUES ('teapot');
INSERT INTO billing.invoices (item) VALUES (1);
"""

OTHER_SERVER = f"""
CREATE ROLE legacy;
CREATE ROLE analyst;
GRANT CREATE ON DATABASE postgres TO legacy;
COMMENT ON SCHEMA public IS 'The shop';
CREATE SCHEMA addons;
CREATE EXTENSION earthdistance SCHEMA addons CASCADE;
CREATE PUBLICATION everything FOR ALL TABLES;
SET ROLE legacy;
{CONTENTS}
GRANT SELECT ON items TO analyst;
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO analyst
"""
"""Other roles, an extension that is not trusted, and one that the manifest does not declare."""


@pytest.fixture(scope="module")
def source_url() -> Iterator[str]:
    with run_postgres(major=OLDEST) as server:
        server.execute(OTHER_SERVER)
        yield f"postgresql:///postgres?user=postgres&host={server.folder}"


@each_major
async def test_owner_restores_a_dump_from_another_server(site: Site, source_url: str) -> None:
    dump, restore = RESTORE.blocks("sh")
    site.world.declare(allowedExtensions=["earthdistance"])
    await site.declare(**RESTORE.document())
    owner = site.pod(OWNER)
    writer = site.pod(READ_WRITE)
    reader = site.pod(READ_ONLY)
    owner.run(f"unset PGHOSTADDR; SOURCE_URL='{source_url}'; {dump}")
    with pytest.raises(CommandFailed, match='schema "addons" already exists'):
        owner.run('pg_restore --single-transaction --no-owner --dbname="$DATABASE_URL" kvstore.dump')

    owner.run(restore)

    assert writer.sql("INSERT INTO items (name) VALUES ('cup') RETURNING id") == "2"
    assert writer.sql("INSERT INTO billing.invoices (item) VALUES (2) RETURNING id") == "2"
    assert reader.sql("SELECT name FROM billing.sold WHERE name = 'CUP'") == "cup"
    assert reader.sql("SELECT obj_description('items'::regclass), addons.earth()") == "For sale|6378168"
    await site.resync()
    owner.sql("ALTER TABLE billing.invoices ADD paid boolean")
    with pytest.raises(CommandFailed, match="permission denied for table invoices"):
        reader.sql("DELETE FROM billing.invoices")


@pytest.mark.parametrize("secret", [READ_ONLY, OWNER])
async def test_dump_has_the_data_and_sequences_of_all_schemas(site: Site, secret: str) -> None:
    await site.declare()
    owner = site.pod(OWNER)
    writer = site.pod(READ_WRITE)
    owner.sql(CONTENTS)
    owner.sql("SELECT lo_from_bytea(7, 'photo')")
    assert site.pod(secret).run(PG_DUMP.block("sh")) == ""
    owner.sql("DROP SCHEMA billing CASCADE; DROP TABLE items")
    owner.sql("SELECT lo_unlink(7)")
    owner.run(RESTORE.blocks("sh")[1])
    assert writer.sql("SELECT encode(lo_get(7), 'escape')") == "photo"
    assert writer.sql("TABLE billing.sold") == "teapot"
    assert writer.sql("INSERT INTO billing.invoices (item) VALUES (1) RETURNING id") == "2"


async def test_owner_restores_its_own_dump_with_the_privileges(site: Site) -> None:
    await site.declare(extensions=[])
    owner = site.pod(OWNER)
    owner.sql("CREATE TABLE users (id int, hash text); INSERT INTO users VALUES (1, 'x')")
    owner.run(PG_DUMP.block("sh"))
    owner.sql("DROP TABLE users")
    owner.run('pg_restore --single-transaction --dbname="$DATABASE_URL" kvstore.dump')
    assert site.pod(READ_WRITE).sql("SELECT hash FROM users") == "x"


async def test_single_database_is_restored_with_its_privileges(site: Site) -> None:
    dump, restore = SINGLE_DATABASE.blocks("sh")
    await site.declare()
    owner = site.pod(OWNER)
    reader = site.pod(READ_ONLY)
    owner.sql(f"{CONTENTS.replace('CREATE EXTENSION citext;', '').replace('citext', 'text')} {HIDE.blocks('sql')[0]}")
    server = site.primary.server
    restored = f"postgresql:///kvstore?user=postgres&host={server.folder}&port={server.port}"
    owner.run(f"unset PGHOSTADDR; RESTORED_URL='{restored}'; {dump}")
    owner.sql("DELETE FROM billing.invoices; DROP TABLE users")
    owner.run(restore)
    await site.resync()
    owner.sql("CREATE TABLE later ()")
    assert reader.sql("TABLE later; SELECT id FROM users; TABLE billing.sold") == "teapot"
    for hidden in ("SELECT password_hash FROM users", "TABLE payroll.any"):
        with pytest.raises(CommandFailed, match="permission denied"):
            reader.sql(hidden)
