import sqlalchemy as sa
from alembic import op

revision = "2_customers"
down_revision = "1_items"


def upgrade() -> None:
    op.create_table(
        "customer",
        sa.Column("id", sa.Integer, primary_key=True),
        sa.Column("name", sa.String(100), nullable=False),
    )
    op.add_column("item", sa.Column("price", sa.Integer, nullable=False, server_default="5"))
    op.alter_column("item", "name", new_column_name="title")
    op.alter_column("item", "stock", type_=sa.BigInteger)
    op.create_index("item_title", "item", ["title"])
    op.add_column("item", sa.Column("customer_id", sa.Integer))
    op.create_foreign_key("item_customer", "item", "customer", ["customer_id"], ["id"],
                          ondelete="SET NULL")


def downgrade() -> None:
    op.drop_column("item", "customer_id")
    op.drop_index("item_title")
    op.alter_column("item", "stock", type_=sa.Integer)
    op.alter_column("item", "title", new_column_name="name")
    op.drop_column("item", "price")
    op.drop_table("customer")
