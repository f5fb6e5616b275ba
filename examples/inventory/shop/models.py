"""An inventory that several nodes write to.

All fields are Django's own.  Migration 0002 says how concurrent changes of a product are merged.
"""
from django.contrib.postgres.fields import ArrayField
from django.db import models, transaction


class Product(models.Model):
    sku = models.TextField(unique=True)
    stock = models.PositiveIntegerField(default=0)
    tags = ArrayField(models.TextField(), default=list)
    settings = models.JSONField(default=dict)
    views = models.BigIntegerField(default=0)
    description = models.TextField(default="")
    suppliers = ArrayField(models.TextField(), default=list)
    updated_at = models.DateTimeField(auto_now=True)


class Order(models.Model):
    customer = models.TextField()
    note = models.TextField(default="")


class OrderLine(models.Model):
    order = models.ForeignKey(Order, models.CASCADE, related_name="lines")
    product = models.ForeignKey(Product, models.PROTECT)
    quantity = models.PositiveIntegerField()


def sell(customer: str, quantities: dict[str, int]) -> Order:
    """Take products from the stock by SKU.  Raises IntegrityError if this node has too few."""
    with transaction.atomic():
        order: Order = Order.objects.create(customer=customer)
        for sku, quantity in sorted(quantities.items()):
            Product.objects.filter(sku=sku).update(stock=models.F("stock") - quantity)
            order.lines.create(product=Product.objects.get(sku=sku), quantity=quantity)
    return order
