#!/usr/bin/env bash
# examples/haproxy.sh DATABASE ROLE [leader]: the lines by which HAProxy asks a node
# converge.ready(), or with "leader" converge.is_leader().
# They go into a "listen" or "backend" section of haproxy.cfg.
# A server whose name ends in "_fallback" is only asked whether it is a member that
# has not been taken out of service.
#
# HAProxy speaks no SQL, so it is given the messages: a startup packet, a query and the
# end of the session; the answer that it waits for is a row with "t".  The role logs in
# without a password: let pg_hba.conf trust it from HAProxy's address, and nobody else.
set -euo pipefail
[ $# = 2 ] || [ "$#${3:-}" = 3leader ] || { echo "usage: haproxy.sh DATABASE ROLE [leader]" >&2; exit 2; }

hex() { printf '%s' "$1" | od -An -v -tx1 | tr -d ' \n'; }

# message TYPE BODY: both in hexadecimal digits
message() { printf '%s%08x%s' "$1" $((${#2} / 2 + 4)) "$2"; }

# startup NAME VALUE...: the packet that opens a session with these parameters
startup() {
	local parameters='' word
	for word; do parameters+=$(hex "$word")00; done
	message '' "00030000${parameters}00"
}

query() { message 51 "$(hex "$1")00"; }

# either USUAL FALLBACK: has HAProxy choose a message by the server's name
either() { echo "%[srv_name,field(-1,_),strcmp(check.suffix),iif($1,$2)]"; }

# the end of the session, and the answer
ending="    tcp-check send-binary $(message 58 '')
    tcp-check expect binary $(message 44 00010000000174)"

# this check does not ask for the leader itself, or a switchover would hold it back
if [ $# = 3 ]; then
	cat <<END
    option tcp-check
    tcp-check connect
    tcp-check send-binary $(startup user "$2" database "$1" converge.require_leader off)
    tcp-check send-binary $(query 'SELECT converge.is_leader()')
$ending
END
	exit
fi

login=$(startup user "$2" database "$1")

# only a database that is no member makes this session read-only, whatever the role's settings
member_login=$(startup user "$2" database "$1" converge.require_membership on \
	default_transaction_read_only off)

# this needs none of the extension's SQL objects, which may be missing or old
serves="SELECT current_setting('converge.ready')::bool"
serves+=" AND NOT current_setting('transaction_read_only')::bool"
cat <<END
    option tcp-check
    tcp-check connect
    tcp-check set-var(check.suffix) str(fallback)
    tcp-check send-binary-lf $(either "$login" "$member_login")
    tcp-check send-binary-lf $(either "$(query 'SELECT converge.ready()')" "$(query "$serves")")
$ending
END
