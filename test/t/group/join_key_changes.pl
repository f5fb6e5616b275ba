# A member whose schema keeps changing also changes keys, between the dump and the first snapshot of
# a join.  The joining node runs those commands, although it has no part in their key barriers.
use strict;
use warnings;
use Group;
use Test::More;

my $g =
  Group->new(roles => 'CREATE ROLE shop LOGIN', conf => "converge.max_retry_interval = '1s'\n");
my $first = $g->database('first', 'OWNER shop');
$g->create('first', 'ddl => true');
sub migrate { $first->sql("SET ROLE shop; $_") for @_; return }

my %change = (
	replaced => ['DROP CONSTRAINT %s_pkey, ADD PRIMARY KEY (token)'],
	removed => ['DROP CONSTRAINT %s_pkey'],
	returned => [ map { "DROP CONSTRAINT %s_pkey, ADD PRIMARY KEY ($_)" } 'id, token', 'id' ],
	dropped => [ 'DROP id', 'ADD PRIMARY KEY (token)' ],
	converted => ['ALTER id TYPE bigint']);

sub tables
{
	my ($prefix) = @_;
	return map { "${prefix}_$_" } sort keys %change;
}

sub create_tables
{
	migrate(
		"CREATE TABLE $_ (id int PRIMARY KEY, token text NOT NULL, n int);
		INSERT INTO $_ VALUES (1, 'a', 0)"
	) for tables(@_);
	return;
}

sub change_keys
{
	my ($prefix) = @_;
	for my $how (sort keys %change)
	{
		migrate("ALTER TABLE ${prefix}_$how " . s/%s/${prefix}_$how/r) for @{ $change{$how} };
	}
	return;
}

migrate('CREATE TABLE job_ends (id int PRIMARY KEY)');
create_tables('dumped');
my $job = $g->start_call('first', <<'SQL');
SET ROLE shop;
DO $$ DECLARE n int = 0; BEGIN
	WHILE NOT EXISTS (SELECT FROM job_ends) LOOP
		EXECUTE format('CREATE OR REPLACE VIEW latest AS SELECT %s AS n', n);
		n = n + 1;
		COMMIT;
		PERFORM pg_sleep(0.05);
	END LOOP;
END $$
SQL

# The first attempt has replicated the dumped tables when it is cut short.  The second finds their
# keys changed, and also tables that are newer than the dump, with changed keys.
my $second = $g->database('second', 'OWNER shop');
my $meanwhile = sub {
	my ($holder) = @_;
	$second->sql(
		q{SELECT converge.peer_pause('first');
		SELECT pg_terminate_backend(pid) FROM pg_locks
			WHERE relation = 'converge.copying'::regclass AND NOT granted}
	);
	$holder->query_safe('COMMIT');
	migrate('INSERT INTO job_ends VALUES (1)');
	unlike($job->(), qr/ERROR/, 'the job has not failed');
	is($second->sql('SELECT version FROM converge.dumped_schema'),
		'', 'the node knows that the schema keeps changing');
	create_tables('newer');
	change_keys($_) for 'dumped', 'newer';
	$second->resume('first');
};
like(
	$g->join_stopped_at('converge.copying', $meanwhile, 'second', 'first', 'ddl => true'),
	qr/\A(?!.*WARNING).*has joined the group/s,
	'the node joins without a warning while keys change');

my @tables = map { tables($_) } 'dumped', 'newer';
my $keys = q{SELECT "table"::text, pg_get_indexdef(key) FROM converge.tables ORDER BY 1};
is($second->sql($keys), $first->sql($keys), 'the joined node has the same keys');
$first->sql(
	"INSERT INTO $_ SELECT (jsonb_populate_record(NULL::$_, '{\"id\": 2, \"token\": \"b\"}')).*")
  for @tables;
$second->sql("UPDATE $_ SET n = 1 WHERE token = 'a'") for @tables;
$g->converged_ok('both nodes write', @tables);
is($first->sql(join ' UNION ', map { "SELECT count(*), sum(n) FROM $_" } @tables),
	'2|1', 'each node gets the rows of the other');

done_testing();
