# The random values that ADD COLUMN gives to existing rows are equal on all nodes, and nobody can
# compute them: they come from a secret that the migration draws.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop; CREATE ROLE guest');
my ($a, $b, $c) = map { $g->database($_, 'OWNER shop') } qw(a b c);
my $token = 'ADD token uuid NOT NULL DEFAULT gen_random_uuid()';

# Several disconnected nodes are to add the same random values.
sub shop
{
	my ($node, $sql) = @_;
	return $node->sql("SET ROLE shop; SET converge.ddl_consistency = one; $sql");
}

sub tokens { my ($node, $table) = @_; return split /\n/, $node->sql("SELECT token FROM $table") }

sub distinct
{
	my %seen = map { $_ => 1 } @_;
	return scalar keys %seen;
}

sub secrets
{
	return split /\n/, $_[0]->sql(
		q{SELECT substring(derived, '[0-9a-f]{64}') FROM converge.column_history
		WHERE derived ~ '[0-9a-f]{64}' ORDER BY 1});
}

sub dump_of
{
	my ($node, @options) = @_;
	return (PostgreSQL::Test::Utils::run_command([ 'pg_dump', @options, '-d', $node->connstr ]))[0];
}

# --- a node without peers, and a copy of it -------------------------------------------------------
shop($a,
	'CREATE TABLE person (id int PRIMARY KEY); INSERT INTO person SELECT generate_series(1, 9)');
$g->create('a', 'ddl => true');
$g->server->safe_psql('postgres', 'CREATE DATABASE staging OWNER shop');
$g->server->safe_psql('staging', dump_of($a));
my $staging = Converge::Node->new('staging', $g->server, 'staging');
$staging->sql(sprintf q{SELECT converge.create_group('staging', '%s', ddl => false)},
	$staging->conninfo . ' user=replicator');
my (undef, undef, $said) = $a->try("SET ROLE shop; ALTER TABLE person $token");
is($said, '', 'the migration needs no notice');
shop($staging, "ALTER TABLE person $token");
my @first = (tokens($a, 'person'), tokens($staging, 'person'));
is(distinct(@first), 18, 'a group that was made from a dump gives other values');
shop($_, "ALTER TABLE person DROP token; ALTER TABLE person $token") for $a, $staging;
is(distinct(@first, tokens($a, 'person'), tokens($staging, 'person')),
	36, 'a column that is added again gets other values');

