"""The tables of docs/applications/shards.md."""
from django.db import models


class Customer(models.Model):
    name = models.TextField()

    class Meta:
        db_table = "customer"


class Purchase(models.Model):
    customer = models.ForeignKey(Customer, models.CASCADE)
    total = models.DecimalField(max_digits=10, decimal_places=0)

    class Meta:
        db_table = "purchase"
