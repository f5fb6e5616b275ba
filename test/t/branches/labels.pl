# Labels: children, rows without a value, readers, logs, and how rows follow their parents.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id bigint PRIMARY KEY, shop int NOT NULL, old bool);
	CREATE TABLE line (id int PRIMARY KEY, sale int REFERENCES sale ON DELETE SET NULL
		DEFERRABLE, item text, touched int NOT NULL DEFAULT 0);
	CREATE TABLE tax (id int PRIMARY KEY, line int NOT NULL REFERENCES line ON DELETE CASCADE);
	CREATE TABLE product (id int PRIMARY KEY, shop int);
	CREATE TABLE transfer (id int PRIMARY KEY, shop int NOT NULL, to_shop int);
	CREATE TABLE note (id int PRIMARY KEY, product int REFERENCES product,
		transfer int REFERENCES transfer, sale bigint REFERENCES sale);
	CREATE TABLE audit (what text);
	CREATE TABLE price (id int PRIMARY KEY, day date);
	CREATE TABLE offer (id int PRIMARY KEY, price int REFERENCES price, up int REFERENCES offer);
	CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql
		AS 'BEGIN NEW.touched := OLD.touched + 1; RETURN NEW; END';
	CREATE TRIGGER touch BEFORE UPDATE ON line FOR EACH ROW EXECUTE FUNCTION touch();
	INSERT INTO sale VALUES (1, 7), (2, 8);
	INSERT INTO line VALUES (1, 1, 'tea'), (2, 2, 'marker of 8'), (3, NULL, 'loose');
	INSERT INTO tax VALUES (1, 1), (2, 2);
	INSERT INTO product VALUES (1, NULL), (2, 7), (3, 8);
	INSERT INTO audit VALUES ('before'), ('before')});
my $office = $chain->node('office')->as_owner;
my ($leeds, $york) = map { $chain->open_branch(@$_)->as_owner } [ leeds => 7 ], [ york => 8 ];

# Returns the statement that calls set_branch_access().
sub access { return "SELECT converge.set_branch_access($_[0]);" }

# Returns the ids and labels of some rows on a node.
sub labels
{
	my ($node, $from) = @_;
	return $node->sql("SELECT string_agg(id || _branch, ' ' ORDER BY id) FROM $from");
}

$office->sql(access(q{'sale', 'own', 'own', 'shop'}));
for (
	[ q{'line', 'own', by => 'id', through => 'sale'}, '22023', qr/exclude each other/ ],
	[ q{'line', 'all', through => 'sale'}, '22023', qr/requires that/ ],
	[ q{'line', 'own', through => 'sale', nulls => 'read'}, '22023', qr/follows its parents/ ],
	[ q{'product', 'own', by => 'shop', nulls => 'some'}, '22023', qr/none, read, write, own/ ],
	[ q{'product', 'own', by => 'shop'}, '42P16', qr/nulls => 'none'/ ],
	[ q{'product', 'own', by => 'shop', also_read_by => 'id'}, '42P16', qr/NOT NULL/ ],
	[ q{'price', 'own', by => 'id', also_read_by => 'day'}, '42P16', qr/not of an integer/ ],
	[ q{'price', 'own', by => 'id', also_read_by => 'nil'}, '42703', qr/"nil"/ ],
	[ q{'line', 'own', through => 'item'}, '42P16', qr/neither a column/ ],
	[ q{'offer', 'own', through => 'price'}, '42P16', qr/"price" is not split/ ],
	[ q{'offer', 'own', through => 'up'}, '42P16', qr/child of itself/ ])
{
	$office->fails_ok(access($_->[0]), $_->[1], $_->[2], "set_branch_access($_->[0]) is refused");
}

my $calls = join '', map { access($_) } q{'line', 'own', 'own', through => ' SALE '},
  q{'tax', 'own', 'own', through => 'public."line"'},
  q{'product', 'own', 'own', 'shop', nulls => 'READ'},
  q{'transfer', 'own', 'own', 'shop', nulls => 'write', also_read_by => 'to_shop'},
  q{'note', 'own', 'own', through => 'product,transfer , sale'},
  q{'audit', 'own', 'own', by => '_branch', deletes => false};
$office->sql($calls);
$chain->sync;
my $terms = q{SELECT string_agg(concat_ws('|', "table", by, through, nulls, also_read_by), ' '
	ORDER BY "table"::text) FROM converge.branch_tables WHERE is_set};
is( $_->sql($terms),
	'audit|_branch|own line|sale note|product, sale, transfer product|shop|read sale|shop '
	  . 'tax|line transfer|shop|write|to_shop',
	'the view has the arguments') for $office, $leeds;
