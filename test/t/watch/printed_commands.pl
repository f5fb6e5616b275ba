# Every command that check(), advise() and tools/assess.sh print runs as printed, and has an effect.
# So does the first choice of each piece of advice, whose lines are comments.  After the commands of
# check(), each node still writes and migrates; group/followed_advice.pl has more of that.
use strict;
use warnings;
use Choices;
use Group;
use PostgreSQL::Test::Utils;
use List::Util ();
use Test::More;

my $g = Group->new(
	roles => 'CREATE ROLE shop LOGIN',
	conf => "fsync = on\nmax_prepared_transactions = 1\n");
my $server = $g->server;
my $schema = <<'SQL';
SET ROLE shop;
CREATE SCHEMA "It's";
SET search_path = "It's";
CREATE TABLE "User; --" (id serial PRIMARY KEY, "e mail" text UNIQUE);
CREATE UNIQUE INDEX ON "User; --" (lower("e mail"));
CREATE TABLE company (id uuid PRIMARY KEY, name text,
	slug text GENERATED ALWAYS AS (lower(name)) STORED UNIQUE);
CREATE TABLE invoice (id uuid PRIMARY KEY, company uuid REFERENCES company, number int,
	UNIQUE (company, number), n int, top int, labels text[], doc jsonb, ratio real, lo int,
	hi int, CHECK (lo < hi), stock int DEFAULT 5 CHECK (stock >= 0));
CREATE TABLE room (id int PRIMARY KEY, during int4range, EXCLUDE USING gist (during WITH &&),
	plan oid, seen oid);
CREATE VIEW seen AS SELECT seen FROM room;
CREATE TABLE receipt (no int PRIMARY KEY);
CREATE TABLE link (a int NOT NULL, b int NOT NULL, UNIQUE (a, b));
CREATE TABLE "Log" (id int, line text);
CREATE TABLE ids (name text PRIMARY KEY, next_id int8);
CREATE FUNCTION work() RETURNS void LANGUAGE plpgsql AS $$ BEGIN
	UPDATE invoice SET n = n + 1, top = greatest(top, 1), labels = array_append(labels, 'x'),
		doc = doc || '{}', ratio = ratio + 1, lo = lo + 1, stock = stock - 1 WHERE id = NULL;
	PERFORM max(no) + 1 FROM receipt;
END $$;
CREATE FUNCTION tell() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NOTIFY news;
	RETURN NULL; END $$;
CREATE TRIGGER "Tell all" AFTER INSERT ON room FOR EACH ROW EXECUTE FUNCTION tell();
INSERT INTO "Log" VALUES (1, 'x'), (1, 'x');
INSERT INTO receipt VALUES (7);
INSERT INTO invoice (id) VALUES (gen_random_uuid());
SQL
$schema .= "CREATE TABLE child$_ (id serial PRIMARY KEY, company uuid REFERENCES company);\n"
  for 1 .. 12;
my $deferrable =
  q{SET ROLE shop; CREATE TABLE "It's".seat (id int PRIMARY KEY DEFERRABLE INITIALLY DEFERRED)};

