"""Makes customers, and books purchases for them until a file appears.

    work.py STOP_FILE SHARD=CONNINFO...

The module "recipe" is the example in docs/applications/shards.md.  Prints the numbers of customers
and purchases, and how often a customer was found on another shard than before.
"""
import os
import random
import sys

import django
from django.conf import settings

options = {name: dict(pair.split("=") for pair in conninfo.split())
           for name, conninfo in (argument.split("=", 1) for argument in sys.argv[2:])}
settings.configure(
    INSTALLED_APPS=["shop"],
    DEFAULT_AUTO_FIELD="django.db.models.BigAutoField",
    DATABASES={"default": {}, **{
        name: {"ENGINE": "django.db.backends.postgresql", "NAME": given.pop("dbname"),
               "OPTIONS": given} for name, given in options.items()}})
django.setup()

from recipe import for_customer, new_customer  # noqa: E402
from shop.models import Customer  # noqa: E402

random.seed(os.environ.get("SEED", "1"))
bought = {new_customer(f"c{n}").id: 0 for n in range(30)}
homes = {}
moved = 0


def buy(shard, key):
    """Finds the customer with all purchases so far, and adds one."""
    customer = Customer.objects.using(shard).select_for_update().get(id=key)
    assert customer.purchase_set.count() == bought[key], f"customer {key} lacks purchases"
    customer.purchase_set.create(total=1)
    return shard


while not os.path.exists(sys.argv[1]):
    key = random.choice(list(bought))
    home = for_customer(key, lambda shard: buy(shard, key))
    bought[key] += 1
    moved += homes.get(key, home) != home
    homes[key] = home
    if random.random() < 0.05:
        bought[new_customer("late").id] = 0
print(len(bought), sum(bought.values()), moved)
