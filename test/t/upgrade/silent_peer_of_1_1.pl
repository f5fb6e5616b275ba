# 1.1.0 takes a listed peer that has never answered for 0.1.0, and then numbers no columns.  A node
# of this release tells it better, so that the two can be migrated and joined.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('1.1.0');
my $g = Converge->new_group(
	names => [qw(new old silent)],
	by_hand => 1,
	topology => 'none',
	installs => { map { $_ => Release::copy($built) } qw(new old silent) });
my ($new, $old, $silent) = $g->nodes;
$silent->server->stop;
$g->set_peers(qw(new old silent));
$g->set_peers(qw(old new silent));
$_->wait_for('SELECT count(*) FROM converge.stat_peers', '2') for $new, $old;
$_->sql('CREATE TABLE item (id int PRIMARY KEY, note text)') for $new, $old;
$new->sql(q{SELECT converge.replicate('item'); INSERT INTO item (id, note) VALUES (1, 'former')});
is($old->sql(q{SELECT converge.all_run('0.3.0')}), 'f', '1.1.0 presumes an old release');

Release::upgrade($new);
$old->runs_ok(q{SET statement_timeout = '60s'; SELECT converge.join('new')},
	'a node of 1.1.0 joins through the upgraded one');
ok($old->happens(q{SELECT converge.all_run('1.1.0')}, 't'), 'it presumes an old release no more');

$_->sql('ALTER TABLE item DROP note; ALTER TABLE item ADD note text') for $new, $old;
$new->sql(q{INSERT INTO item (id, note) VALUES (2, 'a')});
$old->sql(q{INSERT INTO item (id, note) VALUES (3, 'b')});
ok($_->happens(q{SELECT string_agg(concat(id, note), ' ' ORDER BY id) FROM item}, '1 2a 3b'),
	'a column that was added again has both values on ' . $_->name)
  for $new, $old;

done_testing();
