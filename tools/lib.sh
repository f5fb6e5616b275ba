# tools/lib.sh: what the test, demo, bench and coverage scripts share.
#
# Sourced by bash.  All of them work the same way: nothing is installed into
# the system.  What is compiled is kept in build/, so that only what has changed
# is compiled again.  A temporary work folder gets a copy of the source tree and
# a private copy of the PostgreSQL installation (PostgreSQL finds its files
# relative to its own binary), the extension is installed there, and every
# server runs there as an unprivileged user on Unix sockets inside the folder.
# Whatever the outcome, the work folder goes away at the end, unless KEEP is set.

set -euo pipefail

CVG_ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
CVG_WORK=${CVG_WORK:-}
CVG_USER=${CVG_USER:-}

# The compiler, as make/compiler.mk chooses it.
cvg_cc() { command -v gcc-16 >/dev/null && echo gcc-16 || echo gcc; }

# The releases, each with its commit.
declare -A CVG_RELEASES=([0.1.0]=0ebfed9 [0.2.0]=c9bcc8f [0.3.0]=0566e7d1 [0.4.0]=d5b8151f [0.5.0]=03976269 [0.6.0]=269cb729 [0.7.0]=7461de1d [0.8.0]=ff3f1ead [0.9.0]=5d91dcae [1.0.0]=29530263 [1.1.0]=fa22861a [2.0.0]=4e0f58f8)

say() { printf '%s\n' "$*"; }
die() { printf '%s\n' "$*" >&2; exit 1; }

# Can this pg_config's server be built against and run?  The build rules come
# with Debian's client package, so the headers are looked for on their own.
cvg_usable_pg_config()
{
	[ -x "$1" ] && [ -f "$("$1" --pgxs)" ] && [ -f "$("$1" --includedir-server)/postgres.h" ] &&
		[ -x "$("$1" --bindir)/initdb" ]
}

# The server version to build against: PG_CONFIG if given, else the newest
# released one whose server headers are here; 19 where there is no other.
cvg_find_pg_config()
{
	local v c

	if [ -n "${PG_CONFIG:-}" ]; then
		printf '%s\n' "$PG_CONFIG"
		return 0
	fi
	for v in 18 17 16 15 19; do
		c=/usr/lib/postgresql/$v/bin/pg_config
		if cvg_usable_pg_config "$c"; then
			printf '%s\n' "$c"
			return 0
		fi
	done
	if c=$(command -v pg_config) && cvg_usable_pg_config "$c"; then
		# On Debian this may be a wrapper: name the real one.
		printf '%s\n' "$("$c" --bindir)/pg_config"
		return 0
	fi
	return 1
}

# cvg_version PG_CONFIG: the server's version, such as 15.18.
cvg_version()
{
	"$1" --version | sed 's/^[^0-9]*\([0-9.]*\).*/\1/'
}

cvg_major_version()
{
	cvg_version "$1" | cut -d. -f1
}

