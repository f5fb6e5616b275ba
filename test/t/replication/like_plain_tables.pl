# What a statement does to a replicated table is what it does to an ordinary one: the same
# rows, the same error with the same SQLSTATE.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => 'all');
my ($a, $b) = $g->nodes;

# Tables in a schema of their own each, made by the same commands: one ordinary, one for each place
# of row states.
my %state = (in_column => 'column', beside => 'outside');
my @ways = ('plain', sort keys %state);

sub in_schema { my ($way, $sql) = @_; return "SET search_path = $way; $sql" }

sub make
{
	my ($ddl, @tables) = @_;
	for my $way (@ways)
	{
		$g->all(in_schema($way, $ddl));
		next if $way eq 'plain';
		for my $node ($g->nodes)
		{
			$node->sql("SELECT converge.replicate('$way.$_', state => '$state{$way}')") for @tables;
		}
	}
	return;
}

# The SQLSTATE, or 00000, and what is in the tables then.
sub outcome
{
	my ($way, $sql, $look) = @_;
	my $text = $sql =~ s/'/''/gr;
	$a->sql(in_schema($way, 'TRUNCATE outcome'));
	$a->sql(
		in_schema(
			$way,
			"DO \$do\$ BEGIN EXECUTE '$text'; SET CONSTRAINTS ALL IMMEDIATE;
			INSERT INTO outcome VALUES ('00000');
			EXCEPTION WHEN OTHERS THEN INSERT INTO outcome
				VALUES (SQLSTATE || ' ' || replace(SQLERRM, '$way.', '')); END \$do\$"
		));
	return $a->sql(in_schema($way, 'SELECT * FROM outcome')) . "\n"
	  . $a->sql(in_schema($way, $look));
}

sub same_ok
{
	my ($what, $sql, $look, $expected) = @_;
	my $plain = outcome('plain', $sql, $look);
	like($plain, $expected, "$what: an ordinary table gives the expected result");
	is(outcome($_, $sql, $look), $plain, "$what: the result is the same with row states in: $_")
	  for grep { $_ ne 'plain' } @ways;
	return;
}
$g->all("CREATE SCHEMA $_; CREATE TABLE $_.outcome (state text)") for @ways;

# --- rows that refer to one another ---------------------------------------------------------
make(
	q{CREATE TABLE person (id int PRIMARY KEY, deputy int REFERENCES person
		ON DELETE CASCADE, name text);
	CREATE TABLE room (id int PRIMARY KEY, owner int REFERENCES person ON DELETE SET NULL
		ON UPDATE CASCADE)},
	'person', 'room');
$a->sql(
	in_schema(
		$_,
		q{INSERT INTO person VALUES (1, NULL, 'eve'), (3, NULL, 'ann'), (4, 1, 'dan'),
			(7, 3, 'bob'), (8, NULL, 'kim'), (9, 8, 'lee');
		UPDATE person SET deputy = 7 WHERE id = 3;
		INSERT INTO room VALUES (1, 1), (2, 3)})) for @ways;
my $people =
  'SELECT id, deputy, name FROM person ORDER BY id; SELECT id, owner FROM room ORDER BY id';
my $replace =
	'WITH old AS (DELETE FROM person WHERE id IN (%s) '
  . 'RETURNING *) INSERT INTO person (id, deputy, name) SELECT id, %s, name || 1 FROM old';
same_ok(
	'one of a pair is replaced',
	sprintf($replace, 3, 'deputy'),
	$people, qr/^23503 .*\n3\|7\|ann/s);
same_ok('both of a pair are replaced', sprintf($replace, '3, 7', 'deputy'), $people, qr/^\w{5}/);
same_ok(
	'a row comes again with a parent that is not there',
	sprintf($replace, 4, 99),
	$people, qr/^23503 /);
same_ok(
	'a row comes again with another parent',
	sprintf($replace, 4, 8),
	$people, qr/^00000\n.*4\|8\|dan1/s);
same_ok(
	'a row is replaced by one that refers to itself, and goes with those that refer to it',
	sprintf($replace, 8, 'id'),
	$people, qr/^00000\n/);
same_ok(
	'a parent is replaced, and its children go',
	sprintf($replace, 1, 'NULL::int'),
	$people, qr/^00000\n1\|\|eve1/);

# --- partitions that are written to by name -----------------------------------------------------
make(
	q{CREATE TABLE m (day date, k int, PRIMARY KEY (day, k)) PARTITION BY RANGE (day);
	CREATE TABLE m_01 PARTITION OF m FOR VALUES FROM ('2025-01-01') TO ('2025-02-01');
	CREATE TABLE m_02 PARTITION OF m FOR VALUES FROM ('2025-02-01') TO ('2025-03-01')
		PARTITION BY LIST (k);
	CREATE TABLE m_02_1 PARTITION OF m_02 FOR VALUES IN (1);
	CREATE TABLE m_02_rest PARTITION OF m_02 DEFAULT}, 'm');
my $days = 'SELECT tableoid::regclass, day, k FROM m ORDER BY day, k';
same_ok('a row for another month', q{INSERT INTO m_01 VALUES ('2025-02-03', 1)}, $days,
	qr/^23514 /);
same_ok(
	'several rows, of which one does not fit',
	q{INSERT INTO m_01 VALUES ('2025-01-03', 1), ('2025-03-03', 1)},
	$days, qr/^23514 /);
same_ok(
	'a partition of a partition',
	q{INSERT INTO m_02_1 VALUES ('2025-02-03', 2)},
	$days, qr/^23514 /);
same_ok(
	'a partition for the rest',
	q{INSERT INTO m_02_rest VALUES ('2025-02-03', 1)},
	$days, qr/^23514 /);
same_ok(
	'a default partition that is partitioned itself',
	q{INSERT INTO m_02 VALUES ('2025-01-03', 1)},
	$days, qr/^23514 /);
same_ok('no partition at all', q{INSERT INTO m VALUES ('2026-01-03', 1)}, $days, qr/^23514 /);
same_ok(
	'rows that fit',
	q{INSERT INTO m_02_1 VALUES ('2025-02-03', 1); INSERT INTO m_02_rest VALUES ('2025-02-03', 5);
	INSERT INTO m_01 VALUES ('2025-01-03', 1)},
	$days,
	qr/^00000\n.*m_02_rest/s);
same_ok('an update out of the partition', q{UPDATE m_01 SET day = '2025-02-04'}, $days,
	qr/^23514 /);
same_ok(
	'an ON CONFLICT update out of the partition',
	q{INSERT INTO m_01 VALUES ('2025-01-03', 1)
	ON CONFLICT (day, k) DO UPDATE SET day = '2025-02-04'},
	$days,
	qr/^\w{5} /);

$g->converged_ok('after all statements', map { ("$_.person", "$_.room", "$_.m") } sort keys %state);
done_testing();
