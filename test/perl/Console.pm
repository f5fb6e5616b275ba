# The blocks of a page that are tagged "console": commands after their prompts, and their output.
#
# With REWRITE=1, the real output is written into the page instead of being compared with it.
package Console;

use strict;
use warnings;
use PostgreSQL::Test::Utils;
use Test::More;

# A shell command goes on after a backslash or within double quotes, and SQL until its semicolon.
sub is_complete
{
	my ($prompt, $command) = @_;
	return $command !~ /\\\z/ && ($command =~ tr/"//) % 2 == 0 if $prompt eq '$';
	return $command =~ /;\z|^\\| \\g/;
}

# Returns the commands of a block as hashes of prompt, command and output.
sub steps_of
{
	my ($block) = @_;
	my @steps;
	for my $line (split /\n/, $block)
	{
		my $step = $steps[-1];
		if ($step && !is_complete(@$step{qw(prompt command)})) { $step->{command} .= "\n$line" }
		elsif ($line =~ /^(\$|\w+=[>#]) (.*)/)
		{
			push @steps, { prompt => $1, command => $2, output => '' };
		}
		elsif ($step) { $step->{output} .= "$line\n" }
		else { die "a block begins without a prompt: $line\n" }
	}
	return @steps;
}

# Returns the output without the spaces at the ends of its lines, and the empty lines at its end.
sub trimmed { my ($output) = @_; return $output =~ s/ +$//gmr =~ s/\n+\z//r }

# Types the commands of a block, and returns the block with their real output.
sub run_block
{
	my ($block, $type) = @_;
	my $real_block = '';
	for my $step (steps_of($block))
	{
		my ($prompt, $command, $shown) = @$step{qw(prompt command output)};
		my $output = $type->($prompt, $command);
		my $name = "$prompt " . $command =~ s/\n.*//sr;
		$ENV{REWRITE} ? pass($name) : is(trimmed($output), trimmed($shown), $name);
		$real_block .= "$prompt $command\n" . $output =~ s/ +$//gmr;
	}
	return $real_block =~ s/\n+\z/\n/r;
}

# Types all blocks of a page.  The function gets a prompt and a command, and returns the output.
sub run_page
{
	my ($page, $type) = @_;
	my $text = slurp_file($page);
	$text =~ s/^```console\n\K(.*?)(?=^```)/run_block("$1", $type)/gmse;
	return if !$ENV{REWRITE};
	unlink $page;
	return append_to_file($page, $text);
}

1;
