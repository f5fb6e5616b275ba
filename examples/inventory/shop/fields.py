"""Model fields for pg_converge's CRDT types.

A CRDT column holds a value together with its history, and SELECT returns both.  These fields cast
the column to its plain type when they read it, and send plain values when they write it.  So the
application sees an int, a list or a str, and pg_converge works out what a save() has changed.
"""
from typing import Any

from django.contrib.postgres.fields import ArrayField
from django.db import models


class CrdtMixin:
    """Makes a field for plain_type use a column of crdt_type."""

    crdt_type: str
    plain_type: str

    def db_type(self, connection: Any) -> str:
        return self.crdt_type

    def cast_db_type(self, connection: Any) -> str:
        return self.plain_type

    def select_format(self, compiler: Any, sql: str, params: Any) -> tuple[str, Any]:
        return f"({sql})::{self.plain_type}", params

    def get_placeholder(self, value: Any, compiler: Any, connection: Any) -> str:
        # An expression such as F("views") + 1 works on the column itself.
        return "%s" if hasattr(value, "as_sql") else f"%s::{self.plain_type}"


class CounterField(CrdtMixin, models.BigIntegerField):
    """A number whose concurrent changes add up."""

    crdt_type = "converge.pncounter"
    plain_type = "bigint"


class DocumentField(CrdtMixin, models.TextField):
    """A text whose concurrent edits are all kept."""

    crdt_type = "converge.document"
    plain_type = "text"


class SetField(CrdtMixin, ArrayField):
    """A sorted list of strings, in which an addition wins over a concurrent removal."""

    crdt_type = "converge.orset"
    plain_type = "text[]"

    def __init__(self, **options: Any) -> None:
        options.setdefault("base_field", models.TextField())
        super().__init__(**options)
