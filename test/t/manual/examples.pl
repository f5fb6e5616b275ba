# Every SQL example of the manual runs in the README's group as it is printed, and leaves the group
# in order, unless its page says why not (Examples.pm).
#
# A statement runs in paris, unless its prompt or comment names another place.  It runs as the owner
# of the database, or as a superuser if the owner is denied.  The tables that a page takes for
# granted are in examples.sql.  PAGES="types.md ids.md" picks pages.
use strict;
use warnings;
use Converge;
use Examples;
use File::Basename;
use PostgreSQL::Test::Utils;
use Test::More;

my $conf = "wal_level = logical\nmax_wal_senders = 4\n";
my $g = Converge->new_group(names => [qw(paris london tokyo)], dbname => 'shop', conf => $conf);
my ($paris, $london, $tokyo) = $g->nodes;
my $owner = $Converge::owner;
my (undef, %given) = split /^-- (\S+\.md)\n/m, slurp_file(dirname(__FILE__) . '/examples.sql');

# --- what examples take for granted, besides tables -----------------------------------------------
# A server outside of the group: the old database, a region, the branch.
my $outsider =
  Converge::Node->new('outsider', Converge::new_server('outsider', conf => $conf), 'shop');
$outsider->start;
Converge::create_roles($outsider->server);

sub new_outsider
{
	my ($sql) = @_;
	$outsider->server->safe_psql('postgres',
		"DROP DATABASE IF EXISTS shop (FORCE); CREATE DATABASE shop OWNER $owner");
	return $outsider->sql($sql);
}

sub apart
{
	my ($in_london, $in_paris) = @_;
	$g->pause;
	$london->as_owner->sql($in_london);
	$paris->write_after($london);
	$paris->as_owner->sql($in_paris);
	$g->resume;
	return $g->wait_converged;
}

# Where the example begins, what its last statement has printed, and what to do after it.
my ($home, $printed, $afterwards);
my $apart = 0;

# What is done before a statement with this text.
my %before = (
	'converge.run_ddl(' => sub {
		$paris->sql('SET converge.replicate_ddl = off; CREATE INDEX taken ON cart (id)');
		$london->as_owner->sql('CREATE INDEX taken ON cart (item)');
		$g->wait_converged;
		$printed = $paris->sql(
			'SET converge.replicate_ddl = off; DROP INDEX taken;
			SELECT id FROM converge.command_results WHERE error IS NOT NULL'
		);
	},
	"converge.preview_unite('address'" => sub {
		$paris->as_owner->sql('DELETE FROM address');
		$g->wait_converged;
		apart(map { "INSERT INTO address VALUES ($_, 'ann')" } 1, 2);
	},
	"converge.restore('ticket'" => sub {
		apart(map { "INSERT INTO ticket VALUES ($_, 5)" } 1, 2);
	},
	"converge.restore('model'" => sub {
		apart(map { "INSERT INTO model VALUES ('m', 1, '$_')" } qw(approved trial));
	},
	'SELECT (sibling).address' => sub {
		apart(map { "UPDATE customer SET address = '$_ Street'" } qw(Main High));
	},
	'INSERT INTO doc VALUES (1, \'{"a"' => sub { $g->pause; $apart = 1 },
	'SELECT j FROM doc WHERE' => sub { $g->resume; $apart = 0 },
	'SELECT take_job(' =>
	  sub { $paris->as_owner->sql("INSERT INTO job (part, task) VALUES (2, 'mail')") },
	'CREATE PUBLICATION everything' => sub {
		new_outsider("SET ROLE $owner; CREATE TABLE item (id int PRIMARY KEY, stock int)");
		$home = $outsider;
	},
	'CREATE SUBSCRIPTION back' => sub {
		$afterwards = sub { $outsider->sql('DROP SUBSCRIPTION back') }
	},
	'CREATE EXTENSION postgres_fdw' => sub {
		new_outsider(
			'CREATE TABLE customer (id int, name text);
			CREATE TABLE orders (customer_id int, product_id int)'
		);
	},
	"add_peer('branch'" => sub {
		new_outsider('CREATE EXTENSION pg_converge');
		$afterwards = sub { $outsider->sql('SELECT converge.leave_group()') };
	},
	'invoice_no RESTART WITH' => sub {
		$paris->as_owner->sql(q{SELECT nextval('invoice_no'); SELECT setval('invoice_no', 100000)});
		$g->wait_converged;
	},
	'ALTER likes TYPE' =>
	  sub { $g->all('CREATE TABLE page (id int PRIMARY KEY, likes converge.pncounter)') });

# The example that removes the extension is for a node that has left.
sub take_tokyo_out
{
	$tokyo->sql("SELECT converge.set_voters('{paris}')");
	$tokyo->sql('SELECT converge.leave_group()');
	$g->{names} = [qw(paris london)];
	return $tokyo;
}

