from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("till", "0001_initial")]
    operations = [
        migrations.AlterField("Sale", "id", models.BigAutoField(primary_key=True)),
        migrations.RenameField("Discount", "line", "position"),
        migrations.RenameModel("Line", "Position"),
        migrations.CreateModel("Method", [("id", models.AutoField(primary_key=True))]),
        migrations.CreateModel("Payment", [
            ("id", models.AutoField(primary_key=True)),
            ("method", models.ForeignKey("till.Method", models.PROTECT))]),
        migrations.AddField("Payment", "sale", models.ForeignKey("till.Sale", models.CASCADE)),
        migrations.AddField("Position", "quantity", models.IntegerField(null=True)),
    ]
