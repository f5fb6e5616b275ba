# Targets for people; included at the end of the Makefile.  Each is a script
# that installs what is missing where it may, builds in build/, works in a
# temporary folder and changes nothing on this machine besides.

.PHONY: test test-long demo tour demo-inventory bench bench-sustained bench-far bench-large bench-types bench-levels bench-growth bench-sizing coverage versions leaks valgrind lint unitcheck fuzz regresscheck isolationcheck

test:
	@TIER=short bash test/run.sh $(LEVELS)

# Leaves out what has passed with the same files before, unless ANEW=1.  Without LEVELS, MINUTES=n is
# its budget.
test-long:
	@if [ -n "$(MINUTES)" ] && [ -z "$(LEVELS)" ]; then bash test/budget.sh "$(MINUTES)"; \
	else TIER=long CVG_RESUME=1 bash test/run.sh $(LEVELS); fi

# The gate of a release.
.PHONY: test-release
test-release:
	@bash test/gate.sh

# The last release's own tests, on today's library.
.PHONY: test-released
test-released:
	@TIER=long BUILD="$(or $(BUILD),quick)" bash test/run.sh released $(if $(TESTS),,judges)

# The TAP files that have one of these words in their path: make t T="join ddl/keys"
.PHONY: t dev
t:
	@TESTS="$(or $(T),$(error name a test: make t T=word))" bash test/run.sh tap

dev:
	@BUILD="$(or $(BUILD),dev)" bash test/run.sh build

# Wraps the wide lines of C files, and runs perltidy on Perl files; FILES="..." picks.
.PHONY: format
format: perl_files = $(filter %.pl %.pm,$(FILES))
format: c_files = $(filter-out %.pl %.pm,$(FILES))
format:
	@rc=0; \
	if [ -z "$(FILES)" ] || [ -n "$(c_files)" ]; then perl tools/format.pl $(c_files) || rc=1; fi; \
	if [ -z "$(FILES)" ] || [ -n "$(perl_files)" ]; then perl tools/format_perl.pl $(perl_files) || rc=1; fi; \
	exit $$rc

lint:
	@bash test/run.sh lint linters

unitcheck:
	@TIER=long bash test/run.sh unit

fuzz:
	@MINUTES="$(MINUTES)" TIER=long bash test/run.sh fuzz laws

.PHONY: sim sim-mutants sim-scale
sim:
	@SEEDS="$(or $(SEEDS),1000)" SEED="$(or $(SEED),1)" bash test/run.sh sim

sim-mutants:
	@KINDS="sim model" bash test/mutants/run.sh

# Prints the second table of docs/development/scale.md.
sim-scale:
	@$(MAKE) --no-print-directory -s -C test/sim scale

# Applications and their lives, on nodes and on a plain server.  COMMIT=id tries another commit.
.PHONY: worlds
worlds:
	@MINUTES="$(or $(MINUTES),10)" SEED="$(SEED)" WORLDS="$(WORLDS)" WAYS="$(WAYS)" COMMIT="$(COMMIT)" TIER=long bash test/run.sh worlds

# A group through years of operation; docs/development/years.md has the options.
.PHONY: years
years:
	@TIER=long BUILD="$(or $(BUILD),quick)" bash test/run.sh years

.PHONY: torture soak mutants
torture:
	@MINUTES="$(or $(MINUTES),3)" SEED="$(SEED)" FAULTS="$(FAULTS)" SOAK="$(SOAK)" LOOPBACK="$(LOOPBACK)" FORGET="$(FORGET)" CROWD="$(CROWD)" TIER=long bash test/run.sh torture

soak:
	@MINUTES="$(or $(MINUTES),60)" SEED="$(SEED)" SOAK=1 TIER=long bash test/run.sh torture

mutants:
	@bash test/mutants/run.sh $(MUTANTS)

# Packages, in dist/: for Debian and Ubuntu, for the Red Hat family, and the archive for PGXN.
.PHONY: deb rpm dist
deb:
	@bash tools/deb.sh

rpm:
	@bash tools/rpm.sh

dist:
	@bash tools/dist.sh

# Releases the version of the control file, and begins the next: make release NEXT=1.1.0
.PHONY: release
release:
	@bash tools/release.sh "$(NEXT)"

demo:
	@KEEP="$(KEEP)" COUNTERS="$(COUNTERS)" LOAD_SECONDS="$(SECONDS)" SHARDS="$(SHARDS)" BRANCHES="$(BRANCHES)" \
		bash tools/demo$(if $(SHARDS),_shards,$(if $(BRANCHES),_branches,$(if $(LEADER),_leader))).sh

tour:
	@bash tools/tour.sh

demo-inventory:
	@bash tools/demo_inventory.sh

bench:
	@PEER="$(PEER)" bash bench/run.sh $(BENCH)
	@[ -n "$(BENCH)" ] || bash bench/levels.sh

bench-sustained:
	@bash bench/sustained.sh $(BENCH)

bench-far:
	@bash bench/far.sh $(BENCH)

bench-large:
	@bash bench/large.sh $(BENCH)

bench-types:
	@bash bench/types.sh $(BENCH)

bench-levels:
	@SECONDS_EACH="$(SECONDS)" bash bench/levels.sh

bench-growth:
	@SECONDS_EACH="$(SECONDS)" ONLY="$(ONLY)" bash bench/growth.sh $(BENCH)

.PHONY: bench-failover
bench-failover:
	@ONLY="$(ONLY)" bash bench/failover.sh

.PHONY: bench-labels
bench-labels:
	@ROWS="$(ROWS)" bash bench/branches.sh labels

.PHONY: bench-merges
bench-merges:
	@bash bench/merges.sh "$$REPO"

.PHONY: bench-sessions
bench-sessions:
	@bash bench/sessions.sh

.PHONY: bench-nodes
bench-nodes:
	@SECONDS_EACH="$(SECONDS)" ONLY="$(ONLY)" bash bench/nodes.sh

.PHONY: bench-branches
bench-branches:
	@SECONDS_EACH="$(SECONDS)" ONLY="$(ONLY)" bash bench/branches.sh

.PHONY: bench-counts
bench-counts:
	@ONLY="$(ONLY)" TIMES="$(TIMES)" PROFILES="$(PROFILES)" LEADER="$(LEADER)" bash bench/counts.sh

.PHONY: bench-statements
bench-statements:
	@bash bench/statements.sh

.PHONY: bench-keeping-up
bench-keeping-up:
	@bash bench/keeping_up.sh

.PHONY: bench-shards
bench-shards:
	@bash bench/shards.sh

bench-sizing:
	@ROWS="$(ROWS)" bash bench/sizing.sh

.PHONY: bench-truncate
bench-truncate:
	@ROWS="$(ROWS)" bash bench/truncate.sh

coverage:
	@bash tools/coverage.sh

leaks:
	@TRANSACTIONS="$(or $(TRANSACTIONS),1000000)" PG_TEST_TIMEOUT_DEFAULT=3600 TESTS=test/t/replication/memory.pl TIER=long bash test/run.sh tap

valgrind:
	@bash tools/valgrind.sh

versions:
	@bash tools/versions.sh $(VERSIONS)

# The two halves of installcheck, each on its own server.
regresscheck:
	$(pg_regress_installcheck) $(REGRESS_OPTS) $(REGRESS)

isolationcheck:
	$(pg_isolation_regress_installcheck) $(ISOLATION_OPTS) $(ISOLATION)
