#!/usr/bin/env bash
# bench/merges.sh REPOSITORY: how often a merged_text equals the result of git.  See merges.pl.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$CVG_ROOT/bench/lib.sh"

[ -n "${1:-}" ] || die "name a git repository: make bench-merges REPO=directory"
repository=${1/#\~\//$HOME/}
git -C "$repository" rev-parse --git-dir >/dev/null || die "$1 is not a git repository"
cvg_begin_built
bench_group 1 2
PATH=$CVG_BIN:$PATH PGHOST=$CVG_WORK perl "$CVG_ROOT/bench/merges.pl" "$repository"
