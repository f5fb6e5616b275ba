"""Settings of the inventory.  PGHOST, PGPORT, PGUSER and PGDATABASE say which node it uses."""
import os

INSTALLED_APPS = ["django.contrib.postgres", "shop"]
DATABASES = {
    "default": {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": os.environ.get("PGDATABASE", "inventory"),
    }
}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
USE_TZ = True

# The example serves no pages and signs nothing.
SECRET_KEY = "unused"
