# Tryton's office adds products and users and installs a module after its dump, and is then lost.
# One call brings all of that back from a shop, which has gone on selling.
use strict;
use warnings;
use Dumps qw(dump_of run_client);
use PostgreSQL::Test::Utils;
use Test::More;
use Time::HiRes qw(time);
use Tryton;

my $chain = Tryton->new;
my $office = $chain->node('office');
$chain->set_terms;
$chain->work(office => qw(admin add_product tea));
my $leeds = $chain->open_branch(leeds => 1);
for my $server (map { $_->server } $office, $leeds)
{
	$server->append_conf('postgresql.conf', "converge.tombstone_retention = '1d'");
	$server->reload;
}
$chain->work(leeds => qw(admin sell tea));
$chain->sync;
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
run_client($office, qw(pg_dump -Fc -f), $dump, 'shop');

# Returns a digest of the rows of each replicated table.
sub rows_of
{
	my ($node) = @_;
	my $queries = $node->sql(
		q{SELECT format('SELECT %L, count(*), sum(hashtext(to_jsonb(t)::text)) FROM %1$s t;',
		"table") FROM converge.branch_tables});
	return { map { split /\|/, $_, 2 } map { $node->sql($_) } split /\n/, $queries };
}

# Returns the tables' definitions.  Each node has its own sequences.
sub definitions_of
{
	my ($node) = @_;
	my @lines = split /\n/, dump_of($node, qw(--schema-only --schema=public --no-security-labels));
	return [ grep { !/^(?:--|\\|    (?:START WITH|INCREMENT BY) |$)/ } @lines ];
}

# What the dump lacks.
$chain->work(office => qw(admin add_product coffee));
$chain->work(office => qw(admin add_user ann));
$chain->install('party_relationship');
$chain->open_new_tables;
$chain->work(office => qw(admin add_relation_type cousin));
$chain->sync;
$chain->work(leeds => qw(ann sell coffee));
$chain->sync;
my $definitions = definitions_of($office);

$chain->create_database('office');
$chain->work(leeds => qw(ann sell tea));
my $rows = rows_of($leeds);
run_client($office, qw(pg_restore -d shop), $dump);
$office->wait_for('SELECT converge.ready()');
like($chain->await_finding(office => 'branch_ahead'),
	qr/recover_from/, 'the restored office names the call');
is($office->sql('SELECT count(*) FROM product_product'), 1, 'it lacks the new product');

my $plan =
  $office->sql(q{SELECT kind, "table", stops, command FROM converge.recovery_plan('leeds')});
like($plan, qr/^command\|.*CREATE TABLE "party_relation_type"/m, 'the plan has the module');
like($plan, qr/^rows\|public\.$_\|/m, "and the rows of $_")
  for qw(product_product res_user sale_sale);
unlike($plan, qr/^\w+\|[^|]*\|t\|/m, 'nothing in it needs a person');

my $began = time;
$office->sql(q{SELECT converge.recover_from('leeds')});
$chain->await_reinitialized;
note sprintf 'the recovery has taken %.1f s', time - $began;

is_deeply(definitions_of($office), $definitions, 'the office has its definitions again');
is_deeply(rows_of($_), $rows, $_->name . ' has all rows that the shop had') for $office, $leeds;
is($_->sql('SELECT "table", kind, key FROM converge.losses WHERE NOT acknowledged'),
	'', 'no loss is on record at ' . $_->name)
  for $office, $leeds;
is($chain->work(office => qw(ann relation_types)), 'cousin', 'the new user works with the module');

# Tryton goes on at both, and so does its migration tool.
$chain->work(office => qw(ann add_product cocoa));
$chain->install('party_relationship');
$chain->sync;
$chain->work(leeds => qw(ann sell cocoa));
$chain->sync;
is( $chain->work(office => qw(ann sales)),
	"tea admin done 1\ncoffee ann done 2\ntea ann done 3\ncocoa ann done 4",
	'each sale is there once, and the numbers of the invoices have no gap');
is_deeply(rows_of($office), rows_of($leeds), 'office and shop are equal');
$chain->is_well_ok(qw(office leeds));

done_testing();
