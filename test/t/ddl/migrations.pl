# A migration reaches nodes one after the other, while applications write on
# all of them: what was written with another definition is read with that one,
# and all end equal.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], ddl => 0);
my ($a, $b, $c) = $g->nodes;

# T is the table.  new: a write with the new definition, old: further ones with the old one.
my %kind = (
	add => { ddl => 'ALTER TABLE T ADD c int', new => 'UPDATE T SET c = id' },
	add_default => {
		ddl => 'ALTER TABLE T ADD c int NOT NULL DEFAULT 5',
		new => 'UPDATE T SET c = 6 WHERE id = 1'
	},
	add_default_dropped => {
		ddl => 'ALTER TABLE T ADD c int NOT NULL DEFAULT 5; ALTER TABLE T ALTER c DROP DEFAULT',
		new => 'INSERT INTO T (id, c) VALUES (101, 7)'
	},
	drop => { ddl => 'ALTER TABLE T DROP b' },
	rename =>
	  { ddl => 'ALTER TABLE T RENAME a TO z', new => "UPDATE T SET z = 'renamed' WHERE id = 1" },
	rename_again => {
		ddl => 'ALTER TABLE T RENAME a TO z; ALTER TABLE T ADD a int',
		new => 'UPDATE T SET a = 1 WHERE id = 2'
	},
	exchange => {
		ddl =>
		  'ALTER TABLE T RENAME a TO x; ALTER TABLE T RENAME v TO a; ALTER TABLE T RENAME x TO v'
	},
	bigint => {
		ddl => 'ALTER TABLE T ALTER b TYPE bigint',
		new => 'UPDATE T SET b = 5000000000 WHERE id = 1'
	},
	smallint => { ddl => 'ALTER TABLE T ALTER b TYPE smallint' },
	key_bigint => {
		ddl => 'ALTER TABLE T ALTER id TYPE bigint',
		new => 'INSERT INTO T (id) VALUES (5000000000)'
	},
	text_to_int => {
		ddl => "ALTER TABLE T ALTER n DROP DEFAULT, ALTER n TYPE int USING n::int",
		new => 'UPDATE T SET n = n + 1 WHERE id = 2'
	},
	longer => {
		ddl => 'ALTER TABLE T ALTER v TYPE varchar(50)',
		new => "UPDATE T SET v = repeat('x', 50) WHERE id = 1"
	},
	json => { ddl => 'ALTER TABLE T ALTER j TYPE jsonb' },
	# the lock keeps a peer's row from arriving between the two statements
	not_null => {
		ddl => "BEGIN; LOCK T; UPDATE T SET v = '' WHERE v IS NULL;"
		  . ' ALTER TABLE T ALTER v SET NOT NULL; COMMIT'
	},
	check => {
		ddl => "ALTER TABLE T ADD CHECK (b < length(a) + 500)",
		new => 'UPDATE T SET b = 3 WHERE id = 2'
	},
	unique => { ddl => 'ALTER TABLE T ADD UNIQUE (a, id)' },
	rename_table => {
		ddl => 'ALTER TABLE T RENAME TO T_new',
		name => 'T_new',
		new => 'UPDATE T_new SET b = 9 WHERE id = 3'
	},
	schema => {
		ddl => 'ALTER TABLE T SET SCHEMA other',
		name => 'other.T',
		new => 'UPDATE other.T SET b = 9 WHERE id = 3'
	},
	drop_table => { ddl => 'DROP TABLE T', gone => 1 },
	unreplicate => { ddl => "SELECT converge.unreplicate('T')", gone => 1 });
my @kinds = sort keys %kind;
sub text_for { my ($kind, $text) = @_; return $text =~ s/\bT(?=\b|_)/t_$kind/gr }

$g->all('CREATE SCHEMA other');
for my $k (@kinds)
{
	$g->all(
		text_for(
			$k,
			"CREATE TABLE T (id int PRIMARY KEY, a text DEFAULT 'a', b int DEFAULT 1,
			v varchar(20), n text DEFAULT '1', j json)"
		));
	$g->replicate("t_$k");
	$a->sql(
		text_for($k, "INSERT INTO T (id, v, j) SELECT i, 'v', '{}' FROM generate_series(1, 9) i"));
}
$g->converged_ok('before the migration', map { "t_$_" } @kinds);

# --- c goes away, with writes that nobody has ------------------------------------------
$_->pause('c') for $a, $b;
$c->sql(
	text_for(
		$_,
		"INSERT INTO T (id) VALUES (31); UPDATE T SET a = 'away', b = 3 WHERE id IN (2, 8);
		DELETE FROM T WHERE id = 3"
	)) for @kinds;
$c->server->stop;

