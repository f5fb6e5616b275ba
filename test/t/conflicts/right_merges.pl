# Sets, documents, lists and texts lose nothing to their size or age, and every node reports what
# they do lose.  test/unit/test_merges.c has the result of each kind of clash.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(shore ship third)], one_server => 1);
my ($shore, $ship, $third) = $g->nodes;

sub apart
{
	my ($ashore, $aboard) = @_;
	$g->wait_converged;
	$g->pause;
	$shore->sql($ashore);
	$ship->write_after($shore);
	$ship->sql($aboard);
	$g->resume;
	return $g->converged_ok('the nodes agree', qw(t page));
}

$g->migrate(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, s converge.merged_set, j converge.merged_jsonb,
	l converge.merged_list, x converge.merged_text);
CREATE TABLE page (id int PRIMARY KEY, body converge.merged_text, by_trigger tsvector,
	words tsvector GENERATED ALWAYS AS (to_tsvector('simple', body)) STORED);
SQL
$g->replicate(qw(t page)) if $g->{by_hand};
$shore->sql(
	q{INSERT INTO t SELECT i, '{}', '{}', '{}', E'Crew: Ann\nAt: 0' FROM generate_series(1, 2) i});

# --- size and age ---------------------------------------------------------------------------------

apart(
	map {
		"UPDATE t SET (s, j) = (SELECT array_agg('$_' || i), jsonb_object_agg('$_' || i, i)
		FROM generate_series(1, 5000) i) WHERE id = 1"
	} qw(a b));
is( $third->sql('SELECT cardinality(s), (SELECT count(*) FROM jsonb_each(j)) FROM t WHERE id = 1'),
	'10000|10000', 'two writes of 5000 members keep them all');

sub churn
{
	my ($from, $to) = @_;
	return $shore->sql(
		"DO \$\$ BEGIN FOR i IN $from .. $to LOOP
			UPDATE t SET s = array_remove(s, (i - 2)::text) || i::text, l = i::text || l[:1],
				j = j - (i - 2)::text || jsonb_build_object(i, 0),
				x = regexp_replace(x, '\\d+', i::text) WHERE id = 2;
			COMMIT;
		END LOOP; END \$\$;
		SELECT pg_column_size(converge.state(t.*)) FROM t WHERE id = 2");
}

$g->pause;
$ship->sql(
	q{UPDATE t SET s = '{ship}', j = '{"ship": 1}', l = '{ship}', x = replace(x, 'Ann', 'Bo')
	WHERE id = 2});
my $young = churn(1, 100);
cmp_ok(churn(101, 1500), '<', 1.5 * $young, 'the state does not grow while a node is away');
$g->resume;
$g->converged_ok('after 1500 writes that a node has not seen', 't');
is( $third->sql('SELECT s, j, l @> s AND cardinality(l) = 3, x FROM t WHERE id = 2'),
	qq[{1499,1500,ship}|{"1499": 0, "1500": 0, "ship": 1}|t|Crew: Bo\nAt: 1500],
	'the write of that node is kept');

apart(
	q{INSERT INTO t VALUES (3, '{a}', '{"a": 1}', '{a}', ''); UPDATE t SET x = 'Call' WHERE id = 3},
	q{INSERT INTO t VALUES (3, '{b}', '{"b": 1}', '{b}', '')});
is( $third->sql('SELECT s, j, l, x FROM t WHERE id = 3'),
	'{a,b}|{"a": 1, "b": 1}|{a,b}|Call',
	'two inserts of a key are merged');
is($_->sql('SELECT count(*) FROM converge.losses'), 0, 'nothing is lost on ' . $_->name)
  for $g->nodes;

# --- a removal, and many after it -----------------------------------------------------------------

$shore->sql(q{INSERT INTO t (id) VALUES (4); UPDATE t SET j = '{"ann": "read"}' WHERE id = 4});
apart(q{UPDATE t SET j = '{"ann": "write"}' WHERE id = 4},
	join '', map { qq{UPDATE t SET j = '{"$_": 1}' WHERE id = 4;} } 1 .. 100);
is($third->sql('SELECT j FROM t WHERE id = 4'),
	'{"100": 1}', 'a removal still wins after 99 others');

# --- reports --------------------------------------------------------------------------------------

$shore->sql(
	q{INSERT INTO page VALUES (1, E'apples\nPay 100 euros\npears' || repeat(E'\nand so on', 99))});
apart(
	q{UPDATE page SET body = replace(replace(body, '100', '120'), 'apples', 'plums')},
	q{UPDATE page SET body = replace(replace(body, '100', '150'), 'pears', 'figs')});
for my $node ($g->nodes)
{
	is( $node->sql(
			q{SELECT lost::text ~ 'Pay 120 euros', kept::text ~ 'Pay 150 euros' FROM converge.losses
			WHERE column_name = 'body'}
		),
		't|t',
		$node->name . ' has the lost edit of a long text on record');
}
my $hint = $ship->sql(q{SELECT c FROM converge.check() c WHERE c::text ~ 'lost data'});
like($hint, qr/make only the missing change again/, 'check() advises to repeat that edit');
unlike($hint, qr/write it again|UPDATE public/, 'and not to save the lost text');
is($third->sql(q{SELECT words @@ 'plums & figs' FROM page}),
	't', 'a generated column follows the merge');

my $ADVICE = q{SELECT count(*) FROM converge.advise() a WHERE a::text ~ 'generated column'};
$g->migrate(<<'SQL');
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS
	'BEGIN NEW.id = OLD.id; RETURN NEW; END';
CREATE TRIGGER touch BEFORE UPDATE ON page FOR EACH ROW EXECUTE FUNCTION touch();
SQL
is($shore->sql($ADVICE), 0, 'a trigger that reads no merged column gets no advice');
$g->migrate(
	q{CREATE TRIGGER search BEFORE INSERT OR UPDATE ON page FOR EACH ROW
	EXECUTE FUNCTION tsvector_update_trigger(by_trigger, 'pg_catalog.simple', body)});
is($shore->sql($ADVICE), 1, 'for one that does, advise() names generated columns');

done_testing();
