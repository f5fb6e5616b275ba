# Moving buckets: what is copied, what is refused, who waits, and a ledger under load.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Shards;
use Test::More;

my $shards = Shards->new([ east => qw(paris london) ], [ west => qw(boston denver) ]);
my ($paris, $london, $boston, $denver) = $shards->nodes;
my ($east, $west) = $shards->groups;
my %merging = (
	pncounter => '5',
	bcounter => '5',
	gcounter => '5',
	maxreg => '5',
	lwwreg => '1',
	mvreg => '1',
	ewflag => 'true',
	gset => '{a}',
	twopset => '{a,b}',
	orset => '{a}',
	rwset => '{a}',
	ormap => '{"a": 1}',
	cart => '{"a": 1}',
	document => 'Hello');
my @types = sort keys %merging;
my $schema = <<"SQL";
CREATE TABLE product (id int PRIMARY KEY);
CREATE TABLE account (id int PRIMARY KEY, balance bigint NOT NULL DEFAULT 0, mail text UNIQUE,
	product_id int REFERENCES product);
CREATE TABLE entry (id bigserial PRIMARY KEY, account_id int NOT NULL REFERENCES account
	ON DELETE CASCADE, amount int NOT NULL);
CREATE TABLE event (account_id int, day date, body json, ratio float8,
	PRIMARY KEY (day, account_id)) PARTITION BY RANGE (day);
CREATE TABLE event_1 PARTITION OF event DEFAULT;
CREATE TABLE merged (id int PRIMARY KEY,
	@{[ join ', ', map { "$_ converge.$_ DEFAULT '$merging{$_}'" } @types ]});
CREATE FUNCTION book() RETURNS trigger LANGUAGE plpgsql AS \$\$ BEGIN
	IF TG_OP = 'DELETE' THEN RAISE 'entries stay'; END IF;
	UPDATE public.account SET balance = balance + NEW.amount WHERE id = NEW.account_id;
	RETURN NULL; END \$\$;
CREATE TRIGGER book AFTER INSERT OR DELETE ON entry FOR EACH ROW EXECUTE FUNCTION book();
SELECT converge.set_strategy('account', 'balance', 'counter');
SQL
$shards->migrate($schema);
$shards->declare(account => 'id', entry => 'account_id', event => 'account_id', merged => 'id');
$paris->sql(
	q{INSERT INTO account (id) SELECT generate_series(1, 100);
	INSERT INTO entry (account_id, amount) SELECT id, 10 FROM account;
	INSERT INTO merged (id) VALUES (1);
	INSERT INTO event VALUES (1, '2030-01-02', '{"a":  null}', 0.1::float8 + 0.2)}
);
$east->wait_converged;

sub move
{
	my ($key, $shard) = @_;
	return "SELECT converge.move_buckets(ARRAY[converge.bucket_of($key)], '$shard')";
}

# Runs the function when the rows of key 1 have been copied, and its writers are about to be paused.
sub during_move
{
	my ($source, $target, $function) = @_;
	my $stop = Shards::stop_at($source, 'paused');
	my $mover = Shards::start($denver, move(1, $target));
	Shards::wait_stopped($source);
	$function->();
	$stop->quit;
	return $mover->();
}

# --- values keep their value, there and back ------------------------------------------------------
my $values =
  q{SELECT pncounter::int8, bcounter::int8, gcounter::int8, maxreg::numeric, lwwreg::jsonb,
	ewflag::bool, gset::text[], twopset::text[], orset::text[], rwset::text[], ormap::jsonb,
	cart::jsonb, document::text, ARRAY(SELECT value FROM converge.values(mvreg) ORDER BY 1),
	ARRAY(SELECT type FROM converge.entries(ormap) ORDER BY key) FROM merged;
	SELECT balance, (SELECT count(*) FROM entry WHERE account_id = 1) FROM account WHERE id = 1;
	SELECT * FROM event ORDER BY day};
my $serial = 0;

