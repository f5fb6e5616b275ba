# Two nodes give a role different rights.  Both say so, and choices() offers both ways to end that.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	version => '2.0.0');
my ($a, $b) = $g->nodes;
my $bob = '"Bob; ""x"""';
$_->sql(
	"CREATE ROLE payroll; CREATE ROLE $bob LOGIN PASSWORD 'sesame' IN ROLE payroll;
	CREATE ROLE guest LOGIN") for $a, $b;
$g->migrate(
	'CREATE TABLE salary (id int PRIMARY KEY, "net pay" int); GRANT SELECT ON salary TO payroll;
	CREATE VIEW total AS SELECT 1; CREATE FUNCTION raise(int) RETURNS int RETURN 1');
$g->replicate('salary');
my $findings = "FROM converge.diagnostics WHERE code = 'database_differs'";

# --- a peer that has yet to be updated
$a->sql('ALTER EXTENSION pg_converge UPDATE');
is($_->sql("SELECT finding $findings"), '', 'during an upgrade, nothing differs on ' . $_->name)
  for $a, $b;
$a->sql("REVOKE payroll FROM $bob");
is( $a->sql('SELECT command FROM converge.choices()'),
	"REVOKE payroll FROM $bob;\nGRANT payroll TO $bob;",
	'a membership that only an older peer has is reported');
$a->sql("GRANT payroll TO $bob");
$b->sql('ALTER EXTENSION pg_converge UPDATE');

# Each has a command that allows less than at first, and one that undoes that.
my $local = 'SET converge.replicate_ddl = off;';
my @differences = (
	[ 'a membership', "REVOKE payroll FROM $bob", "GRANT payroll TO $bob" ],
	[ 'LOGIN', "ALTER ROLE $bob NOLOGIN", "ALTER ROLE $bob LOGIN" ],
	[
		'LOGIN of a role that has only the rights of PUBLIC',
		'ALTER ROLE guest NOLOGIN',
		'ALTER ROLE guest LOGIN'
	],
	[
		'VALID UNTIL',
		"ALTER ROLE $bob VALID UNTIL '2001-01-01 00:00+09'",
		"ALTER ROLE $bob VALID UNTIL 'infinity'"
	],
	[ 'BYPASSRLS', 'ALTER ROLE payroll NOBYPASSRLS', 'ALTER ROLE payroll BYPASSRLS' ],
	map { [ $_->[0], "REVOKE $_->[1] FROM $_->[2]", "GRANT $_->[1] TO $_->[2]" ] } (
		[ 'a default privilege on the database', 'TEMPORARY ON DATABASE %d', 'PUBLIC' ],
		[ 'a privilege on the database', 'CREATE ON DATABASE %d', $bob ],
		[ 'a privilege on a table', 'DELETE ON salary', $bob ],
		[ 'a privilege on a column', 'UPDATE ("net pay") ON salary', $bob ],
		[ 'a privilege on a view', 'SELECT ON total', 'PUBLIC' ],
		[ 'a privilege on a function', 'EXECUTE ON FUNCTION raise', 'PUBLIC' ],
		[ 'a privilege on a schema', 'CREATE ON SCHEMA public', $bob ]));

sub run_on { my ($node, $sql) = @_; return $node->sql("$local " . $sql =~ s/%d/$node->dbname/er) }

my $count = 'SELECT count(*) FROM converge.choices()';
my $choice = 0;
for my $difference (@differences)
{
	my ($name, $less, $more) = @$difference;
	run_on($_, $more) for $a, $b;
	run_on($a, $less);
	$_->wait_for($count, '2') for $a, $b;
	is_deeply(
		[
			map {
				$_->sql(
					q{SELECT choice, substring(meaning, 'run this on (.*):')
					FROM converge.choices()}
				)
			} $a,
			$b
		],
		[ qq{restrict|node "b"\nallow|this node}, qq{restrict|this node\nallow|node "a"} ],
		"$name: both nodes offer to allow less, and then to allow more");

	# definitions are reported only when they have differed for a while
	for my $node ($less =~ / ON (?!DATABASE)/ ? () : ($a, $b))
	{
		like(
			$node->sql(
				q{SELECT count(*), min(command) FROM converge.diagnostics
				WHERE code = 'database_differs'}),
			qr/^1\|SELECT meaning, command FROM/,
			"$name: check() reports it on " . $node->name . ', with no command that changes it');
	}

	# a's commands are for the other node or itself, in turn
	my ($way, $where) = $choice++ % 2 ? ('allow', $a) : ('restrict', $b);
	run_on($where, $a->sql("SELECT command FROM converge.choices() WHERE choice = '$way'"));
	ok($a->wait_for($count, '0'), "$name: the choice $way ends the difference");
}

# Pastes the choices that allow less on b, which is to have no further differences then.
sub restrict_ok
{
	my ($name, $choices) = @_;
	$b->wait_for($count, $choices);
	$b->sql($b->sql(q{SELECT command FROM converge.choices() WHERE choice = 'restrict'}));
	return ok($b->happens($count, '0'), "$name: the command works as it is printed");
}

run_on($_, 'GRANT INSERT ON salary TO guest WITH GRANT OPTION; CREATE VIEW report AS TABLE salary')
  for $a, $b;
run_on($b, "SET ROLE guest; GRANT INSERT ON salary TO $bob");
restrict_ok('a grant that a role has passed on', 2);
run_on($b, "GRANT SELECT ON report TO $bob");
restrict_ok("a grant on a superuser's view", 2);
$_->sql(q{CREATE ROLE replicator LOGIN; SELECT converge.grant_peer('replicator')}) for $a, $b;
run_on($a, 'GRANT CONNECT ON DATABASE %d TO replicator');
run_on($a, 'REVOKE CONNECT ON DATABASE %d FROM PUBLIC');
restrict_ok('a closed database', 2);
is($b->sql(q{SELECT has_database_privilege('replicator', current_database(), 'CONNECT')}),
	't', 'the peers can still connect');

$a->sql("CREATE ROLE newcomer IN ROLE payroll; CREATE ROLE unrelated IN ROLE pg_monitor");
is( $b->sql(q{SELECT meaning FROM converge.choices() WHERE choice = 'allow'}),
	'If the node that allows more is right, create role newcomer and run this on this node:',
	'a role that one node lacks is named, if it has to do with the database');
unlike(
	$_->sql('TABLE converge.peer_facts'),
	qr/sesame|SCRAM-|md5[0-9a-f]{32}/,
	$_->name . ' is told no password') for $a, $b;
$a->sql('DROP ROLE newcomer');

$b->sql(
	"ALTER DATABASE @{[ $b->dbname ]} SET lo_compat_privileges = on;
	ALTER ROLE $bob SET role = payroll"
);
is($a->sql("SELECT count(*), count(command) $findings"),
	'2|0', 'a setting that needs a superuser, or is for all databases, is not adopted by pasting');

done_testing();
