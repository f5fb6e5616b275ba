# Manually configured nodes lose no rows when tables that have some are replicated, or when a node
# is made again.  Then they become a group.
use strict;
use warnings;
use Configured;
use Test::More;

my @both = qw(paris london);
my $servers = Configured->new(@both);
my ($paris, $london) = map { $servers->node($_) } @both;
my $prepare = q{CREATE EXTENSION pg_converge; SELECT converge.grant_peer('replicator')};
my $problems = q{SELECT string_agg(code, ' ') FROM converge.diagnostics
	WHERE level <> 'ok' AND code <> 'durability_off'};

# Runs a statement that must fail, and returns the call of replicate_from() in its hint.
sub advice
{
	my ($node, $sql) = @_;
	my (undef, undef, $error) = $node->try($sql);
	return $error =~ /^HINT: .*(SELECT converge\.replicate_from\(.*\);)$/m
	  ? $1
	  : die "no advice: $error";
}

$servers->configure($_, \@both, auto_join => 'off') for @both;
$_->as_owner->sql(
	q{CREATE TABLE person (id int PRIMARY KEY, name text);
	CREATE TABLE address (id int PRIMARY KEY, person int REFERENCES person ON DELETE CASCADE);
	CREATE TABLE payment (amount int);
	CREATE TABLE first (id int PRIMARY KEY);
	INSERT INTO person VALUES (1, 'Ann'), (2, 'Bob');
	INSERT INTO address VALUES (1, 1), (2, 2);
	INSERT INTO payment VALUES (10), (20);
	INSERT INTO first VALUES (1)}) for $paris, $london;

# --- a peer that does not answer ------------------------------------------------------------------
$paris->sql($prepare);
$paris->runs_ok(q{SELECT converge.replicate('first')},
	'a table with rows is replicated while the peer has no extension');
$london->sql("$prepare; SELECT converge.replicate('first')");
$paris->wait_synced;
$london->server->stop;
$paris->fails_ok(
	$_, '55000',
	qr/could not ask peer "london" whether it already has rows/,
	"rows are not sent while a peer is down: $_"
) for q{SELECT converge.replicate('payment')}, q{SELECT converge.replicate_schema('public')};
$paris->runs_ok(q{SELECT converge.replicate_schema('public', '{person,address,payment}')},
	'excluded tables with rows do not need the peer');
my (undef, undef, $notices) = $paris->try(advice($paris, q{SELECT converge.replicate('payment')}));
like(
	$notices,
	qr/^(?!.*mpty the table).*use converge.replicate_from/s,
	'no notice advises emptying the table');
$london->start;
$paris->sql(q{SELECT converge.revoke_peer('replicator')});
$london->fails_ok(
	q{SELECT converge.replicate('payment')},
	'55000',
	qr/needs converge.grant_peer/,
	'a peer that refuses the question may have rows too');
$paris->sql(q{SELECT converge.grant_peer('replicator')});

# --- taking the rows of a peer --------------------------------------------------------------------
$london->as_owner->sql(advice($london, q{SELECT converge.replicate('payment')}));
ok($london->happens('SELECT sum(amount) FROM payment', '30'), 'rows without a key are not doubled');

$_->sql(q{SELECT converge.replicate('address')}) for $paris, $london;
$london->fails_ok(
	q{SELECT converge.replicate_from('person', 'paris')},
	'55000',
	qr/does not replicate the table/,
	'rows are kept unless the peer can replace them');
$london->fails_ok(
	q{SELECT converge.replicate_from('person', 'pariss')},
	'42704',
	qr/not in converge.peers/,
	'a mistyped node is refused');
$paris->sql(q{UPDATE person SET name = 'Anne' WHERE id = 1; SELECT converge.replicate('person')});
is( advice($london, q{SELECT converge.replicate_schema('public')}),
	q{SELECT converge.replicate_from('public.person', 'paris');},
	'the hint for different rows names the table and the peer');
$london->sql(advice($london, q{SELECT converge.replicate('person')}));
my $people =
  q{SELECT string_agg(name, ',' ORDER BY name) FROM person p JOIN address a ON person = p.id};
ok($london->happens($people, 'Anne,Bob'), 'the hint replaces the rows, and keeps their children');
$london->wait_synced;
is($paris->sql($people), 'Anne,Bob', 'the peer keeps the children too');
$london->fails_ok(
	q{SELECT converge.replicate_from('person', 'paris')},
	'42710',
	qr/already replicated/,
	'the rows of a replicated table are not given up');

