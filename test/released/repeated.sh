#!/usr/bin/env bash
# test/released/repeated.sh COMMIT: the TAP files that test/tiers lists as "gate", and that are the
# same test in that commit.
#
# Such a file has not changed since, nor has any module, program or page that it uses.  What all of
# them use, the product and the harness, is not compared.
set -euo pipefail
. "$(dirname "$0")/../../tools/lib.sh"
. "$(dirname "$0")/../passed.sh"
cd "$CVG_ROOT"

changed=$(cvg_git diff --name-only --no-renames "$1")
tree=$(file_hashes)
mapfile -t files < <(sed -n 's,^gate \(.*\),test/t/\1.pl,p' test/tiers)
for file in "${files[@]}"; do
	inputs_of "$file" "$tree" | sed "s,^[^ ]*,$file,"
done | awk -v files=${#files[@]} '
	NR == FNR { changed[$0]; next }
	{ tests[$1] }
	$2 in changed { users[$2]++; uses[$1, $2] }
	END {
		for (use in uses) {
			split(use, pair, SUBSEP)
			if (users[pair[2]] < files) delete tests[pair[1]]
		}
		for (test in tests) print test
	}' <(say "$changed") - | sort
