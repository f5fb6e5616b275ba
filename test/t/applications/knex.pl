# A Node.js project with Knex on two nodes: migrations while it writes on both.
use strict;
use warnings;
use Application;
use Test::More;

my ($dir, $why_not) = Application::node_project('knex');
plan skip_all => $why_not if !$dir;

sub lone_step
{
	my ($n, $sql) = @_;
	return "migrations/${n}_step.js", <<"END";
exports.config = { transaction: false };
exports.up = (knex) => knex.raw("$sql");
exports.down = () => {};
END
}

my $knex = "$dir/node_modules/.bin/knex";
Application::test(
	dir => $dir,
	first => [ $knex, 'migrate:up', '1_items.js' ],
	migrate => [ $knex, 'migrate:latest' ],
	once => [ $knex, 'migrate:latest' ],
	work => [ 'node', 'work.js' ],
	migrations => [ '1_items.js', '2_customers.js' ],
	noted => [ 'knex_migrations', 'knex_migrations_lock' ],
	lone_step => \&lone_step,
	has_lock => 1);
