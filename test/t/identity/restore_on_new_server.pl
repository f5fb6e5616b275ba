# Each tool restores a dump on a server that has its three settings already: that of a rebuilt
# member, and one beside production.
use strict;
use warnings;
use Dumps qw(dump_of);
use Restores;
use Test::More;

my $drill = Restores->new;
my ($paris, $london) = map { $drill->node($_) } @Restores::names;
$drill->add('staging');
$drill->configure('staging', ['staging']);
$drill->take_dumps('paris');

# --- a rebuilt member, and a server beside production ---------------------------------------------
$paris->sql('DELETE FROM payment WHERE amount = 20');
for my $tool (@Restores::tools)
{
	my $before = $drill->content('paris');
	$drill->restore_anew($tool, $_) for qw(staging london);
	$drill->await_group('staging');
	is($drill->content('staging'), $drill->dumped, "$tool: staging is a group of its own");
	$drill->write_on('staging');
	$drill->group_ok($before, "$tool on a rebuilt member");
}
is($london->sql('SELECT count(*) FROM till'), '2', 'the join keeps the rows of a local table');
$drill->node('staging')->server->stop;

# --- a partition is loaded after its parent has got its triggers, as pg_restore --jobs may do -----
my $rows = $drill->content('paris');
my $script = dump_of($paris);
my $load = $script =~ s/^(COPY public[.]hit_0 .*?^\\[.]\n)//ms ? $1 : die 'the dump has no hit_0';
$script =~ s/^(?=CREATE TRIGGER .*_truncate.* public[.]hit_0 )/TRUNCATE public.hit_0;\n$load/m
  or die 'hit_0 has no trigger of its own';
$drill->create_database('london');
unlike(($london->try($script))[2], qr/ERROR/, 'a late partition is loaded');
$drill->group_ok($rows, 'after a late partition');

# --- dumps that are ahead of the group, or behind its schema --------------------------------------
my $before = $drill->content('paris');
$paris->pause('london');
$drill->write_on('london');
$drill->take_dumps('london');
$drill->restore_anew('pg_restore --create', 'london');
$paris->resume('london');
my $said = $drill->finding('london', qr/has writes that node "paris" may lack/);
is($drill->content('london'), $drill->dumped, 'a join discards no unsent row');
unlike(
	$said,
	qr/run: (?!.*(IS NOT TRUE|unsent_writes);)/,
	'a long finding has no part of a statement');
$said = PostgreSQL::Test::Utils::slurp_file($london->server->logfile) if $said =~ /for the rest/;
my %statements = reverse $said =~ /run: (.*DELETE FROM (.*?)(?: WHERE .*)?;)/g;
$london->sql($_) for sort values %statements;
$drill->group_ok($before, 'after the hint about unsent rows');

$before = $drill->content('paris');
$paris->pause('london');
$london->sql('DELETE FROM hit');
$drill->take_dumps('london');
$drill->restore_anew('pg_restore --create', 'london');
$paris->resume('london');
$said = $drill->finding('london', qr/had not sent all its changes/);
is($london->sql('SELECT count(*) FROM hit'), 0, 'a join undoes no unsent delete');
$london->sql($said =~ /run: (.*?;)/);
$drill->group_ok($before, 'after the hint about an unsent delete');

$paris->as_owner->sql('ALTER TABLE sale ADD note text');
$before = $drill->content('paris');
$drill->restore_anew('pg_restore', 'london');
$drill->finding('london', qr/has run migrations .* replace this database with an empty one/);
$london->sql(
	'ALTER TABLE hit DETACH PARTITION hit_0; CREATE TABLE hit_1 (LIKE hit);
	ALTER TABLE hit ATTACH PARTITION hit_1 FOR VALUES WITH (MODULUS 1, REMAINDER 0)'
);
$london->fails_ok($_, '55000', qr/cannot delete from restored/, "refused before the join: $_")
  for map { ("DELETE FROM $_", "TRUNCATE $_") } qw(payment hit hit_1);
$drill->rebuild_empty('london');
$drill->group_ok($before, 'after the hint about an outdated schema');

done_testing();
