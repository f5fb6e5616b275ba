#!/usr/bin/env bash
# tools/dump_release.sh RELEASE...: write test/dumps/RELEASE.sql, which upgrade/old_dumps restores.
#
# The release is built from its commit, and writes the rows of test/perl/Specimens.pm on two nodes.
# That is the first step of its direct upgrade test, and the dump is kept only if that test passes.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

[ $# -gt 0 ] || die "name a release: $(cvg_releases | xargs)"
tests=()
for release; do
	cvg_has_commit "${CVG_RELEASES[$release]:-none}" || die "this clone has no release $release"
	tests+=("upgrade/$(cvg_upgrade_test direct "$release").pl")
done
DUMP=1 TESTS=${tests[*]} bash "$CVG_ROOT/test/run.sh" tap
