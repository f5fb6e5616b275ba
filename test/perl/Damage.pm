# Damaging the files of a node, and having it look for that.
package Damage;

use strict;
use warnings;
use Exporter 'import';
use PostgreSQL::Test::Utils;

our @EXPORT_OK = qw(compare_tables edit_file file_of flip);

# The path of a relation's file, which is up to date.
sub file_of
{
	my ($node, $relation) = @_;
	return $node->server->data_dir . '/'
	  . $node->sql("CHECKPOINT; SELECT pg_relation_filepath('$relation')");
}

# Restart a node, while a function edits the bytes of a relation in $_.  "checksums" is --enable or
# --disable.
sub edit_file
{
	my ($node, $relation, $checksums, $edit) = @_;
	my $file = file_of($node, $relation);
	$node->server->stop;
	run_log([ 'pg_checksums', '--no-sync', $checksums, $node->server->data_dir ]);
	for (my $bytes = slurp_file($file))
	{
		$edit->();
		unlink $file;
		append_to_file($file, $bytes);
	}
	return $node->start;
}

# Change the first n values 'word' of a table, so that the server does not notice.
sub flip
{
	my ($node, $table, $n) = @_;
	return edit_file($node, $table, '--disable', sub { s/word/$n-- > 0 ? 'ward' : 'word'/ge });
}

# Have a node's daily comparison take these tables now, or try to, and wait until it is done.
sub compare_tables
{
	my ($node, @tables) = @_;
	my $oids = "string_to_array('@tables', ' ')::regclass[]";
	$node->sql(
		"INSERT INTO converge.comparisons (relid) SELECT relid FROM converge.replicated
			ON CONFLICT DO NOTHING;
		UPDATE converge.comparisons SET tried_at = NULL,
			compared_at = CASE WHEN relid = ANY ($oids) THEN 'epoch' ELSE now() + '1h' END");

	# ALTER DATABASE would restart the workers; each reload ends their rest after a table
	$node->sql(q{ALTER SYSTEM SET converge.compare_interval = '1s'; SELECT pg_reload_conf()});
	$node->wait_for(
		"SELECT pg_reload_conf() AND
			bool_and(compared_at > 'epoch' OR tried_at IS NOT NULL AND last_sqlstate ~ '^XX')
		FROM converge.comparisons WHERE relid = ANY ($oids)");
	$node->sql('ALTER SYSTEM SET converge.compare_interval = 0');
	return $node->wait_for(
		q{SELECT count(*) FROM pg_stat_activity
		WHERE backend_type ~ 'comparer' AND pg_reload_conf()},
		'0');
}

1;
