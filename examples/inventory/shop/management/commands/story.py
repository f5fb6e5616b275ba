"""The steps of "make demo-inventory", each of which runs on one node."""
from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand
from django.db.models import F

from shop.models import Order, Product, sell


def open_shop() -> None:
    """Before the partition."""
    Product.objects.create(
        sku="teapot", stock=10, tags=["red", "sale"], settings={"shelf": 1},
        description="A teapot.", suppliers=["Acme"],
    )
    Product.objects.create(sku="cup", stock=50)
    sell("Ann", {"cup": 2})


def in_paris() -> None:
    """Paris sells 7 teapots, edits the product, and cancels Ann's order."""
    sell("Bea", {"teapot": 7, "cup": 4})
    Product.objects.filter(sku="teapot").update(views=F("views") + 3)
    teapot = Product.objects.get(sku="teapot")
    teapot.tags.remove("sale")
    teapot.settings["shelf"] = 2
    teapot.description = "A large teapot."
    teapot.suppliers.append("Brun")
    teapot.save()
    Order.objects.get(customer="Ann").delete()


def in_london() -> None:
    """London sells 6 teapots, edits the product too, and adds a note to Ann's order."""
    sell("Cid", {"teapot": 6, "cup": 4})
    Product.objects.filter(sku="teapot").update(views=F("views") + 4)
    teapot = Product.objects.get(sku="teapot")
    teapot.tags.append("new")
    teapot.settings["fragile"] = True
    teapot.description += " Holds a litre."
    teapot.suppliers.append("Clay")
    teapot.save()
    Order.objects.filter(customer="Ann").update(note="rush")


def show() -> None:
    """Print what this node has."""
    for p in Product.objects.order_by("sku"):
        print(f"  {p.sku}: {p.stock} in stock")
        if p.description:
            print(f"    tags {p.tags}, settings {p.settings}")
            print(f"    {p.views} views, suppliers {p.suppliers}, {p.description!r}")
    for order in Order.objects.order_by("customer"):
        lines = order.lines.order_by("product__sku")
        items = ", ".join(f"{line.quantity} x {line.product.sku}" for line in lines)
        note = f" ({order.note})" if order.note else ""
        print(f"  order of {order.customer}{note}: {items or 'no lines'}")


STEPS = {"open": open_shop, "paris": in_paris, "london": in_london, "show": show}


class Command(BaseCommand):
    help = "Run one step of the story of a network partition."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("step", choices=STEPS)

    def handle(self, *args: Any, **options: Any) -> None:
        STEPS[options["step"]]()
