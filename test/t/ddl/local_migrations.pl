# Where DDL is not replicated, a migration that writes replicated rows gets a warning.  Its run on
# a second node is refused, or else check() reports it.
use strict;
use warnings;
use Converge;
use Test::More;

my $group = Converge->new_group(ddl => 0);
my ($first, $second) = map { $_->as_owner } $group->nodes;
my $twice = q{SELECT string_agg(subject, ', ' ORDER BY subject) FROM converge.diagnostics
	WHERE code = 'migration_wrote_twice'};
my $warning = qr/WARNING:  migration has written rows of replicated table/;

$group->migrate(
	q{CREATE TABLE schema_migrations (version text PRIMARY KEY, at timestamptz DEFAULT now());
	CREATE TABLE item (id int PRIMARY KEY, price int);
	CREATE TABLE post (id int PRIMARY KEY, n int)});
$group->replicate(qw(item post)) if Converge::by_hand();
$first->sql('INSERT INTO item VALUES (1, 12); INSERT INTO post VALUES (1, 0)');
$group->wait_converged(qw(item post));

# Runs SQL on a node, and returns its warnings.
sub warnings_of
{
	my ($node, $sql) = @_;
	my ($failed, undef, $messages) = $node->try($sql);
	die $messages if $failed;
	return $messages;
}

# Runs the command of the finding on the second node, and waits until both nodes have none.
sub acknowledge
{
	$second->sql($second->sql($twice =~ s/subject, ', '/command, ' '/r));
	return ok(
		$first->happens($twice, '') && $second->happens($twice, ''),
		'the command of the finding ends it on both nodes');
}

# --- what is no such migration --------------------------------------------------------------------
for my $sql (
	q{BEGIN; ALTER TABLE item ADD code uuid DEFAULT converge.uuid7();
		INSERT INTO schema_migrations VALUES ('1'); COMMIT},
	q{BEGIN; UPDATE item SET price = 0 WHERE false;
		INSERT INTO schema_migrations VALUES ('2'); COMMIT},
	q{BEGIN; CREATE TEMP TABLE load (id int); CREATE INDEX ON load (id);
		UPDATE post SET n = 1; COMMIT},
	q{BEGIN; ALTER TABLE post ADD gone int; UPDATE post SET n = 2; ROLLBACK; UPDATE post SET n = 0})
{
	unlike(warnings_of($_, $sql), $warning, 'no warning for ' . substr $sql, 7, 30)
	  for $first, $second;
}
$group->wait_converged(qw(item post));
is($first->sql($twice), '', 'none of these is a finding');

# --- a migration that a tool records --------------------------------------------------------------
like(
	warnings_of(
		$first,
		q{BEGIN; UPDATE item SET price = 1200 WHERE id = 1;
		INSERT INTO schema_migrations VALUES ('3'); COMMIT}),
	qr/$warning "item".*write rows on one node only/s,
	'a migration of a tool that writes replicated rows gets a warning');
$group->wait_converged('item');
is($second->sql($twice), '', 'one run is no finding');
my $again = q{UPDATE item SET price = price * 100; INSERT INTO schema_migrations VALUES ('3')};
$second->fails_ok(
	"BEGIN; $again; COMMIT",
	'55000',
	qr/rows of table "item" on node "${\ $first->name }" already/,
	'its second run is refused');
is($second->sql('SELECT price FROM item'), '1200', 'the rows are written once');
like(
	warnings_of(
		$second,
		q{UPDATE item SET price = 120000 WHERE id = 1; INSERT INTO schema_migrations VALUES ('3')}),
	$warning,
	'so does its second run, with other values and without a transaction');
ok($_->happens($twice, 'table item'), 'the second run is a finding on ' . $_->name)
  for $first, $second;
acknowledge();

like(
	warnings_of(
		$_,
		q{SET converge.ddl_consistency = 'one'; BEGIN; UPDATE item SET price = 1;
		INSERT INTO schema_migrations VALUES ('3a'); COMMIT}),
	$warning,
	'a setting overrules the refusal on ' . $_->name) for $first, $second;
ok($first->happens($twice, 'table item') && $second->happens($twice, 'table item'),
	'that is a finding too');
acknowledge();

# --- a migration that is a script -----------------------------------------------------------------
my $script = 'BEGIN; ALTER TABLE post ADD replies int; UPDATE post SET replies = 3; COMMIT';
like(warnings_of($first, $script), qr/$warning "post"/, 'DDL with an UPDATE gets a warning');
warnings_of($second, lc $script =~ s/ /\n  /gr);
ok($first->happens($twice, 'table post'), 'its second run is a finding, however it is spelled');
acknowledge();

# --- as the manual advises ------------------------------------------------------------------------
$group->migrate(
	q{BEGIN; ALTER TABLE item ADD cents int; INSERT INTO schema_migrations VALUES ('4'); COMMIT});
unlike(warnings_of($first, 'UPDATE item SET cents = price'),
	$warning, 'rows that are written apart from the migration get no warning');

done_testing();
