# Advice on tables: each line is true, and gone when it was followed.  Rows without a
# parent, and how they are prevented.  What there is to call.
use strict;
use warnings;
use Choices;
use Converge;
use File::Basename;
use JSON::PP;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	ddl => 0,
	exclude => 'all',
	one_server => 1,
	conf => "converge.heartbeat_interval = '100ms'\n"
	  . "shared_preload_libraries = 'pg_converge, pg_stat_statements'\n");
my ($a, $b) = $g->nodes;

# Column and finding of each line, and what is suggested.
sub advice
{
	my ($table) = @_;
	return decode_json(
		$a->sql(
			"SELECT coalesce(jsonb_object_agg(coalesce(column_name, '') || ': '
			|| rtrim(left(finding, 20)), suggestion), '{}') FROM converge.advise('$table')"));
}

# The command of each line: its first choice, or else the one that it begins with.
sub commands
{
	my ($table, $like) = @_;
	return grep { /$like/ }
	  map { (Choices::in_suggestion($_), /^((?:ALTER|SELECT|CREATE|DROP) .*?;)/, '')[0] }
	  values %{ advice($table) };
}

# --- columns as applications have them, and what is right for each (labelled by a model) ----------
# The name, type and default say little: what counts is how it is written.  $ stands for the column.
$a->sql('CREATE EXTENSION pg_stat_statements');
my @columns = (
	# name, type, how it is written, the right advice
	[ 'status', 'int DEFAULT 0', '$ = 1', '' ],
	[ 'flags', "int DEFAULT '0' NOT NULL", '$ = $ | 4', '' ],
	[ 'priority', 'smallint DEFAULT 0', '$ = 3', '' ],
	[ 'attempt_clock', 'int DEFAULT 0', '$ = 1700000000', '' ],
	[ 'max_sessions', 'int', '$ = 5', '' ],
	[ 'min_length', 'int DEFAULT 0', '$ = 8', '' ],
	[ 'total', 'numeric DEFAULT 0.00', '$ = 12.5', '' ],
	[ 'done_ratio', 'int DEFAULT 0 NOT NULL', '$ = 50', '' ],
	[ 'updated_on', 'timestamptz', '$ = now()', '' ],
	[ 'last_login', 'timestamptz', '$ = greatest($, now())', 'max' ],
	[ 'body', 'text', q{$ = 'new'}, '' ],
	[ 'preferences', 'text', q{$ = 'a:0:{}'}, '' ],
	[ 'content', 'varchar(65535)', q{$ = '10.0.0.1'}, '' ],
	[ 'hits', 'bigint', '$ = $ + 1', 'counter' ],
	[ 'replies', 'int DEFAULT 0', '$ = COALESCE($, 0) + 1', 'counter' ],
	[ 'balance', 'numeric(10,2)', '$ = ("thing".$ - 5)', 'counter' ],
	[ 'seats', 'int DEFAULT 9 CHECK (seats >= 0)', '$ = $ - 1', 'bcounter' ],
	[ 'failed_logins', 'int DEFAULT 0', [ '$ = $ + 1', '$ = 0' ], 'assigned' ],
	[ 'place', 'int DEFAULT 1', [ '$ = $ + 1', 'place > 2' ], '' ],
	[ 'best', 'int', '$ = greatest($, 7)', 'max' ],
	[ 'cheapest', 'numeric', '$ = least($, 7)', 'min' ],
	[ 'polygon', 'int[]', q{$ = '{1,2}'}, 'remark' ],
	[ 'tags', 'text[]', q{$ = array_append($, 'x')}, 'set' ],
	[ 'turns', "jsonb DEFAULT '[]'", q{$ = $ || '["x"]'}, 'list' ],
	[ 'settings', "jsonb DEFAULT '{}'", q{$ = jsonb_set($, '{a}', '1')}, 'jsonb_merge' ],
	[ 'payload', 'jsonb', q{$ = '{"a": 1}'}, 'remark' ],
	[ 'log', 'text', q{$ = concat($, 'more')}, 'text' ]);
$g->all('CREATE TABLE thing (id bigint PRIMARY KEY, '
	  . join(', ', map { "$_->[0] $_->[1]" } @columns)
	  . ')');
