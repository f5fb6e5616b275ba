# A recovery needs no person for lost archivals, changes of keys, guards, copies and views.
use strict;
use warnings;
use Branches;
use Test::More;

my @archived = qw(copied piped doomed);
my $chain = Branches->new(
	q{CREATE TABLE copied (shop int, id int, cents int, PRIMARY KEY (shop, id));
	CREATE TABLE piped (LIKE copied INCLUDING ALL);
	CREATE TABLE doomed (LIKE copied INCLUDING ALL);
	CREATE TABLE parted (LIKE copied INCLUDING ALL) PARTITION BY RANGE (id);
	CREATE TABLE parted_1 PARTITION OF parted FOR VALUES FROM (0) TO (10);
	CREATE TABLE parted_2 PARTITION OF parted FOR VALUES FROM (10) TO (20);
	CREATE TABLE archive (LIKE copied INCLUDING ALL);
	CREATE TABLE keyless (x int, y int);
	CREATE TABLE numbered (x int, y int);
	CREATE TABLE rekeyed (x int NOT NULL, y int PRIMARY KEY);
	CREATE TABLE visit (shop int, id int, code int NOT NULL, PRIMARY KEY (shop, id));
	CREATE TABLE login (id int PRIMARY KEY, mail text, nick text);
	SELECT converge.set_table_options('login', 'column', 'delete_wins');
	CREATE UNIQUE INDEX login_mail ON login (mail);
	CREATE UNIQUE INDEX login_nick ON login (nick);
	CREATE TABLE widened (id int PRIMARY KEY, mail varchar(9));
	CREATE TABLE dropped (LIKE widened INCLUDING ALL);
	CREATE TABLE loosened (LIKE widened INCLUDING ALL);
	CREATE UNIQUE INDEX widened_mail ON widened (mail);
	CREATE UNIQUE INDEX dropped_mail ON dropped (mail);
	CREATE UNIQUE INDEX loosened_mail ON loosened (mail);
	SELECT converge.set_table_options(t, 'column', 'delete_wins')
	FROM unnest('{widened,dropped,loosened}'::regclass[]) t;
	CREATE TABLE cart (key text PRIMARY KEY, value converge.mvreg);
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
	FROM unnest('{copied,piped,doomed,parted,visit}'::regclass[]) t;
	SELECT converge.set_branch_access(t, 'all')
	FROM unnest('{keyless,numbered,rekeyed}'::regclass[]) t;
	CREATE MATERIALIZED VIEW refreshed AS SELECT count(*) FROM keyless;
	CREATE MATERIALIZED VIEW untouched AS SELECT count(*) FROM keyless;
	INSERT INTO keyless VALUES (1, 1), (1, 2), (2, 3), (3, 4), (3, 5), (3, 6);
	INSERT INTO numbered SELECT x, y FROM keyless; INSERT INTO rekeyed SELECT x, y FROM keyless;
	INSERT INTO visit VALUES (0, 1, 1)});
my $office = $chain->node('office');
my $app = $office->as_owner;
my ($leeds, $york) = map { $chain->open_branch(@$_) } [ leeds => 7 ], [ york => 8 ];
$_->set('converge.tombstone_retention', '1h') for $office, $leeds, $york;
$office->sql(q{SELECT converge.set_voters('{office}')});
$app->sql(q{SELECT converge.unique_everywhere('login_nick')});
$leeds->sql("INSERT INTO $_ VALUES (7, 1, 100), (7, 11, 300)") for @archived, 'parted';
$leeds->sql('INSERT INTO visit VALUES (7, 2, 1), (7, 3, 1), (7, 4, 2)');
$york->sql('INSERT INTO visit VALUES (8, 5, 1), (8, 6, 1), (8, 7, 2)');
$chain->sync;
$chain->back_up('office');

# only the shop has the sales with the id 2, and it does not send them by itself
$app->sql("INSERT INTO $_ VALUES (7, 2, 200)") for @archived, 'parted';
$chain->sync;
for my $command (
	'BEGIN; CREATE TABLE old_1 AS SELECT * FROM copied WHERE id < 10;
		DELETE FROM copied WHERE id < 10; COMMIT',
	'CREATE TABLE old_2 AS WITH gone AS (DELETE FROM piped WHERE id < 10 RETURNING *) TABLE gone',
	'BEGIN; CREATE TEMP TABLE ids AS SELECT id FROM doomed WHERE id < 10;
		DELETE FROM doomed WHERE id IN (TABLE ids); COMMIT',
	'BEGIN; INSERT INTO archive TABLE parted_1; DROP TABLE parted_1; COMMIT',
	'DELETE FROM keyless WHERE y IN (2, 4, 5); ALTER TABLE keyless ADD PRIMARY KEY (x)',
	'ALTER TABLE numbered ADD id int; UPDATE numbered SET id = 10 * y;
		ALTER TABLE numbered ADD PRIMARY KEY (id)',
	'DELETE FROM rekeyed WHERE y IN (2, 4, 5);
		ALTER TABLE rekeyed DROP CONSTRAINT rekeyed_pkey, ADD PRIMARY KEY (x)',
	q{DELETE FROM visit WHERE id IN (2, 6); CREATE UNIQUE INDEX visit_code ON visit (shop, code);
		SELECT converge.change_key('visit', 'visit_code')},
	q{SELECT converge.unique_everywhere('login_mail'); SELECT converge.set_copies('cart', 2)},
	q{SELECT converge.unique_here('login_nick'); DROP INDEX login_nick},
	'CREATE MATERIALIZED VIEW created AS SELECT count(*) FROM keyless;
		ALTER MATERIALIZED VIEW created RENAME TO renamed',
	q{BEGIN; COMMENT ON TABLE keyless IS 'keyed'; REFRESH MATERIALIZED VIEW refreshed; COMMIT},
	'INSERT INTO keyless VALUES (4, 7), (5, 8), (6, 9), (7, 10)')
{
	$app->sql($command);
	$chain->sync;
}
my $rekeyed = 'SELECT x, y FROM keyless ORDER BY y; SELECT x, y, id FROM numbered ORDER BY y;
	SELECT x, y FROM rekeyed ORDER BY y; SELECT shop, id, code FROM visit ORDER BY id';
