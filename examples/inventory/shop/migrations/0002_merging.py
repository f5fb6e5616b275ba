"""How concurrent writes to a product are merged."""
from django.db import migrations


def set_type(table: str, column: str, merging_type: str, base_type: str) -> migrations.RunSQL:
    sql = f"ALTER TABLE {table} ALTER {column} TYPE "
    return migrations.RunSQL(sql + merging_type, sql + base_type)


def set_strategy(table: str, column: str, strategy: str) -> migrations.RunSQL:
    sql = "SELECT converge.set_strategy(%s::regclass, %s, %s)"
    return migrations.RunSQL([(sql, [table, column, strategy])], [(sql, [table, column, "lww"])])


class Migration(migrations.Migration):
    dependencies = [("shop", "0001_initial")]

    operations = [
        set_type("shop_product", "views", "converge.counter", "bigint"),
        set_type("shop_product", "tags", "converge.merged_set", "text[]"),
        set_type("shop_product", "suppliers", "converge.merged_list", "text[]"),
        set_type("shop_product", "settings", "converge.merged_jsonb", "jsonb"),
        set_type("shop_product", "description", "converge.merged_text", "text"),
        # A strategy does the same for a column that keeps its type, here integer.
        set_strategy("shop_product", "stock", "counter"),
    ]
