#!/usr/bin/env bash
# test/package.sh: what users get.  The tree is cloned from a git URL, the clone
# makes the archive for PGXN, and what is in that makes the Debian package and the RPM.
# The Debian package is installed with apt and removed again; the RPM is installed below
# the work folder.  Two nodes run on each, and the files besides the extension are checked.
# Last, the clone is built, installed and checked with the commands of the README.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$(dirname "$0")/count.sh"

# The newest server of the distribution that is here.
server=
for v in 15 16 17 18 19; do
	[ ! -x "/usr/lib/postgresql/$v/bin/postgres" ] || server=$v
done
if [ "$(id -u)" != 0 ]; then
	sudo -n true 2>/dev/null || skip "packages are installed by root, or with sudo"
	exec sudo -n bash "$0"
fi
for program in apt-get dpkg-buildpackage dh pg_buildext rpmbuild git unzip; do
	command -v $program >/dev/null || skip "there is no $program"
done
[ -n "$server" ] || skip "PostgreSQL is not the distribution's"
package=postgresql-$server-pg-converge
library=/usr/lib/postgresql/$server/lib/pg_converge.so
[ ! -e "$library" ] || skip "pg_converge is installed on this machine, and stays"

unset CVG_WORK PG_CONFIG
CVG_WORK=$(mktemp -d "${TMPDIR:-/tmp}/pg_converge_package.XXXXXX")
cvg_work_begin
log=$CVG_WORK/log
apt() { apt-get -q -y -o Dpkg::Use-Pty=0 -o DPkg::Lock::Timeout=300 "$@" >>"$log" 2>&1; }
# How well the library is optimized makes no difference here.
quick=(CVG_CFLAGS='-O0 -g0 -fno-lto -U_FORTIFY_SOURCE' PG_CONFIG="/usr/lib/postgresql/$server/bin/pg_config")
from_source() { env "${quick[@]}" make -C "$clone" "$@" >>"$log" 2>&1; }
end()
{
	local rc=$?

	[ ! -e "$library" ] || [ ! -e "${clone:-}/pg_converge.so" ] || from_source uninstall
	[ ! -e "$library" ] || apt purge "$package" || tail "$log" >&2
	(exit $rc)
	cvg_work_end
}
trap end EXIT
trap 'exit 141' PIPE		# nobody reads any more: the package is removed all the same