# Changes all values on both nodes of a group, which do not hear of each other meanwhile.
sub change_values
{
	my ($group) = @_;
	$group->pause;
	for my $node ($group->nodes)
	{
		my $n = ++$serial;
		$node->sql(<<"SQL");
SET DateStyle = 'SQL, DMY';
UPDATE merged SET pncounter = pncounter + $n, bcounter = bcounter + $n,
	gcounter = gcounter + $n, maxreg = converge.set(maxreg, 10 + $n),
	lwwreg = converge.set(lwwreg, '$n'), mvreg = converge.set(mvreg, '$n'), gset = gset + 'e$n',
	twopset = twopset + 'e$n' - 'a', orset = orset + 'e$n' - 'a', rwset = rwset + 'e$n' - 'a',
	ormap = converge.add(ormap, '{n$n}', $n), document = converge.insert(document, 1, '$n');
INSERT INTO entry (account_id, amount) VALUES (1, $n);
INSERT INTO event VALUES (1, date '2030-02-03' + $n);
DELETE FROM event WHERE day = date '2030-02-03' + $n - 2;
SQL
	}
	$group->resume;
	$group->wait_converged;
	return ($group->nodes)[0]->sql($values);
}

for my $way ([ $east, 'west' ], [ $west, 'east' ], [ $east, 'west' ])
{
	my ($source, $target) = @$way;
	my $expected;
	change_values($source);
	like(during_move(($source->nodes)[0], $target, sub { $expected = change_values($source) }),
		qr/^1$/m, "a bucket moves to $target");
	is($_->sql($values), $expected, 'a moved row keeps its values, on ' . $_->name)
	  for $shards->group($target)->nodes;
	is($_->sql('SELECT count(*) FROM merged'), 0, 'the moved rows have left ' . $_->name)
	  for $source->nodes;
}
$boston->runs_ok(
	'UPDATE merged SET bcounter = bcounter - bcounter::int8',
	'the target has the rights of a bounded counter');

# --- a move under way -----------------------------------------------------------------------------
my $total = 'SELECT count(*), sum(balance) FROM router.account';
my $before = $paris->sql($total);
my $output = during_move(
	$boston, 'east',
	sub {
		is($paris->sql('SELECT count(*) FROM account WHERE id = 1'),
			1, 'both groups have the rows during a move');
		is($london->sql($total), $before, 'the router shows moving rows once');
		$paris->fails_ok(
			'DELETE FROM account WHERE id = 1',
			'40001',
			qr/belongs to shard "west"/,
			'the copies cannot be written');
		$london->fails_ok(
			'TRUNCATE merged',
			'55006',
			qr/being moved/,
			'a table cannot be truncated during a move');
		is( $paris->sql(
				"SELECT level FROM converge_internal.current_findings
				WHERE code = 'move_unfinished'"
			),
			'ok',
			'check() shows the move');
		$paris->fails_ok(
			"SET converge.consistency_timeout = 1; " . move(2, 'west'),
			'55006',
			qr/another session/,
			'there is one move at a time');
		$denver->sql('INSERT INTO entry (account_id, amount) VALUES (1, 0)');
	});
like($output, qr/and 2 during the pause/, 'only the last changes are copied during the pause');

# A transaction that has written before the pause may go on.
my $writer = $london->server->background_psql($london->dbname);
my $stop = Shards::stop_at($paris, 'paused');
my $mover = Shards::start($denver, move(1, 'west'));
Shards::wait_stopped($paris);
$writer->query_safe('BEGIN; INSERT INTO entry (account_id, amount) VALUES (1, 1000)');
my $resumes = Shards::stop_at($paris, 'copying');
$stop->quit;
$paris->wait_for("SELECT step FROM converge_internal.current_shard_map()", 'paused');
Shards::wait_stopped($paris);
$paris->fails_ok(
	'UPDATE account SET balance = 0 WHERE id = 1',
	'40001',
	qr/is being moved/,
	'the pause refuses new writers');
$paris->runs_ok(
	'UPDATE router.account SET balance = balance WHERE id = 2',
	'the pause does not refuse writers of other buckets');
$writer->query_safe('INSERT INTO entry (account_id, amount) VALUES (1, 2000)');
$resumes->quit;
$paris->wait_for("SELECT step FROM converge_internal.current_shard_map()", 'copying');
$paris->runs_ok('INSERT INTO entry (account_id, amount) VALUES (1, 4000)',
	'a long transaction ends the pause');
$writer->query_safe('COMMIT');
$mover->();
$writer->quit;
is($denver->sql('SELECT sum(amount) FROM entry WHERE amount >= 1000'),
	7000, 'the move goes on after the long transaction, with its rows');

