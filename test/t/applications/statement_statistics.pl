# pg_stat_statements and auto_explain show the application's statements, not ours.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	conf => "converge.heartbeat_interval = '100ms'\n"
	  . "shared_preload_libraries = 'pg_stat_statements, auto_explain, pg_converge'\n");
my ($a, $b) = $g->nodes;
$b->server->append_conf('postgresql.conf',
	"shared_preload_libraries = 'pg_converge, pg_stat_statements, auto_explain'\n");
$b->server->restart;
$b->wait_ready;
$_->sql('SET converge.replicate_ddl = off; CREATE EXTENSION pg_stat_statements') for $a, $b;

# Long enough for all periodic work, of which the question for a peer's facts is the rarest.
sub idle
{
	my $commits = 'pg_current_xact_id() IS NOT NULL';    # idle nodes do not ask
	my $since = $a->sql('SELECT now()');
	$_->wait_for(
		"SELECT count(*) > 0
		FROM converge.peer_facts WHERE heard_at > '$since'::timestamptz + '1 s' AND $commits"
	) for $a, $b;
	return;
}

sub configure
{
	my ($name, $value) = @_;
	$_->sql("ALTER SYSTEM SET $name = '$value'; SELECT pg_reload_conf()") for $a, $b;
	$_->wait_for("SHOW $name", $value) for $a, $b;
	return;
}

# What this test runs itself has that mark, or names one of its tables.
my $others = q{SELECT query FROM pg_stat_statements
	WHERE query !~ 'mine|pg_stat_statements|peer_facts WHERE heard_at|^SELECT now\(\)$'};

idle();
configure('auto_explain.log_min_duration', '0');
for my $track (qw(top all))
{
	configure('pg_stat_statements.track', $track);
	$_->sql('SELECT pg_stat_statements_reset()') for $a, $b;
	my %from = map { $_->name => -s $_->server->logfile } $a, $b;
	for my $node ($a, $b)
	{
		my $table = "mine_${track}_" . $node->name;
		$node->as_owner->sql(
			"CREATE TABLE $table (id serial PRIMARY KEY, v text);
			CREATE TABLE ${table}_keyless (v int);
			INSERT INTO $table (v) VALUES ('x'); ALTER TABLE $table ADD COLUMN w int;
			UPDATE $table SET w = 1; DELETE FROM $table"
		);
		$_->wait_for(
			"SELECT count(*) AS mine FROM pg_attribute
			WHERE attrelid = to_regclass('$table') AND attname = 'w'",
			'1') for $a, $b;

		# as pg_dump does for a node that joins
		$node->sql("BEGIN; LOCK TABLE public.$table IN ACCESS SHARE MODE; COMMIT",
			connstr => $node->connstr . ' user=replicator');
	}
	idle();
	for my $node ($a, $b)
	{
		my $what = "track = $track, " . ($node == $a ? 'before' : 'after') . ' pg_converge';
		is( $node->sql(
				q{SELECT count(*) FROM pg_stat_statements
				WHERE query ~ '^(INSERT INTO|UPDATE|DELETE FROM) mine'}
			),
			3,
			"$what: the application's statements are counted");
		is( $node->sql(
				q{SELECT query FROM pg_stat_statements
				WHERE query ~ 'mine' AND query ~* 'converge|EXISTS|^LOCK'}
			),
			'',
			"$what: our statements about the application's tables are not counted");

		# a peer that connects sets up its session, always with the same statements
		is( $node->sql(
				"$others AND query !~ '^(SET |BEGIN|COMMIT)|to_regprocedure|to_regnamespace'"),
			'',
			"$what: our other statements are not counted");
		my @explained = slurp_file($node->server->logfile, $from{ $node->name }) =~
		  /\] (?!statement_statistics)[^\n]*plan:\n\s*Query Text: (.*)/g;
		is_deeply([ grep { /converge\./ && !/to_regprocedure|to_regnamespace|mine/ } @explained ],
			[], "$what: auto_explain leaves out workers and peers");
	}
}

done_testing();
