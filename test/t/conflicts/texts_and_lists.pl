# The strategies "text" and "list": what concurrent edits give and report, what a change costs, and
# when the history goes.  merge_laws.pl has the laws that all strategies obey.
use strict;
use warnings;
use Converge;
use Test::More;

Converge::seed();
my $g = Converge->new_group(names => [qw(a b c)], one_server => 1);
my ($one, $two, $three) = $g->nodes;
my $FILLER = q{repeat(E'\nNothing happens in this line.', 20)};

$g->migrate(<<'SQL');
CREATE TYPE step AS ENUM ('stir', 'wait', 'bake');
CREATE TABLE t (id int PRIMARY KEY, body converge.merged_text, items converge.merged_list,
	steps step[], j jsonb, n int);
CREATE TABLE short (id int PRIMARY KEY, v varchar(6));
CREATE TABLE old (id int PRIMARY KEY, v text, w text[]);
SQL
$g->replicate(qw(t short old)) if $g->{by_hand};
$one->sql(
	q{SELECT converge.set_strategy('t', 'steps', 'list'), converge.set_strategy('t', 'j', 'list')});

sub losses
{
	my ($id) = @_;
	my $query = "SELECT count(*) FROM converge.losses WHERE key = '{\"id\": $id}'";
	return scalar grep { $_->sql($query) > 0 } $g->nodes;
}

# --- two edits of one value -----------------------------------------------------------------------

# The column, its first value, two concurrent values, the result, and whether that is reported.
my @CASES = (
	[ body => 'One two three', 'Zero One two three', 'One two 3', 'Zero One two 3', 0 ],
	[ body => 'It is 100 euros', 'It is 120 euros', 'It is 150 euros', 'It is 150 euros', 1 ],
	[ body => 'Fix teh word', 'Fix the word', 'Fix the word', 'Fix the word', 0 ],
	[ body => 'Keep a b c d end', 'Keep end', 'Keep a b new c d end', 'Keep new end', 1 ],
	[ body => 'x a b c y', 'x c y', 'x a y', 'x y', 0 ],
	[ body => 'Grüße: 晴れ', 'Viele Grüße: 晴れ', 'Grüße: 雨', 'Viele Grüße: 雨', 0 ],
	[ body => undef, 'first ', 'second', 'first second', 0 ],
	[ body => 'Gone', undef, 'Gone soon', undef, 1 ],
	[ items => '{a}', '{a,b}', '{a,b}', '{a,b,b}', 0 ],
	[ items => '{a,b,a,c}', '{b,a,c}', '{a,b,a,NULL,""}', '{b,a,NULL,""}', 0 ],
	[ items => '{a,b}', '{a,x}', '{a,y}', '{a,x,y}', 1 ],
	[ items => undef, '{x}', '{y}', '{x,y}', 0 ],
	[ items => '{a}', '{{a},{b}}', '{a,c}', '{{a},{b}}', 1 ],
	[ steps => '{stir}', '{wait,stir}', '{stir,bake}', '{wait,stir,bake}', 0 ],
	[ j => '[1.0]', '[1.0, {"a": [2]}]', '["x,y", 1.0]', '["x,y", 1.0, {"a": [2]}]', 0 ]);

# A long text is sent in part, so each case also runs with lines after it.
sub constant
{
	my ($value, $id) = @_;
	return !defined $value ? 'NULL' : $id >= 100 ? "'$value' || $FILLER" : "'$value'";
}
my %cases = map { ($_ => $CASES[$_], $_ < 6 ? (100 + $_ => $CASES[$_]) : ()) } 0 .. $#CASES;
my @ids = sort { $a <=> $b } keys %cases;
$one->sql(
	join '',
	map { "INSERT INTO t (id, $cases{$_}[0]) VALUES ($_, " . constant($cases{$_}[1], $_) . ');' }
	  @ids);
