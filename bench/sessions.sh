#!/usr/bin/env bash
# bench/sessions.sh [RELEASE...]: how many editing sessions (test/unit/test_sessions.c) end right
# with the code of these releases (0.9.0 and 1.0.0), and of this tree.  It needs the history of the
# repository, and no server.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"

export CASES=${CASES:-300}
[ $# -gt 0 ] || set -- 0.9.0 1.0.0
results=()
for release in "$@" tree; do
	dir=$CVG_ROOT/build/sessions/$release
	unit=$dir/test/unit
	[ "$release" != tree ] || rm -rf "$dir"
	mkdir -p "$dir"
	if [ "$release" = tree ]; then
		tar -C "$CVG_ROOT" -c --exclude=build src/core test/unit make
	else
		cvg_git archive "${CVG_RELEASES[$release]}" src/core test/unit make
	fi | tar -C "$dir" -x
	cp -a "$CVG_ROOT"/test/unit/{test_sessions.c,sessions} "$unit"
	make -s -C "$unit" SAN= OPT=-O0 build/test_sessions

	# the program exits with 1 if a session ends wrong
	"$unit/build/test_sessions" >"$dir/out" || [ $? = 1 ]
	sed -n 's/^# \(.*\t\)/\1/p' "$dir/out" >"$dir/right"
	results+=("$dir/right")
done
say "| right of $CASES sessions |$(printf ' %s |' "$@" 'this tree')"
say "| --- |$(printf ' ---: |%.0s' "$@" tree)"
paste "${results[@]}" |
	awk -F '\t' '{ printf "| %s |", $1; for (i = 2; i <= NF; i += 2) printf " %s |", $i; print "" }'
