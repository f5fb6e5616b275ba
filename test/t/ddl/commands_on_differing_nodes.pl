# A command has the same effects on nodes that differ: in their local objects, their roles, or in
# what they have done while they were apart.  forms.pl has the nodes that are alike.
use strict;
use warnings;
use Converge;
use Test::More;

plan skip_all => 'does not apply: the test is about replicated commands' if Converge::by_hand();

my $g = Converge->new_group(names => [qw(a b)]);
my ($first, $second) = map { $_->as_owner } $g->nodes;
my ($admin, $other_admin) = $g->nodes;
my $owner = $Converge::owner;
my $here = "SET converge.replicate_ddl = off; SET ROLE $owner;";

sub said { my ($node, $sql) = @_; return ($node->try($sql, on_error_stop => 0))[2] }

sub catch_up
{
	for my $node ($g->nodes, $g->nodes)
	{
		$node->wait_synced;
		$node->wait_for('SELECT count(*) FROM converge.pending_commands', '0');
	}
	return;
}

sub on_both_is
{
	my ($query, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	catch_up();
	return is_deeply([ map { $_->sql($query) } $g->nodes ], [ $want, $want ], $what);
}

sub indexes_of
{
	my ($table) = @_;
	return
	  "SELECT string_agg(indexrelid::regclass || coalesce(' ' || pg_get_expr(indpred, indrelid),
		''), ', ' ORDER BY indexrelid::regclass::text) FROM pg_index
		WHERE indrelid = '$table'::regclass AND indisvalid AND NOT indisprimary";
}

