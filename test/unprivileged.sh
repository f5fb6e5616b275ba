#!/usr/bin/env bash
# test/unprivileged.sh -c COMMAND: the shell of "make installcheck" for root, who may not start a
# server.  The command runs as the user postgres, on a copy of the tests that this user can write to.
set -euo pipefail

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
cp -r --parents sql/*.sql expected test/sql test/specs test/expected test/*.conf "$copy"
chown -R postgres: "$copy"
(cd "$copy" && setpriv --reuid=postgres --regid=postgres --clear-groups env HOME="$copy" sh "$@") ||
	{
		(cd "$copy" && find . -name regression.diffs -exec cp -v --parents {} "$OLDPWD" \;)
		exit 1
	}
