import sqlalchemy as sa
from alembic import op

revision = "1_items"
down_revision = None


def upgrade() -> None:
    op.create_table(
        "item",
        sa.Column("id", sa.Integer, primary_key=True),
        sa.Column("name", sa.String(100), nullable=False),
        sa.Column("stock", sa.Integer, nullable=False, server_default="0"),
        sa.Column("state", sa.Enum("new", "sold", name="item_state"), nullable=False,
                  server_default="new"),
    )


def downgrade() -> None:
    op.drop_table("item")
    op.execute("DROP TYPE item_state")
