# The update keeps what users have made of our objects, and leaves their own objects alone.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

# Return a database of this release in which the statements have run, with today's library.
sub before_update
{
	my ($name, $built, $sql) = @_;
	my $server = Converge::new_server($name, cluster => { install_path => Release::copy($built) });
	my $node = Converge::Node->new($name, $server, 'postgres');
	$node->start;
	$node->sql("CREATE ROLE guest; CREATE EXTENSION pg_converge; $sql");
	Release::install($node);
	return $node;
}

# --- what somebody has made of our functions ---------------------------------------------------
my $used = before_update('used', Converge::built_release('0.1.0'), <<'SQL');
CREATE FUNCTION publish(t regclass) RETURNS void BEGIN ATOMIC SELECT converge.replicate(t); END;
CREATE VIEW all_tables AS SELECT * FROM converge.replicate_schema('public');
REVOKE EXECUTE ON FUNCTION converge.replicate FROM PUBLIC
SQL
$used->sql('ALTER EXTENSION pg_converge UPDATE');
is( $used->sql(
		q{SELECT pg_get_function_arguments(p.oid) LIKE '%state text%',
		has_function_privilege('guest', p.oid, 'EXECUTE'),
		pg_get_functiondef('publish'::regproc) ~ 'converge.replicate\(',
		pg_get_viewdef('all_tables') ~ 'replicate_schema' FROM pg_proc p
		WHERE p.pronamespace = 'converge'::regnamespace AND p.proname = 'replicate'}),
	't|f|t|t',
	'functions with further arguments are those that users call, with the rights that were given');

# --- the schema converge_internal, which came with 0.6.0 ---------------------------------------
my $node = before_update('before_schema', Converge::built_release('0.5.0'), <<'SQL');
REVOKE SELECT ON converge.readable_states FROM PUBLIC;
CREATE SCHEMA converge_internal AUTHORIZATION guest
SQL
$node->fails_ok(
	'ALTER EXTENSION pg_converge UPDATE',
	'42P06',
	qr/schema "converge_internal" already exists/,
	"the update does not adopt a user's schema converge_internal");
$node->sql('DROP SCHEMA converge_internal; ALTER EXTENSION pg_converge UPDATE');
is( $node->sql(
		"SELECT has_table_privilege('guest', 'converge_internal.readable_states', 'SELECT')"),
	'f',
	'a view that has moved keeps its privileges');

done_testing();
