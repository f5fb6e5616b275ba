"""work.py MIGRATION: the application as it was at that migration.

Writes until its standard input ends, or until the tables are no longer what it
knows. Then prints how many items it has inserted.
"""
import os
import select
import sys

import django
from django.db import DatabaseError, connection, transaction
from django.db.migrations.loader import MigrationLoader
from django.db.models import F


def work(migration: str) -> int:
    models = MigrationLoader(connection).project_state(("shop", migration)).apps
    item = models.get_model("shop", "Item")
    inserted = 0
    while not select.select([sys.stdin], [], [], 0.02)[0]:
        try:
            with transaction.atomic():
                if migration == "0001_initial":
                    new = item.objects.create(name=f"item {inserted}")
                else:
                    customer = models.get_model("shop", "Customer").objects.create(
                        name=f"customer {inserted}")
                    new = item.objects.create(title=f"item {inserted}", customer=customer)
            inserted += 1
            item.objects.filter(pk__lte=new.pk, pk__gt=new.pk - 20).update(stock=F("stock") + 1)
        except DatabaseError as error:
            print(error, file=sys.stderr)
            break
    return inserted


if __name__ == "__main__":
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "settings")
    django.setup()
    print(work(sys.argv[1]))