# A commit of another node has not arrived when the last changes are to be read.  The move waits
# in the target, where it announces the pause after all nodes of the source have confirmed it.
$stop = Shards::stop_at($boston, 'paused');
$writer = $london->server->background_psql($london->dbname);
my $before_pause = Shards::stop_at($paris, 'paused');
$mover = Shards::start($denver, move(6, 'west'));
Shards::wait_stopped($paris);
$writer->query_safe('BEGIN; INSERT INTO entry (account_id, amount) VALUES (6, 66)');
$before_pause->quit;
Shards::wait_stopped($boston);
$paris->pause('london');
$writer->query_safe('COMMIT');
$stop->quit;
$paris->wait_for(
	"SELECT count(*) FROM pg_stat_activity WHERE state = 'active' AND query ~ '^BEGIN ISOLATION'",
	'1');
$paris->resume('london');
$mover->();
$writer->quit;
is($denver->sql('SELECT balance FROM account WHERE id = 6'),
	76, 'a commit that was still on its way moves too');

# --- a router with an old map ---------------------------------------------------------------------
my $old = $denver->server->background_psql($denver->dbname, on_error_stop => 0);
$old->query_safe('BEGIN; SELECT FROM router.account WHERE id = 1');
$paris->sql(move(2, 'west') . '; ' . move(3, 'west'));
for my $sql (
	'SELECT * FROM router.account WHERE id = 2',
	'DELETE FROM router.account WHERE id = 2',
	$total, 'INSERT INTO router.merged (id) VALUES (2)')
{
	like($old->query("SAVEPOINT s; $sql;\n\\echo :SQLSTATE\nROLLBACK TO s"),
		qr/^40001$/m, "an old map fails: $sql");
	$old->{stderr} = '';
}
is( $old->query_safe(
		'SELECT id FROM router.account WHERE id = 4; COMMIT;
		SELECT id FROM router.account WHERE id = 2'
	),
	"4\n2",
	'an old map does not fail other keys, or the next transaction');
$old->quit;

