# pgaudit records what users and the commands of peers do, and not our bookkeeping.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "converge.heartbeat_interval = '100ms'\n");
my ($a, $b) = $g->nodes;
plan skip_all => 'there is no pgaudit'
  unless -e $a->server->config_data('--pkglibdir') . '/pgaudit.so';

$g->all(
	'CREATE TABLE t (id serial PRIMARY KEY, invoice_number int UNIQUE);
	CREATE TABLE keyless (v int)'
);
my %libraries = (a => 'pgaudit, pg_converge', b => 'pg_converge, pgaudit');
for my $node ($a, $b)
{
	$node->sql(
		'SET converge.replicate_ddl = off; CREATE ROLE auditor;
		GRANT ALL ON ALL TABLES IN SCHEMA converge, public TO auditor'
	);
	$node->server->append_conf('postgresql.conf',
			"shared_preload_libraries = '$libraries{ $node->name }'\npgaudit.log = 'all'\n"
		  . "pgaudit.role = 'auditor'\n");
	$node->server->restart;
}
$a->sql('INSERT INTO t VALUES (1)');
$b->sql('INSERT INTO t VALUES (2)');
$g->wait_converged('t');

# Until the node has asked its peer for facts, which is the rarest periodic work.
sub idle
{
	my ($node) = @_;
	my $since = $node->sql('SELECT now()');
	my $commits = 'pg_current_xact_id() IS NOT NULL';    # idle nodes do not ask
	return $node->wait_for(
		"SELECT count(*) > 0 FROM converge.peer_facts WHERE heard_at > '$since' AND $commits");
}

# By then the peers' sessions are set up, and have made each call once, except wants_relay().  That
# is called whenever a peer is some heartbeats late, so its first call can come at any time.
idle($_) for $a, $b;

# The audit's lines of a node, as "process: text", for what happens during a piece of work.
sub audited
{
	my ($node, $work) = @_;
	my $from = -s $node->server->logfile;
	$work->();
	return map { /\[\d+\] (.*?) ?LOG:  AUDIT: (.*)/ ? "$1: $2" : () } split /\n/,
	  slurp_file($node->server->logfile, $from);
}

# The test's own sessions have its name.
sub not_ours
{
	return grep { !/^pgaudit\.pl/ } @_;
}

for my $node ($a, $b)
{
	my $other = $node == $a ? $b : $a;
	my $name = $libraries{ $node->name };

	my @lines =
	  not_ours(audited($node, sub { $other->sql('DELETE FROM t'); idle($_) for $other, $node }));
	is_deeply([ grep { !/SELECT converge\.membership\(\$1\)|converge\.wants_relay\(/ } @lines ],
		[], "$name: of housekeeping and polling, only the exchange of members is audited");
	my %times;
	my @repeated = grep { $times{$_}++ }
	  map { /\[(\d+)\] .*AUDIT: SESSION,\d+,\d+,(.*converge\.wants_relay\(.*)/ ? "$1: $2" : () }
	  split /\n/, slurp_file($node->server->logfile);
	is_deeply(\@repeated, [], "$name: at most a session's first call of wants_relay() is audited");

	@lines = audited(
		$node,
		sub {
			$node->as_owner->sql(
				"INSERT INTO t VALUES (3); COPY t (id) FROM STDIN;\n4\n\\.\nDELETE FROM t");
		});
	is( join(' ', map { /SESSION,\d+,\d+,WRITE,(\w+)/ } @lines),
		'INSERT COPY DELETE',
		"$name: a user's writes are audited");

	my $table = 'seen_by_' . $node->name;
	@lines = not_ours(
		audited(
			$node,
			sub {
				$other->as_owner->sql(
					"CREATE TABLE $table (id int); CREATE FUNCTION $table() RETURNS trigger LANGUAGE
						plpgsql AS 'BEGIN PERFORM FROM pg_catalog.pg_roles; RETURN NULL; END';
					CREATE TRIGGER $table AFTER INSERT ON $table FOR EACH ROW
						EXECUTE FUNCTION $table()");
				$node->wait_for("SELECT count(*) FROM pg_trigger WHERE tgname = '$table'", '1');
			}));
	ok((grep { /DDL,CREATE TABLE,.*$table/ } @lines), "$name: the command of a peer is audited");

	$node->sql("ALTER TABLE $table ENABLE ALWAYS TRIGGER $table");
	@lines = not_ours(
		audited(
			$node, sub { $other->sql("INSERT INTO $table VALUES (1)"); $g->wait_converged($table) })
	);
	ok( (grep { /READ,SELECT,.*FROM pg_catalog.pg_roles/ } @lines),
		"$name: a trigger that fires for a peer's row is audited");

	# the peers' role, under the name of a receiver
	my $peer = $node->connstr . q{ user=replicator application_name='pg_converge receiver x'};
	my $facts = q{converge.facts('\x01')};
	@lines = audited(
		$node,
		sub {
			$node->try(
				"SELECT $facts; SELECT $facts, (SELECT count(*) AS beside FROM pg_class);
				SELECT $facts WHERE pg_backend_pid() > 0; SELECT count(*) AS own FROM pg_class",
				connstr => $peer,
				on_error_stop => 0);
		});
	is(scalar(grep { /READ,SELECT,.*(facts\('|AS own)/ } @lines),
		4, "$name: a peer's first poll is audited, and all else that its role runs");
}

done_testing();
