# A plain UPDATE is captured row by row, without the trigger.  With RETURNING the trigger does it,
# to the same effect.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], by_hand => 1);
my ($a, $b) = $g->nodes;
my $long = q{(SELECT string_agg(md5(i::text || %s), '') FROM generate_series(1, 500) i)};
my %result;

for my $way ('', ' RETURNING id')
{
	my $t = $way ? 'fired' : 'plain';
	$g->all(
		"CREATE TABLE $t (id int PRIMARY KEY, n int CHECK (n < 1000), x text, y text,
		twice int GENERATED ALWAYS AS (2 * n) STORED)"
	);
	$g->replicate($t);
	$a->sql(
		"INSERT INTO $t SELECT id, id, ${\ sprintf $long, 'id' }, ${\ sprintf $long, '-id' }
		FROM generate_series(1, 20) id"
	);
	$a->sql(
		"CREATE TABLE seen_$t (n bigint);
		CREATE FUNCTION count_$t() RETURNS trigger LANGUAGE plpgsql AS
			'BEGIN INSERT INTO seen_$t SELECT count(*) FROM changed; RETURN NULL; END';
		CREATE TRIGGER counts AFTER UPDATE ON $t REFERENCING NEW TABLE AS changed
			EXECUTE FUNCTION count_$t();
		CREATE FUNCTION before_$t(int) RETURNS int
			LANGUAGE sql AS 'UPDATE $t SET n = n + 100 WHERE id = \$1 - 1; SELECT 1';
		CREATE FUNCTION gone_$t(int) RETURNS int
			LANGUAGE sql AS 'DELETE FROM $t WHERE id = \$1 - 1; SELECT 1'"
	);

	for (
		[ 'each row takes the key that the one before has left', 'id = id - 1' ],
		[ 'values that are stored out of line change places', 'x = y, y = x' ],
		[
			'a function updates the row that was written before',
			"n = n + before_$t(id) WHERE id BETWEEN 3 AND 6"
		],
		[
			'a function deletes the row that was written before',
			"n = n + gone_$t(id) WHERE id BETWEEN 10 AND 12"
		])
	{
		my ($what, $change) = @$_;
		$a->sql("CLUSTER $t USING ${t}_pkey; UPDATE $t SET $change$way");
		$g->converged_ok("$t: $what", $t);
	}
	$a->sql(
		"CLUSTER $t; BEGIN; UPDATE $t SET n = 0 WHERE id = 0$way;
		DO \$\$ BEGIN EXECUTE 'UPDATE $t SET n = id * 60$way';
			EXCEPTION WHEN check_violation THEN NULL; END \$\$; COMMIT"
	);
	$g->converged_ok("$t: a statement fails after some rows", $t);

	$a->sql(
		"CREATE FUNCTION ends_$t(int) RETURNS bool
			LANGUAGE sql AS 'DELETE FROM $t WHERE id = \$1 AND n = 99; SELECT true';
		CREATE VIEW view_$t AS SELECT * FROM $t WHERE ends_$t(id) WITH CHECK OPTION;
		UPDATE view_$t SET id = 50, n = 99 WHERE id = 1$way"
	);
	$g->converged_ok("$t: the check of a view deletes the row", $t);

	# the row changes while the statement waits for it
	my $first = $a->server->background_psql('postgres');
	$first->query_safe(
		"BEGIN; UPDATE $t SET x = 'first', n = 500 WHERE id = 15;
		UPDATE $t SET n = -1 WHERE id = 16"
	);
	my $second = IPC::Run::start(
		[
			'psql', '-XAtq', '-d', $a->connstr, '-c',
			"UPDATE $t SET n = n + 1 WHERE id > 13 AND n > 0$way"
		],
		'>&',
		\my $output);
	$a->wait_for('SELECT count(*) FROM pg_locks WHERE NOT granted', '1');
	$first->query_safe('COMMIT');
	$first->quit;
	$second->finish;
	$g->converged_ok("$t: after a wait for another writer", $t);
	is($b->sql("SELECT n, x FROM $t WHERE id = 15"), '501|first', 'both writes count');
	$result{$t} = $b->sql("SELECT id, n, md5(x), md5(y), twice FROM $t ORDER BY id")
	  . $a->sql("SELECT n FROM seen_$t ORDER BY 1");
}
is($result{plain}, $result{fired},
	'the peer has the same rows either way, and a statement trigger has seen as many');

done_testing();
