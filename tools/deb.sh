#!/usr/bin/env bash
# tools/deb.sh: packages postgresql-NN-pg-converge in dist/, for each server
# version that this Debian or Ubuntu release supports.   make deb
#
# What the build needs is installed.  The build is in a temporary folder, where
# debian/changelog and debian/control are made too.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

# A filter for the output of the build, which says how far it is.
show_progress()
{
	local line compiled=0 files

	files=$(find src -name '*.c' | wc -l)
	while IFS= read -r line; do
		case $line in
			*' -c -o src/'*) ((++compiled % 50)) || say "compiling file $compiled of $files" ;;
			*' -o pg_converge.so '*)
				compiled=0
				say "optimizing and linking the library"
				;;
		esac
	done
}

"$CVG_ROOT/tools/setup.sh" --deb
cvg_work_begin
cd "$CVG_SRC"
version=$(sed -n "s/^default_version *= *'\(.*\)'/\1/p" pg_converge.control)
as_user tee debian/changelog >/dev/null <<-CHANGELOG
	pg-converge ($version) unstable; urgency=medium

	  * CHANGELOG.md has the changes.

	 -- ${DEBFULLNAME:-The pg_converge developers} <${DEBEMAIL:-pg-converge@localhost}>  $(date -R -r CHANGELOG.md)
CHANGELOG
as_user pg_buildext updatecontrol
log=$CVG_WORK/deb.log
# setup.sh has found a GCC 16, which need not be a package.
profiles=pkg.pg-converge.own-gcc
say "building $(grep -c '^Package: ' debian/control) package(s) of pg_converge $version ..."
as_user env DEB_BUILD_OPTIONS="noautodbgsym parallel=$(nproc)" dpkg-buildpackage -b -us -uc -P$profiles 2>&1 |
	tee "$log" | show_progress ||
	{ tail -n 30 "$log" >&2; die "the package could not be built"; }
mkdir -p "$CVG_ROOT/dist"
for deb in "$CVG_WORK"/*.deb; do
	cp "$deb" "$CVG_ROOT/dist/"
	say "dist/${deb##*/}"
done
