# The simulator: src/core compiled alone (FRONTEND), a model of the rest.
#	make -C test/sim check | seeds SEEDS=n SEED=n | scale
PG_CONFIG ?= pg_config
include ../../make/compiler.mk
CORE = $(sort $(wildcard ../../src/core/*/*.c))
SIM = world.c store.c policy.c local.c spills.c course.c rows.c quarantined.c receiver.c server.c manager.c former.c duplicates.c witness.c fault.c leave.c join.c resync.c reads.c compare.c relog.c check.c check_row.c check_quarantined.c check_stable.c check_quorum.c check_fork.c check_end.c shrink.c sim.c
OPT ?= -O2
CFLAGS := -std=gnu23 -g1 $(OPT) -Wall -Wextra -Wno-unused-parameter -Wno-sign-compare \
	-Wno-missing-field-initializers -fno-strict-aliasing -DFRONTEND \
	-I../../src -I$(shell $(PG_CONFIG) --includedir-server) -I$(shell $(PG_CONFIG) --includedir)
LIBS := -L$(shell $(PG_CONFIG) --pkglibdir) -L$(shell $(PG_CONFIG) --libdir) -lpgcommon -lpgport -lxxhash -lzstd -lm -lpthread
B ?= build
CORE_OBJS := $(patsubst %.c,%.o,$(shell perl ../../make/units.pl $(B)/units $(CORE)))
OBJS = $(CORE_OBJS) $(patsubst %.c,$(B)/%.o,$(SIM))

SMALL = $(B)/migrate $(B)/tables $(B)/copies $(B)/key_barrier $(B)/contention $(B)/wall_clock \
	$(B)/census $(B)/bulk_copy $(B)/group_id $(B)/id_shares $(B)/id_values $(B)/assignments $(B)/turns $(B)/migrations \
	$(B)/polls $(B)/batches $(B)/founding $(B)/fanout $(B)/merges $(B)/scale $(B)/branches $(B)/crossing \
	$(B)/moves $(B)/reloads $(B)/truncations $(B)/leader

all: $(B)/sim $(SMALL) $(B)/majority

$(CORE_OBJS): %.o: %.c
	$(CC) $(CFLAGS) -MMD -MP -c $< -o $@

$(B)/%.o: %.c
	@mkdir -p $(@D)
	$(CC) $(CFLAGS) -MMD -MP -c $< -o $@

$(B)/sim: $(OBJS)
	$(CC) $(CFLAGS) -o $@ $^ $(LIBS)

# Programs of their own: definitions of columns and of tables that change, replicate() of a table
# with rows; leases and values.
$(SMALL): $(B)/seeds.o
$(B)/copies: $(B)/course.o
$(B)/branches: $(B)/chain.o
$(B)/majority: $(B)/values.o
$(B)/fanout $(B)/scale: $(B)/network.o
$(SMALL) $(B)/majority: $(B)/%: $(CORE_OBJS) $(B)/%.o
	$(CC) $(CFLAGS) -o $@ $^ $(LIBS)

# Each run is one test case, and make -j runs them side by side: all faults, narrow histories of
# three nodes (the second with members that are forgotten and come back), rows that are said again,
# logs that are cut, rows that are fetched, histories that once failed, and a few
# histories with sanitizers.
run_faults = $(B)/sim -n $(call by_tier,30,400) -s 1
run_narrow = $(B)/sim -n $(call by_tier,60,1000) -s 1 -x 1 -f 41
run_forgotten = $(B)/sim -n $(call by_tier,50,500) -s 1 -x 1 -f 60004 -F 60004
run_again = $(B)/sim -n $(call by_tier,10,200) -s 1 -a 1
run_passive = $(B)/sim -n $(call by_tier,15,300) -s 1 -p 1
run_tenures = $(B)/sim -n $(call by_tier,20,400) -s 1 -k 1 && \
	$(B)/sim -n $(call by_tier,30,600) -s 1 -k 1 -x 1 -f 41
run_cut = $(B)/sim -n $(call by_tier,15,400) -s 1 -c 1
run_fetch = $(B)/sim -n $(call by_tier,10,200) -s 1 -b 1
run_migrate = $(B)/migrate -n $(call by_tier,500,2000)
run_tables = $(B)/tables -n 2000
run_copies = $(B)/copies -n 5000
run_key_barrier = $(B)/key_barrier -n 2000
run_polls = $(B)/polls -n 2000
run_fanout = $(B)/fanout -n $(call by_tier,4,300)
run_merges = $(B)/merges -n $(call by_tier,100,10000) && $(B)/merges -n 1 -s 9796 && \
	$(B)/merges -n 1 -s 713 && $(B)/merges -n 1 -s 5499
run_long_merges = $(B)/merges -s 1000000 -n $(call by_tier,1,32)
run_batches = $(B)/batches -n 5000
run_turns = $(B)/turns -n 100
run_migrations = $(B)/migrations -n 3000 && $(B)/migrations -n 1 -s 4913
run_contention = $(B)/contention -n 200
run_wall_clock = $(B)/wall_clock -n 500
run_group_id = $(B)/group_id -n 2000
run_founding = $(B)/founding -n 10000
run_crossing = $(B)/crossing -n 20000
run_reloads = $(B)/reloads -n $(call by_tier,4000,20000)
run_truncations = $(B)/truncations -n $(call by_tier,4000,100000)
run_leader = $(B)/leader -n $(call by_tier,10000,500000)
run_moves = $(B)/moves -n $(call by_tier,4000,100000)
run_id_shares = $(B)/id_shares -n 2000
run_assignments = $(B)/assignments -n 2000
run_id_values = $(B)/id_values -n 500
run_majority = $(B)/majority -n $(call by_tier,6,100)
run_branches = $(B)/branches -n $(call by_tier,600,20000)
run_census = $(B)/census -n $(call by_tier,2000,20000)
run_bulk_copy = $(B)/bulk_copy -n $(call by_tier,5000,100000)
run_mended = $(B)/sim -n 1 -s 1957 -b 1 && $(B)/sim -n 1 -s 1146 -b 1 && $(B)/sim -n 1 -s 763 -f 4001 -F 4001 && \
	$(B)/sim -n 1 -s 172 -a 1 && $(B)/sim -n 1 -s 8215 -j 1
run_sanitized = ASAN_OPTIONS=detect_leaks=0:log_path=$(B)-san/log $(B)-san/sim -n 40 -s 1000 || \
	{ cat $(B)-san/log.*; false; }

SHORT_RUNS = faults narrow forgotten again cut fetch migrate tables copies key_barrier contention wall_clock \
	census bulk_copy mended group_id id_shares id_values assignments majority turns migrations polls batches \
	founding fanout passive tenures merges long_merges branches crossing moves reloads truncations leader
by_tier = $(if $(filter check-short,$(MAKECMDGOALS)),$(1),$(2))

check-short: $(addprefix run-,$(SHORT_RUNS))
check: $(addprefix run-,sanitized $(SHORT_RUNS))
run-sanitized: $(B)-san/sim

run-%: all
	@if { $(run_$*); } >$(B)/$*.out 2>&1; then \
		printf 'ok - %s (%s)\n1 passed, 0 failed\n' $* "$$(tail -n 1 $(B)/$*.out)"; \
	else \
		sed 's/^/# /' $(B)/$*.out; printf 'not ok - %s\n0 passed, 1 failed\n' $*; false; \
	fi

seeds: all
	@$(B)/sim -n $(SEEDS) -s $(or $(SEED),1)

scale: $(B)/scale
	@$(B)/scale -n 1 | grep '^|'

$(B)-san/sim: $(SIM) $(CORE) $(wildcard *.h ../../src/core/*/*.h)
	@$(MAKE) --no-print-directory -s B=$(B)-san OPT="-O1 -fsanitize=address,undefined -fno-sanitize-recover=undefined" $@

-include $(wildcard $(B)/*.d $(B)/*/*.d)

clean:
	rm -rf $(B) $(B)-san

.PHONY: all check check-short seeds scale clean
