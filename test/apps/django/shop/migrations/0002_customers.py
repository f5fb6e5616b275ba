import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("shop", "0001_initial")]
    operations = [
        migrations.CreateModel(
            name="Customer",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False,
                                           verbose_name="ID")),
                ("name", models.CharField(max_length=100)),
            ],
            options={"db_table": "customer"},
        ),
        migrations.AddField("item", "price", models.IntegerField(default=5)),
        migrations.RenameField("item", "name", "title"),
        migrations.AddIndex("item", models.Index(fields=["title"], name="item_title")),
        migrations.AddField(
            "item",
            "customer",
            models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL,
                              to="shop.customer"),
        ),
    ]
