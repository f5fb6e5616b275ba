# Sets, documents, lists and texts lose no write while their cells change from the format of 0.8.0:
# neither that of a ship that is away, nor that of a node that is restored from before the change.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Release;
use Test::More;

my $built = Converge::built_release('0.8.0');
my $g = Converge->new_group(
	names => [qw(shore ship)],
	conf => "converge.tombstone_retention = '1d'\n",
	installs => { map { $_ => Release::copy($built) } qw(shore ship) });
my ($shore, $ship) = $g->nodes;
my %expected = map { ("w$_" => 1) } 1 .. 20;
my $writes = 0;

# Lets each of the nodes remove one of the first words from all columns, and add a new one.
sub write_on
{
	my @nodes = @_;
	for my $node (@nodes)
	{
		my ($old, $new) = ('w' . ++$writes, 'w' . (100 + $writes));
		$node->sql(
			qq{UPDATE t SET s = array_remove(s, '$old') || '{$new}',
			j = j - '$old' || '{"$new": 1}',
			l = array_remove(l, '$old') || '{$new}', x = replace(x, E'$old\\n', '') || E'$new\\n'});
		$expected{$new} = delete $expected{$old};
	}
	return;
}

sub all_kept_ok
{
	my ($when) = @_;
	$g->converged_ok($when, 't');
	for my $id (1, 2)
	{
		is( join(' ', sort $ship->sql("SELECT $_ FROM t WHERE id = $id") =~ /w\d+/g),
			join(' ', sort keys %expected),
			"$when, column $_ of row $id has all writes") for qw(s j l x);
	}
	is($_->sql(q{SELECT count(*) FROM converge.losses WHERE "table" = 't'::regclass}),
		0, "$when, no loss is reported")
	  for $g->nodes;
	return;
}

# Only a short text is sent whole.
$g->migrate(
	'CREATE TABLE t (id int PRIMARY KEY, s converge.merged_set, j converge.merged_jsonb,
	l converge.merged_list, x converge.merged_text)');
$shore->sql(
	q{INSERT INTO t
	SELECT id, array_agg(w ORDER BY i), jsonb_object_agg(w, 1), array_agg(w ORDER BY i),
		repeat(E'A line.\n', 100 * (id - 1)) || string_agg(w || E'\n', '' ORDER BY i)
	FROM generate_series(1, 2) id, generate_series(1, 20) i, concat('w', i) w GROUP BY id});
$g->migrate('CREATE TABLE note (id int PRIMARY KEY, j converge.merged_jsonb)');
$shore->sql(q{INSERT INTO note VALUES (1, '{"k": "old"}')});
$g->wait_converged;
write_on($shore, $ship);
all_kept_ok('on 0.8.0');

my $data = $ship->server->data_dir;
$ship->server->stop;
system_or_bail('cp', '-a', $data, "$data.backup");
$ship->start;
$ship->wait_ready;

# The ship is away during the upgrade, and goes on in the old format.
$g->pause;
$ship->sql(q{UPDATE note SET j = '{"k": "aboard"}'});
$shore->write_after($ship);
$ship->server->stop;
Release::upgrade($shore);
write_on($shore, $shore);
$shore->sql(q{UPDATE note SET j = '{"k": "ashore"}'});
my $HAS_FACTS = q{SELECT bool_and(converge.describe(converge.state(t.*)) ~ 'facts') FROM t};
is($shore->sql($HAS_FACTS), 't', 'an upgraded node writes the new format');
$shore->server->stop;
$ship->start;
$ship->wait_ready;
write_on($ship, $ship);
is($ship->sql($HAS_FACTS), 'f', 'the ship writes the old one');
Release::upgrade($ship);
$shore->start;
$shore->wait_ready;
$g->resume;
all_kept_ok('after the ship is back');
is($_->sql(q{SELECT DISTINCT encode(textsend(lost_by), 'escape') FROM converge.losses}),
	'ship', $_->name . ' names the node whose write in the old format has lost')
  for $g->nodes;

$g->pause;
write_on($shore, $ship);
$g->resume;
all_kept_ok('with both nodes upgraded');

# The backup has the SQL objects and the cells of 0.8.0.
$_->server->stop for $shore, $ship;
rename $data, "$data.lost" and rename "$data.backup", $data or die "$data: $!";
$ship->start;
$ship->sql('ALTER EXTENSION pg_converge UPDATE');
$ship->wait_ready;
write_on($ship);
$shore->start;
$shore->wait_ready;
$g->resume;
all_kept_ok('after a restore');

done_testing();
