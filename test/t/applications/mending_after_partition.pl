# Gitea, JupyterHub and Bacula's catalog are used on both sides of a network partition.  After an
# operator has chosen among what check() offers, they work again, and have all that their users
# wrote.
use strict;
use warnings;
use Choices;
use Conda;
use Converge;
use Debian;
use File::Basename;
use HTTP::Tiny;
use IPC::Run ();
use JSON::PP;
use List::Util qw(uniq);
use MIME::Base64;
use PostgreSQL::Test::Utils;
use Test::More;

my $gitea = Conda::program('gitea', 'gitea');
my $jupyterhub = Conda::program('jupyterhub', 'jupyterhub-base', 'psycopg2');
my $bacula = Debian::file('usr/share/dbconfig-common/data/bacula-director-pgsql/install/pgsql',
	'bacula-director-pgsql');
plan skip_all => 'neither micromamba nor apt gets any of the applications'
  if !$gitea && !$jupyterhub && !$bacula;

my $http = HTTP::Tiny->new(
	timeout => $Converge::timeout,
	proxy => undef,
	http_proxy => undef,
	keep_alive => 0);
my @running;

sub stop_programs { $_->kill_kill(grace => 5) for splice @running; return }
END { local $? = $?; stop_programs() }

# Start a server, and return a function that calls its API: with a method, a path, perhaps a body
# and more headers.  That returns the decoded answer, or the status if it is an error.
sub serve
{
	my ($name, $command, $url, $authorization, $probe) = @_;
	push @running,
	  IPC::Run::start($command, '<', \undef, '>&', "$PostgreSQL::Test::Utils::log_path/$name.log");
	my $api = sub {
		my ($method, $path, $body, %headers) = @_;
		my $answer = $http->request(
			$method,
			"$url$path",
			{
				headers => {
					Authorization => $authorization,
					'Content-Type' => 'application/json',
					%headers
				},
				$body ? (content => encode_json($body)) : ()
			});
		return decode_json($answer->{content} || '{}') if $answer->{success};
		note "$name: $method $path: $answer->{status} $answer->{content}"
		  if $answer->{status} != 599;
		return $answer->{status};
	};
	Converge::wait_until("$name answers", sub { ref $api->(GET => $probe) });
	return $api;
}

sub must
{
	my ($answer) = @_;
	return ref $answer ? $answer : Carp::confess("the call has failed with $answer");
}

# The operator pastes what check() prints on one node, takes the choices that he knows to be right,
# and does so again until check() has nothing more.  $decide is given a row of converge.choices()
# and the table, and returns the name of the right choice.  Returns all that check() has printed.
sub follow_check_ok
{
	my ($g, $decide) = @_;
	my $open =
		q{FROM converge.diagnostics }
	  . q{WHERE level <> 'ok' AND code NOT IN ('durability_off', 'replication_lag')};
	my $node = ($g->nodes)[0]->as_owner;
	my $printed = '';
	for (1 .. 5)
	{
		$g->wait_converged;
		my @findings =
		  @{ decode_json($node->sql("SELECT coalesce(jsonb_agg(d), '[]') FROM (SELECT * $open) d"))
		  }
		  or last;
		my $lines = join '', map { "$_->{what_to_do}\n" } grep { $_->{command} } @findings;
		note map({ "$_->{subject}: $_->{finding}\n" } @findings), $lines;
		$node->runs_ok($lines, 'what is printed alone runs');
		$printed .= $lines;
		for my $table (uniq map { $_->{subject} =~ /^table (.*)/ } @findings)
		{
			my @chosen =
			  map { $_->{command} }
			  grep { $_->{choice} eq $decide->($_, $table) } Choices::offered($node, $table)
			  or next;
			$node->runs_ok("@chosen", "the choices for table $table run");
		}
	}
	ok($_->happens("SELECT code, subject, finding $open", ''), 'check() is quiet on ' . $_->name)
	  for $g->nodes;
	return $printed;
}

