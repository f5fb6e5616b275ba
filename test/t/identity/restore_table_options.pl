# A group that is created from a dump treats each table as the dumped group did.
use strict;
use warnings;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
my $tables = q{SELECT string_agg(concat_ws(' ', relid::regclass, key_index::regclass, on_delete,
		granularity), ', ' ORDER BY relid::regclass::text)
	FROM converge.replicated JOIN pg_class c ON c.oid = relid
	WHERE relnamespace <> 'converge'::regnamespace};

# Restores the owner's dump of a database into a new one, and creates a group there.
sub group_from_dump
{
	my ($source, $name) = @_;
	my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
	command_ok([ qw(pg_dump -Fc -U shop -f), $dump, '-d', $source->connstr ], "$name: dumped");
	my $node = $g->database($name, 'OWNER shop');
	$node->sql('DROP EXTENSION pg_converge; DROP SCHEMA converge');
	command_ok([ 'pg_restore', '-d', $node->connstr, $dump ], "$name: restored");
	$g->create($name);
	return $node;
}

my $paris = $g->database('paris', 'OWNER shop');
$paris->sql(
	q{SET ROLE shop;
	CREATE TABLE account (id int PRIMARY KEY); CREATE TABLE page (id int PRIMARY KEY, body text);
	CREATE TABLE login (token text PRIMARY KEY); CREATE TABLE visit (page text);
	CREATE SCHEMA scratch; CREATE TABLE scratch.draft (id int PRIMARY KEY)});
is(group_from_dump($paris, 'first')->sql('SELECT count(*) FROM converge.tables'),
	5, 'the tables of a database that is no node do not count as local');

$g->create('paris', "schemas => '{public}'");
$paris->sql(
	q{SET ROLE shop;
	SELECT converge.set_table_options('account', on_delete => 'delete_wins');
	SELECT converge.set_table_options('page', granularity => 'row');
	SELECT converge.make_local('login'); INSERT INTO login VALUES ('only for paris')});
my $before = $paris->sql($tables);
like($before, qr/^account \S+ [^0] 0, page \S+ 0 1, visit \S+ 0 0$/, 'the tables differ');

$paris->try(q{SET ROLE shop; SELECT converge.replicate_schema('public', '{cache}', true)});
is($paris->sql($tables), $before, 'excluding another table leaves a local one alone');

my $restored = group_from_dump($paris, 'restored');
is($restored->sql($tables), $before, 'the restored group has the same tables and options');
my $joined = $g->database('joined', 'OWNER shop');
$g->join('joined', 'restored');
is($joined->sql($tables), $before, 'and so has a node that joins it');
is($joined->sql('SELECT count(*) FROM login'), 0, 'which gets no rows of the local table');
is($joined->sql('SHOW converge.replicate_ddl; SHOW converge.accept_ddl'),
	"on\nall", 'and replicates migrations, like the group');

$restored->sql(q{SET ROLE shop; SELECT converge.replicate('login')});
like($restored->sql($tables), qr/login/, 'replicate() ends being local');

done_testing();