# --- a is migrated first -----------------------------------------------------------
$a->pause('b');
$b->pause('a');
for my $k (@kinds)
{
	$b->sql(
		text_for(
			$k,
			"INSERT INTO T (id) VALUES (11); UPDATE T SET a = 'old', b = 2 WHERE id IN (1, 4);
			DELETE FROM T WHERE id = 5"
		));
	$a->sql(text_for($k, $kind{$k}{ddl}));
	$a->sql(text_for($k, $kind{$k}{new})) if $kind{$k}{new};
}
$b->sql("INSERT INTO t_add (id) VALUES (12)");
$a->resume('b');
ok( $a->wait_for('SELECT count(*) FROM t_add WHERE id = 12', '1'),
	'the node that was migrated first takes what the other writes');
$b->sql(
	text_for(
		$_,
		"INSERT INTO T (id) VALUES (13); UPDATE T SET v = 'later' WHERE id = 6;
		DELETE FROM T WHERE id = 7"
	)) for @kinds;
$b->sql("INSERT INTO t_add (id) VALUES (14)");
ok( $a->wait_for('SELECT count(*) FROM t_add WHERE id = 14', '1'),
	'the migrated node goes on taking rows of the old definition');
is( $a->sql(
		"SELECT string_agg(table_name::text || ' ' || passed, ', ' ORDER BY table_name)
		FROM converge.table_history WHERE passed > 0"
	),
	't_drop_table 7, t_unreplicate 7',
	'changes of tables that are gone are counted');
is($a->sql('SELECT string_agg(DISTINCT reason, \',\') FROM converge.quarantine'),
	'check', 'a row without a value that is needed now is quarantined');

# --- and b last -----------------------------------------------------------------------
$b->sql(text_for($_, $kind{$_}{ddl})) for @kinds;
$b->resume('a');

# --- c is back ---------------------------------------------------------------------------
$c->start;
$_->resume('c') for $a, $b;
$c->sql(text_for($_, $kind{$_}{ddl})) for @kinds;
for my $k (grep { !$kind{$_}{gone} } @kinds)
{
	my $name = text_for($k, $kind{$k}{name} // 'T');
	$_->sql("UPDATE $name SET b = 100 WHERE id = 9") for $k eq 'drop' ? () : ($a, $b);
	ok($g->wait_converged($name), "equal after: $kind{$k}{ddl}");
	# states may name a column as it was when the row was written
	my $rows = "SELECT (to_jsonb(t) - '_converge')::text FROM $name t ORDER BY id";
	is($_->sql($rows), $a->sql($rows), 'the nodes have the same values after the migration')
	  for $b, $c;
}
is($a->sql('SELECT z FROM t_rename WHERE id IN (4, 6) ORDER BY id'),
	"old\na", 'a renamed column has what was written under its former name');
is($b->sql('SELECT count(*) FROM t_add_default_dropped WHERE c = 5'),
	'9', 'a column that was added has what its rows got');
is($a->sql('SELECT count(*) FROM converge.quarantine'), '0', 'no row stays in the quarantine');

# --- while all nodes are written to --------------------------------------------------------
# What the writers name is there before and after.
my @busy =
  qw(add add_default bigint check drop exchange key_bigint rename rename_again text_to_int);
my $dir = PostgreSQL::Test::Utils::tempdir();
my @scripts;
for my $k (@busy)
{
	$g->all(
		"CREATE TABLE l_$k (id int PRIMARY KEY, a text DEFAULT 'a', b int DEFAULT 1,
		v varchar(20), n text DEFAULT '1', j json)"
	);
	$g->replicate("l_$k");
	PostgreSQL::Test::Utils::append_to_file("$dir/$k.sql", <<"SQL");
\\set id random(1, 30)
INSERT INTO l_$k (id) VALUES (:id) ON CONFLICT (id) DO UPDATE SET j = to_json(:id);
\\set id random(1, 30)
UPDATE l_$k SET j = '{}' WHERE id = :id;
DELETE FROM l_$k WHERE id = :id + 1;
SQL
	push @scripts, '-f', "$dir/$k.sql";
}
my %load =
  map { $_->name => $_->start_load('-c', '2', '-T', $Converge::timeout, @scripts) } $g->nodes;
my $all_write = sub {
	my %seq = map { $_->name => $_->sql('SELECT last_seq FROM converge.node_info()') } $g->nodes;
	ok($_->wait_for("SELECT last_seq > $seq{$_->name} + 100 FROM converge.node_info()"),
		$_->name . " writes $_[0]")
	  for $g->nodes;
};
for my $node ($a, $c, $b)
{
	$all_write->('before ' . $node->name . ' is migrated');
	$node->sql($kind{$_}{ddl} =~ s/\bT\b/l_$_/gr) for @busy;
}
$all_write->('after all are');
$_->stop_load($load{ $_->name }) for $g->nodes;
$g->converged_ok('migrated while all were written to', map { "l_$_" } @busy);

done_testing();
