"""The tables of the inventory."""
from django.contrib.postgres.fields import ArrayField
from django.contrib.postgres.operations import CreateExtension
from django.db import migrations, models


def key() -> models.BigAutoField:
    return models.BigAutoField(
        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
    )


class Migration(migrations.Migration):
    initial = True

    operations = [
        # This does nothing on a node, or in a test database whose template has the extension.
        CreateExtension("pg_converge"),
        migrations.CreateModel("Product", [
            ("id", key()),
            ("sku", models.TextField(unique=True)),
            ("stock", models.PositiveIntegerField(default=0)),
            ("tags", ArrayField(models.TextField(), default=list)),
            ("settings", models.JSONField(default=dict)),
            ("views", models.BigIntegerField(default=0)),
            ("description", models.TextField(default="")),
            ("suppliers", ArrayField(models.TextField(), default=list)),
            ("updated_at", models.DateTimeField(auto_now=True)),
        ]),
        migrations.CreateModel("Order", [
            ("id", key()),
            ("customer", models.TextField()),
            ("note", models.TextField(default="")),
        ]),
        migrations.CreateModel("OrderLine", [
            ("id", key()),
            ("order", models.ForeignKey("shop.Order", models.CASCADE, related_name="lines")),
            ("product", models.ForeignKey("shop.Product", models.PROTECT)),
            ("quantity", models.PositiveIntegerField()),
        ]),
    ]
