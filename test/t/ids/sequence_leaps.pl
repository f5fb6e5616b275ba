# A leap follows the use of its sequence and fits its columns, and the owner can go back over it.
use strict;
use warnings;
use File::Path qw(rmtree);
use Group;
use PostgreSQL::Test::RecursiveCopy;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN; CREATE ROLE clerk');
my $paris = $g->database('paris', 'OWNER shop');
my $server = Converge::new_server('second', init => { allows_streaming => 1 });
my $london = $g->{nodes}{london} = Converge::Node->new('london', $server, 'london');
$server->start;
$server->safe_psql(
	'postgres',
	'CREATE ROLE replicator LOGIN; CREATE ROLE shop LOGIN; CREATE ROLE clerk;
	CREATE DATABASE london OWNER shop'
);
$london->sql('CREATE EXTENSION pg_converge');

sub app
{
	my ($node, $sql) = @_;
	return $node->sql("SET ROLE shop; SET client_min_messages = warning; $sql");
}
sub notice { my ($node, $sql) = @_; return ($node->try("SET ROLE shop; $sql"))[2] }

sub draw
{
	my ($name, $n) = @_;
	return app($london, "SELECT max(nextval('$name')) FROM generate_series(1, " . ($n // 1) . ')');
}
sub sync { $_->wait_synced for $g->nodes; return }

# London is promoted, as it is or as it was in a backup.
sub fail_over
{
	my ($backup) = @_;
	$server->stop;
	if ($backup)
	{
		rmtree($server->data_dir);
		PostgreSQL::Test::RecursiveCopy::copypath($server->backup_dir . "/$backup",
			$server->data_dir);
		chmod 0700, $server->data_dir;
	}
	$server->set_standby_mode;
	$server->start;
	return $server->promote;
}

# Each column takes less than the least margin would skip.  Its table has the name of the key.
my %narrow = (
	plain => 'int2 DEFAULT @',
	digits => 'numeric(4) DEFAULT @',
	by_domain => 'small DEFAULT @',
	checked => 'int CHECK (id BETWEEN 1 AND 9000) DEFAULT @',
	format => q{text CHECK (id !~ '#') DEFAULT 'INV-' || to_char(@, 'FM0000')},
	padded => q{text CHECK (id < '2') DEFAULT lpad(@::text, 4, '0')},
	joined => q{varchar(6) DEFAULT 'A-' || @},
	referred => 'int8 PRIMARY KEY DEFAULT @');
app($paris,
	q{CREATE DOMAIN bounded AS int CHECK (VALUE < 9000); CREATE DOMAIN small AS bounded;} . join(
		'',
		map {
			"CREATE SEQUENCE s_$_; CREATE TABLE t_$_ (id "
			  . $narrow{$_} =~ s/@/nextval('s_$_')/r . ');'
		} keys %narrow)
	  . q{CREATE TABLE referring (id int2 PRIMARY KEY REFERENCES t_referred CHECK (id < 9000));
		CREATE TABLE t_ranges (id bigserial PRIMARY KEY) PARTITION BY RANGE (id);
		CREATE TABLE first_range PARTITION OF t_ranges FOR VALUES FROM (1) TO (9000);
		CREATE SEQUENCE invoice; CREATE SEQUENCE idle; CREATE SEQUENCE busy; CREATE SEQUENCE burst;
		CREATE SEQUENCE typo;
		GRANT UPDATE ON typo TO clerk; CREATE TABLE orders (id serial PRIMARY KEY, item text)});
$g->create('paris', 'ddl => true');
$g->join('london', 'paris', 'ddl => true');

# --- the leap follows the sequence ---
my $fill = join '', map { "INSERT INTO t_$_ DEFAULT VALUES;" } 'ranges', keys %narrow;
app($london, $fill x 3 . 'INSERT INTO orders (item) SELECT NULL FROM generate_series(1, 100)');
draw('busy', 20000);
draw('burst', 3);
sync();
$server->backup('standby');
my $lost = draw('busy', 30000);
draw('burst', 20000);
sync();
$g->take_down('paris');
my $unheard = draw('burst', 30000);
fail_over('standby');
cmp_ok(draw('busy'), '>', $lost, 'a busy sequence skips what its standby has missed');
is(notice($london, "$fill INSERT INTO referring SELECT max(id) FROM t_referred"),
	'', 'a leap fits the narrowest column');
like(
	notice($london, "SELECT setval('idle', 100)"),
	qr/not moved back.*Node "paris" may know/s,
	'a sequence cannot go back while a peer is unheard');
$g->bring_up('paris');
sync();
cmp_ok(draw('burst'), '>', $unheard, 'a burst that a peer has heard of raises the margin');

# --- going back ---
like(
	notice($london, "SELECT setval('burst', 100)"),
	qr/not moved back/,
	'a sequence cannot go back over what a former life has drawn');
my $after_leap = app($london, 'INSERT INTO orders DEFAULT VALUES RETURNING id');
like(
	notice($london, 'ALTER SEQUENCE orders_id_seq RESTART WITH 1600'),
	qr/not moved back.*rows with later ids/s,
	'a sequence cannot go back before a row');
app($london, "DELETE FROM orders WHERE id = $after_leap");
like(
	notice($london, "SELECT setval('orders_id_seq', max(id)) FROM orders"),
	qr/not moved back.*ALTER SEQUENCE public.orders_id_seq RESTART WITH \d+/s,
	'a routine setval() does not go back, and says how to');
app($london, 'BEGIN; ALTER SEQUENCE orders_id_seq RESTART WITH 1600; ROLLBACK');
is(draw('orders_id_seq'), $after_leap + 16, 'a rollback undoes going back');
is(notice($london, "SELECT setval('orders_id_seq', 1600)"),
	'', 'setval() by the owner gives no notice');
cmp_ok(draw('orders_id_seq'), '<', 2500, 'setval() by the owner goes back');
app($london, "COPY orders (item) FROM STDIN;\n" . "tea\n" x 2500 . "\\.\n");
is( app($london,
		"SELECT string_agg((id - $after_leap)::text, ' ' ORDER BY id) FROM orders
		WHERE id BETWEEN $after_leap - 16 AND $after_leap + 32"
	),
	'-16 32',
	'a sequence that has gone back skips the values that were drawn after the leap');

app($paris, "SELECT nextval('typo'), setval('typo', 90000000), nextval('typo')");
sync();
like(
	notice($paris, "SET ROLE clerk; SELECT setval('typo', 900)"),
	qr/not moved back.*only for the owner/s,
	'only the owner can move a sequence back');
$london->wait_for(q{SELECT now() > since + interval '11s' FROM converge.node});
app($paris, "SELECT setval('typo', 900)");
sync();
is(app($paris, "SELECT nextval('typo')"), 913, 'a mistaken setval() is taken back');
is( $paris->sql(
		"SELECT max(last) FROM converge.sequence_marks WHERE sequence ~ 'typo' AND kind = 'floor'"),
	901,
	'the floor of a mistaken setval() is taken back');
app($london, "SELECT setval('idle', 100)");
app($paris, "SELECT setval('idle', 90000000)");
sync();
app($paris, 'ALTER SEQUENCE idle RESTART WITH 900');
sync();
is(draw('idle'), 914, 'a mistaken setval() is taken back on all nodes');

# --- a hundred invoices a day, and ten failovers ---
my %seen;
for (1 .. 10)
{
	$seen{$_}++ for split /\n/, app($london, "SELECT nextval('invoice');" x 100);
	fail_over();
}
is(scalar(keys %seen), 1000, 'no invoice number is repeated');
cmp_ok(my $last = draw('invoice'), '<', 500000, 'invoice numbers still have six digits');
note "the number after ten failovers is $last";
cmp_ok(draw('idle'), '<', 500000, 'leaps do not count as use');
sync();
is($paris->sql("SELECT finding FROM converge.diagnostics WHERE code ~ 'reused'"),
	'', 'check() has no complaint');

done_testing();
