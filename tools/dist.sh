#!/usr/bin/env bash
# tools/dist.sh: the archive of the last commit for PGXN, in dist/.   make dist
#
# Besides the commit's files, it contains the install script that META.json names, and the
# "resources" of META.json are filled in:
#
#   REPOSITORY=https://...   where the project can be cloned; by default the clone's remote
#                            "origin", if that is such a URL without a user name
#   BUGTRACKER=https://...   where bugs are reported
set -euo pipefail
. "$(dirname "$0")/lib.sh"

is_public_url() { [[ $1 =~ ^https://[^@/[:space:]]+(/[^[:space:]]*)?$ ]]; }

cd "$CVG_ROOT"
[ -e .git ] || die "the archive is made from a commit, so this needs a clone"
if [ -z "${REPOSITORY:-}" ] && origin=$(git config remote.origin.url) && is_public_url "$origin"; then
	REPOSITORY=$origin
fi
for name in REPOSITORY BUGTRACKER; do
	[ -z "${!name:-}" ] || is_public_url "${!name}" || die "$name must be a URL that begins with https:// and has no user name or password"
done

tree=$(mktemp -d "${TMPDIR:-/tmp}/pg_converge.XXXXXX")
trap 'rm -rf "$tree"' EXIT
git archive HEAD | tar -x -C "$tree"
version=$(sed -n "s/^default_version *= *'\(.*\)'/\1/p" "$tree/pg_converge.control")
script=pg_converge--$version.sql archive=dist/pg_converge-$version.zip
make --no-print-directory -s -C "$tree" "$script"

git show HEAD:META.json | perl -MJSON::PP -0777 -e '
	my ($repository, $bugtracker) = @ARGV;
	my $meta = decode_json(<STDIN>);
	if ($repository)
	{
		my $web = $repository =~ s/\.git$//r;
		$meta->{resources}{homepage} = $web;
		$meta->{resources}{repository} = { type => "git", url => $repository, web => $web };
	}
	$meta->{resources}{bugtracker} = { web => $bugtracker } if $bugtracker;
	print JSON::PP->new->utf8->pretty->canonical->encode($meta);
' "${REPOSITORY:-}" "${BUGTRACKER:-}" >"$tree/META.json"
[ -n "${REPOSITORY:-}" ] || say "META.json names no repository: add REPOSITORY=https://... for an archive that is published" >&2

mkdir -p dist
git archive -o "$archive" --prefix="pg_converge-$version/" --add-file="$tree/$script" --add-file="$tree/META.json" \
	HEAD -- . ':!META.json'
say "$archive"
