# The schema dumps of equal nodes are equal, and can be loaded into a group.  A copy without the
# extension is made as docs/operations/copies.md says.
use strict;
use warnings;
use Converge;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE app LOGIN');
my ($a, $b, $c) = map { $g->database($_, 'OWNER app') } qw(a b c);

sub dump_of
{
	my ($node, @options) = @_;
	my ($text, $errors) = run_command([ 'pg_dump', @options, '-d', $node->connstr ]);
	BAIL_OUT("pg_dump: $errors") if $errors =~ /error/;
	return $text =~ s/^\\(?:un)?restrict .*//mgr;
}

sub in_sync { $_->wait_synced for @_, @_; return }

$g->create('a', 'ddl => true');
$g->join('b', 'a', 'ddl => true');
$_->wait_for('SELECT converge.all_run(version) FROM converge.node_info()') for $a, $b;
$a->sql(<<'SQL');
SET ROLE app;
CREATE SCHEMA model;
CREATE TYPE model.mood AS ENUM ('ok');
ALTER TYPE model.mood RENAME VALUE 'ok' TO 'fine';
CREATE TABLE model.draft (id serial PRIMARY KEY, gone int, likes int);
ALTER TABLE model.draft RENAME TO post;
ALTER TABLE model.post DROP gone;
ALTER TABLE model.post ADD at timestamptz DEFAULT now(), ADD mood model.mood;
SELECT converge.set_strategy('model.post', 'likes', 'counter');
CREATE TABLE model.post_tag (post int REFERENCES model.post, tag int);
CREATE TABLE model.hit (id int PRIMARY KEY) PARTITION BY HASH (id);
CREATE TABLE model.hit_0 PARTITION OF model.hit FOR VALUES WITH (MODULUS 1, REMAINDER 0);
INSERT INTO model.post (likes) VALUES (1);
INSERT INTO model.post_tag VALUES (1, 1), (1, 1);
SQL
in_sync($a, $b);
$g->join('c', 'b', 'ddl => true');
in_sync($a, $b, $c);

my $model = dump_of($a, qw(-s -x -O -n model));
like($model, qr/ON TABLE model.post IS 'history/, 'the dump has the history of a table');
is(dump_of($b, qw(-s -x -O -n model)), $model,
	'a node that has run the commands has the same dump');
is(dump_of($c, qw(-s -x -O -n model)), $model, 'a node that has joined later has the same dump');

# --- a new tenant from the model ------------------------------------------------------------------
my ($rc, undef, $errors) = $a->try('SET ROLE app;' . $model =~ s/\bmodel\b/acme/gr);
is("$rc $errors", '0 ', 'the dump of a schema loads into the group under another name');
$a->sql(<<'SQL');
SET ROLE app;
INSERT INTO acme.post (id, likes) VALUES (1, 0);
INSERT INTO acme.post_tag VALUES (1, 2);
INSERT INTO acme.hit VALUES (1);
SQL
in_sync($a, $b, $c);
is($b->sql('SELECT count(*) FROM acme.post, acme.post_tag, acme.hit'),
	'1', 'the tables of a loaded schema are replicated, with and without a key');
is($b->sql(q{SELECT strategy FROM converge.strategies WHERE "table" = 'acme.post'::regclass}),
	'counter', 'a column has the strategy of its model');
is( dump_of($b, qw(-s -x -O -n acme)),
	dump_of($a, qw(-s -x -O -n acme)),
	'the new schema has the same dump on all nodes');

# --- a copy on a server without the extension -----------------------------------------------------
my $bare = Converge::new_server('bare', conf => "shared_preload_libraries = ''\n");
$bare->start;
$g->server->safe_psql('postgres', 'CREATE DATABASE scratch');
my $scratch = Converge::Node->new('scratch', $g->server, 'scratch');
$scratch->sql(dump_of($a));
$scratch->sql('DROP EXTENSION pg_converge CASCADE; DROP SCHEMA converge');
my $plain = dump_of($scratch, qw(-x -O));
unlike($plain, qr/converge/, 'the second dump has nothing of the extension');
$bare->safe_psql('postgres', $plain);
is($bare->safe_psql('postgres', 'SELECT * FROM model.post_tag'),
	"1|1\n1|1", 'the copy has the rows of a table without a key');

$a->fails_ok(
	'SELECT converge_internal.label_start()',
	'39P03',
	qr/only be called as an event trigger/,
	'the trigger for labels cannot be called');

done_testing();
