#!/usr/bin/env bash
# tools/package_files.sh DOCDIR BINDIR: install what all packages contain besides the extension.
#
# BINDIR gets pg_converge_assess.  DOCDIR gets the manual, the examples, the monitoring files, and
# whatever a page links to.  They keep their paths in the source tree, so that links and the
# manual's commands work there too.
set -euo pipefail
[ $# = 2 ] || { echo "usage: $0 DOCDIR BINDIR" >&2; exit 2; }
umask 022
mkdir -p "$1/tools" "$2"
docdir=$(realpath "$1") bindir=$(realpath "$2")
cd "$(dirname "$0")/.."

# Prints tools/assess.sh, with the output of its function rules() in place of the command that
# reads the source tree.
standalone_assessment()
{
	local definition sql

	definition=$(grep '^rules() {' tools/assess.sh)
	sql=$(bash -c "$definition; rules" tools/assess.sh)
	sed '/^rules() {/,$d' tools/assess.sh
	printf "rules()\n{\n\tcat <<'END_OF_RULES'\n%s\nEND_OF_RULES\n}\n" "$sql"
	sed '1,/^rules() {/d' tools/assess.sh
}

# Prints the files and folders of the tree that a page links to.
link_targets()
{
	grep -oE '\]\([^):#]+[)#]' "$1" | sed "s|^](|$(dirname "$1")/|; s|.\$||" | sort -u |
		xargs -r -d '\n' realpath -qe --relative-base=. | grep -v '^/'
}

# Installs a file or a folder, and what its pages link to.  Hidden files, such as the passwords in
# examples/compose/.env, are left out.
install_path()
{
	local path mode=644

	[ ! -f "$docdir/$1" ] || return 0
	case $1 in
		*/__pycache__ | */node_modules | examples/compose/users) return 0 ;;
	esac
	if [ -d "$1" ]; then
		for path in "$1"/*; do
			install_path "$path"
		done
		return 0
	fi
	[ ! -x "$1" ] || mode=755
	install -D -p -m $mode "$1" "$docdir/$1"
	[[ $1 = *.md ]] || return 0
	while IFS= read -r path; do
		# A link to a folder of code shows its README.md.
		[ ! -f "$path/README.md" ] || path=$path/README.md
		install_path "$path"
	done < <(link_targets "$1")
}

standalone_assessment >"$bindir/pg_converge_assess"
chmod 755 "$bindir/pg_converge_assess"
ln -sfr "$bindir/pg_converge_assess" "$docdir/tools/assess.sh"

shopt -s nullglob
for path in README.md CHANGELOG.md SECURITY.md docs examples monitoring; do
	install_path $path
done
