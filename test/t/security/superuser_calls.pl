# A superuser calls our functions on tables that have every kind of code.  None of it runs with the
# superuser's rights.
use strict;
use warnings;
use Group;
use Test::More;

my $g =
  Group->new(roles => 'CREATE ROLE clerk; CREATE ROLE guest', conf => "wal_level = logical\n");
my ($a, $b) = map { $g->database($_, 'OWNER clerk') } qw(a b);

# The function writes to the log, which works in any transaction and outlasts a failed one.
$a->sql(<<'SQL');
SET ROLE clerk;
CREATE FUNCTION zero(what text) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$
	BEGIN RAISE LOG 'code of % run by %', what, current_user; RETURN 0; END $$;
CREATE FUNCTION twice(i int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT 2 * i';
CREATE DOMAIN amount AS int CHECK (VALUE >= zero('domain'));
CREATE TABLE item (id serial PRIMARY KEY, shop int NOT NULL DEFAULT 1, code int NOT NULL,
	v amount DEFAULT zero('default') CHECK (v >= zero('check')), n int DEFAULT 0,
	g int GENERATED ALWAYS AS (v + zero('generated')) STORED, CONSTRAINT by_code UNIQUE (code));
CREATE INDEX ON item ((v + zero('index'))) WHERE v > zero('predicate');
CREATE UNIQUE INDEX by_sum ON item ((code + zero('unique')));
CREATE STATISTICS spread ON (v + zero('statistics')) FROM item;
CREATE TABLE line (id int PRIMARY KEY, item int REFERENCES item CHECK (item > zero('check')));
CREATE TABLE stock (id int PRIMARY KEY, v amount) PARTITION BY HASH (id);
CREATE TABLE stock_0 PARTITION OF stock (CHECK (v >= zero('check')))
	FOR VALUES WITH (MODULUS 1, REMAINDER 0);
CREATE INDEX ON stock ((v + zero('index')));
CREATE TABLE visit (id int NOT NULL, s serial) PARTITION BY RANGE ((id + zero('key')));
CREATE TABLE early PARTITION OF visit FOR VALUES FROM (0) TO (100)
	PARTITION BY RANGE ((twice(id) + zero('inner key')));
CREATE TABLE early_all PARTITION OF early DEFAULT;
CREATE INDEX ON visit (twice(id));
INSERT INTO item (code) SELECT generate_series(1, 9);
INSERT INTO line VALUES (1, 1); INSERT INTO stock VALUES (1, 1); INSERT INTO visit VALUES (1);
SQL

# Each call has a session of its own, which has not loaded any expression yet.
sub only_owner_ok
{
	my ($sql, $node) = @_;
	my $offset = -s $g->server->logfile;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->server->safe_psql(($node // $a)->name, $sql);
	$_->wait_synced for $g->names > 1 ? $g->nodes : ();
	my $log = PostgreSQL::Test::Utils::slurp_file($g->server->logfile, $offset);
	my %runs = map { $_ => 1 } $log =~ /LOG: +code of ([\w ]+ run by (?!clerk|guest)\w+)/g;
	return is(join(', ', sort keys %runs), '', "no code runs as the caller of $sql");
}

sub calls_ok { only_owner_ok("SELECT count(*) FROM converge.$_") for @_; return }

calls_ok('advise()', q{obstacles('{item,stock,visit}')}, q{table_risks('item')});
only_owner_ok($g->create_call('a', 'ddl => true'));
only_owner_ok($g->join_call('b', 'a', 'ddl => true'), $b);
$g->count_in(qw(a b));
like(
	PostgreSQL::Test::Utils::slurp_file($g->server->logfile),
	qr/code of inner key run by clerk/,
	'the log shows who runs the code');

for my $t (qw(item stock visit))
{
	calls_ok map { s/\bT\b/'$t'/r }
	  $t ne 'visit'
	  ? (q{move_state(T, 'column')}, q{move_state(T, 'outside')})
	  : (),
	  q{set_table_options(T, 'row')}, q{set_table_options(T, 'column')},
	  'capture_subscriptions(T)', 'capture_subscriptions(T, false)',
	  q{refill(T, 'b')}, q{repair(T, 'b')}, 'orphans(T)',
	  'choices(T)';
	for
	  my $calls (['make_local(T)'], [ 'make_subscribed_copy(T)', 'make_subscribed_copy(T, false)' ])
	{
		calls_ok map { s/\bT\b/'$t'/r } @$calls;

		# without a key, only one node may have rows
		$b->sql('TRUNCATE visit') if $t eq 'visit';
		calls_ok "replicate('$t')";
	}
}
$a->sql(q{SELECT converge.set_voters('{a}')});
calls_ok q{publish('feed')}, q{change_key('item', 'by_code')}, q{change_key('item', 'item_pkey')},
  q{set_table_options('item', 'column', 'delete_wins')}, q{unique_everywhere('by_sum')},
  q{unique_here('by_sum')},
  q{set_strategy('item', 'n', 'counter')}, q{reset('item', 'n', '{"id": 1}')},
  q{explain_conflict('item', '{"id": 1}')}, q{row_on_nodes('item', '{"id": 1}')};
calls_ok q{resolve('(1,2)'::public.line)};

# --- conflicts ------------------------------------------------------------------------------------
$g->pause;
$a->sql('SET ROLE clerk; INSERT INTO item (id, code) VALUES (101, 21), (102, 22), (103, 23)');
$b->sql('SET ROLE clerk; INSERT INTO item (id, code) VALUES (201, 21), (202, 22), (203, 23)');
$g->resume;
$a->wait_for('SELECT count(*) FROM converge.quarantined_rows', '3');
my @keys = split /\n/, $a->sql('SELECT key FROM converge.quarantined_rows ORDER BY 1');
calls_ok q{choices('item')}, 'check()', "preview_unite('item', '$keys[0]')",
  "unite('item', '$keys[0]')", qq{restore('item', '$keys[1]', '{"code": 30}')},
  "discard('item', '$keys[2]')", "erase('item', '$keys[2]')", q{acknowledge('item')},
  q{set_branch_access('item', 'own', 'own', 'shop')}, q{set_branch_access('item', 'none')};

# --- tables that come and go ----------------------------------------------------------------------
$a->sql('TRUNCATE visit');    # with rows, it could not be replicated on one node
calls_ok q{unreplicate('visit')}, q{replicate_schema('public')};

# the owner itself could not alter this table, since a partition belongs to another role
$a->sql('SET converge.replicate_ddl = off; ALTER TABLE early_all OWNER TO guest');
only_owner_ok("SET converge.replicate_ddl = off; SELECT converge.$_('visit')")
  for qw(replicate unreplicate);
like(
	$a->sql(
		q{SET converge.replicate_ddl = off; SET enable_seqscan = off; BEGIN;
		SELECT converge.replicate('visit'); EXPLAIN SELECT * FROM early_all WHERE twice(id) = 2;
		ROLLBACK}),
	qr/Index Cond/,
	'the session still finds an index on an inlined function');
$g->count_out('b');
only_owner_ok('SELECT converge.leave_group()', $b);
only_owner_ok('SELECT converge.detach_copy()', $b);

done_testing();
