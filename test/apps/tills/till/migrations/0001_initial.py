from django.db import migrations, models


def key():
    return "id", models.AutoField(primary_key=True)


def parent(name):
    return name, models.ForeignKey(f"till.{name}", models.CASCADE)


class Migration(migrations.Migration):
    initial = True
    operations = [
        migrations.CreateModel("Shop", [key()]),
        migrations.CreateModel("Product", [key(), ("name", models.TextField())]),
        migrations.CreateModel("Sale", [key(), parent("shop"), ("remark", models.TextField())]),
        migrations.CreateModel(
            "Line", [key(), parent("sale"), parent("product"), ("remark", models.TextField())]),
        migrations.CreateModel(
            "Discount", [key(), parent("line"), ("rate", models.IntegerField())]),
    ]