# --- names that are taken on one node -----------------------------------------------------------
$admin->sql(
	"$here CREATE SEQUENCE cart_id_seq; CREATE SEQUENCE cart_pkey; CREATE DOMAIN _cart int;
	CREATE DOMAIN squatter int CONSTRAINT cart_n_check CHECK (true) CONSTRAINT size_check
		CHECK (true)"
);
$first->sql(
	'CREATE TABLE cart (id serial PRIMARY KEY, n int); CREATE TABLE old_cart () INHERITS (cart);
	ALTER TABLE cart ADD CHECK (n > 0); CREATE DOMAIN size int CHECK (VALUE > 0)');
on_both_is(
	q{SELECT pg_get_serial_sequence('cart', 'id'), string_agg(conname, ' ' ORDER BY conname)
	FROM pg_constraint WHERE contype <> 'n'
	AND (conrelid IN ('cart'::regclass, 'old_cart'::regclass) OR contypid = 'size'::regtype)},
	'public.cart_id_seq1|cart_n_check1 cart_n_check1 cart_pkey1 size_check1',
	"the other node takes the names of the command's node");
on_both_is(q{SELECT typname <> '_cart' FROM pg_type WHERE typelem = 'cart'::regtype},
	't', 'both nodes give an array type the same name');
$_->sql('INSERT INTO cart (n) VALUES (1)') for $first, $second;
on_both_is(
	'SELECT count(DISTINCT id) FROM cart',
	'2',
	'the sequence of the new table has a sequence offset');

$other_admin->sql("$here CREATE INDEX ON cart (n) WHERE n = 0");
$first->sql('CREATE INDEX ON cart (n)');
catch_up();
is( $second->sql(indexes_of('cart')),
	'cart_n_idx, cart_n_idx1 (n = 0)',
	'an index that only the other node has gives way');
$first->sql('DROP INDEX cart_n_idx');
$other_admin->sql("$here DROP INDEX cart_n_idx1");
on_both_is(indexes_of('cart'), '', 'a later command means the same index on both nodes');

like(
	said($second, 'CREATE UNIQUE INDEX CONCURRENTLY one ON cart (n)'),
	qr/could not create unique index/,
	'an index fails on one node');
$first->sql('UPDATE cart SET n = id; CREATE UNIQUE INDEX CONCURRENTLY one ON cart (n)');
on_both_is(indexes_of('cart'), 'one',
	'an index that has failed on one node is built from the other');
like(
	said($second, 'DROP INDEX one_invalid'),
	qr/this node only/,
	'the invalid index has another name');

$g->pause;
$first->sql('CREATE INDEX ON cart (id) WHERE n = 1');
$second->sql('CREATE INDEX ON cart (id) WHERE n = 2');
$g->resume;
catch_up();
like(
	$first->sql(indexes_of('cart')),
	qr/^cart_id_idx \(n = .\), cart_id_idx1 /,
	'nodes that are apart choose one name for two indexes');
is( $second->sql(indexes_of('cart')),
	$first->sql(indexes_of('cart')),
	'the nodes agree on which index keeps the name');

# --- an index that becomes valid ----------------------------------------------------------------
$g->all('CREATE TABLE part (id int PRIMARY KEY, n int); INSERT INTO part VALUES (1, 0), (2, 0)');
said(
	$first,
	'CREATE UNIQUE INDEX CONCURRENTLY once ON part (n);
	CREATE INDEX CONCURRENTLY inverse ON part ((1 / n))'
);
$first->sql('UPDATE part SET n = id');
$first->sql('BEGIN; REINDEX INDEX once; ROLLBACK');
on_both_is(indexes_of('part'), '', 'a REINDEX that is rolled back sends nothing');
$admin->sql('REINDEX INDEX CONCURRENTLY once; VACUUM FULL part');
on_both_is(
	indexes_of('part'),
	'inverse, once',
	"a superuser's maintenance sends the indexes that it makes valid");

$g->all(
	'CREATE DOMAIN level int CHECK (VALUE > 0); CREATE TABLE bin (id int PRIMARY KEY, n int);
	INSERT INTO bin VALUES (1, 0), (2, 0)'
);
my $all_indexes =
  q{SELECT count(*) FROM pg_index WHERE indrelid = 'bin'::regclass AND NOT indisprimary};
said($second, 'CREATE UNIQUE INDEX CONCURRENTLY violated ON bin (n)');
$first->sql('ALTER TABLE bin ADD note text');
catch_up();
is($second->sql($all_indexes),
	'1', "an invalid index outlasts another node's command that does not rebuild it");
$first->sql('ALTER TABLE bin ALTER n TYPE bigint');
on_both_is($all_indexes, '0',
	'an invalid index is dropped, and does not fail a command that would rebuild it');
said($second, 'CREATE UNIQUE INDEX CONCURRENTLY fitting ON bin (n)');
$second->sql('UPDATE bin SET n = id');
catch_up();
$first->sql('ALTER TABLE bin ADD level level');
on_both_is($all_indexes, '0', 'an invalid index does not become valid on one node only');

# --- SET LOGGED ---------------------------------------------------------------------------------
$g->all(
	'CREATE UNLOGGED TABLE town (id serial PRIMARY KEY, name text);
	CREATE UNLOGGED TABLE heap (n int)'
);
$first->sql(
	q{INSERT INTO town (name) SELECT 'town' FROM generate_series(1, 3000);
	INSERT INTO heap VALUES (1)}
);
$second->sql(q{INSERT INTO town VALUES (-1, 'own'); INSERT INTO heap VALUES (2)});
like(
	said($first, 'ALTER TABLE town SET LOGGED'),
	qr/table "town" is now replicated/,
	'SET LOGGED replicates a table');
catch_up();
$_->sql(q{INSERT INTO town (name) VALUES ('new')}) for $second, $first;
on_both_is('SELECT count(*) FROM town',
	'3003', 'SET LOGGED keeps the rows of both nodes, and no id is given out twice');
$first->fails_ok(
	'ALTER TABLE heap SET LOGGED',
	'55000',
	qr/no key, and is not empty on node "b"/,
	'SET LOGGED is refused for a table whose rows the other node would refuse');
like(
	said($admin, 'CREATE UNLOGGED TABLE mine (id int PRIMARY KEY); ALTER TABLE mine SET LOGGED'),
	qr/WARNING:  table "mine" is not replicated/,
	'SET LOGGED warns if the other node lacks the table');

# --- labels within other values -----------------------------------------------------------------
$g->all(
	q{CREATE TYPE duty AS ENUM ('read', 'wri"te', 'own'); CREATE DOMAIN duties duty[];
	CREATE TYPE span AS RANGE (subtype = duty);
	CREATE TYPE post AS (title text, duty duty, more duties, box box[], span span);
	CREATE TABLE member (id int PRIMARY KEY, a duty[], b duties, c post[], d span_multirange)});
$g->pause;
$first->sql(q{ALTER TYPE duty RENAME VALUE 'wri"te' TO 'edit, "(all)"'});
my $row = q{ARRAY[['read', L], [NULL, L]]::duty[], ARRAY[L]::duties,
	ARRAY[('wri"te', L, ARRAY[L]::duties, '{(1,1),(0,0);(2,2),(0,0)}', span('read', L)),
	(NULL, NULL, '{}', NULL, 'empty')]::post[],
	span_multirange(span(NULL, 'read'), span(L, 'own'))};
$second->sql('INSERT INTO member VALUES (1, ' . $row =~ s/\bL\b/'wri"te'/gr . ')');
$g->resume;
on_both_is(
	'SELECT (a, b, c, d)::text = (' . $row =~ s/\bL\b/'edit, "(all)"'/gr . ')::text FROM member',
	't', 'a renamed label is followed in arrays, rows and ranges');

# --- children that take the rows of their parent ------------------------------------------------
$g->all(
	'CREATE TABLE reading (id int PRIMARY KEY); CREATE TABLE yearly () INHERITS (reading);
	CREATE TABLE monthly () INHERITS (yearly);
	CREATE TABLE shown () INHERITS (reading); CREATE VIEW all_shown AS TABLE shown;
	INSERT INTO monthly VALUES (1)'
);
catch_up();
$g->pause;
$second->sql('INSERT INTO monthly VALUES (2); UPDATE monthly SET id = 10 WHERE id = 1');
like(
	said($first, 'ALTER TABLE reading ADD day date'),
	qr/WARNING:  an INSERT into table "shown" now needs a column list/,
	'a child whose column is in use is named');
$g->resume;
catch_up();
$_->sql(
	q{INSERT INTO monthly VALUES (3, '2001-01-01'); INSERT INTO yearly VALUES (4, '2001-01-01')})
  for $first, $second;
on_both_is(
	q{SELECT string_agg(id::text, ' ' ORDER BY id) FROM reading},
	'2 3 3 4 4 10',
	'other children take values by position, and keep their states');

# --- roles that differ --------------------------------------------------------------------------
$g->all("CREATE ROLE intern; CREATE ROLE heir; GRANT heir TO $owner; CREATE ROLE boss");
$admin->sql(
	"CREATE ROLE guest; GRANT boss TO $owner; GRANT CREATE ON SCHEMA public TO heir, boss;
	GRANT SELECT ON cart TO intern"
);
my $may_read = q{SELECT has_table_privilege('intern', 'cart', 'SELECT')};
on_both_is($may_read, 't', "a superuser's GRANT reaches the other node");
is($other_admin->sql(q{SELECT role FROM converge.commands WHERE command ~ 'TO intern'}),
	$owner, "a superuser's GRANT is sent as a command of the table's owner");

$admin->fails_ok($_, '55000', qr/Node "b" does not have role guest/, "refused: $_")
  for 'GRANT SELECT ON cart TO guest',
  "ALTER DEFAULT PRIVILEGES FOR ROLE $owner GRANT SELECT ON TABLES TO guest";
$first->fails_ok(
	'REVOKE SELECT ON cart FROM guest, intern',
	'55000',
	qr/does not have role guest/,
	'a command for both shared and local roles is refused');
like(
	said($first, $_),
	qr/NOTICE:  command was run on this node only/,
	"an owner's command for a local role stays local: $_"
) for 'GRANT SELECT ON cart TO guest', 'ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO guest';
$admin->fails_ok(
	'DROP OWNED BY intern',
	'55000',
	qr/would change table cart on this node only/,
	'DROP OWNED is refused for a role of all nodes');
$admin->sql('REVOKE SELECT ON cart FROM guest, intern');
on_both_is($may_read, 'f', "a superuser's REVOKE is sent for the roles that the other node has");
$admin->runs_ok(
	'DROP OWNED BY guest, guest; REASSIGN OWNED BY intern TO heir; DROP OWNED BY intern',
	'roles without shared objects can be cleared');

$_->fails_ok(
	'ALTER TABLE part OWNER TO boss',
	'55000',
	qr/On node "b", role "$owner" is not a member of role "boss"/,
	'a change of owner is refused if the other node would refuse it') for $admin, $first;
$g->all('SET converge.replicate_ddl = off; CREATE MATERIALIZED VIEW secret AS SELECT 1');
$admin->fails_ok(
	$_, '55000',
	qr/A superuser owns materialized view secret/,
	"a superuser's object needs consent: $_"
) for 'GRANT SELECT ON secret TO intern', 'REVOKE ALL ON ALL TABLES IN SCHEMA public FROM intern';
$_->runs_ok(
	'CREATE VIEW by_hand AS SELECT 1; GRANT SELECT ON by_hand TO intern;
	ALTER VIEW by_hand OWNER TO heir',
	'an object needs no consent if the session has created it on ' . $_->name) for $g->nodes;

on_both_is(
	'SELECT count(error) FROM converge.command_results',
	'0',
	'no command has failed on the other node');

done_testing();
