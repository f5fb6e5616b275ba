# pg_converge: PGXS build.  The version is written once, in the control file.
EXTENSION  = pg_converge
EXTVERSION := $(shell sed -n "s/^default_version *= *'\(.*\)'/\1/p" $(EXTENSION).control)

MODULE_big = pg_converge
SRCS  = $(sort $(wildcard src/*.c src/*/*.c src/*/*/*.c))
ifdef UNITS
SRCS := $(shell perl make/units.pl build/units $(SRCS))
endif
OBJS  = $(SRCS:.c=.o)

# The install script is made of the parts beside their C files; what the types
# have in common is written once, in templates.
include make/sql_parts.mk
SQL_TEMPLATES = src/types/templates
INSTALL_SQL = $(EXTENSION)--$(EXTVERSION).sql

# The scripts of released versions never change.  The update from the last of them is made from the
# two install scripts, and src/upgrade/scripts/ has what no comparison can know.
LAST_RELEASE = 2.0.0
UPDATE_SQL = $(EXTENSION)--$(LAST_RELEASE)--$(EXTVERSION).sql

DATA = $(wildcard sql/released/*.sql)
DATA_built = $(INSTALL_SQL) $(UPDATE_SQL)
EXTRA_CLEAN = $(wildcard $(EXTENSION)--*.sql) $(OBJS:.o=.d) build tmp_check tmp_check_regress \
	$(wildcard src/*/*.gcno src/*/*/*.gcno src/*/*.gcda src/*/*/*.gcda) dist

include make/compiler.mk

PG_CONFIG ?= pg_config
PG_CPPFLAGS := -Isrc -I$(shell $(PG_CONFIG) --includedir) -DCVG_VERSION='"$(EXTVERSION)"'

# A row passes through many small functions in different files.  Where the compiler and the linker can, they optimize
# across files, which takes a tenth off a large DELETE.  "make WHOLE_PROGRAM=" does without.
WHOLE_PROGRAM := $(if $(OLD_GCC),,$(shell flags='-flto=auto -fno-plt'; out=$$(mktemp) && echo 'int i;' | \
	$(CC) $$flags -Werror -shared -fPIC -x c - -o "$$out" 2>/dev/null && echo "$$flags"; rm -f "$$out"))
PG_CFLAGS = -std=gnu23 -Wall -Wextra -Wno-unused-parameter -Wno-sign-compare \
	-Wno-missing-field-initializers -fvisibility=hidden $(WHOLE_PROGRAM) $(CVG_CFLAGS)
SHLIB_LINK = -lpq -lxxhash -lzstd $(PTHREAD_CFLAGS) $(PTHREAD_LIBS) $(CVG_LDFLAGS)

# "make installcheck" runs these two on temporary servers.  "make test" has the other tests too.
REGRESS = $(patsubst sql/%.sql,%,$(sort $(wildcard sql/*.sql)))
REGRESS_OPTS = --encoding=UTF8 --temp-instance=./tmp_check_regress --temp-config=test/test.conf
ISOLATION = $(patsubst test/specs/%.spec,%,$(sort $(wildcard test/specs/*.spec)))
ISOLATION_OPTS = --inputdir=test --load-extension=pg_converge --temp-instance=./tmp_check_iso --temp-config=test/isolation.conf

# The server could inline functions into queries that it compiles; ours are too large for that,
# and to make the bitcode takes as long as all the rest.
override with_llvm = no

PGXS := $(shell $(PG_CONFIG) --pgxs 2>/dev/null)
ifneq ($(wildcard $(PGXS)),)
include $(PGXS)
ifeq ($(shell id -u),0)
installcheck: private SHELL = test/unprivileged.sh
endif
else
all install installcheck clean:
	@echo "The server's development files are missing: run tools/setup.sh, or set PG_CONFIG." >&2; exit 1
endif

$(INSTALL_SQL): $(SQL_PARTS) $(wildcard $(SQL_TEMPLATES)/* src/api/*/*/*.sql) make/sql_parts.mk $(EXTENSION).control
	awk -v templates=$(SQL_TEMPLATES) -f $(SQL_TEMPLATES)/expand.awk $(SQL_PARTS) > $@ || { rm -f $@; exit 1; }

$(UPDATE_SQL): src/upgrade/scripts/update.awk src/upgrade/scripts/$(EXTVERSION).sql \
		sql/released/$(EXTENSION)--$(LAST_RELEASE).sql $(INSTALL_SQL)
	awk -f $^ > $@ || { rm -f $@; exit 1; }

# The compiler notes beside each object which headers it has read.  (The server's "autodepend" goes
# by base names, and some of ours are used in two folders.)
$(OBJS): override CPPFLAGS += -MMD -MP
$(OBJS): $(EXTENSION).control
-include $(OBJS:.o=.d)

include make/targets.mk