# --- what ends a move -----------------------------------------------------------------------------
sub refused_ok
{
	my ($sqlstate, $message, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$paris->fails_ok(move(4, 'west'), $sqlstate, $message, $what);
	return is(
		$boston->sql(
			'SELECT step, converge.shard_of(4), (SELECT count(*) FROM account WHERE id = 4)
			FROM converge_internal.current_shard_map()'
		),
		'idle|east|0',
		"$what: nothing is left of the move");
}

$east->pause;
$paris->sql("UPDATE account SET mail = 'ann' WHERE id = 5");
$london->write_after($paris);
$london->sql("UPDATE account SET mail = 'ann' WHERE id = 4");
$east->resume;
$east->wait_converged;
refused_ok('55000', qr/has quarantined data/, 'a quarantined row is not left behind');
$paris->sql('UPDATE account SET mail = NULL WHERE id = 5');
$paris->wait_for('SELECT count(*) FROM account WHERE id = 4', '1');

$boston->sql("UPDATE account SET mail = 'ann' WHERE id = 1");
refused_ok('23505', qr/account_mail_key/, 'a unique value of the target is not overwritten');
$boston->sql('UPDATE account SET mail = NULL WHERE id = 1');
$paris->sql('INSERT INTO product VALUES (7); UPDATE account SET product_id = 7 WHERE id = 4');
refused_ok('23503', qr/table public.product does not have/, 'a row needs its parent in the target');
$boston->sql('INSERT INTO product VALUES (7)');
$east->migrate('CREATE TABLE note (id int PRIMARY KEY, account_id int REFERENCES account)');
refused_ok('42830', qr/could point to another shard/, 'a foreign key must move with its rows');
$east->migrate('DROP TABLE note; ALTER TABLE account ADD extra int');
refused_ok('42P16', qr/public.account differs/, 'tables must be alike');
$west->migrate('ALTER TABLE account ADD extra int');
like(
	during_move(
		$boston, 'east',
		sub {
			$denver->as_owner->sql(
				"CREATE TABLE event_2 PARTITION OF event
				FOR VALUES FROM ('2040-01-01') TO (MAXVALUE)"
			);
		}),
	qr/55006: a sharded table was altered/,
	'a new partition ends a move');
is($paris->sql('SELECT converge.shard_of(1), (SELECT count(*) FROM event)'),
	'west|0', 'a move that a new partition has ended is undone');

# --- a ledger under load --------------------------------------------------------------------------
# Each client pays 1 into a random account through the router.  pgbench retries after 40001, and
# stops at any other error.
my $script = PostgreSQL::Test::Utils::tempdir() . '/pay.sql';
append_to_file($script,
	"\\set id random(1, 100)\nINSERT INTO router.entry (account_id, amount) VALUES (:id, 1);\n");
my $ledger =
  'SELECT (SELECT sum(balance) FROM router.account), sum(amount), count(*) FROM router.entry';
my @start = split /\|/, $paris->sql($ledger);
my @loads =
  map { [ $_, $_->start_load(qw(-c 2 -R 30 -t 300 --max-tries 100000 -f), $script) ] } $london,
  $boston;
$paris->wait_for("SELECT count(*) > $start[2] + 20 FROM router.entry");
cmp_ok($paris->sql('SELECT converge.rebalance_shards()'), '>', 100,
	'buckets are spread under load');
$paris->sql("SELECT converge.move_buckets(ARRAY(SELECT generate_series(0, 255, 3)), '$_')")
  for qw(east west);
my $paid = 0;
$paid += $_->[0]->finish_load($_->[1]) for @loads;
is($paid, 1200, 'no payment has failed') or diag map { $_->[1]{err} } @loads;
$shards->wait_converged(qw(account entry));
is($denver->sql($ledger), join('|', map { $_ + $paid } @start), 'each payment is booked once');
is($shards->strays(qw(entry account_id)), 0, 'each payment is in the right shard');

# --- a third group --------------------------------------------------------------------------------
$paris->sql('SELECT converge.rebalance_shards()');
my $owners =
  "SELECT b || ' ' || name FROM converge.shards, unnest(buckets) b WHERE name <> 'north'";
my %owned = map { $_ => 1 } split /\n/, $paris->sql($owners);
my ($oslo) = $shards->add_group(north => 'oslo')->nodes;
my $add = "SELECT converge.add_shard('north', '" . $oslo->conninfo . "')";
$oslo->sql("SELECT converge.set_id_share_range('8-12')");
$paris->fails_ok(
	$add, '55000',
	qr/"north" and "west" can generate the same ids/,
	'ranges of sequence offsets must not overlap');
$oslo->sql("SELECT converge.set_id_share_range('9-12')");
my ($book) = $schema =~ /^(CREATE FUNCTION book.*)/ms;
$oslo->as_owner->sql(<<"SQL");
CREATE TABLE product (id int PRIMARY KEY);
INSERT INTO product VALUES (7);
CREATE TABLE account (extra int, id int PRIMARY KEY, balance bigint NOT NULL DEFAULT 0,
	mail text UNIQUE, product_id int REFERENCES product);
CREATE TABLE entry (amount int NOT NULL,
	account_id int NOT NULL REFERENCES account ON DELETE CASCADE, id bigserial PRIMARY KEY);
$book
SQL
$paris->fails_ok($add, '42P01', qr/does not exist/, 'a new group needs all sharded tables');
$paris->sql("SELECT converge.unshard_table('event'), converge.unshard_table('merged'); $add");
$oslo->sql("GRANT SET ON PARAMETER session_replication_role TO $Converge::owner");
$paris->fails_ok(
	"SELECT converge.move_buckets('{0}', 'north')",
	'55000',
	qr/does not know shard "north"/,
	'routers must know the target of a move');
$shards->declare;
my $moved = $london->sql('SELECT converge.rebalance_shards()');
ok($moved > 60 && $moved < 110, "a third shard takes about a third of the buckets: $moved");
is(scalar(grep { !$owned{$_} } split /\n/, $paris->sql($owners)),
	0, 'no bucket moves between the old shards');
is( $oslo->sql($ledger),
	join('|', map { $_ + $paid } @start),
	'the ledger is whole, although columns have another order there');
$paris->sql("SELECT converge.remove_shard('north')");
is( $oslo->sql('SELECT count(*) FROM entry') . ' ' . $boston->sql($ledger),
	'0 ' . join('|', map { $_ + $paid } @start),
	'a shard can be removed');

done_testing();
