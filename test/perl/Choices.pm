# An operator who decides among the choices that check() offers.
#
#   my @unite = Choices::commands($node, 'tag', 'unite');
#   Choices::take($node, 'tag', 'unite');
#
# The name of the table is given as in SQL.
package Choices;

use strict;
use warnings;
use Carp;
use JSON::PP;

# The rows of converge.choices() for a table, as hashes.
sub offered
{
	my ($node, $table) = @_;
	my $name = $table =~ s/'/''/gr;
	return @{
		decode_json(
			$node->sql("SELECT coalesce(jsonb_agg(c), '[]') FROM converge.choices('$name') c"))
	};
}

# The commands of the choices with this name: for all subjects, or for one.
sub commands
{
	my ($node, $table, $choice, $subject) = @_;
	return map { $_->{command} }
	  grep { $_->{choice} eq $choice && (!defined $subject || $_->{subject} eq $subject) }
	  offered($node, $table);
}

# Run those commands, of which there must be some.  Returns what they print.
sub take
{
	my ($node, $table, $choice, $subject) = @_;
	my @commands = commands($node, $table, $choice, $subject)
	  or croak "\"$choice\" is not offered for table $table";
	return $node->sql("@commands");
}

# The commands among the lines of a suggestion of advise(), which are comments there.
sub in_suggestion
{
	my ($suggestion) = @_;
	return $suggestion =~ /^-- ([A-Z]{2,} .*;)$/mg;
}

1;