# The decision for an application in which a name stands for one thing, whichever node has made its
# row.
sub are_one_thing
{
	my ($choice) = @_;
	return $choice->{code} eq 'data_lost' ? 'acknowledge' : 'unite';
}

sub new_group { return Converge->new_group(names => [@_], one_server => 1) }

# Both servers of Gitea have the same folder of Git repositories, as in any cluster of it.
sub gitea_command
{
	my ($node, $dir, $port) = @_;
	my $home = "$dir/" . $node->name;
	mkdir $home or die "$home: $!\n";
	append_to_file("$home/app.ini", <<"INI");
WORK_PATH = $home
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = $port
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = postgres
HOST = @{[ $node->server->host ]}:@{[ $node->server->port ]}
NAME = @{[ $node->dbname ]}
USER = $Converge::owner
[repository]
ROOT = $dir/repositories
[security]
INSTALL_LOCK = true
PASSWORD_HASH_ALGO = pbkdf2_v1
[indexer]
ISSUE_INDEXER_TYPE = db
[cron.update_checker]
ENABLED = false
INI
	return ($gitea, '--config', "$home/app.ini");
}

sub test_gitea
{
	plan skip_all => 'Gitea is not to be had' if !$gitea;
	local $ENV{PATH} = "$ENV{PATH}:" . dirname($gitea);
	my $g = new_group(qw(forge1 forge2));
	my $dir = PostgreSQL::Test::Utils::tempdir();
	my @ports = map { PostgreSQL::Test::Cluster::get_free_port() } 0, 1;
	my @commands = map { [ gitea_command(($g->nodes)[$_], $dir, $ports[$_]) ] } 0, 1;
	system_or_bail(@{ $commands[0] }, @$_)
	  for ['migrate'], [
		qw(admin user create --admin --username ann --password sesame-123 --email ann@example.org
		  --must-change-password=false)
	  ];
	my @sites;

	for my $i (0, 1)
	{
		$g->wait_converged;
		push @sites,
		  serve(
			"gitea$i",
			[ @{ $commands[$i] }, 'web' ],
			"http://127.0.0.1:$ports[$i]/api/v1",
			'Basic ' . encode_base64('ann:sesame-123', ''), '/user');
	}
	my ($here, $there) = @sites;
	my $repo = '/repos/ann/tools';
	my $sign_up = sub {
		must(
			$_[0]->(
				POST => '/admin/users',
				{
					username => $_[1],
					email => "$_[2]\@example.org",
					password => 'sesame-123',
					must_change_password => \0
				}));
	};
	my $open_issue = sub {
		my ($site, $title) = @_;
		my $issue = must($site->(POST => "$repo/issues", { title => $title }));
		must($site->(POST => "$repo/issues/$issue->{number}/comments", { body => "about $title" }));
	};
	must($here->(POST => '/user/repos', { name => 'tools' }));
	$sign_up->($here, 'bob', 'bob');
	$open_issue->($here, 'before');
	$g->wait_converged;

	$g->pause;
	$open_issue->($here, $_) for qw(east1 east2 east3);
	$open_issue->($there, 'west1');
	must($here->(PUT => '/user/starred/ann/tools'));
	must($there->(PUT => '/user/starred/ann/tools', undef, Sudo => 'bob'));
	$sign_up->($here, 'cy', 'cyrus');
	$sign_up->($there, 'cy', 'cynthia');
	must($there->(POST => '/user/repos', { name => 'notes' }, Sudo => 'cy'));
	$g->resume;
	$g->wait_converged;
	is($here->(POST => "$repo/issues", { title => 'refused' }),
		500, 'after the partition, no issue can be opened');

	# issues and users with one number or name are different things, and of the numbers only one is
	# no count
	follow_check_ok(
		$g,
		sub {
			my ($choice) = @_;
			return { rows_quarantined => 'restore', data_lost => 'acknowledge' }
			  ->{ $choice->{code} } // (
				  $choice->{subject} eq 'max_index' ? 'max'
				: $choice->{subject} =~ /stars/ ? 'increment'
				: 'counter');
		});
	for my $i (0, 1)
	{
		$open_issue->($sites[$i], "after$i");
		$g->wait_converged;
	}
	for my $site (@sites)
	{
		my %comments = map {
			$_->{title} => join '|',
			  map { $_->{body} }
			  @{ must($site->(GET => "$repo/issues/$_->{number}/comments")) }
		} @{ must($site->(GET => "$repo/issues")) };
		is_deeply(
			\%comments,
			{ map { $_ => "about $_" } qw(before east1 east2 east3 west1 after0 after1) },
			'all issues are there, each with its comment');
		is_deeply(
			[ @{ must($site->(GET => $repo)) }{qw(stars_count open_issues_count)} ],
			[ 2, 7 ],
			'stars and issues are counted');
		is( join(' ',
				sort map { "$_->{login}:$_->{email}" =~ s/@.*//r }
				  @{ must($site->(GET => '/admin/users')) }),
			'ann:ann bob:bob cy-2:cynthia cy:cyrus',
			'two people who chose one name both have their account');
		is(join(' ', map { $_->{name} } @{ must($site->(GET => '/users/cy-2/repos')) }),
			'notes', 'the renamed account keeps its repository');
	}
	return stop_programs();
}

