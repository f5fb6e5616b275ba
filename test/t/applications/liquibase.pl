# Liquibase, started on two nodes at once.  It takes a transaction for each step, and one for its
# lock.
use strict;
use warnings;
use Application;
use Cwd qw(abs_path);
use File::Basename;
use PostgreSQL::Test::Utils;
use Test::More;

plan skip_all => 'there is no Java, or no npm'
  if system 'java -version >/dev/null 2>&1 && npm --version >/dev/null 2>&1';

# its makers publish it there, with the driver
my $dir = PostgreSQL::Test::Utils::tempdir();
plan skip_all => 'npm does not get Liquibase, see npm.log'
  if system "cd '$dir' && npm pack liquibase\@4.28.1 "
  . "--cache cache >'$PostgreSQL::Test::Utils::log_path/npm.log' 2>&1 && tar xf liquibase-*.tgz";
local $ENV{JAVA_OPTS} = '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC';

my @liquibase = ('bash', 'run.sh', "$dir/package/dist/liquibase/liquibase");
Application::at_once(
	dir => abs_path(dirname(__FILE__) . '/../../apps/liquibase'),
	conf => "listen_addresses = '127.0.0.1'\n",
	first => [ @liquibase, 'update-count', '--count=1' ],
	once => [ @liquibase, 'update' ],
	work => [ 'bash', 'work.sh' ],
	migrations => ['1'],
	noted => [ 'databasechangelog', 'databasechangeloglock' ],
	filled => ['customer']);
done_testing();
