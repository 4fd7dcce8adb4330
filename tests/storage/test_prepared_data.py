"""The statements that save and restore a database between tests."""

from sqlalchemy import create_engine

from tests.support.prepared_data import RESTORE, SAVE


def test_restoring_does_not_depend_on_the_order_of_columns(databases):
    engine = create_engine(databases.url("notify"))
    with engine.connect() as connection:  # it rolls back
        connection.connection.cursor().execute(f"""
            SET LOCAL session_replication_role = replica;
            CREATE TABLE pair AS SELECT 'first' AS a, 'second' AS b;
            CREATE SCHEMA prepared; {SAVE};
            ALTER TABLE pair DROP a, ADD a text; {RESTORE}
        """)
        assert connection.exec_driver_sql("SELECT a, b FROM pair").all() == [("first", "second")]
    engine.dispose()
