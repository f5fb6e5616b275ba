# The commands of docs/start/two_datacenters.md print what the page shows.  Only the hosts are
# replaced.
#
# "REWRITE=1 make t T=two_datacenters" writes the real output into the page instead of comparing it.
use strict;
use warnings;
use Configured;
use Console;
use Converge;
use IPC::Run ();
use Test::More;

local $Converge::owner = 'app';
my $servers = Configured->new(qw(paris london));
my ($paris, $london) = map { $servers->node($_) } qw(paris london);
for my $node ($paris, $london)
{
	$node->sql('CREATE EXTENSION pg_converge');
	$servers->configure($node->name, [qw(paris london)], tombstone_retention => '1d');
}
$servers->group(qw(paris london));
my $is_linked = 1;

# What the page's text lets happen before the command that has these words.
my %before = (
	"('bread')" => sub { $paris->pause('london'); $is_linked = 0 },
	leader_missing => sub {
		$london->kill9;
		$paris->resume('london');
		$paris->wait_for('SELECT NOT serves FROM converge.leadership');
	},
	'failover =>' => sub {
		$servers->add('tokyo')->sql('CREATE EXTENSION pg_converge');
		$servers->configure('tokyo', [qw(paris london tokyo)], auto_join_options => 'witness=on');
		$paris->wait_for('SELECT count(*) FROM converge.nodes WHERE voter', '3');
	});

sub addresses
{
	my @listed = map { $servers->node($_)->server } $_[0] =~ /(\w+)\.example/g;
	return sprintf 'host=%s port=%s', join(',', map { $_->host } @listed),
	  join ',', map { $_->port } @listed;
}

sub type
{
	my ($prompt, $command) = @_;
	$before{$_}->() for grep { index($command, $_) >= 0 } keys %before;
	if ($prompt eq 'london=#' && !$is_linked)
	{
		$london->start;
		$_->wait_for('SELECT converge.ready()') for $paris, $london;
		$is_linked = 1;
	}

	# a reader types more slowly than changes travel
	$_->wait_synced for $is_linked ? ($paris, $london, $paris) : ();
	$command =~ s/host=(\S+)/addresses("$1")/e;
	if ($command =~ /^export (\w+)="(.*)"$/)
	{
		$ENV{$1} = $2;    ## no critic (RequireLocalizedPunctuationVars)
		return '';
	}
	my @shell =
	  $prompt eq '$' ? ('sh') : ('psql', '-Xd', $servers->node($prompt =~ s/=#//r)->connstr);
	IPC::Run::run(\@shell, '<', \"$command\n", '&>', \my $output);
	return $output;
}

local $ENV{PSQLRC} = '/dev/null';
Console::run_page("$ENV{TESTDIR}/docs/start/two_datacenters.md", \&type);
is($paris->sql('SELECT failover FROM converge.leadership'), '00:00:05', 'the last call has worked');

done_testing();
