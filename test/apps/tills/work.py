"""work.py MIGRATION ACTION [ARGUMENT...]: does one thing with the models of that migration."""
import os
import sys

import django
from django.db import connection, transaction
from django.db.migrations.loader import MigrationLoader


class Till:
    def __init__(self, migration):
        self.models = MigrationLoader(connection).project_state(("till", migration)).apps
        self.has_payments = migration != "0001_initial"
        self.lines = self.objects("Position" if self.has_payments else "Line")
        self.sales = self.objects("Sale")

    def objects(self, model):
        return self.models.get_model("till", model).objects

    def line(self, sale_id, remark):
        product = self.objects("Product").first()
        return self.lines.model(sale_id=sale_id, product=product, remark=remark)

    def found(self):
        self.objects("Shop").bulk_create(self.objects("Shop").model(id=n) for n in (7, 8))
        self.objects("Product").create(name="tea")

    def add_method(self):
        self.objects("Method").create()

    def sell(self, shop, remark):
        """A sale with three lines, of which one is a copy, and a discount."""
        sale = self.sales.create(shop_id=shop, remark="open")
        first, _ = self.lines.bulk_create(self.line(sale.id, remark) for _ in range(2))
        discount = {"position" if self.has_payments else "line": first, "rate": 5}
        self.objects("Discount").create(**discount)
        copy = self.lines.get(pk=first.pk)
        copy.save()
        copy.pk = None
        copy.save()
        sale = self.sales.get(pk=sale.pk)
        sale.remark = remark
        sale.save()
        if self.has_payments:
            self.objects("Payment").create(sale=sale, method=self.objects("Method").first())

    def load(self, shop, number, remark):
        """Saves a line before its sale, as loaddata may."""
        self.line(number, remark).save()
        self.sales.create(id=number, shop_id=shop, remark=remark)

    def move(self, remark, shop):
        sale = self.sales.get(remark=remark)
        sale.shop_id = shop
        sale.save()

    def cancel(self, remark):
        self.sales.get(remark=remark).delete()

    def show(self):
        """Prints the remark of each line, and the numbers of discounts and payments."""
        print(*sorted(self.lines.values_list("remark", flat=True)),
              self.objects("Discount").count(),
              self.objects("Payment").count() if self.has_payments else "-")


def main(migration, action, *arguments):
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "settings")
    django.setup()
    with transaction.atomic():
        getattr(Till(migration), action)(*arguments)


if __name__ == "__main__":
    main(*sys.argv[1:])
