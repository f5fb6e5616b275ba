# A manually configured node whose peer has never answered works as the first one, with a warning.
# If it was not the first, check() reports what it has replaced, and prints the way back.
use strict;
use warnings;
use Configured;
use Gaps;
use Test::More;

my @both = qw(paris london);
my $servers = Configured->new(@both);
my ($paris, $london) = map { $servers->node($_) } @both;
$servers->configure($_, \@both, auto_join => 'off') for @both;
my $ROWS = q{INSERT INTO person VALUES (1, 'Ann'), (2, 'Bob'), (3, 'Cy');
	INSERT INTO payment VALUES (10), (20); INSERT INTO color VALUES ('red');
	INSERT INTO page VALUES (1, '1', '2030-01-01', 'old'), (2, '1', '2030-01-01', 'old')};
my $PEOPLE = q{SELECT string_agg("Name", ',' ORDER BY id) FROM person};
my $SALES = q{SELECT string_agg(item, ',' ORDER BY item) FROM sale};
my $PROBLEMS = q{SELECT string_agg(DISTINCT code, ' ') FROM converge.diagnostics
	WHERE level <> 'ok' AND code <> 'durability_off'};

# Runs the script that sets a node up, and returns its messages.
sub set_up
{
	my ($node, $rows) = @_;
	my $offset = $node == $paris ? 1 : 2;
	$node->as_owner->sql(
		qq{CREATE TABLE person (id int PRIMARY KEY, "Name" text); CREATE TABLE payment (amount int);
		CREATE TABLE page (id int PRIMARY KEY, j jsonb, at timestamptz, note text);
		CREATE TABLE color (name text PRIMARY KEY);
		CREATE TABLE sale (id serial PRIMARY KEY, item text); $rows});
	$node->sql('CREATE EXTENSION pg_converge');
	$node->sql("SELECT converge.grant_peer('replicator'), converge.own_sequences($offset, 16)");
	$node->as_owner->sql(
		qq{CREATE TABLE hits (id int PRIMARY KEY, p converge.pncounter, g converge.gcounter,
			c converge.counter, tags converge.orset);
		INSERT INTO hits SELECT id, 10, 10, 10 FROM page});
	return ($node->try(q{SELECT converge.replicate_schema('public')}))[2];
}

# Returns the statement in a finding's advice that begins with these words.
sub advised
{
	my ($node, $code, $table, $words) = @_;
	my $sql = "SELECT what_to_do FROM converge.diagnostics
		WHERE code = '$code' AND subject ~ '$table\$'";
	$node->wait_for($sql, qr/./);
	my $advice = $node->sql($sql);
	return $advice =~ /^(?:-- )?(\Q$words\E.*;)$/m ? $1 : die "no $words in: $advice";
}

# --- the first node -------------------------------------------------------------------------------

$london->server->stop;
like(
	set_up($paris, $ROWS),
	qr/WARNING: .*already has rows of table "person"/,
	'the first node replicates its rows with a warning');
