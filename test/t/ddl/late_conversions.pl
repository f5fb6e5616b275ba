# A value that arrives after several changes of its column's type is converted by each of them.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], topology => 'chain', one_server => 1);
my ($one, $two, $three) = map { $_->as_owner } $g->nodes;

# The first type, the late value, and the changes of type.  A table that is not replicated gets the
# same, and says what is right.
my @cases = (
	[ 'numeric(10,2)', '2.75', 'int', 'numeric(10,2)' ],
	[ 'numeric(10,2)', '2.75', 'numeric(10,0)', 'numeric(10,2)' ],
	[ 'numeric(10,3)', '2.449', 'numeric(10,2)', 'numeric(10,1)' ],
	[ 'numeric(10,2)', '2.75', 'numeric(12,4)', 'text' ],
	[ 'numeric', '2.75', 'numeric USING v::numeric(5,1)' ],
	[ 'numeric', '2.75', 'whole', 'numeric' ],
	[ 'numeric', '2.75', 'numeric(9,1) USING v * 1.1', 'numeric' ],
	[ 'numeric', '2.75', 'int', 'numeric', 'numeric USING v / 2', 'int', 'numeric' ],
	[ 'numeric(10,2)[]', '{2.75}', 'numeric(10,0)[]', 'numeric(10,2)[]' ],
	[ 'float8', '2.123456789', 'float4', 'float8' ],
	[ 'float8', '2.75', 'numeric(5,1)', 'text' ],
	[ 'int', '16777217', 'float4', 'int' ],
	[ 'int', '7', 'bool USING v::bool', 'int USING v::int' ],
	[ 'int', '7', 'bigint', 'text', 'int USING v::int' ],
	[ 'text', '007', 'int USING v::int', 'text' ],
	[ 'text', 'abcdefgh', 'varchar(3) USING v::varchar(3)', 'text' ],
	[ 'varchar(20)', 'abcdefgh', 'varchar(3) USING v::varchar(3)', 'varchar(20)' ],
	[ 'json', '{"b":1,  "a":2}', 'jsonb', 'json' ],
	[ 'timestamp', '2020-01-01 10:00:00.6', 'date', 'timestamp' ],
	[ 'timestamp', '2020-01-01 10:00:00.6', 'timestamp(0)', 'timestamp' ],
	[ 'interval', '1 day 10:00', 'interval day', 'interval' ],
	[ 'timestamp', '2020-01-01 10:00', "timestamptz; SET timezone = 'Asia/Tokyo'", 'timestamp' ]);

sub change
{
	my ($table, @types) = @_;
	return "SET timezone = 'UTC';" . join '', map { "ALTER TABLE $table ALTER v TYPE $_;" } @types;
}

sub values_of { return "SELECT string_agg(v::text, ' ' ORDER BY id) FROM $_[0]" }

