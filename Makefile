# pg_converge: PGXS build.  The version is written once, in the control file.
EXTENSION  = pg_converge
EXTVERSION := $(shell sed -n "s/^default_version *= *'\(.*\)'/\1/p" $(EXTENSION).control)

MODULE_big = pg_converge
SRCS  = $(sort $(wildcard src/*.c src/*/*.c src/*/*/*.c))
OBJS  = $(SRCS:.c=.o)

# The install script is made of the parts beside their C files; what the types
# have in common is written once, in templates.
# In sql/ are those of released versions, which stay as they are.
SQL_PARTS = src/pre.sql \
	src/types/support.sql src/types/vclock.sql src/types/row_state.sql \
	src/types/gcounter.sql src/types/pncounter.sql src/types/bcounter.sql \
	src/types/maxreg.sql src/types/minreg.sql src/types/lwwreg.sql \
	src/types/mvreg.sql src/types/ewflag.sql src/types/dwflag.sql \
	src/types/gset.sql src/types/twopset.sql src/types/orset.sql \
	src/types/rwset.sql src/types/ormap.sql src/types/cart.sql \
	src/types/document.sql \
	src/catalog/tables.sql src/past/history.sql src/table/states.sql src/capture/triggers.sql \
	src/catalog/conflicts.sql src/catalog/versions.sql src/peer/peer.sql src/serve/fetch.sql \
	src/api/node/node.sql src/api/ddl/commands.sql src/api/replicate/table.sql src/api/replicate/numbers.sql src/api/publish.sql src/api/advice.sql src/api/replicate/strategy.sql src/api/ddl/ddl.sql src/api/majority/majority.sql src/api/compare/digest.sql \
	src/api/watch/stats.sql src/api/node/join.sql src/api/compare/compare.sql src/api/compare/quarantined.sql src/api/compare/discard.sql src/keep/comparer.sql src/api/watch/consistency.sql \
	src/api/watch/figures.sql src/api/watch/check.sql src/api/watch/rules.sql src/api/watch/guide.sql src/api/watch/report.sql \
	src/api/replicate/store.sql src/keep/notices.sql \
	src/post.sql
SQL_TEMPLATES = src/types/templates
INSTALL_SQL = $(EXTENSION)--$(EXTVERSION).sql

# What leads from one release to the next one is made from their install scripts,
# and src/update/ has what no comparison can know.
UPDATE_SQL = $(EXTENSION)--0.1.0--0.2.0.sql $(EXTENSION)--0.2.0--0.3.0.sql

DATA = $(wildcard sql/$(EXTENSION)--*.sql)
DATA_built = $(INSTALL_SQL) $(UPDATE_SQL)
EXTRA_CLEAN = $(wildcard $(EXTENSION)--*.sql) $(wildcard src/*/*.gcno src/*/*/*.gcno src/*/*.gcda src/*/*/*.gcda) dist

PG_CONFIG ?= pg_config
PG_CPPFLAGS = -Isrc -I$(shell $(PG_CONFIG) --includedir) -DCVG_VERSION='"$(EXTVERSION)"'

# A row passes through many small functions in different files.  Where the compiler and the linker can, they optimize
# across files, which takes a tenth off a large DELETE.  "make WHOLE_PROGRAM=" does without.
WHOLE_PROGRAM = $(shell flags='-flto=auto -fno-plt'; out=$$(mktemp) && echo 'int i;' | \
	$(CC) $$flags -Werror -shared -fPIC -x c - -o "$$out" 2>/dev/null && echo "$$flags"; rm -f "$$out")
PG_CFLAGS = -Wall -Wextra -Wno-unused-parameter -Wno-sign-compare \
	-Wno-missing-field-initializers -fvisibility=hidden $(WHOLE_PROGRAM) $(CVG_CFLAGS)
SHLIB_LINK = -lpq -lxxhash $(PTHREAD_CFLAGS) $(PTHREAD_LIBS) $(CVG_LDFLAGS)

REGRESS = $(patsubst sql/%.sql,%,$(sort $(filter-out sql/$(EXTENSION)--%,$(wildcard sql/*.sql))))
REGRESS_OPTS = --encoding=UTF8 --temp-instance=./tmp_check --temp-config=test/test.conf
ISOLATION = $(patsubst test/specs/%.spec,%,$(sort $(wildcard test/specs/*.spec)))
ISOLATION_OPTS = --inputdir=test --load-extension=pg_converge --temp-instance=./tmp_check_iso --temp-config=test/isolation.conf
TAP_TESTS = 1
PROVE_TESTS = $(sort $(wildcard test/t/*/*.pl))
PROVE_FLAGS = -I test/perl

# The server could inline functions into queries that it compiles; ours are too large for that,
# and to make the bitcode takes as long as all the rest.
override with_llvm = no

PGXS := $(shell $(PG_CONFIG) --pgxs 2>/dev/null)
ifneq ($(wildcard $(PGXS)),)
include $(PGXS)
else
all install installcheck clean:
	@echo "The server's development files are missing: run tools/setup.sh, or set PG_CONFIG." >&2; exit 1
endif

$(INSTALL_SQL): $(SQL_PARTS) $(wildcard $(SQL_TEMPLATES)/*) Makefile $(EXTENSION).control
	awk -v templates=$(SQL_TEMPLATES) -f $(SQL_TEMPLATES)/expand.awk $(SQL_PARTS) > $@ || { rm -f $@; exit 1; }

$(EXTENSION)--0.1.0--0.2.0.sql: src/update/0.2.0.sql sql/$(EXTENSION)--0.1.0.sql sql/$(EXTENSION)--0.2.0.sql
$(EXTENSION)--0.2.0--0.3.0.sql: src/update/0.3.0.sql sql/$(EXTENSION)--0.2.0.sql $(INSTALL_SQL)
$(UPDATE_SQL): src/update/update.awk
	awk -f src/update/update.awk $(filter %.sql,$^) > $@ || { rm -f $@; exit 1; }

# Headers are few and everything is rebuilt in seconds.
$(OBJS): $(wildcard src/*.h src/*/*.h src/*/*/*.h)

include make/targets.mk