# dead_links DOCDIR: prints each link of an installed page whose target does not exist.
dead_links()
(
	cd "$1"
	find . -name '*.md' -print0 | xargs -0 perl -0777 -ne '
		my ($folder) = $ARGV =~ m{^(.*/)};
		s/^```.*?^```//gms;
		print "$ARGV: $_\n" for grep { !-e "$folder$_" } /\]\((?!\w+:)([^)#\s]+)/g;'
)

# Prints the checksum of each example and monitoring file below a folder, and names the executable ones.
examples_and_monitoring()
(
	cd "$1"
	find examples monitoring -type f -exec sha1sum {} + -executable -print | sort
)

# check_documents KIND DOCDIR: the manual and the files that it names.
check_documents()
{
	ok "$(diff -rq "$clone/docs" "$2/docs" 2>&1; cmp "$clone/README.md" "$2/README.md" 2>&1)" '' "$1: it has the manual, uncompressed"
	ok "$(dead_links "$2" 2>&1)" '' "$1: no link of a page is dead"
	ok "$(diff <(examples_and_monitoring "$clone") <(examples_and_monitoring "$2"))" '' \
		"$1: it has the examples and the monitoring files with their modes, and no passwords"
	ok "$("$2/examples/haproxy.sh" shop haproxy | grep -c 'tcp-check send-binary')" 3 "$1: an example runs where it is"
}

# check_assessment KIND DOCDIR BINDIR: the installed script reports what the one in the tree reports.
check_assessment()
{
	local database="host=$CVG_WORK port=1 user=postgres dbname=assessed" expected

	q 1 postgres 'CREATE DATABASE assessed'
	q 1 assessed 'CREATE TABLE keyless (v text)'
	# The first line has the size of the database, which may change.
	expected=$("$clone/tools/assess.sh" "$database" | sed 1d)
	ok "$(grep -c -m 1 keyless <<<"$expected")" 1 "$1: the assessment in the tree names the table without a key"
	cp "$3/pg_converge_assess" "$CVG_WORK/copy_of_assess"
	ok "$("$CVG_WORK/copy_of_assess" "$database" | sed 1d)" "$expected" "$1: so does pg_converge_assess, without any other file"
	ok "$(cd "$2" && tools/assess.sh "$database" | sed 1d)" "$expected" "$1: and the manual's command in the installed folder"
}

# check_package KIND DOCDIR BINDIR: check the files, and run two nodes with the server in CVG_BIN.
check_package()
{
	local port rows="SELECT string_agg(v, ', ' ORDER BY id) FROM t"

	check_documents "$1" "$2"
	for port in 1 2; do
		cvg_initdb "$CVG_WORK/$1$port" $port
		echo "shared_preload_libraries = 'pg_converge'" | as_user tee -a "$CVG_WORK/$1$port/postgresql.conf" >/dev/null
		cvg_start "$CVG_WORK/$1$port"
		q $port postgres "ALTER DATABASE postgres SET converge.node_name = 'node$port'"
		q $port postgres "ALTER DATABASE postgres SET converge.peers = 'node$((3 - port))=host=$CVG_WORK port=$((3 - port)) dbname=postgres'"
		q $port postgres "CREATE EXTENSION pg_converge"
		q $port postgres "CREATE TABLE t (id int PRIMARY KEY, v text)"
	done
	for port in 1 2; do
		until_q $port postgres "SELECT replica_id FROM converge.node_info()" "node$port" 180 || true
		q $port postgres "SELECT converge.replicate('t')" >/dev/null
		q $port postgres "INSERT INTO t VALUES ($port, 'from $port')"
	done
	for port in 1 2; do
		until_q $port postgres "$rows" 'from 1, from 2' 180 || true
		ok "$(q $port postgres "$rows")" 'from 1, from 2' "$1: node $port has the rows of both"
	done
	check_assessment "$@"
	for port in 1 2; do
		cvg_stop "$CVG_WORK/$1$port"
	done
}

# meta KEY...: prints that value of META.json in the archive.
meta()
{
	unzip -p "$clone"/dist/pg_converge-*.zip '*/META.json' |
		perl -MJSON::PP -0777 -e '$v = decode_json(<STDIN>); $v = $v->{$_} for @ARGV; print $v // ""' "$@"
}

# --- a repository with the tree as it is now, its clone, and the archive
export GIT_CONFIG_GLOBAL=$CVG_WORK/gitconfig GIT_CONFIG_NOSYSTEM=1
unset REPOSITORY BUGTRACKER
printf '[user]\nname = test\nemail = test@localhost\n[safe]\ndirectory = *\n' >"$GIT_CONFIG_GLOBAL"
git init -q "$CVG_WORK/origin"
git --git-dir="$CVG_WORK/origin/.git" --work-tree="$CVG_ROOT" add -A
git -C "$CVG_WORK/origin" commit -q -m tree
clone=$CVG_WORK/clone
git clone -q "file://$CVG_WORK/origin" "$clone"
dist() { make --no-print-directory -C "$clone" dist "$@" >>"$log" 2>&1; }

dist
ok "$(meta resources)" '' 'META.json does not name a local remote'
git -C "$clone" remote set-url origin https://user:secret@git.example/pg_converge.git
dist
ok "$(meta resources)" '' 'nor a remote with a password'
ok "$(dist REPOSITORY=git.example/pg_converge || echo refused)" refused 'a REPOSITORY that is no URL is refused'
git -C "$clone" remote set-url origin https://git.example/pg_converge.git
dist BUGTRACKER=https://bugs.example
ok "$(meta resources repository url) $(meta resources homepage) $(meta resources bugtracker web)" \
	'https://git.example/pg_converge.git https://git.example/pg_converge https://bugs.example' 'it names a public remote, and BUGTRACKER'

unzip -q "$clone"/dist/pg_converge-*.zip -d "$CVG_WORK/unpacked"
cd "$CVG_WORK"/unpacked/pg_converge-*
archive=$PWD version=$(meta version) script=$(meta provides pg_converge file)
ok "${archive##*/}" "pg_converge-$version" "the archive is named after the version in META.json"
ok "$(meta provides pg_converge version)" "$version" 'which is that of the extension'
ok "$(ls "$(meta provides pg_converge docfile)")" README.md 'it has the docfile'

# --- the packages, from a tree in which somebody has used the example
echo secret | tee examples/compose/.env >examples/compose/users
env -u CVG_WORK "${quick[@]}" make --no-print-directory deb rpm
cd "$CVG_WORK"

# --- the Debian package
# Debian's container images leave out /usr/share/doc unless they are told otherwise.
apt install --no-install-recommends -o 'Dpkg::Options::=--path-include=/usr/share/doc/*' "$archive/dist/${package}_${version}"_*.deb ||
	{ tail "$log" >&2; die "apt does not install the package"; }
ok "$(dpkg-query -W -f '${Version}' "$package")" "$version" "apt has installed $package"
ok "$(cmp "$archive/$script" "/usr/share/postgresql/$server/extension/pg_converge--$version.sql" 2>&1)" '' \
	'the file that META.json provides is its install script'
CVG_BIN=/usr/lib/postgresql/$server/bin
check_package deb "/usr/share/doc/$package" "$CVG_BIN"
apt purge "$package" || true
ok "$(find /usr/lib/postgresql/"$server" /usr/share/postgresql/"$server" /usr/share/doc -maxdepth 2 -name '*pg[-_]converge*')" '' 'nothing is left of it'

# --- the RPM, with a private copy of Debian's server in place of the one that it requires
rpm=$(echo "$archive/dist/pg_converge_$server-$version"-*.rpm) root=$CVG_WORK/rpm_root
pginstdir=$root/usr/pgsql-$server
ok "$(rpm -qp --requires "$rpm" | grep -vE '^(rpmlib\(|rtld\(|(lib|ld).*\.so|/usr/bin/(env|bash)$)')" "postgresql$server-server" \
	'the RPM requires the server of the PostgreSQL project, libraries and a shell'
rpm --root "$root" --nodeps --install "$rpm" >>"$log" 2>&1 || { tail "$log" >&2; die "rpm does not install the package"; }
cvg_private_install "$CVG_BIN/pg_config"
ln -s "$pginstdir/lib/pg_converge.so" "$("$PG_CONFIG" --pkglibdir)/"
ln -s "$pginstdir"/share/extension/* "$("$PG_CONFIG" --sharedir)/extension/"
check_package rpm "$root/usr/share/doc/pg_converge_$server" "$pginstdir/bin"

# --- make && sudo make install && make installcheck
chown -R "$CVG_USER:" "$clone"
user_makes() { as_user env "${quick[@]}" make -C "$clone" "$@" >>"$log" 2>&1; }
ok "$(user_makes -j "$(nproc)" && from_source install && user_makes installcheck || tail "$log")" '' \
	'make, make install and make installcheck pass'
ok "$(from_source installcheck || tail "$log")" '' 'make installcheck passes for root too'

say "$passed passed, $failed failed"
[ $failed -eq 0 ]
