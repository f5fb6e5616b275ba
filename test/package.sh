#!/usr/bin/env bash
# test/package.sh: what users get.  The tree is cloned from a git URL, the clone
# makes the archive for PGXN, what is in that makes the Debian package, and that
# is installed with apt.  Two nodes run on it; then it is removed again.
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
for program in apt-get dpkg-buildpackage dh pg_buildext git unzip; do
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
end()
{
	local rc=$?

	[ ! -e "$library" ] || apt purge "$package" || tail "$log" >&2
	(exit $rc)
	cvg_work_end
}
trap end EXIT
trap 'exit 141' PIPE		# nobody reads any more: the package is removed all the same

# --- a repository with the tree as it is now; the clone, the archive, the package
export GIT_CONFIG_GLOBAL=$CVG_WORK/gitconfig GIT_CONFIG_NOSYSTEM=1
printf '[user]\nname = test\nemail = test@localhost\n[safe]\ndirectory = *\n' >"$GIT_CONFIG_GLOBAL"
git init -q "$CVG_WORK/origin"
git --git-dir="$CVG_WORK/origin/.git" --work-tree="$CVG_ROOT" add -A
git -C "$CVG_WORK/origin" commit -q -m tree
mkdir "$CVG_WORK/clean" "$CVG_WORK/unpacked"
git clone -q "file://$CVG_WORK/origin" "$CVG_WORK/clean/pg_converge"
make --no-print-directory -C "$CVG_WORK/clean/pg_converge" dist
unzip -q "$CVG_WORK"/clean/pg_converge/dist/pg_converge-*.zip -d "$CVG_WORK/unpacked"
cd "$CVG_WORK"/unpacked/pg_converge-*
version=$(perl -MJSON::PP -0777 -ne 'print decode_json($_)->{version}' META.json)
ok "${PWD##*/}" "pg_converge-$version" "the archive is named after the version in META.json"
# how well the library is optimized makes no difference here
env -u CVG_WORK DEB_CFLAGS_APPEND="-O0 -g0 -U_FORTIFY_SOURCE" make --no-print-directory deb
apt install --no-install-recommends "$PWD/dist/${package}_${version}"_*.deb || { tail "$log" >&2; die "apt does not install the package"; }
ok "$(dpkg-query -W -f '${Version}' "$package")" "$version" "apt has installed $package"

# --- two nodes
cd "$CVG_WORK"
CVG_BIN=/usr/lib/postgresql/$server/bin
for port in 1 2; do
	cvg_initdb "$CVG_WORK/node$port" $port
	echo "shared_preload_libraries = 'pg_converge'" | as_user tee -a "$CVG_WORK/node$port/postgresql.conf" >/dev/null
	cvg_start "$CVG_WORK/node$port"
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
	rows="SELECT string_agg(v, ', ' ORDER BY id) FROM t"
	until_q $port postgres "$rows" 'from 1, from 2' 180 || true
	ok "$(q $port postgres "$rows")" 'from 1, from 2' "node $port has the rows of both"
done
for port in 1 2; do
	cvg_stop "$CVG_WORK/node$port"
done

apt purge "$package" || true
ok "$(find /usr/lib/postgresql/"$server" /usr/share/postgresql/"$server" -name 'pg_converge*')" '' 'nothing is left of it'
say "$passed passed, $failed failed"
[ $failed -eq 0 ]