# Nothing is spawned, so the hub needs no proxy.
sub start_hub
{
	my ($g, $node, $token) = @_;
	$g->wait_converged;
	my $dir = PostgreSQL::Test::Utils::tempdir();
	my $port = PostgreSQL::Test::Cluster::get_free_port();
	append_to_file("$dir/config.py", <<"PYTHON");
from jupyterhub.proxy import Proxy

class NoProxy(Proxy):
    should_start = False
    async def add_route(self, routespec: str, target: str, data: dict) -> None: pass
    async def delete_route(self, routespec: str) -> None: pass
    async def get_all_routes(self) -> dict: return {}

c.JupyterHub.proxy_class = NoProxy
c.JupyterHub.bind_url = 'http://127.0.0.1:$port'
c.JupyterHub.hub_bind_url = 'http://127.0.0.1:$port'
c.JupyterHub.authenticator_class = 'null'
c.JupyterHub.cookie_secret_file = '$dir/secret'
c.JupyterHub.db_url = 'postgresql://$Converge::owner\@/@{[ $node->dbname ]}' \\
    '?host=@{[ $node->server->host ]}&port=@{[ $node->server->port ]}'
c.JupyterHub.services = [{'name': 'office', 'api_token': '$token'}]
c.JupyterHub.load_roles = [{'name': 'office', 'services': ['office'],
    'scopes': ['admin:users', 'admin:groups', 'tokens']}]
PYTHON
	return serve(
		'hub_' . $node->name,
		[ $jupyterhub, '-f', "$dir/config.py" ],
		"http://127.0.0.1:$port/hub/api",
		"token $token", '/users');
}

sub test_jupyterhub
{
	plan skip_all => 'JupyterHub is not to be had' if !$jupyterhub;
	my $g = new_group(qw(hub1 hub2));
	my $start = sub {
		return map { start_hub($g, $_, 'f00d' x 8) } $g->nodes;
	};
	my @hubs = $start->();

	$g->pause;
	my @tokens;
	for my $i (0, 1)
	{
		my @users = ('cy', "guest$i");
		must($hubs[$i]->(POST => '/users', { usernames => \@users }));
		must($hubs[$i]->(POST => '/groups/lab', { users => \@users }));
		push @tokens,
		  must($hubs[$i]->(POST => '/users/cy/tokens', { note => "laptop$i" }))->{token};
	}
	$g->resume;
	$g->wait_converged;
	my $who = sub {
		my $user = $_[0]->(GET => '/user', undef, Authorization => "token $_[1]");
		return ref $user ? $user->{name} : $user;
	};
	isnt($who->($hubs[0], $tokens[1]),
		'cy', 'after the partition, one token of the doubled user is refused');

	like(
		follow_check_ok($g, \&are_one_thing),
		qr/restart applications that cache these rows/,
		'check() says to restart the hubs');
	stop_programs();
	@hubs = $start->();
	for my $i (0, 1)
	{
		my $hub = $hubs[$i];
		is(join(' ', map { $who->($hub, $_) } @tokens),
			'cy cy', 'both tokens of the united user work');
		is( join(' ', sort @{ must($hub->(GET => '/groups/lab'))->{users} }),
			'cy guest0 guest1',
			'the group has all members');
		is( join(' ',
				sort map { $_->{note} } @{ must($hub->(GET => '/users/cy/tokens'))->{api_tokens} }),
			'laptop0 laptop1',
			'the user has all tokens');
		ok(ref $hub->(POST => "/users/new$i"), 'users can be added after the mend');
	}
	return stop_programs();
}

