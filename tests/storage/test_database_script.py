"""The script that creates a site's databases can be run at every upgrade."""

from __future__ import annotations

import re
import shutil
from collections import defaultdict
from dataclasses import replace
from pathlib import Path

import pytest

from deploy.images.site_files import database_script
from deploy.local.description import Description
from deploy.postgres.roles import DATABASES
from deploy.postgres.server import Server, rows


@pytest.mark.skipif(shutil.which("psql") is None, reason="psql is not in PATH")
def test_a_second_run_retains_the_data_and_updates_the_passwords(
    database_server: Description, tmp_path: Path
) -> None:
    server, file = Server.at(database_server.superuser_url), tmp_path / "databases.sql"

    def run_script(password: str) -> None:
        script = database_script(defaultdict(lambda: password))
        # The test server already has the portal's own roles and databases.
        file.write_text(re.sub(rf"\b({'|'.join(DATABASES)})", r"script_\1", script))
        server.run("psql", "--no-psqlrc", "--set=ON_ERROR_STOP=1", f"--file={file}", "postgres")

    try:
        run_script("first")
        owner = replace(server, user="script_cases_owner", password="first")
        owner.execute("script_cases", "CREATE TABLE words AS SELECT unnest('{å,ø,æ,z}'::text[]) w")
        run_script("second")
        service = replace(server, user="script_cases", password="second")
        with service.connected("script_cases") as connection:
            assert rows(connection, "SELECT string_agg(w, '' ORDER BY w) FROM words") == [("zæøå",)]
    finally:
        for name in DATABASES:
            server.execute(
                "postgres",
                f"DROP DATABASE IF EXISTS script_{name} WITH (FORCE)",
                f"DROP ROLE IF EXISTS script_{name}, script_{name}_owner",
            )