my $calls = 'SELECT index_name FROM converge.guards; SELECT copies FROM converge.placement';
my %before = map { $_->name => $_->sql($rekeyed) } $office, $leeds, $york;
$chain->restore('office');
$office->sql(q{SELECT converge.recover_from('leeds')});
$chain->await_reinitialized;

sub sales
{
	my ($node, $table) = @_;
	return $node->sql("SELECT string_agg(id || ':' || cents, ' ' ORDER BY id) FROM $table");
}

for my $node ($office, $leeds)
{
	is(sales($node, $_), '1:100 2:200 11:300', "$_: CREATE TABLE AS is undone on " . $node->name)
	  for qw(copied piped);
}
is(sales($office, 'doomed'), '11:300', 'a temporary table is no archive');
my $to_review = 'FROM converge.losses WHERE NOT acknowledged';
is( $office->sql("SELECT lost $to_review AND kind = 'table_dropped'"),
	'{"id": 1, "shop": 7, "cents": 100}',
	"a dropped partition's sale in the backup has a record to review");
is( $office->sql(
		qq{SELECT lost ? 'from' $to_review AND kind = 'unrecovered'
		AND "table" = 'archive'::regclass}
	),
	't',
	'the later ones are in the span of time that the archive has lost');

is($_->sql($rekeyed), $before{ $_->name }, 'the rows under new keys are back on ' . $_->name)
  for $office, $leeds, $york;
is( $office->sql(
		q{SELECT string_agg(lost ->> 'y', ' ' ORDER BY lost -> 'y') FROM converge.losses
		WHERE "table" = 'keyless'::regclass AND kind = 'deleted' AND acknowledged}),
	'1 2 4 5 6',
	'the duplicates are on record');
is($_->sql($calls), "login_mail\n2", 'guards and copies are back on ' . $_->name)
  for $office, $leeds, $york;
$office->sql($_) for 'DELETE FROM converge.votes', q{SELECT converge.set_voters('{office}')};
$app->runs_ok(q{INSERT INTO login VALUES (1, 'a@', 'a')}, 'the guard works with a new voter');
is($office->sql('TABLE renamed; TABLE refreshed; TABLE untouched'),
	"7\n7\n0", 'the views that lost commands have filled are refreshed, and no others');
$chain->is_well_ok(qw(office leeds york));

# the guards of a dump are later than the lost calls
$app->sql("SELECT converge.unique_everywhere('${_}_mail')") for qw(widened dropped loosened);
$chain->sync;
$chain->dump_office;
$app->sql("SELECT converge.unique_here('${_}_mail')") for qw(widened dropped loosened);
$app->sql(
	q{ALTER TABLE widened ALTER mail TYPE text; SELECT converge.unique_everywhere('widened_mail');
	DROP TABLE dropped; DROP INDEX loosened_mail; CREATE INDEX loosened_mail ON loosened (mail)});
$app->sql(
	q{SELECT converge.unique_here('login_mail'); DROP INDEX login_mail;
	INSERT INTO numbered VALUES (1, 1, 1);
	DELETE FROM numbered WHERE y NOT IN (3, 6) AND id > 1;
	ALTER TABLE numbered DROP CONSTRAINT numbered_pkey, ADD PRIMARY KEY (x)});
$chain->sync;
%before = map { $_->name => $_->sql($rekeyed) } $office, $leeds, $york;
$chain->restore_dump;
$office->sql(q{SELECT converge.recover_from('leeds')});
$chain->await_reinitialized;
is($_->sql($rekeyed), $before{ $_->name }, 'a dump takes a new key too on ' . $_->name)
  for $office, $leeds, $york;
$app->runs_ok(q{INSERT INTO login VALUES (2, 'a@', 'a')}, 'a dropped index has no guard');
is( $office->sql('SELECT index_name, definition FROM converge.guards'),
	'widened_mail|text USING btree (mail)',
	'a guard follows its index, and goes if that is gone or no longer unique');
$app->runs_ok(q{INSERT INTO widened VALUES (1, 'a@')}, 'and its table takes writes');

done_testing();