sub all_ok
{
	my ($query, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return is_deeply([ $g->all($query) ], [ ($want) x 3 ], $what);
}

$g->migrate(
	join '',
	'CREATE DOMAIN whole AS numeric(10,0);',
	(   map {
			"CREATE TABLE t$_ (id int PRIMARY KEY, v $cases[$_][0]); INSERT INTO t$_ VALUES (1);"
		} 0 .. $#cases),
	q{CREATE TABLE narrow (id int PRIMARY KEY, v varchar(20), n numeric(10,2));
	CREATE TABLE keyed (id numeric(10,2) PRIMARY KEY, v text);
	INSERT INTO keyed VALUES (1.25, 'old');
	CREATE TABLE parent (id int PRIMARY KEY, v numeric);
	CREATE TABLE child (PRIMARY KEY (id)) INHERITS (parent);
	CREATE TABLE folded (id text PRIMARY KEY, v text); INSERT INTO folded VALUES ('07', 'old');
	CREATE TABLE twin (id int PRIMARY KEY, v numeric);
	CREATE TABLE added (id int PRIMARY KEY);
	CREATE TABLE sums (id int PRIMARY KEY, v numeric(10,2)); INSERT INTO sums VALUES (1, 1.25);
	SELECT converge.set_strategy('sums', 'v', 'counter');
	CREATE TABLE likes (id int PRIMARY KEY, v converge.pncounter);
	INSERT INTO likes VALUES (1, 10)});
$g->wait_converged;
$g->pause;

for my $i (0 .. $#cases)
{
	my (undef, $value, @types) = @{ $cases[$i] };
	$three->sql("INSERT INTO t$i VALUES (2, '$value'); UPDATE t$i SET v = '$value' WHERE id = 1");
	$one->sql(change("t$i", @types));
}
$three->sql(
	q{INSERT INTO narrow VALUES (1, 'abcdefgh', 12345.67); INSERT INTO child VALUES (1, 2.75);
	INSERT INTO keyed VALUES (2.75, 'new'); UPDATE keyed SET v = 'updated' WHERE id = 1.25;
	INSERT INTO twin VALUES (1, 2.75); INSERT INTO added VALUES (1); UPDATE sums SET v = v + 2;
	UPDATE likes SET v = v + 5});
$two->sql('INSERT INTO twin VALUES (2, 4.75)');
$_->sql(change('twin', 'int', 'numeric')) for $one, $three;
$one->sql(
		change('narrow', 'varchar(3)', 'text')
	  . change('parent', 'int', 'numeric')
	  . 'ALTER TABLE narrow ALTER n TYPE numeric(3,2);
	ALTER TABLE narrow ALTER n TYPE numeric(10,2);
	ALTER TABLE keyed ALTER id TYPE int; ALTER TABLE keyed ALTER id TYPE numeric(10,2);
	ALTER TABLE added ADD v numeric DEFAULT 2.75; UPDATE sums SET v = v + 4;'
	  . change('added', 'numeric(5,0)', 'numeric') . change('sums', 'numeric(12,3)'));
for my $type ('bigint', 'converge.counter', 'converge.pncounter USING v::bigint * 2')
{
	$one->fails_ok(
		change('likes', $type),
		'55000',
		qr/type of column "v" without node "b".*ddl_consistency/s,
		"a CRDT column does not become $type while a node is away");
}
$one->runs_ok(
	'BEGIN; ALTER TABLE likes ADD w converge.pncounter;
	ALTER TABLE likes ALTER w TYPE bigint; COMMIT',
	'one that nobody else has had does');
$three->sql(q{INSERT INTO folded VALUES ('7', 'late')});
$one->sql('DELETE FROM folded; ALTER TABLE folded ALTER id TYPE int USING id::int');
$g->resume;
$g->wait_converged;

for my $i (0 .. $#cases)
{
	my ($first, $value, @types) = @{ $cases[$i] };
	my $want = $one->sql(
		"CREATE TEMP TABLE p$i (id int, v $first);
		INSERT INTO p$i VALUES (1, '$value'), (2, '$value');"
		  . change("p$i", @types) . values_of("p$i"));
	all_ok(values_of("t$i"), $want, join(' to ', $first, @types) . " gives $want");
}
$_->wait_for('SELECT count(*) FROM narrow', 1) for $g->nodes;
all_ok('SELECT v, n FROM narrow', 'abcdefgh|12345.67', 'a value fits again once its column does');
all_ok(
	q{SELECT string_agg(id || v, ' ' ORDER BY id) FROM keyed},
	'1.00updated 3.00new',
	'keys are converted as often');
$g->wait_converged('folded');
all_ok(values_of('folded'), 'late',
	'a late row stays if its converted key is that of a deleted one');
all_ok(values_of('child'), '3', 'and so are the rows of an inheritance child');
all_ok(values_of('twin'), '3 5', 'twins convert a value once');
all_ok(values_of('added'), '3', 'the default of a late row is rounded too');
all_ok(values_of('sums'), '7.250', 'a counter keeps its contributions under another scale');

$one->sql(change('likes', 'converge.counter'));
$three->sql("UPDATE t$_ SET v = NULL WHERE id = 1") for 0 .. $#cases;
$g->converged_ok('the nodes go on', 'likes', map { "t$_" } 0 .. $#cases);
all_ok(values_of('likes'), '15', 'a CRDT column is converted when all nodes take part');

done_testing();