my $commands = $office->sql('SELECT count(*) FROM converge.commands');
$office->sql($calls);
is($office->sql('SELECT count(*) FROM converge.commands'), $commands, 'the calls can be repeated');
is(labels($office, 'line'), '1{7} 2{8} 3{}', 'existing rows take the labels of their parents');
is($office->sql('SELECT sum(touched) FROM line'), 0, 'without firing triggers');
is(labels($leeds, 'line') . labels($leeds, 'tax'), '1{7}1{7}', 'a shop has its own children');
is(labels($york, 'product'), '1{NULL} 3{8}', 'and the rows without a value');
ok(!$chain->has_in_files('leeds', 'marker of 8'), 'and nothing of the others');
$office->fails_ok(access(q{'sale', 'all'}), '2BP01', qr/"line" is its child/, 'parents stay split');

# writing
$leeds->sql(
	q{INSERT INTO sale VALUES (3, 7); INSERT INTO line VALUES (4, 3), (5, NULL);
	INSERT INTO line (id, sale, _branch) VALUES (6, 3, '{8}');
	INSERT INTO transfer VALUES (1, 7, 8), (2, 7, NULL);
	INSERT INTO note VALUES (1, 1, 1, NULL), (2, 2, 1, NULL), (3, NULL, NULL, NULL);
	INSERT INTO audit VALUES ('sold'), ('sold'); INSERT INTO audit SELECT * FROM audit});
$office->sql(
	q{INSERT INTO line (id, _branch) VALUES (7, '{8}'), (8, NULL);
	INSERT INTO note VALUES (4, 1, NULL, NULL), (5, 3, NULL, 1), (6, 1, NULL, 1)});
$chain->sync;
is(labels($office, 'line WHERE id > 3'), '4{7} 5{7} 6{7} 7{8} 8{}', 'new rows get labels');
is(labels($office, 'note'), '1{7,8} 2{7} 3{7} 4{NULL} 5{} 6{7}', 'also from several parents');
is(labels($york, 'transfer') . labels($york, 'note'), '1{7,8}1{7,8} 4{NULL}', 'a reader reads');
$york->fails_ok($_, '42501', qr/permission denied|may not/, "but no more: $_")
  for 'UPDATE transfer SET to_shop = 8', 'DELETE FROM product WHERE id = 1',
  'INSERT INTO note VALUES (9, NULL, 1, NULL)', q{UPDATE line SET _branch = '{}'};
$office->fails_ok(
	q{INSERT INTO line (id, _branch) VALUES (9, '7')},
	'22P02',
	qr/invalid label/,
	'a label must be one');
is( $office->sql(q{SELECT string_agg(what || _branch, ' ' ORDER BY what) FROM audit}),
	'before{} before{} sold{7} sold{7} sold{7} sold{7}',
	'a log goes up, also with copied rows');
is($york->sql('SELECT count(*) FROM audit'), 0, 'and to no other shop');
is( $office->sql(
		q{SELECT (SELECT count(*) FROM (SELECT DISTINCT * FROM audit) d),
		(SELECT count(*) FROM audit a, audit b WHERE a = b),
		(SELECT count(*) FROM audit NATURAL JOIN audit b),
		(SELECT count(*) FROM (TABLE product) p NATURAL JOIN tax)}),
	'2|20|20|2',
	'our columns take no part in equality');

# moving
$office->sql(
	q{UPDATE sale SET shop = 8 WHERE id = 1; UPDATE transfer SET to_shop = NULL WHERE id = 1;
	UPDATE note SET sale = NULL WHERE id = 6; UPDATE line SET _branch = '{9}' WHERE id = 4});
$chain->sync;
is(labels($york, 'line') . labels($york, 'tax'), '1{8} 2{8} 7{8}1{8} 2{8}', 'descendants follow');
is(labels($office, 'note'), '1{7} 2{7} 3{7} 4{NULL} 5{8} 6{8}', 'as their other parents allow');
is(labels($leeds, 'line') . labels($leeds, 'tax'), '4{7} 5{7} 6{7}', 'and leave the former shop');
is($office->sql('SELECT touched FROM line WHERE id = 1'), 0, 'the application does not notice');
$office->sql('DELETE FROM sale WHERE id = 2');
is(labels($office, 'line WHERE id = 2'), '2{8}', 'a row that loses its parent keeps its label');

$office->sql(q{UPDATE line SET _branch = '{}' WHERE id = 1; UPDATE line SET item = 'x'});
$chain->sync;
is(labels($york, 'tax') . labels($office, 'tax'), '2{8}1{} 2{8}', 'rows are taken from a shop');
$office->sql(
	q{UPDATE line SET _branch = NULL WHERE id = 1;
	UPDATE line SET sale = sale, _branch = '{}' WHERE id = 1});
$chain->sync;
is(labels($york, 'tax'), '1{8} 2{8}', 'and given back, whatever an ORM then writes back');

