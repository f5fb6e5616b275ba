#!/usr/bin/env bash
# tools/setup.sh [OPTION...]: install what building needs, and with
#
#   --tap             what a TAP file needs
#   --short-tests     what "make test" needs
#   --test            what "make test-long" needs
#   --lint            what "make lint" needs
#   --coverage        what "make coverage" needs
#   --deb             what "make deb" needs
#   --rpm             what "make rpm" needs
#   --server-build    what tools/server.sh needs to build PostgreSQL
#   --peer NAME       another extension that replicates, for a benchmark
#   --packages LIST   these packages
#
# Debian 12 and later, Ubuntu 23.10 and later; with apt, when run as root or
# where sudo works without a question.  Does nothing when all is there.
# It installs PostgreSQL 15 to 18, whichever the distribution has.  Where that has
# no GCC 16, run tools/gcc.sh first.  The linters and tests in JavaScript need
# Node.js 26.  No server is left running and no cluster is made by the installation.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

usage="usage: tools/setup.sh [--tap | --short-tests | --test] [--lint] [--coverage] [--deb] [--rpm] [--server-build] [--peer NAME] [--packages LIST]"
want_test= want_short= want_long= want_lint= want_coverage= want_deb= want_rpm= want_server= want_peer= want_packages=
while [ $# -gt 0 ]; do
	case $1 in
		--tap) want_test=1 ;;
		--short-tests) want_test=1 want_short=1 ;;
		--test) want_test=1 want_short=1 want_long=1 ;;
		--lint) want_lint=1 ;;
		--coverage) want_test=1 want_short=1 want_long=1 want_coverage=1 ;;
		--deb) want_deb=1 ;;
		--rpm) want_rpm=1 ;;
		--server-build) want_test=1 want_server=1 ;;
		--peer)
			[ $# -gt 1 ] || die "$usage"
			want_peer=$2
			shift
			;;
		--packages)
			[ $# -gt 1 ] || die "$usage"
			want_packages=$2
			shift
			;;
		*) die "$usage" ;;
	esac
	shift
done

# Packages that come with a service, of which the tests want only the program.
services='haproxy pgbouncer tryton-server patroni etcd-server'

have_header() { printf '#include <%s>\n' "$1" | "$(cvg_cc)" ${2:+-I"$2"} -E -x c - >/dev/null 2>&1; }
have_gcc() { [ "$("$(cvg_cc)" -dumpversion 2>/dev/null | cut -d. -f1)" -ge 16 ] 2>/dev/null; }
is_offered() { [ -n "$(apt-cache policy "$1" 2>/dev/null | grep -E 'Candidate: *[0-9]')" ]; }

# Names of packages that are missing, given a server version number.
missing_packages()
{
	local v=${1:-15} pc=$2

	have_gcc || echo gcc-16
	command -v make >/dev/null || echo make
	command -v perl >/dev/null || echo perl
	command -v prove >/dev/null || echo perl
	command -v rsync >/dev/null || echo rsync
	command -v setpriv >/dev/null || echo util-linux
	if [ -z "$pc" ]; then
		echo "postgresql-$v" "postgresql-server-dev-$v" libpq-dev
	fi
	if command -v "$(cvg_cc)" >/dev/null; then
		have_header xxhash.h || echo libxxhash-dev
		have_header zstd.h || echo libzstd-dev
		have_header stdio.h || echo libc6-dev
		if [ -n "$pc" ]; then
			have_header libpq-fe.h "$("$pc" --includedir)" || echo libpq-dev
		fi
	else
		echo libxxhash-dev libzstd-dev libc6-dev
	fi
	if [ -n "$want_test" ]; then
		perl -MIPC::Run -e 1 2>/dev/null || echo libipc-run-perl
		command -v git >/dev/null || echo git
		command -v openssl >/dev/null || echo openssl
		command -v zstd >/dev/null || echo zstd
	fi
	if [ -n "$want_coverage" ]; then
		command -v lcov >/dev/null || echo lcov
	fi
	[ -z "$want_deb" ] || packaging
	[ -z "$want_rpm" ] || command -v rpmbuild >/dev/null || echo rpm
	[ -z "$want_server" ] || not_installed bison bzip2 flex patchelf pkg-config valgrind libicu-dev liblz4-dev libssl-dev \
		libxml2-dev uuid-dev zlib1g-dev
	# shellcheck disable=SC2086
	not_installed $want_packages
	[ -z "$want_peer" ] || peer "$v" "$pc"
}

# The package of another extension that replicates, for the server that is used.
peer()
{
	local v=$1 pc=$2

	if [ -n "$pc" ]; then
		[ ! -e "$("$pc" --pkglibdir)/$want_peer.so" ] || return 0
		v=$(cvg_major_version "$pc")
	fi
	echo "postgresql-$v-$want_peer"
}

# What "make deb" needs.
packaging()
{
	not_installed build-essential dpkg-dev debhelper postgresql-server-dev-all libpq-dev libxxhash-dev libzstd-dev
}

not_installed()
{
	local p

	for p in "$@"; do
		[ "$(dpkg-query -W -f '${db:Status-Status}' "$p" 2>/dev/null)" = installed ] || echo "$p"
	done
}

