"""A Django project on the database that PGHOST, PGPORT, PGUSER and PGDATABASE name."""
import os

SECRET_KEY = "test"
INSTALLED_APPS = ["till"]
DATABASES = {
    "default": {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": os.environ["PGDATABASE"],
    }
}
DEFAULT_AUTO_FIELD = "django.db.models.AutoField"
USE_TZ = True
