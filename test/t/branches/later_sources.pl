# A table gets other sources of its labels, or a key, after it was split.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE product (id int PRIMARY KEY, shop int);
	CREATE TABLE sale (id int PRIMARY KEY, shop int NOT NULL);
	CREATE TABLE line (id int PRIMARY KEY, sale int NOT NULL REFERENCES sale,
		product int NOT NULL REFERENCES product);
	CREATE TABLE day (id int PRIMARY KEY, shop int NOT NULL) PARTITION BY RANGE (id);
	CREATE TABLE transfer (id int PRIMARY KEY, shop int, to_shop int);
	CREATE TABLE part (id int PRIMARY KEY, transfer int NOT NULL REFERENCES transfer);
	CREATE TABLE message (id int PRIMARY KEY, to_shop int);
	CREATE TABLE visit (shop int NOT NULL, id int NOT NULL);
	INSERT INTO product VALUES (1, NULL), (2, 7); INSERT INTO sale VALUES (7, 7), (8, 8);
	SELECT converge.set_branch_access('transfer', 'own', 'own', 'shop', nulls => 'none');
	SELECT converge.set_branch_access('visit', 'own', 'own', 'shop', nulls => 'none');
	SELECT converge.set_branch_access('message', 'own', 'own', '_branch',
		also_read_by => 'to_shop');
	SELECT converge.set_schema_access('public', 'shop', 'own', nulls => 'read', others => 'all',
		future => 'all')});
my $office = $chain->node('office');
my $owner = $office->as_owner;
my ($leeds, $york) = map { $chain->open_branch(@$_) } [ leeds => 7 ], [ york => 8 ];

# Returns the ids and labels of some tables on a node.
sub labels
{
	my ($node, @tables) = @_;
	return join '|',
	  map { $node->sql("SELECT string_agg(id || _branch, ' ' ORDER BY id) FROM $_") } @tables;
}

# Runs a migration, which must succeed, and returns its messages.
sub migrate
{
	my ($status, undef, $messages) = $owner->try("BEGIN; @_; COMMIT");
	die $messages if $status != 0;
	return $messages;
}

# --- a child of common rows is narrowed ---------------------------------------------------------
migrate($_)
  for 'CREATE TABLE refund (id int PRIMARY KEY, sale int NOT NULL, product int NOT NULL)',
  map({ "ALTER TABLE refund ADD FOREIGN KEY ($_) REFERENCES $_" } qw(product sale)),
  map({ "CREATE TABLE $_ (id int PRIMARY KEY, product int NOT NULL REFERENCES product)" }
	qw(review photo)),
  'INSERT INTO review VALUES (1, 1); INSERT INTO photo VALUES (1, 2)',
  'ALTER TABLE review ADD shop int',
  'ALTER TABLE line ADD bill int; UPDATE line SET bill = sale; ALTER TABLE line DROP sale;
	ALTER TABLE line ALTER bill SET NOT NULL, ADD FOREIGN KEY (bill) REFERENCES sale';
is(migrate('ALTER TABLE photo ADD title text'), '', 'another migration changes nothing');
like(
	migrate('ALTER TABLE photo ADD shop int'),
	qr/WARNING.*still split as before\n.*would read its rows that have no value/,
	"an empty column does not open a shop's rows");
like($chain->await_finding(office => 'branch_table_unset'), qr/photo, because/, 'check() says so');
$owner->sql(
	q{INSERT INTO refund (id, sale, product) VALUES (1, 7, 1);
	INSERT INTO review (id, product, shop) VALUES (2, 1, 7);
	INSERT INTO line (id, bill, product) VALUES (1, 7, 1)});
$chain->sync;
is( labels($leeds, qw(refund review line photo)),
	'1{7}|1{NULL} 2{7}|1{7}|1{7}',
	'a shop has its own');
is(labels($york, qw(refund review line photo)), '|1{NULL}||', 'and another only the common row');
like(migrate('ALTER TABLE refund DROP sale'), qr/lost the source/, 'a parent may be lost for good');
$owner->sql('INSERT INTO refund (id, product) VALUES (2, 1)');
is(labels($office, 'refund'), '1{7} 2{}', 'which opens nothing');

# --- tables that are built in steps -------------------------------------------------------------
migrate('CREATE TABLE day_1 (LIKE day)');
$owner->runs_ok('ALTER TABLE day ATTACH PARTITION day_1 DEFAULT', 'a partition can be prepared');
migrate('CREATE TABLE stock (shop int NOT NULL, id int NOT NULL)');
migrate("ALTER TABLE $_ ADD PRIMARY KEY (shop, id)") for qw(stock visit);
$chain->sync;
$office->pause('leeds');
$leeds->pause('office');
$_->sql('INSERT INTO stock (shop, id) VALUES (7, 1); INSERT INTO visit (shop, id) VALUES (7, 1)')
  for $office, $leeds;
