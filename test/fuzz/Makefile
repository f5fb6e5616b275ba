# libFuzzer targets, one per decoder of src/core.  Each runs for SECONDS_EACH
# on seeds that mkcorpus writes; an input that breaks a property is kept as
# build/<target>-crash-*.   make -C test/fuzz check [SECONDS_EACH=n] [SEED=n]
# The same inputs each time, as far as the time goes; SEED=0 takes others.
PG_CONFIG ?= pg_config
CC = clang-22
SECONDS_EACH ?= 15
CORE = $(sort $(wildcard ../../src/core/*/*.c))
TARGETS = $(patsubst fuzz_%.c,%,$(sort $(wildcard fuzz_*.c)))
SAN = -fsanitize=address,undefined -fno-sanitize-recover=undefined
CFLAGS = -std=gnu23 -g -O1 -Wall -Wextra -Wno-unused-parameter -Wno-sign-compare \
	-Wno-missing-field-initializers -Wno-unused-function -Wno-ignored-attributes -fno-strict-aliasing $(SAN) \
	-DFRONTEND -I../../src -I$(shell $(PG_CONFIG) --includedir-server) \
	-I$(shell $(PG_CONFIG) --includedir)
LIBS = -L$(shell $(PG_CONFIG) --pkglibdir) -L$(shell $(PG_CONFIG) --libdir) \
	-lpgcommon -lpgport -lxxhash -lzstd -lm -lpthread
B = build
OBJS = $(patsubst ../../src/core/%.c,$(B)/%.o,$(CORE))
HEADERS = $(wildcard *.h ../unit/*.h ../../src/core/*/*.h)
SEED ?= 1
# an input that takes a minute is a defect, one that waits for a processor is not
RUN = -max_total_time=$(SECONDS_EACH) -seed=$(or $(SEED),1) -reload=0 -max_len=4096 -timeout=60 -verbosity=0 \
	-print_final_stats=0
# libFuzzer makes inputs of what the code compares, addresses included.  For a seed to mean
# anything they must be the same in every run, or else be left out.
FIXED_ADDRESSES := $(shell setarch -R true 2>/dev/null && echo setarch -R)
RUN += $(if $(FIXED_ADDRESSES)$(filter 0,$(SEED)),,-use_cmp=0)

all: $(addprefix $(B)/fuzz_,$(TARGETS)) $(B)/mkcorpus

$(B)/%.o: ../../src/core/%.c $(HEADERS)
	@mkdir -p $(@D)
	$(CC) $(CFLAGS) -fsanitize=fuzzer-no-link -c $< -o $@

$(B)/fuzz_%: fuzz_%.c $(OBJS) $(HEADERS)
	$(CC) $(CFLAGS) -fsanitize=fuzzer -o $@ $< $(OBJS) $(LIBS)

$(B)/mkcorpus: mkcorpus.c $(OBJS) $(HEADERS)
	$(CC) $(CFLAGS) -o $@ $< $(OBJS) $(LIBS)

corpus: $(B)/mkcorpus
	rm -rf $@ && $(B)/mkcorpus $@

# New inputs go to build/found/, the first directory named to a target.
run-%:
	@mkdir -p $(B)/found/$*; \
	if $(FIXED_ADDRESSES) $(B)/fuzz_$* $(RUN) -artifact_prefix=$(B)/$*- $(B)/found/$* corpus/$* > $(B)/$*.log 2>&1; \
	then echo "ok $*"; else echo "not ok $*: $(B)/$*.log"; \
		grep -aE 'does not hold|runtime error|^SUMMARY|^ +#[0-9] |^Base64' $(B)/$*.log | sed 's/^/# $*: /'; fi

# As many at a time as there are processors.  Each result shows at once, since a budget may end the run.
check: all corpus
	@printf '%s\n' $(TARGETS) | xargs -P $$(nproc) -I T $(MAKE) --no-print-directory -s run-T | tee $(B)/results; \
	passed=$$(grep -c '^ok ' $(B)/results); failed=$$(grep -c '^not ok ' $(B)/results); \
	echo "$$passed passed, $$failed failed"; test $$failed -eq 0 -a $$passed -eq $(words $(TARGETS))

clean:
	rm -rf $(B) corpus

.PHONY: all check clean
