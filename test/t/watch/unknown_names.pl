# A name that matches nothing gets an error, or a warning if what it names may come later.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(paris london)], one_server => 1);
my ($paris) = $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE stock (id int PRIMARY KEY, n int, label text UNIQUE);
CREATE TABLE cart (key text PRIMARY KEY, value converge.mvreg);
INSERT INTO stock VALUES (7, 1);
SQL
$paris->sql(
	"SELECT converge.set_strategy('stock', 'n', 'counter'); SELECT converge.set_voters('{paris}')");

# --- columns in a key ---
my @with_key = map { "SELECT converge.$_" } q{row_status('stock', KEY)}, q{discard('stock', KEY)},
  q{unite('stock', KEY)},
  q{explain_conflict('stock', KEY)}, q{siblings(NULL::stock, KEY)}, q{reset('stock', 'n', KEY)},
  q{row_on_nodes('stock', KEY)};
for my $call (@with_key)
{
	$paris->fails_ok(
		$call =~ s/KEY/'{"ID": 7}'/r,
		'42703',
		qr/column "ID" of relation "stock" does not exist.*meant "id"/s,
		"$call refuses ID for id");
	$paris->fails_ok(
		$call =~ s/KEY/'{"id": 7, "shop": 1}'/r,
		'42703',
		qr/column "shop"/,
		"$call refuses one name too many");
	$paris->runs_ok($call =~ s/KEY/'{"id": 8}'/r, "$call takes a value that matches nothing");
}
$paris->fails_ok(
	q{SELECT converge.discard('stock', '{"label": "x"}')},
	'42P10',
	qr/"label" is not part of the key/,
	'a column outside the key is refused');
$paris->fails_ok(
	q{SELECT converge.discard('stock', '7')},
	'22023',
	qr/must be a JSON object/,
	'a key without names is refused');

# --- all other names ---
my @refused = (
	(   map { "$_('Nix')" }
		  qw(peer_pause peer_resume forget_peer remove_peer resync join quarantine_stuck
		  grant_peer revoke_peer set_owner),
		qw(replicate_schema run_ddl settle_migration unique_here advice_details fence all_run)),
	(map { "$_('stock', 'Nix')" } qw(compare repair change_key set_table_options move_state reset)),
	q{repair('stock', 'london', 'Nix')},
	q{set_strategy('stock', 'Nix', 'max')},
	q{set_strategy('stock', 'n', 'function:"Nix"')},
	q{set_voters('{Nix}')},
	q{store_get('cart', 'ann', 'Nix')},
	q{store_put('cart', 'ann', '1', level => 'Nix')},
	q{restore('stock', '{"Nix": 7}')},
	q{check_merge('"Nix"', 'SELECT 1')},
	q{estimate_convergence(3, 'Nix')},
	q{unite('stock', '{}', '{"\"Nix\".id"}')},
	q{unite_always('stock', '{"\"Nix\".id"}')},
	q{replicate_schema('public', '{Nix}', false)});
for my $call (@refused)
{
	like(($paris->try("SELECT converge.$call"))[2], qr/ERROR: .*Nix/s, "$call is refused");
}
like(
	($paris->try("SELECT converge.set_strategy('stock', 'Nix')"))[2],
	qr/ERROR: .*"nix"/,
	'an unknown strategy is refused by its name in lower case');
like(
	($paris->try("SET converge.$_ = 'Nix'"))[2],
	qr/ERROR: .*Nix/s,
	"an unknown name in $_ is refused")
  for qw(write_consistency read_consistency ddl_consistency session_guarantees staleness_action
  default_state new_schemas accept_ddl);

# --- what may come later ---
sub warns_ok
{
	my ($node, $sql, $like) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my ($rc, undef, $err) = $node->try($sql);
	return like("$rc $err", qr/^0 .*WARNING: +$like/s, "a warning for $sql");
}

warns_ok(
	$paris,
	q{SELECT converge.replicate_schema('public', '{stok}', true)},
	qr/schema "public" has no table "stok"/);
warns_ok($paris, q{SELECT converge.revoke_lease('Nix')}, qr/no node holds lease "Nix"/);
warns_ok(
	$paris,
	q{SELECT converge.settle_migration('london:1')},
	qr/replicated command "london:1" is not known/);

my $findings =
  q{SELECT subject, finding FROM converge.diagnostics WHERE code = 'node_name_unknown'};
is(($paris->try("ALTER DATABASE db_paris SET converge.topology = 'paris=eu:r1, london=eu'"))[2],
	'', 'a topology of members is taken quietly');
is($paris->sql($findings), '', 'a topology of members is no finding');
warns_ok(
	$paris,
	"$_ converge.topology = 'Paris=eu:r1, london=eu'",
	qr/node "Paris" is not a known member/
) for 'SET', 'ALTER SYSTEM SET', 'ALTER DATABASE db_paris SET';
is( $paris->sql($findings),
	'setting converge.topology|the setting names node "Paris", which is not a member of the group',
	'check() reports an unknown node in the topology');
is(($paris->try("ALTER DATABASE postgres SET converge.topology = 'tokyo=asia'"))[2],
	'', 'the nodes of another database are not judged');
$paris->sql(
	'ALTER SYSTEM RESET converge.topology; ALTER DATABASE db_paris RESET converge.topology');

my $trigger =
	q{CREATE OR REPLACE TRIGGER decide BEFORE INSERT ON stock FOR EACH ROW }
  . q{EXECUTE FUNCTION converge.only_at('%s')};
warns_ok($paris->as_owner, sprintf($trigger, 'londres'), qr/node "londres" is not a known member/);
is( $paris->sql($findings),
	'table stock|trigger "decide" names node "londres", which is not a member of the group',
	'check() names the trigger');
$g->migrate(sprintf $trigger, 'london');
is($paris->sql($findings), '', 'the finding ends when the trigger is corrected');

done_testing();
