# A replicated command drops or detaches a partition while another node writes to it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	local_ddl => 1,
	one_server => 1,
	conf => "converge.accept_ddl = all\nconverge.tombstone_retention = '1d'\n");
my ($a, $b, $c) = $g->nodes;
$g->all(
	q{DO $$ BEGIN CREATE ROLE app; EXCEPTION WHEN duplicate_object THEN NULL; END $$;
	DO $$ BEGIN EXECUTE format('GRANT CREATE ON DATABASE %I TO app', current_database()); END $$;
	GRANT CREATE ON SCHEMA public TO app;
	SELECT converge.replicate_schema('public', future => true)});

sub migrate
{
	my ($sql) = @_;
	return $a->sql("SET converge.replicate_ddl = on; SET ROLE app; $sql");
}

my $low = 'FOR VALUES FROM (0) TO (100)';
my $n = 0;
for my $case (
	[ 'created again', "DROP TABLE T_1; CREATE TABLE T_1 PARTITION OF T $low" ],
	[ 'in one transaction', "BEGIN; DROP TABLE T_1; CREATE TABLE T_1 PARTITION OF T $low; COMMIT" ],
	[ 'without a key', "DROP TABLE T_1; CREATE TABLE T_1 PARTITION OF T $low", '' ],
	[ 'exchanged', "ALTER TABLE T DETACH PARTITION T_1; CREATE TABLE T_new PARTITION OF T $low" ],
	[
		'with its schema',
		"CREATE SCHEMA s_T; ALTER TABLE T_1 SET SCHEMA s_T; DROP SCHEMA s_T CASCADE; "
		  . "CREATE TABLE T_1 PARTITION OF T $low"
	],
	[ 'beside a default partition', 'CREATE TABLE T_rest PARTITION OF T DEFAULT; DROP TABLE T_1' ],
	[ 'created much later', 'DROP TABLE T_1', undef, "CREATE TABLE T_1 PARTITION OF T $low" ])
{
	my $table = 't' . ++$n;
	my ($what, $command, $key, $later) =
	  map { defined ? s/(?<![A-Z])T(?![A-Z])/$table/gr : undef } @$case;

	migrate(
			"CREATE TABLE $table (id int "
		  . ($key // 'PRIMARY KEY')
		  . ", v text) PARTITION BY RANGE (id);
			CREATE TABLE ${table}_1 PARTITION OF $table $low;
			CREATE TABLE ${table}_2 PARTITION OF $table FOR VALUES FROM (100) TO (200)");
	$a->wait_synced;
	$b->sql("INSERT INTO $table VALUES (1, 'old'), (101, 'kept')");
	$b->wait_synced;
	$g->pause;
	$b->sql("INSERT INTO $table VALUES (2, 'b')");
	$c->sql("INSERT INTO $table VALUES (3, 'c')");
	migrate($command);
	$g->resume;

	if ($later)
	{
		ok($_->wait_for('SELECT count(*) FROM converge.quarantine', '2'),
			"$what: the rows wait on " . $_->name)
		  for $g->nodes;
		migrate($later);
	}
	ok($_->wait_for("SELECT string_agg(id || v, ' ' ORDER BY id) FROM $table", '2b 3c 101kept'),
		"$what: the late rows are on " . $_->name)
	  for $g->nodes;
	$g->converged_ok($what, $table);
}

# --- a row that is written to a detached partition is later than a delete that has arrived -----
for my $state (qw(column outside))
{
	my $table = "own_$state";
	$g->all(
		"CREATE SCHEMA $table;
		CREATE TABLE $table.t (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
		CREATE TABLE $table.part PARTITION OF $table.t $low;
		SELECT converge.replicate('$table.t', on_delete => 'delete_wins', state => '$state')");
	$b->sql("INSERT INTO $table.t VALUES (1, 'b'); DELETE FROM $table.t");
	$b->wait_synced;
	is( $a->sql(
			"ALTER TABLE $table.t DETACH PARTITION $table.part;
			INSERT INTO $table.part VALUES (1, 'a');
			BEGIN; ALTER TABLE $table.t ATTACH PARTITION $table.part $low;
			SELECT v FROM $table.t; COMMIT"),
		'a',
		"$state: a row that is written to a detached partition is visible at once");
	ok($_->wait_for("SELECT v FROM $table.t", 'a'),
		"$state: the row of the detached partition stays on " . $_->name)
	  for $g->nodes;
}
is($_->sql('SELECT string_agg(error, $$; $$) FROM converge.command_results'),
	'', 'no command has failed on ' . $_->name)
  for $g->nodes;

done_testing();
