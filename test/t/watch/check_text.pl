# After a network partition: the headline of check() and of the report is the worst finding,
# check_text() fits a terminal, and its commands work when they are pasted from there.
use strict;
use warnings;
use utf8;
use Converge;
use Encode qw(decode_utf8 encode_utf8);
use IPC::Run;
use Test::More;

my $g = Converge->new_group(names => [qw(paris london)], one_server => 1, local_ddl => 1);
my ($paris, $london) = $g->nodes;

# The lines that psql prints by default.
sub on_screen
{
	my ($query) = @_;
	local $ENV{PGCLIENTENCODING} = 'UTF8';
	IPC::Run::run([ 'psql', '-X', '-d', $paris->connstr, '-c', $query ], '>', \my $out)
	  or die "psql has failed\n";
	return split /\n/, decode_utf8($out);
}

sub too_wide
{
	my ($width, @lines) = @_;
	return join "\n", grep { length($_) + (() = /\p{Han}/g) > $width || /\+$/ } @lines;
}

# The command that is shown below the finding with this code.
sub command_of
{
	my ($code, @lines) = @_;
	my ($command) = join("\n", @lines, '') =~ /\[$code\]\n(?: {7}\S.*\n)*((?: {11,}\S.*\n)+)/;
	return encode_utf8($command // die "there is no command for $code\n");
}

$g->migrate(<<'SQL');
CREATE TABLE customer (id serial PRIMARY KEY, email text UNIQUE, city text);
CREATE TABLE orders (id serial PRIMARY KEY, customer int REFERENCES customer);
INSERT INTO customer VALUES (1001, 'ann@example.com', 'Paris'), (1002, 'bob@example.com', 'Bath');
SQL
my $rows = q{SELECT string_agg(level || ' ' || code, ', ') FROM converge.diagnostics};
ok($paris->wait_for($rows, 'warn durability_off, ok in_sync'), 'a warning comes before "in sync"');

$g->pause;
$paris->sql(
	"UPDATE customer SET city = 'Lyon' WHERE id = 1001; DELETE FROM customer WHERE id = 1002;
	INSERT INTO customer (email) VALUES ('eve')"
);
$london->sql(
	"UPDATE customer SET city = 'York' WHERE id = 1001; INSERT INTO orders (customer) VALUES (1002);
	INSERT INTO customer (email) VALUES ('eve')"
);
ok($paris->wait_for($rows, 'fail node_unreachable, warn link_paused, warn durability_off'),
	'an unreachable node comes first');
my @lines = on_screen('SELECT converge.check_text()');
like(
	$lines[2],
	qr/^ FAIL  sync: node "london" is unreachable \[node_unreachable\]$/,
	'an unreachable node comes first in check_text()');
$london->resume('paris');
$paris->runs_ok(command_of('link_paused', @lines),
	'the command for a paused link runs when it is pasted');
$g->wait_converged;

my ($worst) = $paris->sql('SELECT level, subject, finding FROM converge.check() LIMIT 1');
like($worst, qr/^warn\|table /, 'afterwards the headline is about the tables');
my $remedy = $paris->sql(q{SELECT what_to_do FROM converge.diagnostics WHERE code = 'data_lost'});
like($remedy, qr/write it again with UPDATE/, 'an overwritten value comes with its remedy');
unlike($remedy, qr/restore|undo_unite/,
	'an overwritten value comes without functions that only bring back rows');
like(
	$paris->sql('SELECT converge.report()'),
	qr{<h1 class="warn">table public\.\w+: },
	'the headline of the report is about the tables');
ok($paris->wait_for($rows, qr/warn durability_off, ok in_sync$/), 'the row "sync" is still there');
is(too_wide(40, on_screen('SELECT converge.check_text(40)')), '',
	'the text fits a narrow terminal');
@lines = on_screen('SELECT converge.check_text()');
is(too_wide(100, @lines), '', 'the text fits 100 columns by default');
my $words = join ' ', split ' ', "@lines";
is( join("\n",
		grep { index($words, $_) < 0 } split /\n/,
		$paris->sql('SELECT finding FROM converge.check()')),
	'',
	'the text has every finding');
note encode_utf8($_) for @lines;
my ($choice) = join("\n", @lines) =~ /^( {11}SELECT converge\.unite\([^;]*;)$/m;
$paris->sql($choice);
is($paris->sql('SELECT count(*) FROM converge.quarantined_rows'),
	'0', 'a choice is on lines of its own, and is no comment');
$paris->fails_ok(
	'SELECT converge.check_text(39)',
	'22023',
	qr/at least 40/,
	'there is a smallest width');

$paris->sql('SET converge.always_capture = off; ALTER TABLE orders DISABLE TRIGGER ALL');
like(
	$paris->sql('SELECT level, finding FROM converge.check() LIMIT 1'),
	qr/^fail\|replication triggers are disabled/,
	'a failure comes first');
unlike($paris->sql('SELECT finding FROM converge.check()'),
	qr/in sync/, 'no row says "in sync" beside a failure');
$paris->sql('ALTER TABLE orders ENABLE TRIGGER ALL');

# --- commands with long values, quotes, backslashes, tabs, newlines and wide characters ---
my $value = q{E'it''s -- not a comment; \\\\ \t \n \x01 :name $$ 東京  Größe '};
my $comment = "SELECT md5(shobj_description(oid, 'pg_database')) FROM pg_database
	WHERE datname = current_database()";
$london->sql(
	encode_utf8(
		"DO \$do\$ BEGIN EXECUTE format('COMMENT ON DATABASE db_london IS %L', repeat($value, 9));
		END \$do\$"
	));
for my $width (40, 41, 100)
{
	$paris->sql('COMMENT ON DATABASE db_paris IS NULL');
	$paris->wait_for(q{SELECT count(*) FROM converge.diagnostics WHERE code = 'database_differs'},
		'1');
	@lines = on_screen("SELECT converge.check_text($width)");
	is(too_wide($width, @lines), '', "a long value fits $width columns");
	$paris->sql(command_of('database_differs', @lines));
	is( $paris->sql($comment),
		$london->sql($comment),
		'a wrapped value is the same when it is pasted');
}

my $table = q{U&"Two\000Alines; ""a"" \\\\"};
$g->migrate("CREATE TABLE $table (id int PRIMARY KEY)");
$paris->sql("SET converge.always_capture = off; ALTER TABLE $table DISABLE TRIGGER ALL");
$paris->sql(command_of('triggers_disabled', on_screen('SELECT converge.check_text(60)')));
is($paris->sql('SELECT bool_and(capturing) FROM converge.tables'),
	't', 'a name with a newline is the same when it is pasted');

# --- a command within a hint ---
$paris->sql('CREATE INDEX by_email ON customer (email)');
$london->as_owner->sql('CREATE INDEX by_email ON customer (email)');
$paris->wait_for(q{SELECT count(*) FROM converge.diagnostics WHERE code = 'ddl_failed'}, '1');
my ($dismissal) =
  join("\n", on_screen('SELECT converge.check_text(50)')) =~ /^( {11}DELETE [^;]*;)$/m;
$paris->sql($dismissal);
is($paris->sql(q{SELECT count(*) FROM converge.diagnostics WHERE code = 'ddl_failed'}),
	'0', 'a command in a hint gets lines of its own');

done_testing();
