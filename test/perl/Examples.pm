# The SQL examples of a page of the manual, and their statements.
#
# An example is a block of code that is tagged as SQL, or begins like SQL or with a prompt of psql.
# The line before it may have a mark, which readers do not see:
#
#   <!-- not run: REASON -->
#   <!-- fails: REASON -->       it is run, and must fail
package Examples;

use strict;
use warnings;

my $prompt = qr/(\w*)=[#>] +/;
my $verb = qr/(?:SELECT|INSERT|UPDATE|DELETE|MERGE|WITH|TABLE|CREATE|ALTER|DROP|TRUNCATE
	|GRANT|REVOKE|SET|RESET|SHOW|BEGIN|CALL|DO|COPY)\b/ix;

# A quoted text, a comment, or a character that does not end a statement.
my $piece = qr/(?>'[^']*'|"[^"]*"|(\$\w*\$)(?s:.*?)\g-1|--.*|[^;\\])/;

# Hashes of line, text, mark and reason.
sub of_page
{
	my ($page) = @_;
	my @examples;
	while ($page =~ /^(?: *<!-- (not run|fails): (\S[^\n]*) -->\n)? *```(\w*)\n(.*?)^ *```/gms)
	{
		my ($language, $before) = ($3, substr $page, 0, $-[4]);
		my %example = (mark => $1 // '', reason => $2, text => $4, line => $before =~ tr/\n//);
		push @examples, \%example
		  if lc $language eq 'sql'
		  || $language eq '' && $example{text} =~ /\A\s*(--.*\n\s*)*($verb|$prompt)/;
	}
	return @examples;
}

# Hashes of sql; place, which is the prompt, or the comment beside or else above it; and error, if
# the example shows one.  Other output is passed over: indented lines and rules, after a query.
sub statements
{
	my ($text) = @_;
	my ($heading, @statements) = ('');
	while ($text !~ /\G\s*\z/gc)
	{
		next if $text =~ /\G\n/gc;
		next
		  if @statements
		  && $statements[-1]{sql} =~ /^SELECT/
		  && $text =~ /\G(?:-+\+| (?! *$verb)).*/gc;
		if ($text =~ /\G *-- (.*)/gc)
		{
			$heading = $1;
		}
		elsif (@statements && $text =~ /\GERROR: +(.*)(?:\n(?:DETAIL|HINT):.*)*/gc)
		{
			$statements[-1]{error} = $1;
		}
		elsif ($text =~ /\G *$prompt?(?<sql>$piece*+(?:;|\\.*|\z)) *(?:-- (?<comment>.*))?/gc)
		{
			push @statements,
			  { sql => $+{sql}, place => $1 ? "in $1" : ($+{comment} // '') . " $heading" };
		}
	}
	return @statements;
}

1;