# The folder of PostgreSQL::Test.  A server that was built without those modules borrows another's.
cvg_test_modules()
{
	local dir

	for dir in "$(dirname "$("$PG_CONFIG" --pgxs)")/../test/perl" /usr/lib/postgresql/*/lib/pgxs/src/test/perl; do
		if [ -d "$dir/PostgreSQL" ]; then
			say "$dir"
			return 0
		fi
	done
	die "the Perl modules PostgreSQL::Test are missing: install Debian's postgresql-server-dev package"
}

# Run a command as the unprivileged user (PostgreSQL refuses to run as root).
as_user()
{
	if [ -n "$CVG_USER" ]; then
		setpriv --reuid="$CVG_USER" --regid="$(id -g "$CVG_USER")" --clear-groups \
			env HOME="$CVG_WORK" USER="$CVG_USER" LOGNAME="$CVG_USER" "$@"
	else
		"$@"
	fi
}

# Make the work folder, pick the user, copy the tree.  Sets CVG_WORK, CVG_USER,
# CVG_SRC.
cvg_work_begin()
{
	if [ "$(id -u)" = 0 ] && [ -z "$CVG_USER" ]; then
		if id postgres >/dev/null 2>&1; then
			CVG_USER=postgres
		else
			CVG_USER=converge-test
			id "$CVG_USER" >/dev/null 2>&1 ||
				useradd --system --no-create-home --shell /bin/sh "$CVG_USER"
		fi
	fi
	if [ -z "$CVG_WORK" ]; then
		CVG_WORK=$(mktemp -d "${TMPDIR:-/tmp}/pg_converge.XXXXXX")
	fi
	mkdir -p "$CVG_WORK"
	CVG_SRC=$CVG_WORK/src
	trap 'cvg_work_end' EXIT
	trap 'exit 129' HUP
	trap 'exit 130' INT
	trap 'exit 143' TERM
	cvg_copy_tree "$CVG_SRC"
	if [ -n "$CVG_USER" ]; then
		chown -R "$CVG_USER:" "$CVG_WORK"
	fi
	chmod 755 "$CVG_WORK"
}

# cvg_copy_tree DIR: make DIR equal to the tree, without its history and without what builds and
# tests leave.  Files are compared by content, and only those that differ get a new time.
cvg_copy_tree()
{
	mkdir -p "$1"
	# -p: objects are neither copied nor deleted, but they go with a folder that has gone
	rsync -rlpc --delete --exclude=/.git --filter='-p *.[od]' --filter='-p *.bc' --exclude='*.so' \
		--filter='-p *.gch' --filter='-p *.gcno' --filter='-p *.gcda' --exclude='/pg_converge--*.sql' \
		--exclude='/tmp_check*' --exclude=/results --exclude=/output_iso --exclude=/log \
		--exclude=/coverage --exclude=/dist --exclude=build --exclude='build-*' \
		--exclude=/test/fuzz/corpus "$CVG_ROOT/" "$1/"
}

# At exit: stop servers of ours that still run, remove the folder.
cvg_work_end()
{
	local rc=$? pidfile pid

	trap - EXIT HUP INT TERM
	if [ -n "${CVG_KEEP:-}" ]; then
		exit $rc
	fi
	while IFS= read -r pidfile; do
		pid=$(head -n 1 "$pidfile" 2>/dev/null) || continue
		kill -QUIT "$pid" 2>/dev/null || true
	done < <(find "$CVG_WORK" -name postmaster.pid 2>/dev/null)
	for pid in $(jobs -p); do
		kill "$pid" 2>/dev/null || true
	done
	wait 2>/dev/null || true
	rm -rf "$CVG_WORK" 2>/dev/null || { sleep 1; rm -rf "$CVG_WORK" || true; }
	exit $rc
}

# cvg_private_install PG_CONFIG [DIR]: make a private copy of that installation, below DIR or
# $CVG_WORK/pg; sets PG_CONFIG to the one in it.  Programs are copied (a
# symbolic link would lead PostgreSQL back to its old home); libraries and
# shared files are linked, one by one where the extension adds its own.  They
# are copied too if the unprivileged user cannot reach them, as in root's home.
cvg_private_install()
{
	local orig=$1 bin lib share d put=(ln -sfn)

	bin=$("$orig" --bindir) lib=$("$orig" --pkglibdir) share=$("$orig" --sharedir)
	CVG_SYSTEM_PG_CONFIG=$orig
	CVG_PG=${2:-$CVG_WORK/pg}
	as_user test -x "$bin/postgres" || put=(cp -a)
	mkdir -p "$CVG_PG$bin" "$CVG_PG$lib" "$CVG_PG$share/extension"
	cp -L "$bin"/* "$CVG_PG$bin/" 2>/dev/null || true
	for d in "$lib" "$share" "$share/extension"; do
		find "$d" -mindepth 1 -maxdepth 1 ! -name 'pg_converge*' ! -path "$share/extension" \
			-exec "${put[@]}" -t "$CVG_PG$d" {} +
	done
	for d in "$("$orig" --includedir)" "$("$orig" --includedir-server)" "$("$orig" --libdir)"; do
		if [ ! -e "$CVG_PG$d" ]; then
			mkdir -p "$CVG_PG$(dirname "$d")"
			"${put[@]}" "$d" "$CVG_PG$d"
		fi
	done
	[ -z "$CVG_USER" ] || chown -hR "$CVG_USER:" "$CVG_PG"
	PG_CONFIG=$CVG_PG$bin/pg_config
	CVG_BIN=$CVG_PG$bin
	d=$(cd "$CVG_WORK" && as_user "$PG_CONFIG" --pkglibdir) || die "the private copy of PostgreSQL in $CVG_PG does not run"
	[ "$d" = "$CVG_PG$lib" ] ||
		die "this PostgreSQL installation cannot be copied; tools/server.sh $(cvg_major_version "$orig") makes one that can"
	export PG_CONFIG CVG_BIN CVG_PG
}

# cvg_make_install DIR DESTDIR MAKE-ARGUMENT...: build the tree in DIR, and install it below
# DESTDIR.  It says nothing unless that fails.
cvg_make_install()
{
	local dir=$1 dest=$2 log rc=0 cc stubs=$CVG_ROOT/build/include

	shift 2
	# A server may name a compiler that only its builder has, with flags that only that one knows,
	# and expect <xlocale.h>, which glibc no longer has.
	read -r cc _ < <("$CVG_SYSTEM_PG_CONFIG" --cc)
	if ! command -v "$cc" >/dev/null; then
		mkdir -p "$stubs"
		[ -e "$stubs/xlocale.h" ] || touch "$stubs/xlocale.h"
		set -- CC="$(cvg_cc)" CPPFLAGS=-D_GNU_SOURCE "CFLAGS=-O2 -fPIC -fno-strict-aliasing -fwrapv -fexcess-precision=standard -idirafter '$stubs'" "$@"
	fi
	log=$(mktemp)
	MAKEFLAGS='' make --no-print-directory -s -C "$dir" -j "$(nproc)" with_llvm=no \
		PG_CONFIG="$CVG_SYSTEM_PG_CONFIG" DESTDIR="$dest" "$@" install >"$log" 2>&1 || rc=$?
	[ $rc = 0 ] || cat "$log" >&2
	rm -f "$log"
	[ -z "$CVG_USER" ] || [ ! -d "$dest" ] || chown -hR "$CVG_USER:" "$dest"
	return $rc
}

# Build the copy of the tree in the work folder, for those who change it or need flags of their
# own, and install it into the private copy of the server.  Arguments go to make.
cvg_build_install()
{
	cvg_make_install "$CVG_SRC" "$CVG_PG" "$@" || return 1
	[ -z "$CVG_USER" ] || chown -R "$CVG_USER:" "$CVG_SRC"
}

# cvg_kept NAME [FLAG...]: the name of a folder of build/ for this server and these flags.
cvg_kept()
{
	local version

	version=$("$CVG_SYSTEM_PG_CONFIG" --version)
	printf '%s/build/%s-%s\n' "$CVG_ROOT" "$1" \
		"$(printf '%s\n' "$CVG_SYSTEM_PG_CONFIG" "$version" "$@" | cksum | cut -d' ' -f1)"
}

# cvg_locked DIR COMMAND...: two runs in one tree take turns at a folder of build/.
cvg_locked()
{
	mkdir -p "$(dirname "$1")"
	(flock 9 && "${@:2}" 9>&-) 9>"$1.lock"
}

# cvg_make_once DIR WHAT COMMAND...: have the command make a folder of build/, unless it has done so
# before.  What it says is shown only if it fails.
cvg_make_once()
{
	cvg_locked "$1" cvg_make_unless_done "$@" >&2
}

cvg_make_unless_done()
{
	[ ! -e "$1/done" ] || return 0
	say "# getting $2 (log: $1.log)"
	rm -rf "$1"
	if ! "${@:3}" >"$1.log" 2>&1; then
		tail -n 20 "$1.log"
		say "could not get $2"
		return 1
	fi
	touch "$1/done"
}

# cvg_conda DIR [OPTION...] PACKAGE: install a package of conda-forge in a folder of build/, once.
cvg_conda()
{
	cvg_make_once "$1" "${!#} from conda-forge" micromamba create -q -y -p "$1" -c conda-forge "${@:2}"
}

# Arguments of make for a build that is quickly made.
CVG_QUICK=(WHOLE_PROGRAM= "CVG_CFLAGS=-O0 -g1 -U_FORTIFY_SOURCE")
CVG_PRECOMPILED=(-f Makefile -f "$CVG_ROOT/make/precompiled.mk")

# cvg_install KIND: bring a build of build/ up to date, and install it into the private copy of
# the server.  Sets CVG_BUILD to its folder.
#   quick   not optimized, with our assertions: for tests and the demo
#   dev     the same, but file by file and not in units (make/units.pl), which hide missing includes
#   ship    as "make" builds it, optimized across files: for the long tests and benchmarks
cvg_install()
{
	local flags=()

	case $1 in
		quick | dev)
			flags=("${CVG_QUICK[@]}")
			flags[1]+=" -DUSE_ASSERT_CHECKING"
			;;
		ship) flags=(CVG_CFLAGS=) ;;
		*) die "unknown build \"$1\": it is quick, dev or ship" ;;
	esac
	CVG_BUILD=$(cvg_kept "$1" "${flags[@]}" "$(grep -E 'FLAGS|LINK' "$CVG_ROOT/Makefile")")
	[ "$1" = ship ] || flags+=("${CVG_PRECOMPILED[@]}")
	[ "$1" != quick ] || flags+=(UNITS=1)
	cvg_locked "$CVG_BUILD" cvg_update_build "${flags[@]}"
}

# A warning fails a build only with CVG_STRICT.  Without it, the tree is then compiled file by file
# for this one installation, so that all which stays in build/ has passed -Werror.
cvg_update_build()
{
	local strict=("${@/#CVG_CFLAGS=/CVG_CFLAGS=-Werror }")

	cvg_copy_tree "$CVG_BUILD" || return 1
	if [ -n "${CVG_STRICT:-}" ]; then
		cvg_make_install "$CVG_BUILD" "$CVG_PG" "${strict[@]}"
	elif ! cvg_make_install "$CVG_BUILD" "$CVG_PG" "${strict[@]}" 2>/dev/null; then
		cvg_build_install "$@" UNITS=
	fi
}

# The releases, the oldest first.
cvg_releases()
{
	printf '%s\n' "${!CVG_RELEASES[@]}" | sort -V
}

# cvg_upgrade_test KIND RELEASE: the name of a release's TAP file, such as direct_1_1 or from_2_0_1.
cvg_upgrade_test()
{
	say "$1_${2%.0}" | tr . _
}

# cvg_git ARGUMENT...: git in the tree, whoever owns it.
cvg_git()
{
	git -c safe.directory="$CVG_ROOT" -C "$CVG_ROOT" "$@"
}

# Is this commit in the clone?
cvg_has_commit()
{
	cvg_git cat-file -e "$1^{commit}" 2>/dev/null
}

# cvg_install_commit COMMIT DESTDIR [ship]: install another commit, which is built once: quickly, or
# as "make" builds it.
cvg_install_commit()
{
	local dir

	dir=$(cvg_git rev-parse -q --verify "$1^{commit}") ||
		return 1
	dir=$(cvg_kept "commit-${dir:0:8}${3:+-$3}")
	cvg_locked "$dir" cvg_build_commit "$1" "$dir" "${@:2}"
}

cvg_build_commit()
{
	local old='' flags=("${CVG_QUICK[@]}" "${CVG_PRECOMPILED[@]}")

	[ "${4:-}" != ship ] || flags=("CC=$(cvg_cc)")
	if [ ! -d "$2" ]; then
		rm -rf "$2.new" && mkdir "$2.new" &&
			cvg_git archive "$1" | tar -x -C "$2.new" &&
			mv "$2.new" "$2" || return 1
	fi
	# releases before 2.0.0 name no standard, and are not C23
	grep -q -e -std= "$2/Makefile" || old=-std=gnu17
	cvg_make_install "$2" "$3" "${flags[@]}" "COPT=$old"
}

# cvg_run_levels NAME LEVELS [VARIABLE=VALUE...]: a run of test/run.sh within a level of another.
# Its logs stay in tmp_check_servers/NAME, also if it is interrupted.
cvg_run_levels()
{
	local logs=$CVG_ROOT/tmp_check_servers/$1

	rm -rf "$logs"
	# shellcheck disable=SC2086
	env -u CVG_WORK LOGS="$logs" "${@:3}" bash "$CVG_ROOT/test/run.sh" $2
}

# Prepare a benchmark: what the machine lacks, a work folder, and the build that ships;
# BUILD names one of the tests instead, and RELEASE an earlier release.  Arguments go to setup.sh.
# Sets pc.
cvg_begin_built()
{
	"$CVG_ROOT/tools/setup.sh" "$@"
	pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers; run tools/setup.sh"
	cvg_work_begin
	cvg_private_install "$pc"
	if [ -n "${RELEASE:-}" ]; then
		cvg_install_commit "${CVG_RELEASES[$RELEASE]:?is not a release}" "$CVG_PG" ship
	else
		CVG_STRICT=${BUILD:+1} cvg_install "${BUILD:-ship}"
	fi || die "the build failed"
}

# One small server for demo and bench: cvg_initdb DIR PORT, then cvg_start DIR.
# Sockets live in the work folder, so the port is only part of a file name and
# cannot clash with anything.
cvg_initdb()
{
	local dir=$1 port=$2

	as_user "$CVG_BIN/initdb" -D "$dir" -A trust -U postgres -E UTF8 --no-locale --no-sync >/dev/null ||
		die "initdb failed for $dir"
	as_user tee -a "$dir/postgresql.conf" >/dev/null <<-CONF
		listen_addresses = ''
		unix_socket_directories = '$CVG_WORK'
		port = $port
		fsync = off
		log_line_prefix = '%m [%p] %q%a '
		logging_collector = off
		max_worker_processes = 32
		max_connections = 60
	CONF
}

cvg_start()
{
	as_user "$CVG_BIN/pg_ctl" -D "$1" -l "$1.log" -w -s start ||
		{ tail -n 20 "$1.log" >&2; die "could not start the server in $1"; }
}

cvg_stop()
{
	as_user "$CVG_BIN/pg_ctl" -D "$1" -w -s -m fast stop || true
}

# psql for scripts: q PORT DATABASE SQL
q()
{
	as_user "$CVG_BIN/psql" -X -q -A -t -v ON_ERROR_STOP=1 -h "$CVG_WORK" -p "$1" \
		-U postgres -d "$2" -c "$3"
}

# Run a command until it prints the expected text: until_says SECONDS TEXT COMMAND...
until_says()
{
	local deadline=$((SECONDS + $1)) text=$2

	shift 2
	until [ "$("$@" 2>/dev/null)" = "$text" ]; do
		[ $SECONDS -lt $deadline ] || return 1
		sleep 0.1
	done
}

# The same of a query: until_q PORT DB SQL TEXT SECONDS
until_q()
{
	until_says "$5" "$4" q "$1" "$2" "$3"
}

# Is clang-22 here, with libFuzzer?
have_fuzzer()
{
	echo 'int LLVMFuzzerTestOneInput(const char *d, long n) { return 0; }' |
		clang-22 -fsanitize=fuzzer,address -x c - -o /dev/null 2>/dev/null
}
