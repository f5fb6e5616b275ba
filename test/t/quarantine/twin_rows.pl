# A DELETE ends a quarantined duplicate only if it is a twin of the deleted row.  All others return.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "timezone = 'Asia/Tokyo'\n");
my ($one, $two) = map { $_->as_owner } $g->nodes;
my $id = 'id int PRIMARY KEY';
my $child = 'CREATE TABLE T_child (id int PRIMARY KEY, parent int8 REFERENCES T ON DELETE CASCADE';
my $parts = 'PARTITION BY LIST (u); CREATE TABLE T_1 PARTITION OF T FOR VALUES IN (1);
	CREATE TABLE T_2 PARTITION OF T DEFAULT';

# A case has: what becomes of the duplicate, its name, the columns after "u int UNIQUE", their
# values on node number N, and perhaps the rest of the definition, further writes, and the
# statement.
my @cases = (
	[ duplicate => 'ids of the application', $id, 'N' ],
	[ duplicate => 'UUIDs of the application', 'id uuid PRIMARY KEY', 'gen_random_uuid()' ],
	[ duplicate => 'sequences', 'no serial PRIMARY KEY, place serial', 'DEFAULT' ],
	[ duplicate => 'Unix times', "$id, n int8", 'N, extract(epoch FROM now()) * 1000' ],
	[ duplicate => 'no key', 'v text', q{'x'} ],
	[
		duplicate => 'identities and tokens',
		"$id GENERATED ALWAYS AS IDENTITY, t text DEFAULT gen_random_uuid()", 'DEFAULT'
	],
	[
		duplicate => 'times of the writes',
		"$id, a timestamptz, b timestamp, c timestamptz",
		q{N, now(), now(), now() + '1 day'}
	],
	[ duplicate => 'values that compare equal', "$id, n numeric, j json", q{N, round(1, N), '1'} ],
	[
		duplicate => 'a child of the deleted row',
		$id, 'N', "; $child)",
		'INSERT INTO T_child SELECT 1, 1 WHERE N = 1'
	],
	[
		duplicate => 'children that are truncated too',
		$id, 'N', "; $child)",
		'INSERT INTO T_child VALUES (N, N)', 'TRUNCATE T, T_child'
	],
	[ duplicate => 'a partition', 'id int, PRIMARY KEY (id, u)', 'N', $parts ],
	[ returned => 'another payload', "$id, v text DEFAULT 'x'", 'N, N' ],
	[ returned => 'another payload, truncated', "$id, v text", 'N, N', '', '', 'TRUNCATE T' ],
	[ returned => 'a natural key', 'login text PRIMARY KEY', 'N' ],
	[ returned => 'a seat number', 'no int PRIMARY KEY', 'N' ],
	[ returned => 'an account', "$id, n int8", 'N, extract(epoch FROM now()) + 5000000 + N' ],
	[ returned => 'a chosen password', "$id, p text DEFAULT md5(random()::text)", 'N, N' ],
	[ returned => 'a chosen PIN', "$id, p int DEFAULT random() * 9999", 'N, N' ],
	[ returned => 'a chosen code', 'code text PRIMARY KEY DEFAULT gen_random_uuid()', 'N' ],
	[ returned => 'another tenant', 'tenant int, id int, PRIMARY KEY (tenant, id)', 'N, 1' ],
	[ returned => 'a key that is a reference', "$id REFERENCES owner", 'N' ],
	[
		returned => 'chosen times',
		"$id, a timestamptz DEFAULT clock_timestamp()",
		q{N, now() + 'N days'}
	],
	[ returned => 'a time and a null', "$id, a timestamptz", 'N, CASE N WHEN 2 THEN now() END' ],
	[ returned => 'a child', $id, 'N', "; $child)", 'INSERT INTO T_child VALUES (N, N)' ],
	[
		returned => 'a child that a policy hides',
		$id, 'N', "; $child);
		ALTER TABLE T_child ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
		CREATE POLICY p ON T_child FOR INSERT WITH CHECK (true)",
		'INSERT INTO T_child VALUES (N, N)'
	],
	[
		returned => 'a quarantined child',
		$id, 'N', "; $child, u int UNIQUE)",
		'INSERT INTO T_child VALUES (N, N, 1)'
	],
	[
		returned => 'a move to another partition',
		'id int, PRIMARY KEY (id, u)', 'N', $parts, '',
		'UPDATE T SET u = 2'
	],
	[ returned => 'a new key', $id, 'N', '', '', 'UPDATE T SET id = 3, u = 2' ]);

# Return the SQL that a function makes of each case.
sub for_all
{
	my ($sql) = @_;
	return join ';', map { $sql->(@{ $cases[$_] }[ 2 .. 6 ]) =~ s/\bT(?=\b|_)/t$_/gr } 0 .. $#cases;
}

$g->all("CREATE TABLE owner ($id); INSERT INTO owner VALUES (1), (2);"
	  . for_all(sub { "CREATE TABLE T (u int UNIQUE, $_[0]) " . ($_[2] // '') }));
$g->wait_converged;
$g->pause;
my $writes = for_all(sub { "INSERT INTO T VALUES (1, $_[1]); " . ($_[3] // '') });
$one->sql($writes =~ s/\bN\b/1/gr);
$two->sql($writes =~ s/\bN\b/2/gr);
$g->resume;
$g->wait_converged;
$one->sql(for_all(sub { $_[4] // 'DELETE FROM T' }));
$_->wait_for('SELECT count(*) FROM converge.quarantine', '0') for $g->nodes;

for my $i (0 .. $#cases)
{
	my ($fate, $name) = @{ $cases[$i] };
	is( join(' ',
			$one->sql(qq{SELECT kind FROM converge.losses WHERE "table" = 't$i'::regclass}),
			map { $_->sql("SELECT count(*) FROM t$i WHERE u = 1") } $one,
			$two),
		$fate eq 'returned' ? 'returned 1 1' : 'duplicate 0 0',
		"$name: the duplicate " . ($fate eq 'returned' ? 'returns' : 'ends'));
}

done_testing();