$paris->runs_ok(q{INSERT INTO sale (item) VALUES ('a')}, 'it takes inserts');
$paris->sql(q{UPDATE person SET "Name" = 'Anne' WHERE id = 1; DELETE FROM person WHERE id = 2});
my $COUNT = 'UPDATE hits SET p = p + 1, g = g + 2, c = c + 3';
$paris->sql(
	"UPDATE page SET j = 'null', at = 'infinity', note = 'new'; $COUNT;
	UPDATE payment SET amount = 25 WHERE amount = 20");

# --- the second has an old copy, and cannot ask either --------------------------------------------

$paris->server->stop;
$london->start;
set_up($london, $ROWS);
$paris->start;
$_->wait_for('SELECT sum(amount) FROM payment', 65) for $paris, $london;
$_->wait_synced for $paris, $london;
is($paris->sql(q{SELECT max(lost ->> 'Name') FROM converge.losses}),
	'Anne', 'a replaced row is a loss');
my $SENT = q{SELECT count(*) FROM converge.diagnostics WHERE code = 'copy_sent'};
is(join(' ', map { $_->sql($SENT) } $paris, $london),
	'0 4', 'only the second node reports its copies, and not the harmless one');
$london->sql("UPDATE page SET note = 'later' WHERE id = 2; $COUNT WHERE id = 2");
$london->wait_synced;
$paris->as_owner->sql(
	q{SET timezone = 'Asia/Tokyo';} . advised($london, 'copy_sent', $_, 'UPDATE public'))
  for qw(person page hits);
$paris->as_owner->sql(advised($london, 'copy_sent', 'hits', 'UPDATE public.hits t SET p'));
is( $paris->sql('SELECT id, j, at, note FROM page ORDER BY id'),
	"1|null|infinity|new\n2|null|infinity|later",
	'replaced values return exactly, and later ones stay');
ok($london->happens('SELECT p::int8, g::int8, c FROM hits ORDER BY id', "11|12|13\n12|14|16"),
	'counters lose only the counts of the copy');
like(
	$london->sql('SELECT what_to_do FROM converge.diagnostics'),
	qr/columns that merge \(c, tags\)/,
	'the advice names the columns that it cannot put back');
$paris->fails_ok(
	'SET ROLE pg_read_all_data;
	SELECT converge_internal.replaced_row(p, 1, true) FROM person p',
	'42501',
	qr/must be owner/,
	'only the owner can read a replaced row');
$london->as_owner->sql(advised($london, 'copy_sent', $_, 'DELETE FROM public'))
  for qw(person payment);
ok($_->happens("SELECT ($PEOPLE), sum(amount) FROM payment", 'Anne,Cy|35'),
	'the printed statements undo the copy in ' . $_->name)
  for $paris, $london;
$london->sql(advised($london, 'copy_sent', $_, 'DELETE FROM converge'))
  for qw(person payment page hits);
$_->sql('SELECT converge.acknowledge()') for $paris, $london;
ok($_->happens($PROBLEMS, ''), 'no finding is left in ' . $_->name) for $paris, $london;

# --- it is rebuilt while its peer is down ---------------------------------------------------------

for my $way (qw(log resync))
{
	if ($way eq 'resync')
	{
		$servers->create_database($_) for @both;
		set_up($_, '') for $paris, $london;
		$paris->sql(q{INSERT INTO sale (item) VALUES ('a')});
	}
	$london->sql(q{INSERT INTO sale (item) VALUES ('draft')});
	$london->sql(q{UPDATE sale SET item = 'b' WHERE item = 'draft'});
	$paris->wait_for($SALES, 'a,b');
	cut_log($paris) if $way eq 'resync';
	$paris->server->stop;
	$servers->create_database('london');
	like(
		set_up($london, ''),
		qr/WARNING: .*whether an earlier database was node "london"/,
		"$way: a node that may have an old name gets a warning");
	$london->sql(q{INSERT INTO sale (item) VALUES ('c')});
	$paris->start;
	$london->wait_for($SALES, 'a,c');
	$paris->sql(advised($paris, 'data_lost', 'sale', 'SELECT converge.restore'));
	ok($_->happens($SALES, 'a,b,c'), "$way: the printed statement restores the row in " . $_->name)
	  for $paris, $london;
	$london->sql("INSERT INTO sale (item) VALUES ('d')");
	ok($paris->happens($SALES, 'a,b,c,d'), "$way: its next row replaces none");
	ok($_->happens($PROBLEMS, ''), "$way: all is well again in " . $_->name) for $paris, $london;
}

# --- the second gets its own copy back in a resync, merged with the rows of the first -------------

$servers->create_database($_) for @both;
set_up($paris, "$ROWS; INSERT INTO sale VALUES (1, 'new')");
$paris->sql(
	q{UPDATE person SET "Name" = 'Anne' WHERE id = 1; DELETE FROM person WHERE id = 2;
	DELETE FROM color});
cut_log($paris);
$paris->server->stop;
set_up($london, "$ROWS; INSERT INTO sale VALUES (1, 'old')");
$london->pause('paris');
$paris->start;
$paris->wait_for($PEOPLE, 'Ann,Bob,Cy');
$london->resume('paris');
$london->wait_for(resync_of('paris', 'ended_at IS NOT NULL'));
is($london->sql($SENT), 6, 'a node that resyncs reports its copies');
$paris->as_owner->sql(advised($london, 'copy_sent', $_, 'UPDATE public')) for qw(person sale);
$london->as_owner->sql(advised($london, 'copy_sent', $_, 'DELETE FROM public'))
  for qw(person payment color);
ok( $_->happens(
		"SELECT ($PEOPLE), ($SALES), (SELECT count(*) FROM color), sum(amount) FROM payment",
		'Anne,Cy|new|0|30'),
	'after a resync, the printed statements undo the copy in ' . $_->name) for $paris, $london;

done_testing();