# --- while a node is away -------------------------------------------------------------------------
$g->join('b', 'a', 'ddl => true');
my %shapes = (
	keyed => 'CREATE TABLE T (id int PRIMARY KEY, v text)',
	keyless => 'CREATE TABLE T (id int, v text)',
	parted => 'CREATE TABLE T (id int PRIMARY KEY, v text) PARTITION BY HASH (id);
		CREATE TABLE T_0 PARTITION OF T FOR VALUES WITH (MODULUS 2, REMAINDER 0);
		CREATE TABLE T_1 PARTITION OF T FOR VALUES WITH (MODULUS 2, REMAINDER 1)');
my @tables = map { ("late_$_", "twin_$_") } sort keys %shapes;
my @late = grep { /late/ } @tables;
my @twins = grep { /twin/ } @tables;
my $columns = "$token, ADD ordered uuid DEFAULT converge.uuid7(), "
  . 'ADD pin float8 DEFAULT random(), ADD code text DEFAULT md5(random()::text || now())';
my %then = (
	renamed => 'ADD n uuid DEFAULT gen_random_uuid(); ALTER TABLE T RENAME n TO c',
	dice => 'ADD c int DEFAULT 1 + random() * 1000; ALTER TABLE T ALTER c TYPE int USING c * 100',
	spelled => 'ADD c uuid DEFAULT gen_random_uuid(); ALTER TABLE T ALTER c TYPE text',
	bare => 'ADD c uuid NOT NULL DEFAULT gen_random_uuid(); ALTER TABLE T ALTER c DROP DEFAULT');
my @changed = sort keys %then;
shop($a,
	($shapes{s/.*_//r} // $shapes{keyed}) =~
	  s/\bT(?=\b|_)/$_/gr . "; INSERT INTO $_ SELECT generate_series(1, 9)")
  for @tables, @changed;
$g->wait_converged(@tables, @changed);
$g->pause;
shop($b, "INSERT INTO $_ VALUES (20)") for @tables, @changed;
shop($a, "INSERT INTO $_ VALUES (10); ALTER TABLE $_ $columns") for @tables;
shop($a, "ALTER TABLE T $then{$_}" =~ s/\bT\b/$_/gr) for @changed;
shop($b, "ALTER TABLE $_ $columns") for @twins;

for my $table (@twins)
{
	shop($a, "INSERT INTO $table VALUES (11); DELETE FROM $table WHERE id = 3");
	shop($b, "INSERT INTO $table VALUES (21); UPDATE $table SET pin = 7 WHERE id = 2");
	shop($_, "UPDATE $table SET v = 'kept' WHERE id = 4") for $a, $b;
}
$g->resume;
$g->converged_ok('late rows get the same values everywhere', @late, @changed);
$g->converged_ok('two nodes have each run the migration', @twins);
is( $b->sql(
		"SELECT count(DISTINCT token), count(DISTINCT ordered), count(DISTINCT code),
			count(DISTINCT pin) FILTER (WHERE pin >= 0 AND pin < 1),
			min(substr(token::text, 15, 1) || substr(ordered::text, 15, 1)) FROM $_"),
	/twin/ ? '12|12|12|11|47' : '11|11|11|11|47',
	"each row of $_ has values of its own") for @tables;

# --- a node that joins later ----------------------------------------------------------------------
$g->join('c', 'a', 'ddl => true');
my @secrets = secrets($a);
is(join(' ', secrets($_)), "@secrets", $_->name . ' has the same secrets') for $b, $c;
$g->converged_ok('after the join', 'person', @tables);

# --- three twins, with values that merge ----------------------------------------------------------
shop($a, 'CREATE TABLE lucky (id int PRIMARY KEY); INSERT INTO lucky SELECT generate_series(1, 9)');
$g->wait_converged('lucky');
$g->pause;
my $n = 0;
for my $node ($a, $b, $c)
{
	$n++;
	shop(
		$node, "INSERT INTO lucky SELECT generate_series(${n}0, ${n}9);
		ALTER TABLE lucky $token UNIQUE, ADD luck converge.pncounter DEFAULT (random() * 1e9)::int8,
			ADD tag converge.lwwreg DEFAULT to_jsonb(gen_random_uuid()),
			ADD seen converge.maxreg DEFAULT now()");
	shop(
		$node, "UPDATE lucky SET luck = luck + 10000000000 WHERE id IN ($n, 4, ${n}0);
		INSERT INTO lucky (id, luck, seen) VALUES (${n}00, 0, NULL)");
}
$g->resume;
$g->converged_ok('three nodes have each added CRDT columns', 'lucky');
is( $a->sql(
		'SELECT sum(luck::int8 / 10000000000), count(DISTINCT tag::jsonb), count(seen),
			sum(luck::int8) FILTER (WHERE id >= 100) FROM lucky'),
	'9|42|39|0',
	'each row has one first value, and what was written since');

# --- what refers to the values of twins -----------------------------------------------------------
shop(
	$a, 'CREATE TABLE buyer (id int PRIMARY KEY); INSERT INTO buyer VALUES (1), (2);
	CREATE TABLE sale (id serial PRIMARY KEY, meant int, buyer uuid);
	CREATE TABLE visit (meant int, buyer uuid) PARTITION BY LIST (meant);
	CREATE TABLE visits PARTITION OF visit DEFAULT');
$g->wait_converged(qw(buyer sale visit));
$g->pause;
for my $node ($a, $b, $c)
{
	shop(
		$node, "ALTER TABLE buyer $token UNIQUE, ADD UNIQUE (id, token);
		ALTER TABLE sale ADD FOREIGN KEY (buyer) REFERENCES buyer (token);
		ALTER TABLE visit ADD FOREIGN KEY (meant, buyer) REFERENCES buyer (id, token)");
	shop($node, "INSERT INTO $_ (meant, buyer) SELECT id, token FROM buyer") for qw(sale visit);
}
my %handed_out = map { $_->name => $_->sql('SELECT token FROM buyer WHERE id = 1') } $a, $b, $c;
$g->resume;
$g->converged_ok('three nodes have each referred to their own values', qw(buyer sale visit));
is($a->sql("SELECT count(*) FROM $_ JOIN buyer b ON (b.id, token) = (meant, buyer)"),
	'6', "each row of $_ still refers to its buyer")
  for qw(sale visit);
is( $_->sql(
		sprintf q{SELECT id FROM buyer WHERE token = '%1$s' UNION
		SELECT (key ->> 'id')::int FROM converge.losses
		WHERE lost = '"%1$s"' AND column_name = 'token'},
		$handed_out{ $_->name }),
	'1',
	$_->name . ' can tell whose value it has handed out') for $a, $b, $c;

# --- who can see a secret -------------------------------------------------------------------------
my $any = join '|', map { ($_, unpack 'H*', $_) } @secrets;
for my $role (qw(guest shop))
{
	my $readable = $a->sql(
		qq{SELECT string_agg(format('SELECT t::text FROM %s t;', oid::regclass), '') FROM pg_class
		WHERE relkind IN ('r', 'v') AND has_table_privilege('$role', oid, 'SELECT')
			AND (relnamespace::regnamespace::text ~ '^converge'
				OR relname IN ('pg_seclabel', 'pg_attrdef', 'pg_description', 'pg_attribute'))});
	my (undef, $seen) = $g->server->psql('a', "SET ROLE $role; $readable", on_error_stop => 0);
	ok($seen =~ /pg_converge/ && $seen !~ $any, "role $role can read no secret");
}
my $dump = dump_of($a);
ok($dump =~ /SECURITY LABEL/ && $dump !~ $any, 'a dump has no secret');
ok(PostgreSQL::Test::Utils::slurp_file($g->server->logfile) !~ $any, 'the log has no secret');
my $labels = q{SELECT label FROM pg_seclabel WHERE objoid = 'twin_keyed'::regclass ORDER BY 1};
is($c->sql($labels), $a->sql($labels), 'the labels of all nodes are equal');

# --- a failed migration leaves no secret behind for the next --------------------------------------
shop(
	$a, q{DO $$ BEGIN
		BEGIN ALTER TABLE person ADD pin float8 DEFAULT random() CHECK (pin > 1);
		EXCEPTION WHEN check_violation THEN NULL; END;
		ALTER TABLE person ADD pin float8 DEFAULT random(); END $$});
$g->converged_ok('a migration that has caught an error', 'person');

# --- constraints ----------------------------------------------------------------------------------
shop(
	$a,
	'CREATE TABLE price (id int PRIMARY KEY, n int CHECK (n < 9)); INSERT INTO price VALUES (1, 0);
	ALTER TABLE price ADD CHECK (n > 0) NOT VALID');
shop($a, "ALTER TABLE price $token");
ok($b->happens("SELECT to_jsonb(p) ->> 'token' FROM price p", tokens($a, 'price')),
	'a row that violates a NOT VALID constraint gets its value');

done_testing();