# What tests need besides.  Each is installed on its own: without one, only the tests that use it
# are skipped, which fails the long tier.
optional_packages()
{
	local v

	if [ -n "$want_lint$want_long" ]; then
		command -v npm >/dev/null || echo npm
		command -v clang-tidy-22 >/dev/null || echo clang-tidy-22
		command -v perlcritic >/dev/null || echo libperl-critic-perl
		command -v perltidy >/dev/null || echo perltidy
		command -v mypy >/dev/null || echo mypy
		command -v flake8 >/dev/null || echo flake8
		not_installed python3-typeshed
		command -v shellcheck >/dev/null || echo shellcheck
	fi
	[ -n "$want_short" ] || return 0
	command -v clang-format-22 >/dev/null || echo clang-format-22
	perl -MDBD::Pg -e 1 2>/dev/null || echo libdbd-pg-perl
	[ -n "$want_long" ] || return 0
	packaging
	command -v rpmbuild >/dev/null || echo rpm
	for v in /usr/lib/postgresql/*/bin/postgres; do
		[ ! -e "$v" ] || not_installed "postgresql-$(basename "${v%/bin/*}")-"{postgis-3,postgis-3-scripts,partman,cron,pglogical,wal2json,pgaudit,repack}
	done
	not_installed postgresql-common iproute2 nftables procps haproxy pgbouncer tryton-server
	command -v unzip >/dev/null || echo unzip
	command -v chromium >/dev/null || command -v google-chrome >/dev/null || echo chromium
	perl -MMinion -MMojo::Pg -e 1 2>/dev/null || echo libminion-perl libmojo-pg-perl
	{ command -v javac && ls /usr/share/java/{hibernate3,javassist,postgresql}.jar; } >/dev/null 2>&1 ||
		echo default-jdk-headless libhibernate3-java libjavassist-java libpostgresql-jdbc-java
	command -v clojure >/dev/null || echo clojure
	/usr/bin/python3 -c 'import django, psycopg2' 2>/dev/null || echo python3-django python3-psycopg2
	/usr/bin/python3 -c 'import alembic, psycopg2' 2>/dev/null || echo python3-alembic python3-psycopg2
	/usr/bin/python3 -c 'import psycopg' 2>/dev/null || echo python3-psycopg
	ruby -e 'require "active_record"; require "pg"' 2>/dev/null || echo ruby-activerecord ruby-pg
	not_installed tryton-modules-sale tryton-modules-party-relationship tryton-proteus \
		tryton-modules-account-credit-limit
	have_fuzzer || echo clang-22 libclang-rt-22-dev
}

# Newest supported server version the distribution offers.
offered_version()
{
	local v

	for v in 18 17 16 15; do
		if is_offered "postgresql-server-dev-$v"; then
			echo "$v"
			return 0
		fi
	done
	return 1
}

pc=$(cvg_find_pg_config || true)
need=$(missing_packages "" "$pc")
extra=$(optional_packages)
[ -n "$need$extra" ] || exit 0

if [ "$(id -u)" = 0 ]; then
	sudo=
elif command -v sudo >/dev/null && sudo -n true 2>/dev/null; then
	sudo='sudo -n'
elif [ -z "$need" ]; then
	exit 0
else
	die "missing packages: $(echo $need)
Run tools/setup.sh as root once, or install them yourself."
fi
command -v apt-get >/dev/null || {
	[ -n "$need" ] || exit 0
	die "this is not a Debian or Ubuntu system; install by hand: PostgreSQL 15 to 18 with server headers, libpq, libxxhash, libzstd, GCC 16, make, rsync, perl with IPC::Run"
}

export DEBIAN_FRONTEND=noninteractive
# Somebody else may be installing, and a mirror may hiccup.
apt_get()
{
	$sudo env DEBIAN_FRONTEND=noninteractive apt-get -q -y -o Dpkg::Use-Pty=0 \
		-o DPkg::Lock::Timeout=300 -o Acquire::Retries=3 "$@" >>"$log" 2>&1
}
log=$(mktemp)
fail()
{
	tail -n 20 "$log" >&2
	die "$1 (log: $log)"
}

say "pg_converge: installing packages (log: $log)"
apt_get update || true
have_gcc || is_offered gcc-16 || die "pg_converge needs GCC 16, and this release has no package gcc-16.
Run tools/gcc.sh as root to get it from conda-forge, or put another build on the PATH as gcc-16."
if [ -z "$pc" ]; then
	v=$(offered_version) || fail "this release offers no PostgreSQL 15 to 18 (see https://wiki.postgresql.org/wiki/Apt)"
else
	v=
fi
need=$(missing_packages "$v" "$pc" | tr ' ' '\n' | sort -u)

# Installing the server package would make and start a cluster on port 5432;
# we want its programs only.
conf=/etc/postgresql-common/createcluster.d/pg_converge-setup.conf
if [ -n "$v" ]; then
	apt_get install --no-install-recommends postgresql-common || fail "could not install postgresql-common"
	$sudo mkdir -p "$(dirname "$conf")"
	echo 'create_main_cluster = false' | $sudo tee "$conf" >/dev/null
fi
rc=0
[ -z "$need" ] || apt_get install --no-install-recommends $need || rc=$?
[ -z "$v" ] || $sudo rm -f "$conf"
[ $rc -eq 0 ] || fail "could not install: $(echo $need)"
extra=$(optional_packages)
for p in $extra; do
	apt_get install --no-install-recommends "$p" || say "pg_converge: $p could not be installed; the tests that use it are skipped"
done
for p in $need $extra; do
	[[ " $services " != *" $p "* ]] || $sudo systemctl disable --now "${p/etcd-server/etcd}" >>"$log" 2>&1 || true
done
pc=$(cvg_find_pg_config) || fail "no usable PostgreSQL after the installation"
say "pg_converge: using $("$pc" --version)"
rm -f "$log"
