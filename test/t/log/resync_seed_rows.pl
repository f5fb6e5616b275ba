# Two disconnected nodes run the same migration, which inserts rows, and then meet by a resync.
# check() names those rows, and no others.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my @owners = map { $_->as_owner } $g->nodes;
$g->migrate(join ';',
	map { "CREATE TABLE $_ (id serial PRIMARY KEY, label text)" } qw(tax unit visit));

$g->pause;
for my $owner (@owners)
{
	my $migration =
	  $owner->server->background_psql($owner->dbname, extra_params => [qw(-U application)]);
	$owner->sql("INSERT INTO tax (label) VALUES ('before')");
	$migration->query(<<'SQL');
BEGIN;
SET LOCAL converge.ddl_consistency = one;
INSERT INTO unit (label) VALUES ('seed');
ALTER TABLE tax ADD rate int;
INSERT INTO tax (label) VALUES ('seed'), ('seed'), ('deleted');
SQL
	$owner->sql("INSERT INTO visit (label) VALUES ('meanwhile')");
	$migration->query(<<'SQL');
ALTER TABLE visit ADD seconds int;
CREATE TABLE colour (id serial PRIMARY KEY, label text);
INSERT INTO colour (label) VALUES ('seed');
COMMIT;
SQL
	$migration->quit;
	$owner->sql(
		"DELETE FROM tax WHERE label = 'deleted'; UPDATE tax SET rate = 7;
		INSERT INTO tax (label) VALUES ('after')"
	);
}
$owners[0]->sql(
	"BEGIN; ALTER TABLE colour RENAME TO color;
	INSERT INTO color (label) VALUES ('only here'); COMMIT"
);
cut_log($g->nodes);
$g->resume;
$g->converged_ok('after the same migration on both', qw(tax unit visit color));

my $doubled = q{SELECT string_agg("table" || ' ' || (remote_row ->> 'label'), ', ' ORDER BY "table")
	FROM converge.conflicts WHERE conflict_type = 'inserted_twice'};
for my $node ($g->nodes)
{
	is($node->sql('SELECT state FROM converge.stat_resync'), 'done', $node->name . ' has resynced');
	is( $node->sql($doubled),
		'color seed, tax seed, tax seed, unit seed',
		'the node has noted the rows of the other run');
	is( $node->sql(
			q{SELECT string_agg(subject, ', ') FROM converge.diagnostics
			WHERE code = 'migration_rows_twice'}
		),
		'table color, table tax, table unit',
		'check() reports the rows that both runs have inserted');
}

done_testing();
