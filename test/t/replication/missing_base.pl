# Deltas of values that merge are merged only where what they are based on is:
# a node whose row lacks it fetches the whole row.  The base goes missing here
# when somebody changes rows behind the extension's back.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], exclude => [qw(older older_states)]);
my ($a, $b) = $g->nodes;
my $path = 'SET search_path = public, converge; ';

$g->all($path . 'CREATE TABLE t (id int PRIMARY KEY, n pncounter, s orset, m ormap, d document, note text)');
$g->replicate('t');
$a->sql($path . q{INSERT INTO t SELECT i, 5, ARRAY['old'], add(ormap(), '{k}', 5), 'old', 'n' FROM generate_series(1, 4) i});
$g->converged_ok('rows', 't');
$b->keep_rows('t', 'older');
$a->sql($path . q{UPDATE t SET n = n + 10, s = s - 'old' + 'new', m = add(m, '{k}', 10), d = edit(d, 'older')});
$g->converged_ok('rows that have been updated', 't');

# 1 is lost, 2 and 3 are as they were before; 4 is left alone
$b->sql('SET converge.always_capture = off; SET session_replication_role = replica; DELETE FROM t WHERE id = 1');
$b->put_back('t', 'older', 2, 3);
is($b->sql('SELECT id, n::bigint FROM t ORDER BY id'), "2|5\n3|5\n4|15", 'rows are lost, or old again');

my $read = 'SELECT id, n::bigint, s::text[], m::jsonb, d::text FROM t ORDER BY id';
$a->sql($path . q{UPDATE t SET n = n + 1, s = s + 'more', m = add(m, '{k}', 1), d = insert(d, 1, 'much ') WHERE id <> 3});
$a->sql('DELETE FROM t WHERE id = 3');
$g->converged_ok('updates, and a delete, of which a base is missing', 't');
is($b->sql($read), join("\n", map { qq($_|16|{more,new}|{"k": 16}|much older) } 1, 2, 4), 'the whole rows were fetched');
is($b->sql($read), $a->sql($read), 'as they are there');

# What the tombstone has is what a later insert resets: all of it, or some comes back.
$b->sql($path . q{INSERT INTO t VALUES (3, 1, ARRAY['again'], add(ormap(), '{k}', 1), 'again', 'n')});
$g->converged_ok('the deleted row inserted again, where its base was missing', 't');
is($_->sql("$read LIMIT 1 OFFSET 2"), '3|1|{again}|{"k": 1}|again', 'begins anew on ' . $_->name) for $a, $b;

# and writes of both sides go on from there
$_->sql($path . q{UPDATE t SET n = n + 100, m = add(m, '{k}', 100)}) for $a, $b;
$g->converged_ok('both count on', 't');
is($_->sql('SELECT string_agg(n::bigint::text, \' \' ORDER BY id) FROM t'), '216 216 201 216', 'nothing twice, nothing lost on ' . $_->name) for $a, $b;

# --- rows of nodes that are migrated at other times ------------------------------------------
my $migration = q{ALTER TABLE m RENAME name TO title; ALTER TABLE m DROP gone, ALTER size TYPE bigint, ALTER id TYPE bigint, ADD price int NOT NULL DEFAULT 7;
ALTER TABLE m ALTER price DROP DEFAULT; ALTER TABLE m RENAME TO goods};
$g->all('CREATE TABLE m (id int PRIMARY KEY, name text, gone text, size int, n converge.pncounter DEFAULT 0)');
$g->replicate('m');
$a->sql("INSERT INTO m SELECT i, 'n' || i, 'gone', i, 5 FROM generate_series(1, 4) i");
$g->converged_ok('another table', 'm');
$b->sql($migration);
$b->sql('SET converge.always_capture = off; SET session_replication_role = replica; DELETE FROM goods WHERE id < 3');
$a->sql('UPDATE m SET size = size + 10, n = n + 1 WHERE id = 1; UPDATE m SET name = name || name WHERE id = 2');
ok($b->wait_for('SELECT id, title, size, n::bigint, price FROM goods ORDER BY id', "1|n1|11|6|7\n2|n2n2|2|5|7\n3|n3|3|5|7\n4|n4|4|5|7"),
	'a row is fetched from a node that has not been migrated yet');
is($b->sql(q{SELECT fetches > 0 FROM converge.stat_peers}), 't', '... fetched it was');
$b->pause('a');
$a->sql('UPDATE m SET n = n + 1 WHERE id IN (3, 4)');
$a->sql($migration);
$b->sql('SET converge.always_capture = off; SET session_replication_role = replica; DELETE FROM goods WHERE id = 3');
$b->resume('a');
$g->converged_ok('or from one that was migrated after it had written', 'goods');
is($b->sql('SELECT id, title, size, n::bigint, price FROM goods WHERE id > 2 ORDER BY id'), "3|n3|3|6|7\n4|n4|4|6|7", 'with all its values');

# --- a column of them is dropped and added again ---------------------------------------------
$g->all('CREATE TABLE w (id int PRIMARY KEY, v text, n converge.pncounter DEFAULT 0)');
$g->replicate('w');
$a->sql('INSERT INTO w SELECT i, 1, 10 FROM generate_series(1, 3) i');
$g->converged_ok('a table of which', 'w');
my $again = 'ALTER TABLE w DROP n; ALTER TABLE w ADD n converge.pncounter DEFAULT 0';
$a->pause('b');				# it does not hear of it
$b->sql("$again; SET converge.always_capture = off; SET session_replication_role = replica; DELETE FROM w WHERE id < 3");
$a->sql('UPDATE w SET n = n + 1, v = 2 WHERE id = 1');
ok($b->wait_for('SELECT id, v, n::bigint FROM w ORDER BY id', "1|2|0\n3|1|0"), 'an old value is not fetched');
$b->pause('a');
$a->sql('UPDATE w SET v = 3 WHERE id = 2');
$a->sql($again);
$a->sql('UPDATE w SET n = n + 1');
$b->resume('a');
ok($b->wait_for('SELECT sum(n::bigint) FROM w', '3'), 'a new one is, though entries of the old column come first');
$a->resume('b');
$g->converged_ok('and the nodes end equal', 'w');
is($b->sql('SELECT id, v, n::bigint FROM w ORDER BY id'), "1|2|1\n2|3|1\n3|1|1", 'with nothing old and nothing lost');

done_testing();
