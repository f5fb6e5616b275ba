# Unit and property tests of src/core, compiled alone: FRONTEND, with
# AddressSanitizer and UndefinedBehaviorSanitizer, and without -fwrapv so that
# signed overflow is seen.  One program per test_*.c; each prints
# "N passed, N failed" last.   make -C test/unit check [CASES=n] [SEED=n]
PG_CONFIG ?= pg_config
include ../../make/compiler.mk
CORE = $(sort $(wildcard ../../src/core/*/*.c))
TESTS = $(patsubst %.c,%,$(sort $(wildcard test_*.c)))
OPT ?= -O1
SAN ?= -fsanitize=address,undefined -fno-sanitize-recover=undefined
CFLAGS := -std=gnu23 -g1 $(OPT) -Wall -Wextra -Wno-unused-parameter -Wno-sign-compare \
	-Wno-missing-field-initializers -fno-strict-aliasing $(SAN) -DFRONTEND \
	-I../../src -I$(shell $(PG_CONFIG) --includedir-server) -I$(shell $(PG_CONFIG) --includedir)
LIBS := -L$(shell $(PG_CONFIG) --pkglibdir) -L$(shell $(PG_CONFIG) --libdir) -lpgcommon -lpgport -lxxhash -lzstd -lm -lpthread
B ?= build
OBJS := $(patsubst %.c,%.o,$(shell perl ../../make/units.pl $(B)/units $(CORE)))

all: $(addprefix $(B)/,$(TESTS))

$(OBJS): %.o: %.c
	$(CC) $(CFLAGS) -MMD -MP -c $< -o $@

$(B)/libcore.a: $(OBJS)
	rm -f $@ && ar rcs $@ $(OBJS)

# With sanitizers, optimizing a test takes longer than it saves.
$(B)/test_%.o: test_%.c
	@mkdir -p $(@D)
	$(CC) $(CFLAGS) $(if $(findstring sanitize,$(SAN)),-O0) -MMD -MP -c $< -o $@

$(B)/test_%: $(B)/test_%.o $(B)/libcore.a
	$(CC) $(CFLAGS) -o $@ $< $(B)/libcore.a $(LIBS)

.SECONDARY: $(patsubst %,$(B)/%.o,$(TESTS))

# As many at a time as make -j allows; what each says is printed as a whole.
check: $(addprefix check-,$(TESTS))

$(addprefix check-,$(TESTS)): check-%: $(B)/%
	@$< >$(B)/$*.out 2>&1; rc=$$?; echo "# $*" | cat - $(B)/$*.out; exit $$rc

.PHONY: check $(addprefix check-,$(TESTS))

-include $(wildcard $(B)/*.d $(B)/*/*.d)

clean:
	rm -rf $(B)

.PHONY: all check clean
