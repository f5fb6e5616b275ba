#!/usr/bin/env bash
# tools/rpm.sh: the package pg_converge_NN in dist/, from rpm/pg_converge.spec.   make rpm
#
# It is built for the server of PG_CONFIG, or else for the newest one here, in a temporary folder.
# On Debian and Ubuntu, what the build needs is installed; the result is then only good for
# testing the spec, because it is linked against Debian's libraries.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

options=()
if command -v dpkg-query >/dev/null; then
	"$CVG_ROOT/tools/setup.sh" --rpm
	# RPM's database knows none of the packages that are installed here.
	options=(--nodeps)
fi
command -v rpmbuild >/dev/null || die "there is no rpmbuild: install the package rpm-build"
if [ -z "${PG_CONFIG:-}" ]; then
	for candidate in /usr/pgsql-1[5-8]/bin/pg_config; do
		! cvg_usable_pg_config "$candidate" || PG_CONFIG=$candidate
	done
fi
pc=$(cvg_find_pg_config) || die "no PostgreSQL 15 to 18 with server headers: install postgresqlNN-server and postgresqlNN-devel, or set PG_CONFIG"
major=$(cvg_major_version "$pc")

cvg_work_begin
cd "$CVG_SRC"
version=$(sed -n "s/^default_version *= *'\(.*\)'/\1/p" pg_converge.control)
top=$CVG_WORK/rpmbuild log=$CVG_WORK/rpm.log
as_user mkdir -p "$top/SOURCES"
as_user tar -cf "$top/SOURCES/pg_converge-$version.tar.gz" -I 'gzip -1' --transform "s|^\.|pg_converge-$version|" .
say "building pg_converge $version for PostgreSQL $major ..."
as_user rpmbuild -bb --with own_gcc "${options[@]}" --define "_topdir $top" --define "extversion $version" \
	--define "pgmajorversion $major" --define "pg_config $pc" rpm/pg_converge.spec >"$log" 2>&1 ||
	{ tail -n 30 "$log" >&2; die "the package could not be built"; }
mkdir -p "$CVG_ROOT/dist"
for rpm in "$top"/RPMS/*/*.rpm; do
	cp "$rpm" "$CVG_ROOT/dist/"
	say "dist/${rpm##*/}"
done
