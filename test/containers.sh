#!/usr/bin/env bash
# test/containers.sh: examples/compose, with podman, on the official postgres image of PG_MAJOR (18).
# Images, volumes and networks are in the work folder, and go with it.
set -euo pipefail
. "$(dirname "$0")/../tools/lib.sh"
. "$(dirname "$0")/count.sh"

[ "$(id -u)" = 0 ] || skip "images are made by root"
for program in podman podman-compose runc; do
	command -v $program >/dev/null || skip "there is no $program"
done

cvg_work_begin
end()
{
	local rc=$?

	podman rm -a -f >/dev/null 2>&1
	podman network prune -f >/dev/null 2>&1
	podman rmi -a -f >/dev/null 2>&1
	(exit $rc)
	cvg_work_end
}
trap end EXIT
export CONTAINERS_CONF=$CVG_WORK/containers.conf CONTAINERS_STORAGE_CONF=$CVG_WORK/storage.conf BUILDAH_ISOLATION=chroot
cat >"$CONTAINERS_CONF" <<END
[containers]
default_ulimits = ["nofile=1024:1024", "nproc=4096:4096"]
[engine]
runtime = "runc"
[network]
network_config_dir = "$CVG_WORK/networks"
END
printf '[storage]\ndriver = "overlay"\ngraphroot = "%s"\nrunroot = "%s"\n' "$CVG_WORK/images" "$CVG_WORK/run" >"$CONTAINERS_STORAGE_CONF"

export PG_MAJOR=${PG_MAJOR:-18}
podman pull "docker.io/library/postgres:$PG_MAJOR" >"$CVG_WORK/pull.log" 2>&1 ||
	skip "podman does not get the postgres image: $(tail -n 1 "$CVG_WORK/pull.log")"
cd "$CVG_SRC"
podman build --network host --build-arg PG_MAJOR="$PG_MAJOR" -t "pg_converge:$PG_MAJOR" -f examples/compose/Containerfile . >"$CVG_WORK/build.log" 2>&1 ||
	{ tail -n 20 "$CVG_WORK/build.log" >&2; die "the image cannot be built"; }

# --- in place of the postgres image: its variables, and a folder of scripts for the first start
mkdir "$CVG_WORK/initdb.d"
echo 'CREATE EXTENSION pg_converge' >"$CVG_WORK/initdb.d/extension.sql"
chmod -R a+rX "$CVG_WORK/initdb.d"
podman run -d --name plain -e POSTGRES_USER=app -e POSTGRES_DB=store -e POSTGRES_PASSWORD=secret \
	-v "$CVG_WORK/initdb.d:/docker-entrypoint-initdb.d:ro" "pg_converge:$PG_MAJOR" -c work_mem=5MB >/dev/null
plain() { podman exec plain psql -XqAt -h 127.0.0.1 -U app store -c "SELECT extname, current_setting('work_mem') FROM pg_extension WHERE extname <> 'plpgsql'"; }
until_says 180 'pg_converge|5MB' plain || true
ok "$(plain)" 'pg_converge|5MB' 'the variables, the scripts and the options of the postgres image work'
ok "$(podman exec plain pg_converge_assess 'user=app dbname=store' | grep -c '^Database store')" 1 'the assessment runs in the image'
podman rm -f plain >/dev/null

# --- three nodes
cd examples/compose
export POSTGRES_PASSWORD=first SHOP_PASSWORD="it's second" REPLICATOR_PASSWORD="third, with \\ and : and '"
up() { podman-compose up -d >"$CVG_WORK/up.log" 2>&1 || { tail -n 20 "$CVG_WORK/up.log" >&2; die "the nodes do not start"; }; }
shop() { PGPASSWORD=$SHOP_PASSWORD psql -XqAt "host=127.0.0.1 port=$1 dbname=shop user=shop" -c "$2" 2>&1; }
up

# until QUERY TEXT PORT...: what the query has to print there, within three minutes
until_shop()
{
	local query=$1 text=$2 port

	shift 2
	for port; do
		until_says 180 "$text" shop "$port" "$query" || true
		ok "$(shop "$port" "$query")" "$text" "the node at port $port: $query"
	done
}

until_shop 'SELECT converge.ready(), count(*) FROM converge.nodes' 't|3' 5001 5002 5003
for check in --ready --member; do
	ok "$(podman exec compose_paris_1 pg_converge_node $check && echo healthy)" healthy "the health check $check passes"
done
in_sync="SELECT level FROM converge.check() WHERE subject = 'sync'"
until_shop "$in_sync" ok 5001 5002 5003
shop 5001 'CREATE TABLE cart (id bigserial PRIMARY KEY, item text)'
until_shop "SELECT count(*) FROM cart" 0 5001 5002 5003
for port in 5001 5002 5003; do
	shop $port "INSERT INTO cart (item) VALUES ('from $port')"
done
rows="SELECT string_agg(item, ', ' ORDER BY item) FROM cart"
until_shop "$rows" 'from 5001, from 5002, from 5003' 5001 5002 5003

podman restart compose_paris_1 >/dev/null
until_shop "$rows" 'from 5001, from 5002, from 5003' 5001

# New containers keep their volumes, except the first node's, which must not start another group.
podman-compose down >"$CVG_WORK/down.log" 2>&1
podman volume rm compose_paris >/dev/null
up
until_shop "$rows" 'from 5001, from 5002, from 5003' 5001 5002 5003
until_shop "$in_sync" ok 5001 5002 5003
say "$passed passed, $failed failed"
[ $failed -eq 0 ]
