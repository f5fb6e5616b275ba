# Failing and concurrent joins, consent to addresses, a witness, and leaving.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop');
my $a = $g->database('a');
$a->sql('CREATE TABLE t (id serial PRIMARY KEY, v text); ALTER TABLE t OWNER TO shop');
$g->create('a', "accept_peers => '.example.com, 10.0.0.0/8', ddl => false");

my $b = $g->database('b');
$b->fails_ok(
	$g->join_call('b', 'a') =~ s/replicator'\)/nobody')/r,
	'08001',
	qr/role "nobody" does not exist/,
	'a wrong login fails at once');
$b->fails_ok(
	$g->join_call('b', 'a'),
	'42501',
	qr/is not configured to connect.*add_peer\('b'/s,
	'a member dials only what it has agreed to');
is($a->sql('SELECT count(*) FROM converge.stat_peers') . $b->sql("SELECT to_regclass('t')"),
	'0', 'a refused join changes neither node');
$a->set('converge.accept_peers', 'caller');
$b->fails_ok(
	$g->join_call('b', 'a') =~ s/dbname=b/dbname=a/r,
	'08001',
	qr/points to a different database/,
	'a join with a wrong own address is refused');
$b->sql('CREATE TABLE t (id serial PRIMARY KEY, v text); INSERT INTO t DEFAULT VALUES');
$b->fails_ok(
	$g->join_call('b', 'a'),
	'55000',
	qr/Table public.t is not empty/,
	'rows are not overwritten');
$b->sql('DELETE FROM t');
$g->join('b', 'a');
is($b->sql("INSERT INTO t (v) VALUES ('b') RETURNING id % 16"),
	'2', 'a schema that is loaded already is fine');

# --- a witness ---
my $w = $g->database('w');
like($g->join('w', 'a', 'witness => true'), qr/voters are now a, b, w/, 'a witness votes');
is($w->sql("SELECT to_regclass('t')"), '', 'a witness has no tables');
is(($a->try("SET converge.write_consistency = 'all'; INSERT INTO t (v) VALUES ('a')"))[2],
	'', 'no commit waits for a witness');
$a->fails_ok(
	"SET converge.write_consistency = 'three'; INSERT INTO t (v) VALUES ('a')",
	'55000',
	qr/There are 2 nodes/,
	'a witness does not count as a copy');
ok( $_->wait_for(
		"SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming' AND last_error IS NULL",
		'2'),
	'the links of ' . $_->name . ' are healthy') for $a, $w;
ok($_->wait_for("SELECT count(*) FROM converge.check() WHERE level = 'fail'", '0'),
	'check() on ' . $_->name . ' is content')
  for $a, $w;
is($a->sql("SELECT forgotten, kept_entries FROM converge.hints WHERE node_name = 'w'"),
	'f|0', 'no log is kept for a witness');
is( $a->sql(
		q{SELECT string_agg(node, '')
		FROM converge.row_on_nodes('t', (SELECT jsonb_build_object('id', min(id)) FROM t))}
	),
	'ab',
	'a witness is not asked for rows');
$_->sql('CREATE SCHEMA site; CREATE TABLE site.login (id serial PRIMARY KEY, name text UNIQUE)')
  for $a, $b;
$a->sql("SELECT converge.set_table_options('site.login', on_delete => 'delete_wins')");
$b->wait_for("SELECT on_delete FROM converge.tables WHERE \"table\" = 'site.login'::regclass",
	'delete_wins');
$a->sql("SELECT converge.unique_everywhere('site.login_name_key')");
$b->sql("INSERT INTO site.login (name) VALUES ('bob')");
$a->fails_ok(
	"INSERT INTO site.login (name) VALUES ('bob')",
	'23505',
	qr/in use on node "b"/,
	'an index is guarded with the vote of a witness');
$g->converged_ok('the two sites are in sync', 'site.login');
$g->take_down('b');
ok($a->wait_for("SELECT converge.lease('x', '1 min')"),
	'with the witness, one site has a majority');
ok($a->wait_for("INSERT INTO site.login (name) VALUES ('ann') RETURNING true"),
	'with the witness, one site can take a unique value');
$g->bring_up('b');
ok( $b->wait_for(
		"DO \$\$ BEGIN INSERT INTO site.login (name) VALUES ('ann');
			EXCEPTION WHEN unique_violation THEN END \$\$;
		SELECT id % 16 FROM site.login WHERE name = 'ann'", '1'),
	'the other site does not get the unique value');
$a->sql("SELECT converge.unique_here('site.login_name_key')");
$b->fails_ok(
	'SELECT converge.leave_group()',
	'55006',
	qr/is a voter.*set_voters/s,
	'a voter does not leave');
ok($a->wait_for("SELECT converge.set_voters('{a}')", ''), 'other voters are chosen');

# --- two at once, through different members ---
my %session;
$g->database($_) for qw(c d);
$session{$_} = $g->server->background_psql($_) for qw(c d);
$session{ $_->[0] }->query_until(qr/started/, "\\echo started\n" . $g->join_call(@$_) . ";\n")
  for [qw(c a)], [qw(d b)];
$_->query('SELECT 1'), $_->quit for values %session;
$g->count_in(qw(c d));
is( join(',',
		sort map { $g->node($_)->sql("INSERT INTO t (v) VALUES ('x') RETURNING id % 16") } qw(c d)),
	'3,4',
	'two nodes that join at once get different shares');
$g->converged_ok('after two joins at once', 't');

# --- leaving ---
my ($c, $d) = map { $g->node($_) } qw(c d);
ok($a->wait_for("SELECT count(*) FROM converge.stat_peers WHERE name IN ('c', 'd')", '2'),
	'both new nodes are peers of the first');
$c->sql("INSERT INTO t (v) VALUES ('last')");
like(
	($c->try('SELECT converge.leave_group()'))[2],
	qr/node "c" has left its group/,
	'a node leaves');
is($_->sql("SELECT count(*) FROM t WHERE v = 'last'"), '1', $_->name . ' has its last write')
  for $a, $b, $d;
$c->fails_ok(
	"INSERT INTO t (v) VALUES ('late')",
	'55000',
	qr/has left its group/,
	'a node that has left takes no writes');
is($c->sql('SELECT converge.ready()'), 'f', 'a node that has left is not ready');
ok( $a->wait_for(
		"SELECT string_agg(node_name, ''), (SELECT string_agg(name, '' ORDER BY name)
		FROM converge.stat_peers) FROM converge.nodes",
		'abdw|bdw'),
	'the others forget the node that has left, and its address');

$a->sql("SELECT converge.remove_peer('d')");
$a->sql("SELECT converge.add_peer('x', 'host=/nowhere/a,/nowhere/b')");
like(
	$a->sql('SHOW converge.peers'),
	qr/\A(?!.*\bd=).*x="host=\S+,\S+"$/,
	'the list is edited by hand');
$a->fails_ok(
	"ALTER DATABASE a SET converge.peers = '$_->[0]'", '22023',
	qr/$_->[1].*Example/s, "a mistyped list is refused: $_->[0]")
  for [ 'postgresql://h/d', 'must begin with a node name' ],
  [ 'host=h dbname=d', 'must begin with a node name' ],
  [ 'host=h dbname=d, host=i dbname=d', 'must begin with a node name' ],
  [ 'x=host=h,port=1, y=host=i,port=1', 'separate the keywords with spaces' ],
  [ 'x=host=h, x=host=i', 'listed twice' ], [ 'x=host=h,, y=host=i', '"="[.] Separate entries' ],
  [ 'x=postgresql://h,i/d', 'must be enclosed in double quotes' ], [ 'x=HOST=h', 'lower case' ],
  [ 'x=host=h y=host=i', 'comma is missing' ], [ "x=''host=h port=1''", 'not in single quotes' ];

# --- a group that has no tables or sequences yet ---
$g->database($_) for qw(e f);
$g->create('e', 'ddl => false');
unlike($g->join('f', 'e'), qr/WARNING/, 'a node joins an empty group');

done_testing();
