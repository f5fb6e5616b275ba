# Migrations of published tables and of array keys; and what replicate() says beforehand.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	ddl => 0,
	exclude => 'all',
	one_server => 1,
	conf => "wal_level = logical\nmax_prepared_transactions = 1");
my ($a, $b) = $g->nodes;

# --- all obstacles at once ------------------------------------------------------------------------
$a->sql(
	'CREATE SCHEMA s; CREATE TABLE s.good (id int PRIMARY KEY); CREATE TABLE s.bare (id int);
	CREATE TABLE s.seat (id int PRIMARY KEY, _converge int); CREATE TYPE s.kind AS (id int);
	CREATE TABLE s.typed OF s.kind'
);
is( $a->sql(
		q{SELECT "table", refused, sqlstate
		FROM converge.obstacles('{s.good,s.bare,s.seat,NULL,s.typed}')}
	),
	"s.bare|f|00000\ns.seat|t|42701\ns.typed|t|0A000\n|f|00000",
	'obstacles() lists refusals and limits');
$a->fails_ok(
	q{SELECT converge.replicate_schema('s')},
	'42701',
	qr/2 tables cannot be replicated.*s\.seat: .*_converge.*s\.typed: /s,
	'replicate_schema() names all tables that it refuses');
$b->sql('CREATE SCHEMA s; CREATE TABLE s.good (id int PRIMARY KEY); CREATE TABLE s.bare (id int)');
my $replicate =
	q{SET converge.default_state = 'outside'; }
  . q{SELECT converge.replicate_schema('s', '{seat,typed}', true)};
my (undef, undef, $said) = $a->try($replicate);
$b->sql($replicate);
like(
	$said,
	qr/NOTICE: +transactions that write to replicated tables cannot be prepared/,
	'replicate_schema() warns of two-phase commit');
my ($command) = $said =~ /"bare" has no key.*Give it a key: (.*?)\.$/ms;
$a->sql('INSERT INTO s.bare VALUES (1), (1)');
$g->wait_converged('s.bare');
$_->sql($command) for $g->nodes;
$g->converged_ok('the command for a table without a key', 's.bare');
is( $b->sql(
		q{SELECT state, (SELECT count(*) FROM s.bare) FROM converge.tables
		WHERE "table" = 's.bare'::regclass}
	),
	'outside|2',
	'the command for a table without a key removes the state column');

# --- published tables -----------------------------------------------------------------------------
$a->sql('CREATE ROLE app');
$g->all(
	q{CREATE TABLE t (id int PRIMARY KEY, x int, y int, z int); ALTER TABLE t OWNER TO app;
	GRANT CREATE ON SCHEMA public TO app;
	SELECT converge.replicate('t', state => 'column'); CREATE TABLE t_child () INHERITS (t)});
$a->sql(q{SELECT converge.publish('feed')});

sub published
{
	return $a->sql(
		"SELECT attnames FROM pg_publication_tables WHERE pubname = 'feed' AND tablename ~ '^$_[0]'"
	);
}
$g->all('DROP TABLE t_child')
  if is(published('t'), '{id,x,y,z}', 'a child that is not replicated is not published');
$g->all(
	'SET ROLE app; ALTER TABLE t DROP x; ALTER TABLE t ADD later int;
	ALTER TABLE t ALTER y TYPE bigint'
);
is(published('t'), '{id,y,z}', 'the owner of a published table drops a column and changes a type');
$g->all('SET ROLE app; ALTER TABLE t DROP id, ADD k int PRIMARY KEY');
is(published('t'), '{y,z,k}', 'a new primary key is published');
$a->sql('INSERT INTO t (k, y) VALUES (1, 1); UPDATE t SET y = 2');
$g->converged_ok('a published table with a new key is updated', 't');
$a->sql('CREATE PUBLICATION own FOR TABLE t (k, z)');
$a->fails_ok(
	'ALTER TABLE t DROP z',
	'2BP01',
	qr/publication own/,
	'a list that the user has made is left alone');
$_->sql('ALTER TABLE s.good DROP CONSTRAINT good_pkey') for $g->nodes;
is(published('good'), '{id}', 'a table that gets the column does not publish it');

# --- a key that is an array of strings ------------------------------------------------------------
$g->all(
	q{CREATE TABLE paths (path varchar(9)[] PRIMARY KEY, v int);
	SELECT converge.replicate('paths', state => 'outside')}
);
$a->sql(q{INSERT INTO paths VALUES ('{ab,cd}', 0), ('{{a},{"b  "}}', 0)});
$g->wait_converged('paths');
$g->all('ALTER TABLE paths ALTER path TYPE varchar(5)[]');
$b->sql('UPDATE paths SET v = 1');
$g->converged_ok('the elements of an array key become shorter', 'paths');
$a->fails_ok(
	'ALTER TABLE paths ALTER path TYPE varchar(2)[]',
	'55006',
	qr/cannot convert key column/,
	'a change of an array key that would cut off spaces is refused');

done_testing();
