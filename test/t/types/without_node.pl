# CREATE EXTENSION alone, on a server that does not preload the library: the types work, strategies
# are recorded, and what was written stays right when two copies of the database become nodes.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $server =
  Converge::new_server('laptop', conf => "shared_preload_libraries = ''\nwal_level = replica\n");
$server->start;
my $path = 'SET search_path = public, converge; ';

sub database
{
	my ($name, $options) = @_;
	$server->safe_psql('postgres', "CREATE DATABASE $name " . ($options // ''));
	return Converge::Node->new($name, $server, $name);
}

# --- default privileges do not apply to the extension ---------------------------------------------
my $one = database('one');
$one->sql(<<'SQL');
CREATE ROLE "100% guest";
ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
ALTER DEFAULT PRIVILEGES REVOKE USAGE ON TYPES FROM PUBLIC;
ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO "100% guest" WITH GRANT OPTION;
SQL
my $defaults = 'SELECT defaclobjtype, defaclacl FROM pg_default_acl ORDER BY 1';
my $before = $one->sql($defaults);
$one->sql('CREATE EXTENSION pg_converge');
is($one->sql($defaults), $before, 'CREATE EXTENSION leaves the default privileges as they were');

# The peers of a restored server may call before it preloads the library.
for my $call (
	split /\n/,
	$one->sql(
		q{SELECT format('%s converge.%s(%L)', CASE prokind WHEN 'p' THEN 'CALL' ELSE 'SELECT' END,
			proname, '\x01')
		FROM pg_proc WHERE pronamespace = 'converge'::regnamespace AND pronargs = 1
			AND proargtypes[0] = 'bytea'::regtype ORDER BY 1}))
{
	unlike(($one->try($call))[2], qr/closed the connection/, "$call does not crash");
}
is($one->sql(<<'SQL'), 't|t|f|f', 'the objects of the extension have their own privileges');
SELECT has_function_privilege(r, 'converge.cart()', 'EXECUTE'),
	has_type_privilege(r, 'converge.cart', 'USAGE'),
	has_function_privilege(r, 'converge.leave_group()', 'EXECUTE'),
	has_table_privilege(r, 'converge.members', 'INSERT')
FROM (VALUES ('100% guest')) g (r)
SQL

# --- types ----------------------------------------------------------------------------------------
is($one->sql($path . <<'SQL'), '3|10|{"pen": 3}', 'updates and merges need no node');
SELECT merge(pncounter() + 1, pncounter() + 2)::bigint, merge('5'::pncounter, '5')::bigint,
	merge(add(cart(), 'pen'), add(cart(), 'pen', 2))::jsonb
SQL
is($one->sql(<<'SQL'), 't|t|t|t|t|t|{a:1,b:1}', 'clocks have their operators with any path');
SELECT c < '{a:2}', c <= c, c > '{}', c = c, c <> '{}', c # '{b:1}', c || '{b:1}'
FROM CAST('{a:1}' AS converge.vclock) c
SQL
$one->fails_ok(
	$path . "SELECT '1 {x 1\@9000000000000000}'::pncounter + 1",
	'55000',
	qr/timestamp in the future/,
	'a value from the future does not drag the local clock along');

for my $case (
	[ 'text', 'document', 'Hello', 'Re: ' ],
	[ 'text[]', 'rwset', '{a}', '{b}' ],
	[ 'text[]', 'orset', '{a}', '{b}' ],
	[ 'jsonb', 'cart', '{"pen": 1, "ink": 1}', '{"pen": 5}' ],
	[ 'jsonb', 'ormap', '{"a": {"x": 1}, "b": 1}', '{"a": {"y": 2}}' ],
	[ 'jsonb', 'lwwreg', '{"a": 1}', '{"b": 2}' ],
	[ 'jsonb', 'mvreg', '[1]', '[2]' ])
{
	my ($plain, $type, $own, $other) = @$case;
	my $query =
	  "SELECT ('$other' || v)::$type\::$plain, (v || '$other' || '$other')::$type\::$plain";
	is( $one->sql("$path $query FROM (SELECT merge($type(), '$own') OFFSET 0) s (v)"),
		$one->sql("$path $query FROM CAST('$own' AS $plain) v"),
		"beside a plain value, || of a $type is that of $plain");
}
is($one->sql($path . <<'SQL'), '{"pen": 3}', 'between two columns, || merges');
CREATE TEMP TABLE carts (a cart, b cart);
INSERT INTO carts VALUES ('{"pen": 1}', '{"pen": 2}');
SELECT (a || b)::jsonb FROM carts
SQL

# --- a migration ----------------------------------------------------------------------------------
my $migration = <<'SQL';
CREATE TABLE item (id int PRIMARY KEY, likes converge.pncounter DEFAULT '5',
	seats converge.bcounter, tags converge.orset CHECK (NOT tags @> '{bad}'), sold int, note text);
CREATE VIEW liked AS SELECT id FROM item WHERE likes = '5';
CREATE FUNCTION longer(text, text) RETURNS text IMMUTABLE
	RETURN CASE WHEN (length($1), $1) > (length($2), $2) THEN $1 ELSE $2 END;
SELECT converge.set_strategy('item', 'sold', 'Counter');
SELECT converge.set_strategy('item', 'note', ' FUNCTION:Longer');
SQL
my $strategies = 'SELECT column_name, strategy FROM converge.strategies ORDER BY 1';
my $recorded = "note|function:public.longer\nsold|counter";
$one->sql($migration);
is($one->sql($strategies), $recorded, 'strategies are recorded, in any letter case');
for my $mistake (
	[ "'id', 'max'", '42809', qr/cannot have a strategy/ ],
	[ "'likes', 'max'", '42809', qr/merged by its type/ ],
	[ "'note', 'counter'", '42804', qr/cannot be used for column/ ],
	[ "'note', 'function:other'", '42883', qr/does not exist/ ])
{
	my ($arguments, $code, $message) = @$mistake;
	$one->fails_ok("SELECT converge.set_strategy('item', $arguments)",
		$code, $message, "set_strategy($arguments) is refused as on a node");
}

my $other = database('other');
$other->sql('CREATE EXTENSION pg_converge');
$other->sql($migration);
my $definitions = <<'SQL';
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'item'::regclass
UNION ALL SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'item_tags_check'
UNION ALL SELECT pg_get_viewdef('liked')
SQL
is( $other->sql($definitions),
	$one->sql($definitions),
	'literals in definitions are the same in all databases');

$one->sql(q{INSERT INTO item (id, seats, tags, sold, note) VALUES (1, 10, '{new}', 7, 'a')});
$server->restart;
$one->runs_ok('UPDATE item SET seats = seats - 2', 'a bounded counter goes down after a restart');
$one->fails_ok(
	'UPDATE item SET seats = seats - 9',
	'23514',
	qr/holds rights to only 8/,
	'a bounded counter keeps its bound without a node');

# --- two copies become nodes ----------------------------------------------------------------------
my $two = database('two', 'TEMPLATE one');
for my $copy ($one, $two)
{
	# more updates than a value remembers one by one
	$copy->sql("UPDATE item SET likes = likes + 1, tags = tags + '@{[ $copy->name ]}';" x 40);
}
$server->append_conf('postgresql.conf', "shared_preload_libraries = 'pg_converge'");
$server->restart;
for my $node ($one, $two)
{
	$node->set('converge.node_name', $node->name);
	$node->wait_ready;
	$node->sql(q{SELECT converge.replicate('item')});
}
$_->set('converge.peers', join ', ', map { $_->name . '=' . $_->conninfo } $one, $two)
  for $one, $two;
my $row = 'SELECT likes::bigint, seats::bigint, tags::text[], sold FROM item';
ok($_->wait_for($row, '85|8|{new,one,two}|7'), 'the copies are merged on ' . $_->name)
  for $one, $two;

$one->pause('two');
$two->pause('one');
my @sellers = grep { ($_->try('UPDATE item SET seats = seats - 8'))[0] == 0 } $one, $two;
is(scalar @sellers, 1, 'one node has got the rights of the bounded counter');
$one->sql(q{UPDATE item SET sold = sold + 1, note = 'longest'});
$two->sql(q{UPDATE item SET sold = sold + 2, note = 'later'});
$one->resume('two');
$two->resume('one');
ok( $_->wait_for('SELECT sold, note FROM item', '10|longest'),
	'the recorded strategies are in effect on ' . $_->name) for $one, $two;
is($two->sql(<<'SQL'), 'two', 'a default gets its writer when it is stored');
INSERT INTO item (id) VALUES (2);
SELECT replica FROM item, converge.contributions(likes) WHERE id = 2
SQL

# --- a standby reads ------------------------------------------------------------------------------
$server->stop;
$server->set_standby_mode;
$server->start;
is($one->sql(<<'SQL'), '1', 'a standby compares with literals, and computes');
SELECT id FROM item WHERE tags @> '{new}' AND likes = '85' AND likes - 1 > 0
SQL

# --- the dump of a node loads without preload -----------------------------------------------------
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
system_or_bail('pg_dump', '-Fc', '-f', $dump, '-d', $one->connstr);
$server->stop;
unlink $server->data_dir . '/standby.signal';
$server->append_conf('postgresql.conf', "shared_preload_libraries = ''");
$server->start;
my $staging = database('staging');
command_ok([ 'pg_restore', '--exit-on-error', '-j', '3', '-d', $staging->connstr, $dump ],
	'the dump of a node loads in parallel');
is($staging->sql($strategies), $recorded, 'the restored database has the strategies');
is($staging->sql(<<'SQL'), '86|b', 'the restored database takes writes and migrations');
ALTER TABLE item ADD more text DEFAULT 'b';
SELECT FROM converge.set_strategy('item', 'more', 'max');
INSERT INTO item (id) VALUES (3);
DELETE FROM item WHERE id = 3;
UPDATE item SET likes = likes + 1 WHERE id = 1 RETURNING likes::bigint, more
SQL

done_testing();
