"""Writes Python's values through psycopg 3 to the tables ours and plain; see types/drivers.pl."""
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal

import psycopg
from psycopg.types.json import Json, Jsonb

# column, its plain type, the value to insert, and the value to assign
CASES = [
    ("gcounter", "int8", 5, 2**40),
    ("pncounter", "int8", Decimal(70000), -3),
    ("bcounter", "int8", "12", 7.0),
    ("maxreg", "timestamptz", date(2026, 3, 1),
     datetime(2026, 3, 2, 10, 0, 0, 500, timezone(timedelta(hours=1)))),
    ("minreg", "numeric", 2.5, Decimal("-1E+3")),
    ("lwwreg", "jsonb", Json({"a": [1, None]}), Jsonb("text")),
    ("mvreg", "jsonb", Jsonb(["milk"]), Json([])),
    ("ewflag", "bool", True, "FALSE"),
    ("dwflag", "bool", False, True),
    ("gset", "text[]", ["NULL"], ["NULL", "New York"]),
    ("twopset", "text[]", ["a", "b"], ['"', "a"]),
    ("orset", "text[]", ["New York", "bob@5"], []),
    ("rwset", "text[]", [], ["", "{x}"]),
    ("ormap", "jsonb", Json({"a": {"b": 1}}), Jsonb({})),
    ("cart", "jsonb", Jsonb({"pen": 2}), '{"ink": 1}'),
    ("document", "text", 'document "Zürich"', ""),
]


def report(conn, step, row, column, plain):
    ours, expected = conn.execute(
        f"SELECT o.{column}::{plain}, p.{column} FROM ours o JOIN plain p USING (id) WHERE id = %s",
        [row]).fetchone()
    print("ok" if ours == expected and ours is not None else f"{ours!r} is not {expected!r}:",
          step, column)


def write(conn, row, placeholder):
    """Inserts, assigns, and writes back what was read, with parameters in one format."""
    for table in "ours", "plain":
        conn.execute(f"INSERT INTO {table} (id, {', '.join(case[0] for case in CASES)})"
                     f" VALUES ({row}"
                     + "".join(", %t" if isinstance(case[2], (str, list)) else f", {placeholder}"
                               for case in CASES) + ")",
                     [case[2] for case in CASES])
    for column, plain, _, value in CASES:
        report(conn, "insert", row, column, plain)

        # in binary, psycopg calls a string text, which the plain types refuse as well
        mark = "%t" if isinstance(value, str) or value == [] else placeholder
        for table in "ours", "plain":
            conn.execute(f"UPDATE {table} SET {column} = {mark} WHERE id = {row}", [value])
        report(conn, "update", row, column, plain)
        state = conn.execute(f"SELECT {column} FROM ours WHERE id = {row}").fetchone()
        conn.execute(f"UPDATE ours SET {column} = %s WHERE id = {row}", state)
        report(conn, "write back", row, column, plain)


def copy_in_binary(conn, source, row):
    """Sends the values of a plain row in the binary forms that psycopg makes of them."""
    columns = ", ".join(case[0] for case in CASES)
    values = conn.execute(f"SELECT {columns} FROM plain WHERE id = {source}").fetchone()
    for table in "ours", "plain":
        with conn.cursor().copy(f"COPY {table} (id, {columns}) FROM STDIN (FORMAT binary)") as copy:
            copy.set_types(["int4"] + [case[1] for case in CASES])
            copy.write_row([row] + [Jsonb(value) if case[1] == "jsonb" else value
                                    for case, value in zip(CASES, values)])
    for column, plain, _, _ in CASES:
        report(conn, "copy", row, column, plain)


with psycopg.connect(autocommit=True, client_encoding="UTF8") as connection:
    write(connection, 1, "%t")
    write(connection, 2, "%b")
    copy_in_binary(connection, 1, 3)
    totals = [connection.execute(
        f"SELECT sum(pncounter), avg(gcounter), max(pncounter * %s) FROM {table}", [2]).fetchone()
              for table in ("ours", "plain")]
    print("ok" if totals[0] == totals[1] else totals, "totals")