for my $column (@columns)
{
	my ($name, undef, $how) = @$column;
	my @how = ref $how ? @$how : $how;
	my $where = $name eq 'place' ? pop @how : 'id = 1';
	$a->sql("UPDATE thing SET $_ WHERE $where") for map { s/\$/$name/gr } @how;
}
my %said = map { split /\|/, $_, 2 } split /\n/, $a->sql(
	q{SELECT column_name, CASE
	WHEN suggestion LIKE '%also assigns values to the column directly%' THEN 'assigned'
	WHEN suggestion ~ 'or strategy (set|jsonb_merge), merges' THEN 'remark'
	ELSE coalesce(substring(suggestion, '[Ss]trategy (\w+),? keeps both'),
	substring(suggestion, 'the strategy "(\w+)"'),
	substring(suggestion, 'type converge\.(\w+)')) END FROM converge.advise('thing')}
);
is($said{ $_->[0] } // '', $_->[3], "$_->[0]: " . ($_->[3] || 'nothing to be said')) for @columns;
is(scalar(grep { !$said{$_} } keys %said), 0, 'advise() says nothing of the table as a whole');
is( join(' ',
		grep { /^(?!SELECT \w+ FROM public\.thing LIMIT 10; --)[A-Z]{2,} / }
		  values %{ advice('thing') }),
	'',
	'a guess is no command, but a choice');

# Followed, it does no harm: what both set is what both have set.
my @merge = commands('thing', qr/^ALTER/);
for my $node ($a, $b) { $node->sql($_) for @merge }
$g->replicate('thing');
$a->sql($_) for commands('thing', qr/set_strategy/);
$a->sql('INSERT INTO thing (id, hits) VALUES (1, 0)');
$g->converged_ok('after the advised strategies are set', 'thing');
$g->pause;
$_->sql(
	q{UPDATE thing SET status = 1, flags = 4, max_sessions = 3, hits = hits + 1,
	tags = array_append(tags, current_database()::text)}
) for $a, $b;
$g->resume;
$g->converged_ok('after writes under the advised strategies', 'thing');
is($b->sql('SELECT status, flags, max_sessions, hits, tags FROM thing'),
	'1|4|3|2|{db_a,db_b}', 'states are states, and counts are counts');

# --- ids, and what does not travel ----------------------------------------------------------------
$g->all(<<'SQL');
CREATE SCHEMA desk;
CREATE TABLE desk.numbers (name text PRIMARY KEY, next_value bigint);
CREATE TABLE desk.letter (id bigint PRIMARY KEY, scan oid, text text);
CREATE TABLE desk.receipt (no int PRIMARY KEY, buyer text);
CREATE FUNCTION desk.next_receipt() RETURNS int
	LANGUAGE sql AS 'SELECT coalesce(max(no), 0) + 1 FROM desk.receipt';
ALTER TABLE desk.receipt ALTER no SET DEFAULT desk.next_receipt();
SQL
my %warned =
  map { $_ => ($a->try("SELECT converge.replicate('desk.$_')"))[2] } qw(letter receipt numbers);
like(
	$warned{numbers},
	qr/WARNING:  column "next_value" of table "numbers" is not safe .*holds the next id/s,
	'replicate() warns of ids from a table');
like(
	$warned{letter},
	qr/column "scan" .*large objects.*TYPE bytea/s,
	'replicate() warns of large objects');
like(
	$warned{receipt},
	qr/column "no" .*Value is computed from max/s,
	'replicate() warns of ids that are the largest number plus one');
like(
	$a->sql("SELECT column_name, finding FROM converge.advise('desk.letter')"),
	qr/^id\|key has no default, and may come from a table of next ids: desk\.numbers/m,
	'a key that may come from a table of ids is named');
$a->sql("SELECT converge.unreplicate('desk.' || t) FROM unnest('{letter,numbers}'::text[]) t");
$a->sql(q{INSERT INTO desk.letter VALUES (1, lo_from_bytea(0, 'seen'))});
my ($recipe) = commands('desk.letter', qr/TYPE bytea/);
$_->sql($recipe) for $a, $b;
$g->replicate('desk.letter');
ok($b->wait_for(q{SELECT convert_from(scan, 'UTF8') FROM desk.letter}, 'seen'),
	'the document travels once the advice is followed');

$g->all(
	'CREATE TABLE desk.paper (id uuid PRIMARY KEY);
	CREATE TABLE desk.memo (PRIMARY KEY (id)) INHERITS (desk.paper)'
);
$g->replicate('desk.paper');
my $children = q{SELECT "table", finding FROM converge.advice_details('inheritance')};
like(
	$a->sql($children),
	qr/^desk\.paper\|table has inheritance children.*: desk\.memo$/,
	'a child that stays local is named');
$g->replicate('desk.memo');
is($a->sql($children), '', 'a child is not named once it is replicated');

# New rows, for a program that cannot go by the last id: as the manual has it.
$g->all(<<'SQL');
CREATE TABLE messages (id serial PRIMARY KEY, body text);
CREATE TABLE new_messages (id int PRIMARY KEY);
CREATE FUNCTION note_message() RETURNS trigger LANGUAGE plpgsql AS
	'BEGIN INSERT INTO public.new_messages VALUES (NEW.id) ON CONFLICT DO NOTHING;
	RETURN NULL; END';
CREATE TRIGGER note_message AFTER INSERT ON messages FOR EACH ROW EXECUTE FUNCTION note_message();
ALTER TABLE messages ENABLE ALWAYS TRIGGER note_message;
SQL
$g->replicate('messages');
$a->sql(q{INSERT INTO messages (body) SELECT 'a' FROM generate_series(1, 5)});
$b->sql(q{INSERT INTO messages (body) VALUES ('b')});
$g->converged_ok('with a table of messages', 'messages');
is( $a->sql(
		q{WITH new AS (DELETE FROM new_messages RETURNING id)
		SELECT string_agg(body, '' ORDER BY id) FROM new JOIN messages USING (id)}
	),
	'abaaaa',
	'a trigger tells what is new, for the rows of all nodes');

# Triggers: what listeners need, what each node would add, what never fires for others.
$g->all(<<'SQL');
CREATE FUNCTION tell() RETURNS trigger LANGUAGE plpgsql AS $$
	BEGIN PERFORM pg_notify('messages', NEW.id::text); RETURN NULL; END $$;
CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$
	BEGIN INSERT INTO public.messages (body) VALUES (NEW.hits); RETURN NULL; END $$;
CREATE TRIGGER tell AFTER INSERT ON messages FOR EACH ROW EXECUTE FUNCTION tell();
CREATE TRIGGER keep AFTER INSERT ON thing FOR EACH ROW EXECUTE FUNCTION keep();
CREATE TRIGGER once AFTER DELETE ON thing EXECUTE FUNCTION keep();
ALTER TABLE thing ENABLE ALWAYS TRIGGER keep, ENABLE ALWAYS TRIGGER once;
SQL
my @telling = commands('messages', qr/TRIGGER/);
is( "@telling",
	'ALTER TABLE public.messages ENABLE ALWAYS TRIGGER tell;',
	'a trigger that tells listeners is advised to fire everywhere');
is( join(', ', commands('thing', qr/TRIGGER/)),
	'ALTER TABLE public.thing ENABLE TRIGGER keep;',
	'a trigger that writes is not advised to fire everywhere');
like(
	$a->sql("SELECT finding FROM converge.advise('thing')"),
	qr/statement-level trigger never fires for replicated changes: once/,
	'a statement trigger is said not to fire for other nodes');
$a->sql($_) for @telling;
is(join(', ', commands('messages', qr/TRIGGER/)),
	'', 'a trigger gets no more advice once that is followed');

# A queue.
$a->sql('CREATE TABLE todo (id uuid PRIMARY KEY, what text)');
$a->sql('SELECT what FROM todo ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED');
like(
	$a->sql("SELECT finding FROM converge.advise('todo')"),
	qr/^table looks like a job queue/,
	'jobs are taken by locks, and those are of one node');
is($a->sql("SELECT count(*) FROM converge.advise() WHERE finding LIKE '%advisory%'"),
	'0', 'no advisory locks are taken');
$a->sql('SELECT pg_try_advisory_lock(42)');
like($a->sql("SELECT suggestion FROM converge.advise() WHERE finding LIKE '%advisory%'"),
	qr/converge\.lease/, 'advisory locks are said to be of one node');

# A row that is replaced under a new id.
$a->sql(
	'CREATE TABLE page (id serial PRIMARY KEY, slug text, live bool);
	CREATE INDEX ON page (slug, live)'
);
$a->sql(q{INSERT INTO page (slug, live) VALUES ('tea', true)}), $a->sql('DELETE FROM page')
  for 1 .. 3;
ok( $a->wait_for(
		q{SELECT finding, suggestion FROM converge.advise('page')
		WHERE finding LIKE 'rows are deleted%'},
		qr/may be \(slug, live\)\|.*create a unique index/),
	'a table whose rows are replaced wants a unique index');
$a->sql('DROP TABLE page');
$g->all(
	'CREATE TABLE page (id serial PRIMARY KEY, slug text, writer text);
	CREATE UNIQUE INDEX ON page (slug)'
);
$g->replicate('page');
$a->sql(q{INSERT INTO page (slug) VALUES ('tea')});
$g->converged_ok('with a page', 'page');
$g->pause;
$_->sql(
	q{BEGIN; DELETE FROM page WHERE slug = 'tea';
	INSERT INTO page (slug, writer) VALUES ('tea', current_database()); COMMIT}
) for $a, $b;
$g->resume;
$g->converged_ok('the page is published twice', 'page');
is($_->sql('SELECT count(*) FROM page'), '1', 'with the advised index the page is there once')
  for $a, $b;

# --- a table with everything ----------------------------------------------------------------------
$g->all(<<'SQL');
CREATE TABLE customer (id int PRIMARY KEY, orders int NOT NULL DEFAULT 0);
CREATE TABLE "Order lines" (
	id serial PRIMARY KEY,
	customer_id int REFERENCES customer,
	email varchar(100) UNIQUE,
	room int, during int4range, EXCLUDE USING gist (during WITH &&),
	stock int DEFAULT 10,
	name varchar(20),
	views int,
	weight int);
CREATE TABLE keyless (v varchar);
SQL
my $table = '"Order lines"';
is( join("\n", sort keys %{ advice($table) }),
	<<'LINES' =~ s/\n$//r, 'advise() lists all that is to be said of a table');
customer_id: one node can delete
during: two nodes can write
email: two nodes can write
id: sequence generates t
LINES
is( join(', ', keys %{ advice('keyless') }),
	': table has no key, so',
	'advise() tells of a table without a key');
$a->sql('ALTER TABLE keyless ADD PRIMARY KEY (v)');
is(join(', ', keys %{ advice('keyless') }), '', 'advise() is quiet once the table has a key');
$a->sql('DROP TABLE keyless');
my @all = split /\n/, $a->sql('SELECT "table", column_name, finding FROM converge.advise()');
like($all[0], qr/^desk\.|^receipt|computed from max|next id/, 'advise() lists the worst first');
like($all[-1], qr/one node can delete a parent row/,
	'advise() lists what matters least at the end');

$g->replicate('customer', $table);
my @deciding = map { /(CREATE TRIGGER .*?;)/ ? $1 : () } values %{ advice($table) };
is(scalar @deciding, 2, 'advise() offers triggers that let one node decide');
for my $node ($a, $b) { $node->sql($_) for @deciding }
is( join(', ', keys %{ advice($table) }),
	'customer_id: one node can delete',
	'what was followed is gone');
$a->sql(qq{INSERT INTO $table (stock, email, during) VALUES (5, 'a', '[1,3)')});
$b->wait_for(qq{SELECT count(*) FROM $table}, 1);
$b->fails_ok(
	qq{INSERT INTO $table (email) VALUES ('b')},
	'25006',
	qr/write is only allowed on node "a"/,
	'the other node may not write what one node decides');
$b->fails_ok(
	qq{UPDATE $table SET during = '[5,6)'},
	'25006',
	qr/only allowed on node "a"/,
	'the other node may not change what is excluded');
$b->sql(qq{UPDATE $table SET email = email, during = NULL, room = 1});
$b->fails_ok(
	"CREATE TABLE other (id int); CREATE TRIGGER t AFTER INSERT ON other FOR EACH ROW
		EXECUTE FUNCTION converge.only_at('a'); INSERT INTO other VALUES (1)",
	'39P01',
	qr/must be called as a BEFORE ROW trigger/,
	'the trigger function must be called before each row');
$g->converged_ok('with the advised triggers', $table);

# --- conflicts tell, too --------------------------------------------------------------------------
sub apart
{
	my (%sql) = @_;
	$g->pause;
	$g->node($_)->sql($sql{$_}) for sort keys %sql;
	$g->resume;
	$g->converged_ok('concurrent writes', 'customer', $table);
}
apart(
	a => "UPDATE $table SET name = 'a', weight = 1, views = 1",
	b => "UPDATE $table SET name = 'b', weight = 2, views = 2");
is( $a->sql(
			"SELECT column_name, substring(suggestion, 'the strategy .(\\w+)') "
		  . "FROM converge.advise('$table') WHERE finding ~ ': 1 conflict so far\$' ORDER BY 1"),
	"name|siblings\nviews|\nweight|",
	'advise() names columns that two nodes have written');
$a->sql($_) for commands($table, qr/'siblings'|'counter'/);
is( $a->sql(
		"SELECT count(*) FROM converge.advise('$table') WHERE column_name IN ('name', 'weight')"),
	'0',
	'columns that keep both values get no more advice');

# --- orphans --------------------------------------------------------------------------------------
my $orphans = qq{SELECT foreign_key, parent, parent_key, finding FROM converge.orphans('$table')};
$a->sql('INSERT INTO customer VALUES (1), (2)');
$g->converged_ok('with customers', 'customer');
is($a->sql($orphans), '', 'there are no orphans at first');
apart(a => 'DELETE FROM customer WHERE id = 1', b => "INSERT INTO $table (customer_id) VALUES (1)");
is( $_->sql($orphans),
	'Order lines_customer_id_fkey|customer|{"id": 1}|missing',
	'orphans() finds a row whose parent was deleted') for $a, $b;
$a->sql('CREATE ROLE somebody');
$a->fails_ok(
	"SET ROLE somebody; $orphans",
	'42501',
	qr/must be owner/,
	'orphans() is for the owner of the table');
$a->sql("DELETE FROM $table WHERE customer_id = 1");
$g->converged_ok('the orphan is deleted', $table);

# As the manual says: the insert comes with an update of the parent, and that wins.
$_->sql("SELECT converge.unreplicate('customer')") for $a, $b;
$b->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM customer'
);
$_->sql("SELECT converge.replicate('customer', on_delete => 'update_wins')") for $b, $a;
$g->converged_ok('with another option', 'customer');
apart(
	a => 'DELETE FROM customer WHERE id = 2',
	b => "BEGIN; INSERT INTO $table (customer_id) VALUES (2);
		UPDATE customer SET orders = orders + 1 WHERE id = 2; COMMIT"
);
is($_->sql('SELECT id, orders FROM customer'), '2|1', 'the parent stays') for $a, $b;
is($a->sql($orphans), '', 'no row is an orphan under the advised option');
is($a->sql("SELECT count(*) FROM converge.advise('$table') WHERE column_name = 'customer_id'"),
	'0', 'no advice is left for the foreign key');

# a cast that the owner of a table has made is run when anybody looks for such rows
$a->sql('CREATE ROLE keeper');
$g->all(<<'SQL');
GRANT CREATE ON SCHEMA public TO keeper;
SET ROLE keeper;
CREATE TYPE code AS ENUM ('1', '2');
CREATE FUNCTION number(code) RETURNS int IMMUTABLE LANGUAGE plpgsql AS
	$$ BEGIN IF current_user <> 'keeper' THEN RAISE 'run as %', current_user; END IF;
	RETURN $1::text::int; END $$;
CREATE CAST (code AS int) WITH FUNCTION number(code) AS IMPLICIT;
CREATE TABLE shelf (id int PRIMARY KEY);
CREATE TABLE book (id int PRIMARY KEY, shelf code REFERENCES shelf);
SQL
$g->replicate('shelf', 'book');
$a->sql(
	"INSERT INTO shelf VALUES (1); INSERT INTO book VALUES (1, '1');
	SET converge.always_capture = off; SET session_replication_role = replica; DELETE FROM shelf"
);
my $tables = 'SELECT * FROM converge_internal.tables_with_orphans()';
is($a->sql("SET ROLE somebody; $tables"),
	'book|book_shelf_fkey|shelf', 'the search for orphans runs as the owner');
$a->sql('ALTER TABLE shelf OWNER TO somebody');
is($a->sql($tables), '', 'who may not read the parents is not asked');

# --- tables in which the column _converge would pay ---------------------------------------------
$a->sql(<<'SQL');
CREATE TABLE "Hot one" (id int PRIMARY KEY, n int) PARTITION BY HASH (id);
CREATE TABLE hot_part PARTITION OF "Hot one" FOR VALUES WITH (MODULUS 1, REMAINDER 0);
CREATE TABLE calm (id int PRIMARY KEY, n int);
INSERT INTO "Hot one" SELECT generate_series(1, 10000), 0;
INSERT INTO calm SELECT generate_series(1, 10), 0;
DO $$ BEGIN FOR i IN 1 .. 10 LOOP UPDATE "Hot one" SET n = i; UPDATE calm SET n = i;
	END LOOP; END $$;
DELETE FROM "Hot one";
SQL
$a->wait_for("SELECT n_tup_upd FROM pg_stat_all_tables WHERE relname = 'hot_part'", 100000);
my $pays =
  "SELECT relid::regclass FROM converge_internal.current_advice WHERE code = 'state_column_pays'";
is($a->sql($pays), '', 'a local table has no row states to move');
$a->sql(
	q{SELECT converge.replicate(t, state => 'outside')
	FROM unnest(ARRAY['"Hot one"', 'calm']::regclass[]) t}
);
is($a->sql($pays), '"Hot one"', 'the table that is updated all the time is named');
like(
	$a->sql(
		q{SELECT finding, suggestion FROM converge.advise('"Hot one"') WHERE finding ~ 'faster'}),
	qr/100000 updates.*move_state.*SELECT \*/,
	'the advice has the evidence, and what the application would notice');
$a->sql(
	$a->sql(
		"SELECT command FROM converge_internal.current_advice WHERE code = 'state_column_pays'"));
is($a->sql($pays), '', 'the table is no longer named once the advice is followed');

# --- a server without the extension ---------------------------------------------------------------
$a->server->safe_psql('postgres', 'CREATE DATABASE plain');
$a->server->safe_psql(
	'plain', 'CREATE TABLE host (id bigserial PRIMARY KEY, name text UNIQUE, state int DEFAULT 0);
		CREATE TABLE map (id int PRIMARY KEY, image oid);
		CREATE TABLE job (id uuid PRIMARY KEY, locked_by text, run_at timestamptz)'
);
my $conninfo = $a->server->connstr('plain');
my $page = qx{"@{[ dirname(__FILE__) ]}/../../../tools/assess.sh" "$conninfo" 2>&1};
my $of_superuser = qr/a superuser owns tables[^\n]*: public\.host, public\.job, public\.map\./ms;
my $of_map = qr/public\.map \(image\): .*large objects/ms;
my $of_job = qr/public\.job: table looks like a job queue/;
like(
	$page,
	qr/^Database plain, 3 tables.*^\d\. database: $of_superuser.*^\d\. $of_map.*$of_job/ms,
	'a plain server is assessed by the same rules, the worst first');
unlike($page, qr/\bstate\b|ERROR|sequence/,
	'the assessment says nothing of what is right, or of what create_group() solves');
is( $a->server->safe_psql(
		'plain', 'SELECT count(*) FROM pg_namespace WHERE nspname = $$converge$$'),
	'0',
	'the assessment changes nothing');

# --- help -----------------------------------------------------------------------------------------
my $help = $a->sql('SELECT topic, name FROM converge.help');
like($help, qr/^look\|check\(\)$/m, 'help lists what is for people');
unlike(
	$help,
	qr/^[^|]*\|(pull|hello|facts|gcounter_in|merge|stamp|capture)\(/m,
	'help lists no internal function');
is( $a->sql(
		q{SELECT name FROM converge.help, concat('converge.', name) n WHERE CASE WHEN name !~ '[(]'
	THEN to_regtype(n) IS NULL AND current_setting(n, true) IS NULL END}),
	'',
	'each name in the list means an object');
like(
	$help,
	qr/auto_join .* merged_text .* erase\(\)/msx,
	'help has the settings, the merging types and erase()');
like(
	$help,
	qr/^branches\|add_branch\(\) .* ^branches\|branch_tables$/msx,
	'help has the functions and views for branches');
cmp_ok(
	$a->sql(
		'SELECT max(length(topic)) + max(length(name)) + max(length(what)) + 8 FROM converge.help'),
	'<=', 100,
	'help fits a terminal');
is($a->sql("SELECT count(*) FROM converge.help WHERE coalesce(what, '') = ''"),
	'0', 'each object in help has its line');

done_testing();
