"""Reads, changes and saves a row through SQLAlchemy's reflected models; see types/clients.pl."""
import sys

from sqlalchemy import create_engine
from sqlalchemy.ext.automap import automap_base
from sqlalchemy.orm import Session

engine = create_engine("postgresql+psycopg2://")
base = automap_base()
base.prepare(autoload_with=engine)
for table in ["ours", "plain"]:
    with Session(engine) as session:
        model = base.classes[table]
        card = session.get(model, int(sys.argv[1]))
        print(table, [card.votes, card.done, card.tags, card.steps, card.meta, card.body],
              session.query(model).filter(model.id == card.id, model.steps.any("stir")).count())
        for word in sys.argv[2:]:
            card.votes += 1
            card.done = card.done or word == "one"
            card.tags = [tag for tag in card.tags if tag != word] + [f"new {word}"]
            card.steps = card.steps + ["stir"]
            card.meta = {**card.meta, word: True}
            card.body = card.body.replace(word, word.upper())
        session.commit()
