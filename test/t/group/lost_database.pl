# A node whose database is lost is made anew under its name, and joins.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], by_hand => 1, dbname => 'shop');
my ($a, $b, $c) = $g->nodes;
my $define = 'CREATE TABLE t (id int PRIMARY KEY, v text)';
$g->all($define);
$g->replicate('t');
$_->sql('INSERT INTO t VALUES (' . ord($_->name) . q{, 'first life')}) for $a, $b, $c;
$a->sql(q{INSERT INTO t VALUES (1, 'deleted later')});
$g->converged_ok('a group', 't');

sub make_anew
{
	my ($node, @peers) = @_;
	$node->server->safe_psql('postgres', 'CREATE DATABASE shop');
	$node->set('converge.node_name', $node->name);
	$g->set_peers($node->name, @peers);
	$node->sql('CREATE EXTENSION pg_converge');
	$node->sql($define);
	return;
}

$b->server->safe_psql('postgres', 'DROP DATABASE shop WITH (FORCE)');
$a->sql(q{INSERT INTO t VALUES (2, 'meanwhile'); DELETE FROM t WHERE id = 1});
make_anew($b, qw(a c));
is($b->sql(q{SELECT converge.join('a')}),
	't', 'a node whose database was lost joins under its name');
$b->sql(q{INSERT INTO t VALUES (3, 'second life')});
$g->converged_ok('after the join under the former name', 't');
is($b->sql(q{SELECT string_agg(id::text, ' ' ORDER BY id) FROM t}),
	'2 3 97 98 99', 'the rejoined node has its former rows, but no deleted ones');
ok($_->wait_for(q{SELECT count(*) FROM converge.check() WHERE level = 'fail'}, '0'),
	'check() is content on ' . $_->name)
  for $a, $b, $c;

# --- it hears of its former life only from the peer that it joins -------------------------------
$_->pause('c') for $a, $b;
$c->server->safe_psql('postgres', 'DROP DATABASE shop WITH (FORCE)');
$_->server->stop for $a, $b;
make_anew($c, qw(a b));
$c->sql(q{SELECT converge.join('a', false)});
$c->wait_for('SELECT state FROM converge.stat_join', 'copying');
$a->start;
ok($c->wait_for(q{SELECT state <> 'copying' FROM converge.stat_join}), 'the peer has answered');
isnt($c->sql('SELECT state FROM converge.stat_join'),
	'failed', 'the join goes on under a new replica id');
$b->start;
$_->resume('c') for $a, $b;
ok($c->wait_for('SELECT state FROM converge.stat_join', 'done'),
	'the join under a new replica id ends');
$g->converged_ok('after the join under a new replica id', 't');

# --- it is lost in the middle of a join ---------------------------------------------------------
$a->server->stop;
$c->sql(q{SELECT converge.join('a', false)});
$c->wait_for('SELECT state FROM converge.stat_join', 'copying');
$c->server->safe_psql('postgres', 'DROP DATABASE shop WITH (FORCE)');
for my $name (qw(first second))    # one of them gets the place that it had in shared memory
{
	$c->server->safe_psql('postgres',
		"CREATE DATABASE $name; ALTER DATABASE $name SET converge.node_name = '$name'");
	$c->server->safe_psql($name, 'CREATE EXTENSION pg_converge');
	is($c->server->safe_psql($name, 'SELECT count(*) FROM converge.stat_join'),
		0, "the $name new database has no join");
}

done_testing();
