"""How concurrent writes to the ordinary columns are merged."""
from django.db import migrations


def set_strategy(table: str, column: str, strategy: str) -> migrations.RunSQL:
    sql = "SELECT converge.set_strategy(%s::regclass, %s, %s)"
    return migrations.RunSQL([(sql, [table, column, strategy])], [(sql, [table, column, "lww"])])


class Migration(migrations.Migration):
    dependencies = [("shop", "0001_initial")]

    operations = [
        set_strategy("shop_product", "stock", "counter"),
        set_strategy("shop_product", "tags", "set"),
        set_strategy("shop_product", "settings", "jsonb_merge"),
    ]