$office->resume('leeds');
$leeds->resume('office');
$chain->sync;
is($office->sql('SELECT count(*) FROM converge.quarantined_rows'), 0,
	'a later key identifies rows');

# --- "*" ----------------------------------------------------------------------------------------
migrate(
	q{ALTER TABLE part ADD remark text;
	CREATE TABLE old_part (id int, transfer int, a text, b text);
	CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql
		AS 'BEGIN INSERT INTO old_part VALUES (OLD.*); RETURN NULL; END';
	CREATE TRIGGER keep AFTER DELETE ON part FOR EACH ROW EXECUTE FUNCTION keep()});
$owner->fails_ok($_, '42804', qr/label into column "a"/, "refused: $_")
  for 'INSERT INTO old_part SELECT * FROM part',
  'INSERT INTO transfer VALUES (9, 7); INSERT INTO part (id, transfer) VALUES (9, 9);
	DELETE FROM part';
$owner->runs_ok('INSERT INTO old_part SELECT id, transfer, _branch FROM part',
	'but it may be named');

# --- subscribers, and a column of the application's that has our name ----------------------------
migrate(
	q{CREATE SCHEMA other; SELECT converge.replicate_schema('other', future => true);
	CREATE TABLE other.tip (id int PRIMARY KEY, sale int NOT NULL REFERENCES sale, old int);
	CREATE TABLE other.repo (id int PRIMARY KEY, _branch text COLLATE "C" NOT NULL);
	INSERT INTO other.repo VALUES (1, '7')});
$office->sql(q{SELECT converge.publish('feed', '{other.tip, other.repo}')});
migrate(
	q{SELECT converge.set_branch_access('other.tip', 'own', through => 'sale');
	SELECT converge.set_branch_access('other.repo', 'own', by => '_branch');
	ALTER TABLE other.tip DROP old});
my $published = 'SELECT attnames FROM pg_publication_tables ORDER BY tablename';
is( $office->sql(
		"$published; SELECT FROM converge.publish('feed', '{other.tip, other.repo}'); $published")
	  =~ s/\s+//gr,
	'{id,_branch}{id,sale}' x 2,
	'a label is not published');
is($office->sql('COPY other.repo TO stdout CSV'), '1,7', "an application's column is no label");

# --- readers ------------------------------------------------------------------------------------
my $split = q{SELECT converge.set_branch_access('transfer', 'own', 'own', 'shop', nulls => 'none'};
for ([ 1, "$split, also_read_by => 'to_shop')" ], [ 2, "$split)" ])
{
	my ($id, $call) = @$_;
	$office->pause('leeds');
	$leeds->sql(
		"INSERT INTO transfer VALUES ($id, 7, 8); INSERT INTO part (id, transfer) VALUES ($id, $id)"
	);
	$leeds->server->stop;
	$office->resume('leeds');
	$owner->fails_ok($call, '55000', qr/leeds/, 'a reader comes or goes only with all shops');
	$leeds->server->start;
	$leeds->wait_ready;
	$leeds->wait_for('SELECT state FROM converge.stat_peers', 'streaming');
	$chain->sync;
	$owner->sql($call);
	$chain->sync;
	is(labels($york, qw(transfer part)), $id == 1 ? '1{7,8}|1{7,8}' : '|', 'and then has its rows');
	next if $id == 2;

	$owner->sql(
		q{INSERT INTO transfer VALUES (5, NULL, 7), (6, NULL, NULL);
		INSERT INTO part (id, transfer) VALUES (5, 5);
		INSERT INTO message VALUES (1, 7), (2, NULL), (3, 7);
		UPDATE message SET to_shop = nullif(to_shop, 7) WHERE id = 3;
		UPDATE message SET to_shop = 8 WHERE id = 2});
	$chain->sync;
	is( labels($leeds, 'transfer WHERE id = 5', 'part WHERE id = 5', 'message')
		  . labels($york, 'message'),
		'5{NULL,7}|5{NULL,7}|1{NULL,7}2{NULL,8}',
		"the office's rows reach their readers");
	$leeds->fails_ok('DELETE FROM message', '42501', qr/only for offices/, 'who cannot write them');
}
is(labels($office, 'transfer WHERE id < 9'), '1{7} 2{7} 5{NULL} 6{NULL}',
	'no row has a reader now');

# --- a child under another shop's parent --------------------------------------------------------
$leeds->sql(
	'SET session_replication_role = replica; INSERT INTO line (id, bill, product) VALUES (2, 8, 1)'
);
$chain->sync;
$owner->sql(q{SELECT converge.set_branch_access('sale', 'own', 'own', 'shop', nulls => 'none')});
is(labels($office, 'line'), '1{7} 2{7}', 'it stays with its shop when the parent gets a label');

done_testing();
