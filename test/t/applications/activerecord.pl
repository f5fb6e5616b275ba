# The ActiveRecord of Rails on two nodes: migrations while it writes on both.
use strict;
use warnings;
use Application;
use Cwd qw(abs_path);
use File::Basename;
use Test::More;

plan skip_all => 'there is no ActiveRecord (ruby-activerecord, ruby-pg)'
  if system "ruby -e 'require \"active_record\"; require \"pg\"' >/dev/null 2>&1";

sub lone_step
{
	my ($n, $sql) = @_;
	return "migrations/${n}_step$n.rb", <<"END";
class Step$n < ActiveRecord::Migration[6.0]
  disable_ddl_transaction!
  def up = execute("$sql")
end
END
}

Application::test(
	dir => abs_path(dirname(__FILE__) . '/../../apps/activerecord'),
	first => [ 'ruby', 'migrate.rb', '1' ],
	migrate => [ 'ruby', 'migrate.rb' ],
	once => [ 'ruby', 'migrate.rb' ],
	work => [ 'ruby', 'work.rb' ],
	migrations => [ '1', '2' ],
	noted => [ 'schema_migrations', 'ar_internal_metadata' ],
	lone_step => \&lone_step,
	has_lock => 1);
