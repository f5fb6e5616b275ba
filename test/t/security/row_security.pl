# FORCE ROW LEVEL SECURITY: all rows are replicated, and a tenant learns nothing of another one's
# through our views and functions, although the application connects as the owner.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => 'all', one_server => 1);
my ($a, $b) = $g->nodes;
$a->sql('CREATE ROLE app; CREATE ROLE admin BYPASSRLS IN ROLE app');
sub tenant { return "SET ROLE app; SET app.tenant = $_[0]; $_[1]" }

for my $state (qw(column outside))
{
	my $t = "doc_$state";
	$g->all(
		"CREATE TABLE $t (id int PRIMARY KEY, tenant int, name text UNIQUE, v text);
		ALTER TABLE $t OWNER TO app, ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
		CREATE POLICY own ON $t USING (tenant = current_setting('app.tenant')::int)");
	$a->sql("INSERT INTO $t VALUES (1, 1, 'one'), (2, 2, 'secret')");
	$g->all(tenant(1, "SELECT converge.replicate('$t', state => '$state')"));
	$g->converged_ok("$state: one tenant replicates the rows of all", $t);
	is($b->sql("SELECT count(*) FROM $t") . $b->sql(tenant(1, "SELECT count(*) FROM $t")),
		'21', 'the policy holds');

	# a conflict, and a quarantined row, both of tenant 2
	$g->pause;
	$a->sql(tenant(2, "UPDATE $t SET v = 'secret a'; INSERT INTO $t VALUES (3, 2, 'taken')"));
	$b->sql(tenant(2, "UPDATE $t SET v = 'secret b'; INSERT INTO $t VALUES (4, 2, 'taken')"));
	$g->resume;
	$g->converged_ok('conflicts are resolved', $t);

	my $conflicts = qq{SELECT count(*) > 0 FROM converge.conflicts WHERE "table" = '$t'};
	is($a->sql(tenant(1, $conflicts)), 'f', 'converge.conflicts shows a tenant nothing');
	is($a->sql("SET ROLE admin; $conflicts"),
		't', 'converge.conflicts shows rows to a role that bypasses the policy');
	unlike($a->sql(tenant(1, qq{SELECT * FROM converge.explain_conflict('$t', '{"id": 2}')})),
		qr/secret|met/, 'explain_conflict() shows a tenant nothing of another');
	is( $a->sql(
			tenant(
				1,
				qq{SELECT converge.row_status('$t', '{"id": 4}'),
				converge.row_status('$t', '{"id": 2}')}
			)),
		'|',
		'row_status() shows a tenant nothing of another');
	my $made_up = qq{SELECT converge.state(jsonb_populate_record(NULL::$t, '{"id": 2}')) IS NULL};
	is($a->sql(tenant(1, $made_up)), 't', 'state() of a made-up row shows a tenant nothing');
	is($a->sql(tenant(2, "SELECT count(converge.state(t)) FROM $t t")),
		'2', 'state() works for the own rows of a tenant');
	$a->fails_ok(
		tenant(1, "SELECT * FROM converge.$_"),
		'42501',
		qr/row-level security hides rows/,
		"row security refuses a tenant $_")
	  for "compare('$t', 'b')", "repair('$t', 'b')", "row_on_nodes('$t', '2')", "digest('$t')",
	  "orphans('$t')",
	  "discard('$t', '{}')", "unite('$t', '{}')";
	my $quarantined = 'SELECT count(*) > 0 FROM converge.quarantined_rows';
	is(join(' ', map { $a->sql($_) } tenant(1, $quarantined), $quarantined),
		'f t', 'converge.quarantined_rows shows a tenant nothing');
	$a->fails_ok(
		tenant(1, "SELECT * FROM converge.$_"),
		'42501',
		qr/permission denied/,
		"a tenant has no privilege for $_"
	) for qw(quarantine tombstones conflict_log log), $state eq 'outside' ? 'states' : ();

	# what an administrator does reaches all rows
	is($a->sql("SET ROLE admin; SELECT converge.discard('$t', '{\"id\": 4}')"),
		'1', 'discard() works with BYPASSRLS');
	$a->sql(
		"SET converge.always_capture = off; SET session_replication_role = replica;
		INSERT INTO $t (id, tenant) VALUES (9, 2)"
	);
	$a->sql("SELECT converge.repair('$t', 'b', keep => 'there')");
	$g->converged_ok('repair() deletes a row whatever the policy says', $t);
	is($a->sql("SELECT count(*) FROM $t WHERE id = 9"),
		'0', 'the row that repair() has deleted is gone');
}

# --- a trigger that fires for applied changes is not bound by forced policies ---------------------
$b->sql(
	q{CREATE TABLE audit (tenant int);
	ALTER TABLE audit OWNER TO app, ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
	CREATE POLICY own ON audit USING (tenant = current_setting('app.tenant')::int);
	CREATE FUNCTION note() RETURNS trigger
		LANGUAGE plpgsql AS 'BEGIN INSERT INTO public.audit VALUES (NEW.tenant); RETURN NULL; END';
	CREATE TRIGGER note AFTER INSERT ON doc_column FOR EACH ROW EXECUTE FUNCTION note();
	ALTER TABLE doc_column ENABLE ALWAYS TRIGGER note});
$a->sql(tenant(3, 'INSERT INTO doc_column (id, tenant) VALUES (20, 3)'));
ok($b->wait_for('SELECT tenant FROM audit', '3'), 'a trigger writes for any tenant');

done_testing();
