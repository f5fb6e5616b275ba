"""work.py LOGIN ACTION [ARGUMENT...]: does one thing through Tryton's own code, as that user.

TRYTOND_DATABASE_URI names the server, and DB_NAME the database.
"""
import os
import sys
from decimal import Decimal

from proteus import Model, config

PASSWORD = os.environ["TRYTON_PASSWORD"]


def one(model, *conditions):
    found, = Model.get(model).find(list(conditions), limit=1)
    return found


def found():
    """Creates a company with all that a sale needs."""
    from trytond.modules.account.tests import tools as account
    from trytond.modules.account_invoice.tests import tools as invoice
    from trytond.modules.company.tests.tools import create_company, get_company

    create_company()
    company = get_company()
    year = invoice.set_fiscalyear_invoice_sequences(account.create_fiscalyear(company))
    year.click("create_period")
    account.create_chart(company)
    accounts = account.get_accounts(company)
    Model.get("account.invoice.payment.method")(
        name="Cash", journal=one("account.journal", ("type", "=", "cash")),
        credit_account=accounts["cash"], debit_account=accounts["cash"]).save()
    Model.get("product.category")(
        name="Goods", accounting=True, account_expense=accounts["expense"],
        account_revenue=accounts["revenue"]).save()


def add_product(name):
    Model.get("product.template")(
        name=name, type="goods", salable=True, list_price=Decimal(10),
        default_uom=one("product.uom", ("name", "=", "Unit")),
        account_category=one("product.category")).save()


def add_user(login):
    user = Model.get("res.user")(name=login, login=login, password=PASSWORD)
    user.groups.extend(Model.get("res.group").find([]))
    user.companies.append(one("company.company"))
    user.company = one("company.company")
    user.save()


def add_relation_type(name):
    """Needs the module party_relationship."""
    Model.get("party.relation.type")(name=name).save()


def relation_types():
    print(*sorted(kind.name for kind in Model.get("party.relation.type").find([])))


def sell(product):
    """A new customer orders, and gets a shipment and an invoice, which is paid."""
    from proteus import Wizard

    customer = Model.get("party.party")(name="Customer")
    customer.save()
    sale = Model.get("sale.sale")(party=customer)
    line = sale.lines.new()
    line.product = one("product.product", ("name", "=", product))
    line.quantity = 2
    sale.click("quote")
    sale.click("confirm")
    shipment, = sale.shipments
    for step in "assign_force", "pick", "pack", "done":
        shipment.click(step)
    invoice, = sale.invoices
    invoice.click("post")
    payment = Wizard("account.invoice.pay", [invoice])
    payment.form.payment_method = one("account.invoice.payment.method")
    payment.execute("choice")


def sales():
    """Prints the product, the seller, the state and the invoice's number of each sale."""
    for sale in Model.get("sale.sale").find([], order=[("create_date", "ASC")]):
        (line,), (invoice,) = sale.lines, sale.invoices
        print(line.product.name, sale.create_uid.login, sale.state, invoice.number)


def log_in(login):
    from trytond.security import login as open_session

    if not open_session(os.environ["DB_NAME"], login, {"password": PASSWORD}):
        sys.exit(f"{login} cannot log in")


def main(login, action, *arguments):
    config.set_trytond(os.environ["TRYTOND_DATABASE_URI"], user=login)
    log_in(login)
    globals()[action](*arguments)


if __name__ == "__main__":
    main(*sys.argv[1:])
