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
    """Creates the first company, with all that a sale needs."""
    from trytond.modules.company.tests.tools import create_company

    create_company()
    open_books()


def add_company(login):
    """Creates another company, and a user who works there."""
    party = Model.get("party.party")(name="Shop")
    party.save()
    company = Model.get("company.company")(party=party, currency=one("company.company").currency)
    company.save()
    add_user(login, company)


def open_books():
    """Gives the user's company all that a sale needs."""
    from trytond.modules.account.tests import tools as account
    from trytond.modules.account_invoice.tests import tools as invoice

    company = Model.get("company.company")(config.get_config().context["company"])
    year = invoice.set_fiscalyear_invoice_sequences(account.create_fiscalyear(company))
    year.click("create_period")
    account.create_chart(company)
    accounts = account.get_accounts(company)
    Model.get("account.invoice.payment.method")(
        name="Cash", journal=one("account.journal", ("type", "=", "cash")),
        credit_account=accounts["cash"], debit_account=accounts["cash"]).save()
    categories = Model.get("product.category")
    goods, = categories.find([]) or [categories(name="Goods", accounting=True)]
    goods.account_expense = accounts["expense"]
    goods.account_revenue = accounts["revenue"]
    goods.save()


def add_product(name):
    Model.get("product.template")(
        name=name, type="goods", salable=True, list_price=Decimal(10),
        default_uom=one("product.uom", ("name", "=", "Unit")),
        account_category=one("product.category")).save()


def add_user(login, company=None):
    company = company or one("company.company", ("id", "=", 1))
    user = Model.get("res.user")(name=login, login=login, password=PASSWORD)
    user.groups.extend(Model.get("res.group").find([]))
    user.companies.append(Model.get("company.company")(company.id))
    user.company = company
    user.save()


def add_relation_type(name):
    """Needs the module party_relationship."""
    Model.get("party.relation.type")(name=name).save()


def relation_types():
    print(*sorted(kind.name for kind in Model.get("party.relation.type").find([])))


def sell(product, remark=None):
    """A new customer orders, and gets a shipment and an invoice, which is paid."""
    from proteus import Wizard

    customer = Model.get("party.party")(name="Customer")
    customer.save()
    sale = Model.get("sale.sale")(party=customer)
    line = sale.lines.new()
    line.product = one("product.product", ("name", "=", product))
    line.quantity = 2
    line.unit_price = Decimal(10)
    line.description = sale.comment = remark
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
    if remark:
        Model.get("ir.note")(resource=sale, message=remark).save()


def sales():
    """Prints the product, the seller, the state and the invoice's number of each sale."""
    for sale in Model.get("sale.sale").find([], order=[("create_date", "ASC")]):
        (line,), (invoice,) = sale.lines, sale.invoices
        print(line.product.name, sale.create_uid.login, sale.state, invoice.number)


def remarks():
    """Prints the description of the line of each sale that is done."""
    print(*sorted(sale.lines[0].description
                  for sale in Model.get("sale.sale").find([("state", "=", "done")])))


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
