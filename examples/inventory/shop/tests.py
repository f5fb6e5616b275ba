"""Tests that need only one database, which is not a node."""
from django.db import IntegrityError
from django.db.models import F, Sum
from django.test import TestCase

from shop.models import Order, Product, sell


class InventoryTest(TestCase):
    def setUp(self) -> None:
        self.teapot = Product.objects.create(
            sku="teapot", stock=10, tags=["red"], settings={"shelf": 1}, views=5,
            description="A teapot.", suppliers=["Acme", "Brun & Co"],
        )

    def test_saving_an_unchanged_product_changes_nothing(self) -> None:
        fields = ["stock", "tags", "settings", "views", "description", "suppliers"]
        Product.objects.get().save()
        self.assertEqual(
            Product.objects.values_list(*fields).get(),
            (10, ["red"], {"shelf": 1}, 5, "A teapot.", ["Acme", "Brun & Co"]),
        )

    def test_merging_fields_are_edited_as_plain_values(self) -> None:
        teapot = Product.objects.get()
        teapot.views += 1
        teapot.description += " Red."
        teapot.suppliers.clear()
        teapot.save()
        teapot.refresh_from_db()
        self.assertEqual(
            (teapot.views, teapot.description, teapot.suppliers), (6, "A teapot. Red.", [])
        )

    def test_merging_fields_work_in_queries(self) -> None:
        Product.objects.update(views=F("views") + 2)
        found = Product.objects.filter(
            views__gt=6, description__contains="teapot", suppliers__contains=["Acme"]
        )
        self.assertEqual(found.aggregate(total=Sum("views")), {"total": 7})

    def test_merging_fields_work_in_bulk(self) -> None:
        Product.objects.bulk_create([Product(sku="cup", suppliers=["Clay"]), Product(sku="lid")])
        products = list(Product.objects.order_by("sku"))
        for product in products:
            product.suppliers.append("Delf")
            product.views += 1
        Product.objects.bulk_update(products, ["suppliers", "views"])
        self.assertEqual(
            list(Product.objects.order_by("sku").values_list("views", "suppliers")),
            [(1, ["Clay", "Delf"]), (1, ["Delf"]), (6, ["Acme", "Brun & Co", "Delf"])],
        )

    def test_a_sale_takes_from_the_stock(self) -> None:
        order = sell("Ann", {"teapot": 3})
        self.assertEqual((order.lines.get().quantity, Product.objects.get().stock), (3, 7))

    def test_a_sale_beyond_the_stock_is_refused(self) -> None:
        with self.assertRaises(IntegrityError):
            sell("Ann", {"teapot": 11})
        self.assertEqual((Order.objects.count(), Product.objects.get().stock), (0, 10))
