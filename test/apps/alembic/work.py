"""work.py MIGRATION: the application as it was at that migration.

Writes until its standard input ends, or until the tables are no longer what it
knows. Then prints how many items it has inserted.
"""
import select
import sys

import sqlalchemy as sa


def work(migration: str) -> int:
    engine = sa.create_engine("postgresql+psycopg2://")
    tables = sa.MetaData()
    number = sa.Column("id", sa.Integer, primary_key=True)
    if migration == "1_items":
        item = sa.Table("item", tables, number, sa.Column("name", sa.String),
                        sa.Column("stock", sa.Integer))
    else:
        customer = sa.Table("customer", tables, number.copy(), sa.Column("name", sa.String))
        item = sa.Table("item", tables, number, sa.Column("title", sa.String),
                        sa.Column("stock", sa.Integer), sa.Column("customer_id", sa.Integer))
    inserted = 0
    while not select.select([sys.stdin], [], [], 0.02)[0]:
        try:
            with engine.begin() as connection:
                if migration == "1_items":
                    values = {"name": f"item {inserted}"}
                else:
                    new = connection.execute(customer.insert().values(name=f"customer {inserted}"))
                    values = {"title": f"item {inserted}",
                              "customer_id": new.inserted_primary_key[0]}
                last = connection.execute(item.insert().values(**values)).inserted_primary_key[0]
            inserted += 1
            with engine.begin() as connection:
                connection.execute(item.update().where(item.c.id.between(last - 19, last))
                                   .values(stock=item.c.stock + 1))
        except sa.exc.DBAPIError as error:
            print(error, file=sys.stderr)
            break
    return inserted


if __name__ == "__main__":
    print(work(sys.argv[1]))