# The commands in the runs of lines that are comments.  Of several strategies only the first is
# taken.
sub first_choices
{
	my @lines = @_;
	my @choices =
	  map { [ Choices::in_suggestion($_) ] } join("\n", @lines, '') =~ /((?:^--.*\n)+)/mg;
	return map {
		(shift(@$_) // (), grep { !/set_strategy/ } @$_)
	} @choices;
}

# Paste each line that has a command into psql, with its comment.  Returns how many there were.
sub paste
{
	my ($node, $what, @lines) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	is( join("\n",
			grep { /\b(SELECT|ALTER|CREATE|DROP|UPDATE|INSERT|DELETE) [^;]*;/ }
			grep { !/^(-- )?[A-Z]+ / } @lines),
		'',
		"$what: no command hides in a sentence");
	is( join(
			"\n",
			grep {
					 /^(?!--)(.(?! --))*\b(set_strategy|unreplicate|unite|TYPE|IDENTITY)\b/
				  && /^[A-Z]{2,} /
			} @lines),
		'',
		"$what: no guess is printed alone");
	@lines = grep { /^[A-Z]{2,} / } @lines, $what =~ /advise|assess/ ? first_choices(@lines) : ();
	for my $line (@lines)
	{
		my ($rc, undef, $err) = $node->try("$line\n");
		is($rc, 0, "$what: " . substr($line, 0, 70)) or diag "$line\n$err";
	}
	return scalar @lines;
}

sub lines
{
	my ($node, $query) = @_;
	return grep { $_ ne '' } split /\n/, $node->sql($query);
}

# --- assess.sh, on a database without the extension -----------------------------------------------
$server->safe_psql('postgres', 'CREATE DATABASE plain OWNER shop');
my $plain = Converge::Node->new('plain', $server, 'plain');
$plain->sql("$schema; $deferrable");

sub assess
{
	my ($page) = run_command([ "$ENV{TESTDIR}/tools/assess.sh", $plain->connstr ]);
	return $page;
}
my $page = assess();
my @limits = (qr/"Log".*has no key.*seat/, qr/two-phase commit/);
like($page, $_, "assess.sh says $_") for @limits;
cmp_ok(paste($plain, 'assess.sh', map { s/^ +//r } split /\n/, $page),
	'>=', 5, 'assess.sh prints commands');
unlike(assess(), qr/has no key|\(plan\)|AS IDENTITY|notifies/, 'what was followed is gone');

# --- advise(), before and after create_group() ----------------------------------------------------
my $a = $g->database('a', 'OWNER shop');
$a->sql("$schema; $deferrable");
my $advice = $a->sql('SELECT "table", finding FROM converge.advise()');
like($advice, $_, "advise() says $_") for @limits, qr/unique value.*invoice \(company, number\)/;
unlike($advice, qr/no key.*link/, 'a unique index on NOT NULL columns is a key');
is( $a->sql("SELECT count(*) - count(DISTINCT split_part(finding, ';', 1)) FROM converge.advise()"),
	'0', 'each thing is said once');
my ($more) =
  lines($a, "SELECT suggestion FROM converge.advise() WHERE finding ~ 'parent.* and 2 more'");
is(scalar lines($a, $more), 13, 'a long list is one call away');
paste($a, 'advise() first', lines($a, 'SELECT suggestion FROM converge.advise()'));

my $z = $g->database('z', 'OWNER shop');
$z->sql($schema);
$g->create('z');
$g->count_out('z');
cmp_ok(
	paste(
		$z,
		'advise() on a node',
		lines($z, "SELECT suggestion FROM converge.advise() WHERE finding !~ 'no key'")),
	'>=', 10,
	'advise() prints commands');
paste(
	$z,
	'advise() in detail',
	lines($z, "SELECT suggestion FROM converge.advice_details('unique_constraint')"));
unlike(
	$z->sql('SELECT finding FROM converge.advise()'),
	qr/unique value|exclude each|maximum|appended|next id,/,
	'what was followed is gone');
$z->sql(
	q{CREATE TABLE "It's".login (id int PRIMARY KEY, name text UNIQUE);
	SELECT converge.unreplicate('"It''s".login')}
);
$z->sql(
	q{SELECT converge.replicate('"It''s".login', on_delete => 'delete_wins');
	SELECT converge.set_voters('{z}')}
);
my @guard = lines($z, q{SELECT suggestion FROM converge.advise('"It''s".login')});
like("@guard", qr/^SELECT converge\.unique_everywhere/, 'a guard is advised where it is possible');
paste($z, 'advise(table)', @guard);

# --- check(), on nodes that were set up by hand ---------------------------------------------------
my ($p, $q) = map { $g->database($_, 'OWNER shop') } qw(p q);
for my $node ($p, $q)
{
	my $other = $node == $p ? 'q' : 'p';
	$node->set('converge.node_name', $node->name);
	$node->set('converge.accept_ddl', 'all');
	$node->wait_ready;
	$node->sql("SELECT converge.grant_peer('replicator'); SELECT converge.add_peer('$other', '"
		  . $g->address($other)
		  . "')");
	$node->sql(
		q{SET ROLE shop; CREATE TABLE visit (id uuid PRIMARY KEY);
		CREATE TABLE person (id serial PRIMARY KEY, name text);
		CREATE TABLE "Account's" (id int PRIMARY KEY, email text UNIQUE)});
	like(
		($node->try(Converge::undivided("SELECT converge.replicate_schema('public')")))[2],
		qr/WARNING:  column id .* sequence/,
		'a serial key is warned of');
	$g->count_in($node->name);
}
my $codes = "SELECT string_agg(level || ' ' || code, ', ' ORDER BY code) FROM converge.diagnostics";

# Follow the advice on both nodes until none is left.
sub followed_ok
{
	my ($what, $found) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	ok($p->wait_for($codes, $found), "$what: check() finds it");
	for my $node ($p, $q)
	{
		paste($node, $what, lines($node, 'SELECT what_to_do FROM converge.check()'));
		$node->wait_synced if $found =~ /data_lost/;
	}
	ok($_->wait_for($codes, 'ok in_sync'), "$what: the finding is gone on " . $_->name) for $p, $q;
	$g->works_ok(
		$what, 'SET converge.replicate_ddl = on; SET ROLE shop',
		'visit', 'INSERT INTO visit (id) VALUES (gen_random_uuid())');
}

ok($p->wait_for($codes, 'warn ids_not_divided, ok in_sync'), 'ids can overlap');
$p->pause('q');
$q->pause('p');
$p->sql(q{INSERT INTO person (name) VALUES ('Ann'); INSERT INTO "Account's" VALUES (101, 'it''s')});
$q->sql(q{INSERT INTO person (name) VALUES ('Bob'); INSERT INTO "Account's" VALUES (102, 'it''s')});
$p->resume('q');
$q->resume('p');
my $quarantined = "SELECT what_to_do FROM converge.diagnostics WHERE code = 'rows_quarantined'";
my $exact_unite = qr/converge\.unite\('public\."Account''s"', '\{"id": 102\}'\)/;
ok($p->wait_for("SET ROLE shop; $quarantined", qr/^SELECT key, .* -- .*\sSELECT $exact_unite;/s),
	'the owner is offered the exact unite()');
unlike($p->sql("SET ROLE replicator; $quarantined"), qr/102/, 'others see no key');
Choices::take($p, q{"Account's"}, 'unite');
followed_ok('collisions',
	qr/^warn data_lost, fail ids_collided, warn ids_not_divided, ok in_sync$/);
is($q->sql('SELECT name FROM person ORDER BY 1'),
	"Ann\nBob", 'the row that was overwritten is back');

$q->sql('SELECT converge.own_sequences(3, 16)');
like(
	($q->try('SELECT converge.own_sequences(1, 16)'))[2],
	qr/WARNING:  node "p" already uses sequence offset 1/,
	'a share that is taken is pointed out');
like($p->sql($codes), qr/fail id_shares_overlap/, 'check() sees equal shares at once');
followed_ok('equal shares', qr/fail id_shares_overlap/);

$_->sql(
	q{CREATE TABLE "Coupon" (id int PRIMARY KEY);
	CREATE TABLE schema_migrations (version text PRIMARY KEY)}
) for $p, $q;
$p->sql('INSERT INTO "Coupon" VALUES (1)');
like(
	$p->sql('SELECT finding FROM converge.check()'),
	qr/^1 table is not replicated: public\."Coupon"$/m,
	'a table that stays local is named');
followed_ok('a local table', 'ok in_sync, warn table_local');
$g->converged_ok('the rows of the once local table arrive', '"Coupon"');

$_->sql("CREATE TABLE twice (id int PRIMARY KEY, name text); INSERT INTO twice VALUES (1, '"
	  . $_->name . "')")
  for $p, $q;
like(
	$p->sql("SELECT what_to_do FROM converge.diagnostics WHERE code = 'table_local'"),
	qr/^Some of these tables may have rows on several nodes/,
	'no command merges the rows of two nodes');
$_->sql('DROP TABLE twice') for $p, $q;

$_->sql('CREATE TABLE late (id int PRIMARY KEY)') for $p, $q;
$q->sql(
	"SELECT converge.replicate('late', on_delete => 'update_wins');
	SELECT converge.replicate_schema('public', future => true)"
);
followed_ok('tables of a peer', 'warn future_tables_local, ok in_sync, fail table_missing_here');
is($p->sql(q{SELECT on_delete FROM converge.tables WHERE "table" = 'late'::regclass}),
	'update_wins', 'a table of a peer is replicated with the options of the peer');

$q->set('converge.topology', 'p=East, q=west');
$q->set('converge.notify_channels', 'prices, "Big News"');
$q->set('converge.max_clock_skew', '400d');
$p->set('converge.ready', 'off');
$p->sql('SET converge.always_capture = off; ALTER TABLE person DISABLE TRIGGER ALL');
$p->sql("ALTER ROLE shop IN DATABASE p SET $_")
  for 'session_replication_role = replica', 'converge.always_capture = off';
$p->pause('q');
ok($p->wait_for($codes, qr/link_paused/), 'check() finds a paused link');
paste(
	$p,
	'a paused link',
	lines($p, "SELECT command FROM converge.diagnostics WHERE code = 'link_paused'"));
followed_ok('settings',
	qr/ready_off, fail replica_role_default(, warn setting_differs){3}, fail triggers_disabled/);
$p->set('converge.topology', 'q = WEST,p=east');
is($p->sql($codes), 'ok in_sync', 'the same value in another spelling is no difference');

$p->sql('CREATE SCHEMA scratch; CREATE TABLE scratch.t (id int, _converge int)');
is($p->sql("SELECT level, command IS NULL FROM converge.diagnostics WHERE code = 'table_local'"),
	'ok|t', 'a local schema is no warning, and a table that would be refused gets no command');

# --- the manual has every code --------------------------------------------------------------------
my $source = join '', map { slurp_file($_) } glob "$ENV{TESTDIR}/src/api/check/findings/*.sql";
my @codes = List::Util::uniq(
	$source =~ /^-- code: (\w+)$/mg,
	slurp_file("$ENV{TESTDIR}/src/api/check/sync_status.c") =~ /"(\w+)", "(?:ok|warn|fail)", /g,
	slurp_file("$ENV{TESTDIR}/src/api/check/check.c") =~
	  /cvg_col_text\("(\w+)"\), cvg_col_text\("(?:ok|warn|fail)"\)/g);
my @explained = map { /`(\w+)`/g }
  slurp_file("$ENV{TESTDIR}/docs/reference/findings.md") =~ /^\| (`[^|]*`) \| (?:ok|warn|fail)/mg;
is_deeply([ sort @explained ], [ sort @codes ], 'docs/reference/findings.md explains each code');

done_testing();