# Record a job in Bacula's catalog, which has no foreign keys: each directory and each name is
# entered once, and files refer to them by their ids.  Later releases have the name in the file's
# row.
sub back_up
{
	my ($node, $job, $has_names) = @_;
	my $files =
		q{(SELECT '/srv/' || i % 5 || '/' AS path, 'file' || i / 5 AS name, i }
	  . q{FROM generate_series(0, 99) i) f};
	my ($column, $value, $join) =
	  $has_names
	  ? ('filenameid', 'n.filenameid', 'JOIN filename n USING (name)')
	  : ('filename', 'f.name', '');
	return $node->as_owner->sql(<<"SQL");
INSERT INTO client (name, uname) SELECT 'host-fd', 'Linux' WHERE NOT EXISTS (SELECT FROM client);
INSERT INTO job (job, name, type, level, jobstatus, clientid)
	SELECT '$job', 'nightly', 'B', 'F', 'T', clientid FROM client;
INSERT INTO path (path) SELECT path FROM $files EXCEPT SELECT path FROM path;
@{[ $has_names ? "INSERT INTO filename (name) SELECT name FROM $files
	EXCEPT SELECT name FROM filename;" : '' ]}
INSERT INTO file (fileindex, jobid, pathid, $column, lstat, md5)
	SELECT i + 1, currval('job_jobid_seq'), p.pathid, $value, 'A', md5(f.path || f.name)
	FROM $files JOIN path p USING (path) $join;
SQL
}

sub test_bacula
{
	plan skip_all => 'Bacula is not to be had' if !$bacula;
	my $g = new_group(qw(catalog1 catalog2));
	my ($here, $there) = $g->nodes;
	$g->migrate(slurp_file($bacula));
	my $has_names = $here->sql("SELECT to_regclass('filename') IS NOT NULL") eq 't';
	my $name =
	  $has_names ? '(SELECT name FROM filename n WHERE n.filenameid = f.filenameid)' : 'f.filename';

	# a file can be restored if its client, directory and name are found, and are its own
	my $restorable =
	  "SELECT count(*), count(DISTINCT (jobid, fileindex)), max(fileindex) FROM file f
		JOIN job USING (jobid) JOIN client USING (clientid) JOIN path USING (pathid)
		WHERE f.md5 = md5(path || $name)";

	$g->pause;
	back_up($_, $_->name, $has_names) for $here, $there;
	$g->resume;
	$g->wait_converged;
	is($there->sql($restorable),
		'100|100|100', 'after the partition, the files of one job cannot be restored');

	like(
		follow_check_ok($g, \&are_one_thing),
		qr/columns => ARRAY\['public\.file\.pathid'\]/,
		'the choice has the column that refers to a directory');
	is($_->sql($restorable), '200|200|100', 'all files can be restored on ' . $_->name)
	  for $here, $there;
	back_up($there, 'later', $has_names);
	$g->wait_converged;
	is($here->sql($restorable), '300|300|100', 'the files of the next job can be restored');
	return;
}

subtest 'Bacula works after a partition' => \&test_bacula;
subtest 'Gitea works after a partition' => \&test_gitea;
subtest 'JupyterHub works after a partition' => \&test_jupyterhub;
done_testing();
