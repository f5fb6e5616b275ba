# A branch compares its subset with the office, and only reports what differs.
use strict;
use warnings;
use Chains;
use PostgreSQL::Test::Utils qw(slurp_file);
use Test::More;
use Tills;

my $chain = Chains->new('comparing');
$chain->do_found(qw(office depot));
$chain->do_open(leeds => 7);
my ($office, $depot, $leeds) = map { $chain->node($_) } qw(office depot leeds);
$chain->do_cut(leeds => 'depot');

sub compare_every
{
	my ($interval) = @_;
	$leeds->server->append_conf('postgresql.conf', "converge.compare_interval = '$interval'");
	return $leeds->server->reload;
}

# Does a query come to give this result?  Meanwhile a reload ends each rest of the branch's worker.
sub comes_true
{
	my ($query, $expected) = @_;
	return $leeds->happens("SELECT ($query) FROM pg_reload_conf()", $expected);
}

# Waits until the branch has compared these tables, beginning after now.
sub await_comparison
{
	my (@tables) = @_;
	my $now = $leeds->sql('SELECT now()');
	return comes_true(
		"SELECT count(*) FROM converge.stat_compare
		WHERE \"table\" = ANY ('{${\ join ',', @tables }}'::regclass[]) AND compared_at > '$now'",
		scalar @tables) || die 'there was no comparison';
}

sub by_hand
{
	my ($node, $sql) = @_;
	return $node->sql(
		"SET converge.always_capture = off; SET session_replication_role = replica; $sql");
}

# Few tables, since the worker rests after each.
$chain->migrate('office', 'DROP TABLE line, sale, visit, card, customer, remark');
$office->sql(q{INSERT INTO receipt VALUES ('ours', 7), ('theirs', 8), ('other', 9)});
$leeds->wait_synced;

# --- no false alarm ---
my $tills = Tills->new;
$tills->start(@$_) for [ $leeds, 7 ], [ $office, 7 ], [ $depot, 8 ];
compare_every('1s');
await_comparison(qw(stock receipt price product));
$tills->stop;
is( $leeds->sql(
		q{SELECT string_agg("table"::text, ' ' ORDER BY "table"::text)
	FROM converge.stat_compare}),
	'price product receipt stock',
	'it compares the tables that it reads');

# The office answers by terms that the branch has yet to get.
my $session = $leeds->server->background_psql('shop');
$session->query_safe('BEGIN; UPDATE stock SET n = n WHERE shop = 7');
$office->sql('UPDATE stock SET amount = 2 WHERE shop = 7');
$office->sql(q{SELECT converge.add_branch('leeds', '{7, 9}')});
ok( comes_true(
		q{SELECT count(*) > 0 FROM converge.stat_compare WHERE last_error ~ 'not in step'}, 't'),
	'a comparison under other terms is put off');
$session->quit;
$leeds->wait_synced;
await_comparison(qw(stock receipt));
unlike(slurp_file($leeds->server->logfile), qr/differs from peer/, 'no false alarm was raised');

# --- rows whose dots no horizon covers ---
compare_every(0);
$chain->do_cut('leeds');
$leeds->sql(q{INSERT INTO receipt VALUES ('moved', 7), ('same', 7), ('deleted', 7)});
$chain->do_backup('leeds');
$chain->do_restore('leeds');
$chain->do_cut(leeds => 'depot');
$leeds->sql(q{DELETE FROM receipt WHERE token = 'deleted'});
$leeds->wait_synced;
$chain->sync_offices;
is($depot->sql(q{SELECT count(*) FROM converge.compare('receipt', 'office')}),
	0, 'the rows that a restored branch has sent are equal among offices');
by_hand($_, q{DELETE FROM receipt WHERE token = 'moved'}) for $office;
is($depot->sql(q{SELECT key ->> 'token', kind FROM converge.compare('receipt', 'office')}),
	'moved|lost_there', 'and the loss of one is found');

# --- differences ---
by_hand($leeds, q{DELETE FROM receipt WHERE token = 'ours'; UPDATE price SET amount = 5});
compare_every('1s');
my $found = q{SELECT string_agg(concat_ws(' ', "table", key ->> 'token'), ', '
	ORDER BY "table"::text, key ->> 'token') FROM converge.differences};
my $all = 'price, receipt moved, receipt ours';
ok(comes_true($found, $all), 'the branch finds what differs');
my $finding = q{SELECT level, finding, substring(what_to_do FROM 'SELECT .*;')
	FROM converge.check() WHERE finding ~ 'differs? from'};
ok( $_->happens(
		$finding,
		'fail|rows of public.price, public.receipt differ from those of the office|'
		  . q{SELECT converge.reinitialize_branches('{leeds}');}),
	'check() has the call at ' . $_->name) for $leeds, $office;
await_comparison('receipt');
is($leeds->sql($found), $all, 'nothing is repaired');
is($leeds->sql('SELECT converge.ready()'), 't', 'and the branch stays ready');

by_hand($leeds, 'UPDATE price SET amount = 1');
await_comparison('price');
like($leeds->sql($finding), qr/rows of public.receipt differ/, 'an equal table is cleared');

# --- the call mends it ---
compare_every(0);
$office->sql(
	$office->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'branch_differs'}));
ok($_->happens($finding, ''), 'a reinitialization clears the finding at ' . $_->name)
  for $leeds, $office;
$leeds->wait_for('SELECT state FROM converge.branches', 'active');
$leeds->wait_synced;
is($_->sql(q{SELECT count(*) FROM receipt WHERE token IN ('moved', 'ours')}),
	2, $_->name . ' has its row back')
  for $leeds, $office;
compare_every('1s');
await_comparison(qw(price receipt stock));
is($leeds->sql($found), '', 'and the next comparison finds nothing');

done_testing();