# children that come first
$office->sql(
	q{WITH s AS (INSERT INTO sale VALUES (10, 7)) INSERT INTO line VALUES (10, 10);
	BEGIN; SET CONSTRAINTS ALL DEFERRED; INSERT INTO line VALUES (11, 11), (13, 11);
	INSERT INTO tax VALUES (11, 11); UPDATE line SET id = 12 WHERE id = 13;
	INSERT INTO sale VALUES (11, 8); COMMIT});
is( labels($office, 'line WHERE id >= 10') . labels($office, 'tax WHERE id = 11'),
	'10{7} 11{8} 12{8}11{8}',
	'a child may come before its parent');
$office->sql(
	q{ALTER TABLE line DROP CONSTRAINT line_sale_fkey,
		ADD FOREIGN KEY (sale) REFERENCES sale DEFERRABLE INITIALLY DEFERRED;
	BEGIN; DELETE FROM sale WHERE id = 11; INSERT INTO sale VALUES (11, 7); COMMIT;
	BEGIN; INSERT INTO line VALUES (14, 10); SAVEPOINT s; UPDATE sale SET shop = 9 WHERE id = 10;
	INSERT INTO line VALUES (15, 10); ROLLBACK TO s; INSERT INTO line VALUES (16, 10);
	UPDATE sale SET shop = 8 WHERE id = 10; INSERT INTO line VALUES (17, 10); COMMIT});
is( labels($office, 'line WHERE id >= 10'),
	'10{8} 11{7} 12{7} 14{8} 16{8} 17{8}',
	'a parent may be replaced, or move in between');

# two sessions
my $other = $office->server->background_psql($office->dbname, connstr => $office->connstr);
my $waits = q{SELECT count(*) > 0 FROM pg_locks WHERE NOT granted AND locktype = 'transactionid'};
for (
	[ 'INSERT INTO line VALUES (20, 10)', 'UPDATE sale SET shop = 7 WHERE id = 10', '20{7}' ],
	[ 'UPDATE sale SET shop = 8 WHERE id = 10', 'INSERT INTO line VALUES (21, 10)', '20{8} 21{8}' ])
{
	my ($early, $late, $wanted) = @$_;
	my $second = $office->server->background_psql($office->dbname, connstr => $office->connstr);
	$other->query_safe("BEGIN; $early");
	$second->query_until(qr/go/, "\\echo go\n$late;\n");
	$office->wait_for($waits);
	$other->query_safe('COMMIT');
	$second->query_safe('SELECT');
	$second->quit;
	is(labels($office, 'line WHERE id >= 20'), $wanted, "$late waits for $early");
}
$other->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM sale');
$office->sql('INSERT INTO line VALUES (22, 10)');
$other->query_safe(
	q{DO $$ BEGIN UPDATE sale SET shop = 7 WHERE id = 10;
	EXCEPTION WHEN serialization_failure THEN END $$; COMMIT});
$other->quit;
is(labels($office, 'line WHERE id >= 20'), '20{8} 21{8} 22{8}', 'an old snapshot moves no sale');

# loads
$chain->node('office')->sql(
	q{SET session_replication_role = replica; INSERT INTO tax VALUES (30, 4);
	RESET session_replication_role;
	BEGIN; ALTER TABLE tax DISABLE TRIGGER ALL; INSERT INTO tax VALUES (31, 4);
	ALTER TABLE tax ENABLE TRIGGER ALL; COMMIT});
$office->sql("COPY tax FROM stdin;\n32\t4\n33\t22\n\\.\n");
is(labels($office, 'tax WHERE id >= 30'), '30{7} 31{7} 32{7} 33{8}', 'loads get labels');
$office->sql(
	q{INSERT INTO tax SELECT 40 + n, (ARRAY[4, 22])[n % 2 + 1] FROM generate_series(0, 3) n});
is(labels($office, 'tax WHERE id >= 40'), '40{7} 41{8} 42{7} 43{8}', 'parents may take turns');
is($office->sql('COPY tax TO stdout') =~ tr/{//, 0, 'COPY leaves them out');

# other rights
$office->sql(access(q{'product', 'own', 'own', 'shop', nulls => 'write'}));
$chain->sync;
$york->sql('INSERT INTO product VALUES (4, NULL)');
$chain->sync;
is(labels($leeds, 'product'), '1{NULL} 2{7} 4{NULL}', 'all may write rows without a value');
$office->sql(access(q{'product', 'own', 'own', 'shop', nulls => 'own'}));
$chain->sync;
$york->sql('INSERT INTO product VALUES (5, NULL)');
$chain->sync;
is( labels($office, 'product') . labels($office, 'note WHERE id = 4'),
	'1{} 2{7} 3{8} 4{} 5{8}4{}',
	'or own them');

for my $table (qw(line tax note product transfer))
{
	is( labels($_->[0], $table),
		labels($office, "$table WHERE '$_->[1]' = ANY (_branch::text[])"),
		"a shop has its rows of $table") for [ $leeds, 7 ], [ $york, 8 ];
}
$chain->is_well_ok(qw(office leeds york));

done_testing();
