#!/usr/bin/env bash
# group.sh NODE...: make the database "shop" on these hosts one group, as the superuser.
# Members are left alone, so this can run at every start.  It returns when all are members.
set -u
nodes=("$@")
export PGDATABASE=shop PGUSER=${PGUSER:-postgres} PGCONNECT_TIMEOUT=5

address() { echo "host=$1 dbname=shop user=replicator"; }

# sql NODE [OPTION...]: run the standard input on a node.
sql() { psql -XqAtw -v ON_ERROR_STOP=1 -v node="$1" -v own="$(address "$1")" -v nodes="${nodes[*]}" -h "$@"; }

# Prints "t" if the node is a member and "f" if it is not.  Fails if the node does not answer.
is_member() { sql "$1" <<<"SELECT EXISTS (SELECT FROM converge.nodes WHERE is_local AND state = 'active')"; }

create_group() { sql "$1" <<<"SELECT converge.create_group(:'node', :'own', ddl => true, accept_peers => :'nodes')"; }

# join_group NODE MEMBER OFFSET: with a fixed sequence offset, a node can join while another is down.
join_group()
{
	sql "$1" -v member="$(address "$2")" -v offset="$3" <<-'END'
		SELECT converge.join_group(:'node', :'own', :'member', ddl => true, id_share => :offset, accept_peers => :'nodes');
	END
}

while :; do
	members=() outsiders=()
	for i in "${!nodes[@]}"; do
		case $(is_member "${nodes[i]}") in
			t) sql "${nodes[i]}" <<<'SET client_min_messages = warning; ALTER ROLE shop LOGIN' && members+=("${nodes[i]}") ;;
			f) outsiders+=("$i") ;;
		esac
	done
	if [ ${#members[@]} = $# ]; then
		echo "All $# nodes are members of the group."
		exit 0
	elif [ ${#outsiders[@]} = $# ]; then
		# Only when all have answered: a node that is down may be a member of an existing group.
		create_group "$1"
	elif [ ${#members[@]} -gt 0 ]; then
		for i in "${outsiders[@]}"; do
			join_group "${nodes[i]}" "${members[0]}" $((i + 1))
		done
	fi
	sleep 1
done
