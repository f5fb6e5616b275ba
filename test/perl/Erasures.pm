# What the tests of erase() share.
package Erasures;

use strict;
use warnings;
use Exporter qw(import);

our @EXPORT_OK = qw(apart holders holders_query);

# Run one statement on each of the first nodes, as the owner, while the links are paused.
sub apart
{
	my ($group, @statements) = @_;
	my @nodes = $group->nodes;
	$group->wait_converged;
	$group->pause;
	$nodes[$_]->as_owner->sql($statements[$_]) for 0 .. $#statements;
	$group->resume;
	return $group->wait_converged;
}

# A query for the names of our tables that have a text, apart from the change log.
sub holders_query
{
	my ($text) = @_;
	return qq{SELECT string_agg(relname, ' ') FROM pg_class
		WHERE CASE WHEN relnamespace = 'converge'::regnamespace AND relkind = 'r'
			AND relname !~ '^(log|own)(_.)?\$'
		THEN query_to_xml(format('SELECT 1 AS hit FROM %s t WHERE t::text ~ %L', oid::regclass,
			'$text|' || encode('$text', 'hex')), false, true, '')::text ~ 'hit' END};
}

# Those names on all nodes, once the notes that an erasure leads to have gone round.
sub holders
{
	my ($group, $text) = @_;
	$group->wait_converged for 1, 2;
	return join '',
	  map { $_->sql(holders_query($text)) =~ s/(.+)/$_->name . ": $1; "/er } $group->nodes;
}

1;