# Only addresses and names of databases and roles are replaced, and values that a reader copies from
# an earlier answer.
sub fill_in
{
	my ($sql) = @_;
	my ($host, $port) = ($paris->server->host, $paris->server->port);
	my %server = (
		old => $outsider->server,
		office => $paris->server,
		map { $_->name => $_->server } $g->nodes);
	my $names = join '|', keys %server;
	$sql =~ s/host=($names)(\.example(\.com)?)? /"host=$host port=" . $server{$1}->port . ' '/ge;
	$sql =~
	  s{host '/var/run/postgresql', dbname 'common'}{host '$host', port '$port', dbname 'shop'};
	$sql =~ s/ sslmode=require channel_binding=require//g;    # the sockets have no TLS
	$sql =~ s/DATABASE app /DATABASE shop /;
	$sql =~ s/ROLE shop;/ROLE $owner;/;
	$sql =~ s/(run_ddl\(|run_job\(|session_token = )'.*?'/$1'$printed'/;
	die "this address is of none of our servers: $sql\n"
	  if $sql =~ m{\b(host|hostaddr|service)(\s*=|\s+')(?!\Q$host\E[ '])|postgres(ql)?://};
	return $sql;
}

# --- typing ---------------------------------------------------------------------------------------
sub nodes_for
{
	my ($place) = @_;
	return $g->nodes if $place =~ /\bon (every|each|all) nodes?\b/;
	return $g->node($1) if $place =~ /\b(?:in|on) (paris|london|tokyo)\b/;
	return $london if $place =~ /\bon another\b/;
	return $outsider if $place =~ /\b(in the old database|in region_eu|on the branch)\b/;
	return $home;
}

my %session;

sub session_of
{
	my ($node, $page) = @_;
	return $session{ $node->name } //= do
	{
		my $session = $node->server->background_psql('shop', on_error_stop => 0);
		$session->query_safe("SET SESSION AUTHORIZATION $owner");
		$session->query_safe('SET search_path = public, app') if $page eq 'strategies.md';
		$session->query_safe('RESET SESSION AUTHORIZATION') if $page eq 'regions.md';
		$session;
	};
}

# Returns the message of its error, or nothing.
sub type
{
	my ($session, $sql) = @_;
	my $outcome = "\n\\echo '\\noutcome' :SQLSTATE :LAST_ERROR_MESSAGE\n";
	my $said = $session->query($sql . $outcome);
	$said = $session->query(
		"RESET SESSION AUTHORIZATION;\n$sql${outcome}SET SESSION AUTHORIZATION $owner")
	  if $said =~ /^outcome 42501/m;
	my ($rows, $sqlstate, $message) = $said =~ /\A(.*?)\n*^outcome (\w+) ?([^\n]*)/ms
	  or die "psql says: $said\n";
	$printed = $rows if $rows ne '';
	return $sqlstate eq '00000' ? '' : $message;
}

# Returns what has gone wrong.
sub run_example
{
	my ($page, $text) = @_;
	my ($previous, @problems);
	$home =
		$text =~ /^DROP EXTENSION pg_converge/m ? take_tokyo_out()
	  : $text =~ /\('t', 'paris'\)/ ? $london
	  : $paris;
	for my $statement (Examples::statements($text))
	{
		my ($sql, $place, $shown) = @$statement{qw(sql place error)};
		$before{$_}->() for grep { index($sql, $_) >= 0 } sort keys %before;
		for my $node (nodes_for($place))
		{
			$g->wait_converged if !$apart && $previous && $node != $previous;
			$previous = $node;
			my $error = type(session_of($node, $page), fill_in($sql));
			push @problems, $node->name . ": $sql\n  " . ($error || 'succeeds')
			  if $error ne ($shown // '');
		}
	}
	$afterwards->() if $afterwards;
	undef $afterwards;
	$g->wait_converged;
	return @problems,
	  grep { $_ ne '' }
	  $g->all('SELECT id, error FROM converge.command_results WHERE error IS NOT NULL');
}

# --- each page begins with the same group ---------------------------------------------------------
sub clean_up
{
	my ($text) = @_;
	$_->quit for values %session;
	%session = ();
	for my $setting (grep { !/replicate_ddl|node_name|peers/ }
		$text =~ /ALTER DATABASE \w+ SET (converge\.\w+)/g)
	{
		$g->all("ALTER DATABASE shop SET $setting TO "
			  . ($setting =~ /accept_ddl/ ? "'all'" : 'DEFAULT'));
	}
	# receivers take their settings when they start
	if ($text =~ /accept_ddl/)
	{
		$g->pause;
		$g->resume;
	}
	my $tables = $paris->sql(
		"SELECT string_agg(format('%I.%I', schemaname, tablename), ', ') FROM pg_tables
		WHERE tableowner = '$owner'"
	);
	$g->migrate("DROP TABLE $tables CASCADE") if $tables ne '';
	return;
}

$g->all("GRANT EXECUTE ON FUNCTION converge.execute_ddl(text) TO $owner");
my %path = map { basename($_) => $_ } "$ENV{TESTDIR}/README.md",
  glob "$ENV{TESTDIR}/docs/{start,applications,operations,reference}/*.md";
my @pages = $ENV{PAGES} ? split ' ', $ENV{PAGES} : keys %path;
# last the page that takes a node away
for my $page (sort { ($a eq 'moving.md') <=> ($b eq 'moving.md') || $a cmp $b } @pages)
{
	my @examples = Examples::of_page(slurp_file($path{$page}));
	note "$page:$_->{line} is not run: $_->{reason}" for grep { $_->{mark} eq 'not run' } @examples;
	@examples = grep { $_->{mark} ne 'not run' } @examples or next;
	$g->migrate($given{$page}) if $given{$page};
	for my $example (@examples)
	{
		my $problems = join "\n", run_example($page, $example->{text});
		note $problems;
		$example->{mark}
		  ? isnt($problems, '', "$page:$example->{line} still needs its mark: $example->{reason}")
		  : is($problems, '', "$page:$example->{line} runs");
	}
	clean_up(join '', map { $_->{text} } @examples);
}

done_testing();