$g->wait_converged;
$g->pause;
for my $side (0, 1)
{
	$two->write_after($one) if $side;
	($g->nodes)[$side]->sql(
		join '',
		map {
				"UPDATE t SET $cases{$_}[0] = "
			  . constant($cases{$_}[ 2 + $side ], $_)
			  . " WHERE id = $_;"
		} @ids);
}
$g->resume;
$g->converged_ok('after two edits of each value', 't');
for my $id (@ids)
{
	my ($column, @values) = @{ $cases{$id} };
	my $what = "row $id, " . join ' and ', map { $_ // 'NULL' } @values[ 1, 2 ];
	is( $three->sql("SELECT replace(${column}::text, $FILLER, '') FROM t WHERE id = $id"),
		$values[3] // '',
		"$what: the result");
	is(losses($id) > 0 ? 1 : 0, $values[4], "$what: " . ($values[4] ? 'reported' : 'not reported'));
}
is( $one->sql(
			q{SELECT lost = to_jsonb('It is 120 euros' || }
		  . $FILLER
		  . q{) FROM converge.losses WHERE key = '{"id": 101}'}),
	't',
	'the node whose correction has lost has its whole text on record');

# --- the size of changes, and of the history ------------------------------------------------------

sub logged_bytes
{
	my ($statement) = @_;
	my $own = 'FROM converge.log WHERE tableoid::regclass::text ~ $$own$$';
	my $seq = $one->sql("SELECT max(seq) $own");
	$one->sql($statement);
	return $one->sql("SELECT max(length(body)) $own AND seq > $seq");
}

sub state_bytes
{
	return $one->sql('SELECT pg_column_size(converge.state(t.*)) FROM t WHERE id = 200');
}

sub fetches
{
	return join ' ', map { $_->sql('SELECT sum(fetches) FROM converge.stat_peers') } $g->nodes;
}

$one->sql(
	q{INSERT INTO t (id, body, items) SELECT 200, string_agg(md5(i::text), ' '),
		array_agg(md5(i::text))
	FROM generate_series(1, 3100) i});
$g->wait_converged;
my ($fresh, $fetched) = (state_bytes(), fetches());
my $EDIT = q{UPDATE t SET body = replace(body, md5('%1$d'), 'word %1$d'), items = items || '{%1$d}'
  	WHERE id = 200;};
$g->pause;
cmp_ok(logged_bytes(join '', map { sprintf $EDIT, $_ } 1 .. 200),
	'<', 500, 'each of 200 small edits of 100 kB logs a few hundred bytes');
cmp_ok(logged_bytes('UPDATE t SET n = 1 WHERE id = 200'),
	'<', 500, 'so does a write to another column');
$two->sql(join '', map { sprintf $EDIT, $_ } 1001 .. 1050);
$g->resume;
$g->converged_ok('after many edits on two nodes', 't');
is( $three->sql(
		q{SELECT (SELECT count(*) FROM regexp_matches(body, 'word', 'g')), cardinality(items)
			FROM t WHERE id = 200}
	),
	'250|3350',
	'all edits are kept');
cmp_ok(state_bytes(), '>', $fresh + 1000, 'the history stays while a node may lack edits');
$one->sql(sprintf $EDIT, 2000);
ok( $one->happens(
		"UPDATE t SET n = n + 1 WHERE id = 200 RETURNING '';
			SELECT pg_column_size(converge.state(t.*)) < $fresh + 250 FROM t WHERE id = 200",
		"\nt"),
	'a long history that all nodes have seen is dropped');
$g->converged_ok('after the history was dropped', 't');

# --- all nodes edit while histories are dropped ---------------------------------------------------

$one->sql("INSERT INTO t (id, body, items) VALUES (300, $FILLER, '{}')");
$g->wait_converged;
my @added;
for my $round (1 .. 12)
{
	$g->pause if $round % 4 == 0;
	for my $node ($g->nodes)
	{
		my @words = map { $node->name . "${round}x$_" } 1 .. 15;
		push @added, @words;
		$node->sql(
			join '',
			map {
				sprintf q{UPDATE t SET items = items[:%d] || '{%s}'::text[] || items[%1$d + 1:],
				body = regexp_replace(body, '\n', E'\n%2$s ', 1, %d) WHERE id = 300;},
				  rand @added, $_, 1 +
				  rand 20
			} @words);
	}
	$g->resume if $round % 4 == 0;
	$g->wait_converged if $round % 3 == 0;
}
$g->converged_ok('after edits on all nodes', 't');
is_deeply(
	[ sort $one->sql("SELECT $_ FROM t WHERE id = 300") =~ /[abc]\d+x\d+/g ],
	[ sort @added ],
	"$_ has each insertion once") for qw(body items);
is(losses(300), 0, 'insertions are no losses');
is(fetches(), $fetched, 'no node has had to fetch a whole value');

# --- between features -----------------------------------------------------------------------------

$one->sql(
	"INSERT INTO t (id, body) VALUES (400, 'a b c' || $FILLER); INSERT INTO short VALUES (1, 'a');
	INSERT INTO old VALUES (1, 'a b c' || $FILLER, '{a}')");
like(
	($one->try(q{SELECT converge.set_strategy('short', 'v', 'text')}))[2],
	qr/WARNING:  merged values can be too long for column "v"/,
	'set_strategy() warns of a limited length');
$one->sql(
	q{SELECT converge.set_strategy('old', 'v', 'text'), converge.set_strategy('old', 'w', 'set');
	UPDATE old SET w = '{a,b}'; SELECT converge.set_strategy('old', 'w', 'list')});
$g->wait_converged;
$g->pause;
$_->sql(
	sprintf
	  q{UPDATE old SET v = v || ' %1$s', w = w || '{%1$s}'; UPDATE short SET v = v || ' %1$s%1$s'},
	$_->name) for $one, $two;
$g->resume;
$g->converged_ok('after edits of rows from before the strategy', qw(old short));
is( $three->sql('SELECT right(v, 4), w FROM old'),
	' a b|{a,b,a,b}',
	'rows from before the strategy merge too');
is($three->sql('SELECT count(*) FROM converge.quarantined_rows'),
	1, 'a merged text that is too long is quarantined');

$two->sql(
	q{SET session_replication_role = replica; SET converge.always_capture = off;
	UPDATE t SET body = upper(body) WHERE id = 400});
$one->sql(q{UPDATE t SET body = 'x ' || body WHERE id = 400});
$g->converged_ok('an edit replaces a value that was changed behind our back', 't');

$g->migrate(<<'SQL');
CREATE FUNCTION sign() RETURNS trigger LANGUAGE plpgsql AS
	$$ BEGIN UPDATE t SET body = translate(body, 'b', 'B') WHERE id = NEW.id; RETURN NULL; END $$;
CREATE TRIGGER "A" AFTER UPDATE ON t FOR EACH ROW WHEN (NEW.body ~ 'b') EXECUTE FUNCTION sign();
SQL
$one->sql(
	q{UPDATE t SET body = translate(body, 'c', 'C') WHERE id = 400;
	BEGIN; UPDATE t SET body = body || '!' WHERE id = 400; SAVEPOINT s;
		UPDATE t SET body = '?' || body WHERE id = 400;
	ROLLBACK TO s; UPDATE t SET body = body || '!' WHERE id = 400; COMMIT});
$g->converged_ok('after edits by a trigger, and within a transaction', 't');

$one->fails_ok(
	q{SELECT converge.set_strategy('t', 'n', 'text')},
	'42804',
	qr/text requires text or varchar/,
	'a number cannot have the strategy text');
$one->fails_ok(
	q{SELECT converge.set_strategy('t', 'body', 'list')},
	'42804',
	qr/list requires an array or jsonb/,
	'a text cannot have the strategy list');

done_testing();