# --- a new database with an old name --------------------------------------------------------------
$_->sql('DROP EXTENSION pg_converge CASCADE') for $paris, $london;
$servers->create_database($_) for @both;
my $sales = q{SELECT string_agg(item, ',' ORDER BY item) FROM sale};

sub set_up
{
	my ($node, $offset) = @_;
	$node->as_owner->sql('CREATE TABLE sale (id serial PRIMARY KEY, item text)');
	return $node->sql(
		"$prepare; SELECT converge.own_sequences($offset, 16), converge.replicate('sale')");
}
set_up($paris, 1);
$paris->runs_ok(q{INSERT INTO sale (item) VALUES ('a')}, 'the first node writes at once');
set_up($london, 2);
$london->runs_ok(q{INSERT INTO sale (item) VALUES ('b')}, 'the second node writes at once');
$paris->wait_for($sales, 'a,b');

$servers->create_database('london');
$london->as_owner->sql('CREATE TABLE sale (id serial PRIMARY KEY, item text)');
$london->sql($prepare);
my $set_up = q{SELECT converge.own_sequences(2, 16), converge.replicate('sale')};
my $insert = q{INSERT INTO sale (item) VALUES ('c'), ('d')};
$london->fails_ok(
	"BEGIN; $set_up; $insert",
	'55000',
	qr/before it has caught up/,
	'a rebuilt node refuses early writes if its peer answers');
$london->pause('paris');
Converge::wait_until('the table is replicated', sub { !($london->try($set_up))[0] });
$paris->server->stop;
$london->server->restart;
$london->fails_ok($insert, '55000', qr/before it has caught up/, 'a restart ends no wait');
is($london->sql('SELECT converge.ready(), code FROM converge.diagnostics LIMIT 1'),
	'f|own_past_awaited', 'ready() and check() say that it waits');
$paris->start;
$london->resume('paris');
$london->wait_for('SELECT converge.ready()');
$london->sql($insert);
ok($paris->happens($sales, 'a,b,c,d'), 'its first rows replace none');

# --- the two become a group -----------------------------------------------------------------------
$_->as_owner->sql(
	q{CREATE TABLE django_migrations (id serial PRIMARY KEY, name text, applied timestamptz);
	INSERT INTO django_migrations (name, applied) VALUES ('0001', now());
	CREATE TABLE scratch (id int PRIMARY KEY)}) for $paris, $london;
$paris->fails_ok(
	"SELECT converge.create_group('paris', '${\ $servers->address('paris') }')",
	'55000',
	qr/call converge.form_group/,
	'create_group() points a manual node to form_group()');
$paris->sql('SELECT converge.form_group()');
$london->sql(q{INSERT INTO sale (item) VALUES ('e')});
$paris->sql(q{INSERT INTO sale (item) VALUES ('f')});
ok($london->happens($sales, 'a,b,c,d,e,f'), 'replication goes on between the calls');
$servers->configure('london', \@both);
$paris->wait_for(
	q{SELECT count(*) FROM converge.tables WHERE "table" = 'django_migrations'::regclass}, '1');
pass('the last node forms the group by converge.auto_join, with the table of the tool');
$paris->as_owner->sql(
	q{BEGIN; ALTER TABLE sale ADD note text; INSERT INTO scratch VALUES (1);
	INSERT INTO django_migrations (name, applied) VALUES ('0002', now()); COMMIT});
ok( $london->happens(
		q{SELECT string_agg(name, ',' ORDER BY name) FROM django_migrations}, '0001,0002'),
	'a migration runs on both nodes, and is recorded once');
like($london->sql(q{SELECT * FROM sale WHERE item = 'a'}),
	qr/^\d+\|a\|$/, 'the column _converge is gone');
is($london->sql('SELECT count(*) FROM scratch'), '0', 'a local table stays local');
ok($_->happens('SHOW converge.group_id', qr/^[0-9a-f]{32}$/), $_->name . ' gets a group id')
  for $paris, $london;
ok($_->happens($problems, ''), 'check() finds nothing in ' . $_->name) for $paris, $london;
$paris->runs_ok('SELECT converge.form_group()', 'the call can be repeated');

done_testing();
