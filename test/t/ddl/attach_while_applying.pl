# A late delete is applied while a transaction that attaches its row's partition is still open.  It
# finds no partition, and the ATTACH has found no tombstone, but the row must go all the same.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($a, $b) = $g->nodes;
my $low = 'FOR VALUES FROM (0) TO (100)';
my %forms = (
	keyed => { key => 'PRIMARY KEY' },
	keyless => { key => '' },
	with_default => { key => 'PRIMARY KEY', more => 'CREATE TABLE T_rest PARTITION OF T DEFAULT' });

for my $t (sort keys %forms)
{
	my $run = sub { $a->as_owner->sql(s/\bT(?=\b|_)/$t/gr) for @_ };

	$run->(
		"CREATE TABLE T (id int $forms{$t}{key}, v text) PARTITION BY RANGE (id)",
		"CREATE TABLE T_1 PARTITION OF T $low",
		$forms{$t}{more} // (),
		"INSERT INTO T SELECT generate_series(1, 3), 'old'");
	$g->sync;
	$g->pause;
	$b->sql("DELETE FROM $t WHERE id = 2");
	$run->('ALTER TABLE T DETACH PARTITION T_1', "SELECT converge.make_local('T_1')");

	my $migration = $a->server->background_psql($a->dbname);
	$migration->query_safe('SET client_min_messages = error');
	$migration->query_safe("BEGIN; ALTER TABLE $t ATTACH PARTITION ${t}_1 $low");
	my $has = $b->sql('SELECT progress FROM converge.node_info()');
	$a->resume('b');
	$a->wait_for(
		qq{SELECT converge.vclock_le('$has', progress) OR EXISTS (SELECT FROM pg_stat_activity
			WHERE datname = current_database() AND wait_event_type = 'Lock')
		FROM converge.node_info()});
	$migration->query_safe('COMMIT');
	$migration->quit;
	$a->wait_for("SELECT converge.vclock_le('$has', progress) FROM converge.node_info()");

	my $ids = "SELECT string_agg(id::text, ' ' ORDER BY id) FROM $t";
	is($a->sql($ids), '1 3', "$t: the row is gone before its deleter has heard anything");
	$g->resume;
	$g->sync for 1, 2;
	ok($_->happens($ids, '1 3'), "$t: it stays deleted on " . $_->name) for $g->nodes;
}

done_testing();
