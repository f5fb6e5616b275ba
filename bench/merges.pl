#!/usr/bin/perl
# merges.pl REPOSITORY: repeats the merges of a git repository in a column of type merged_text.
#
# A case is a text file that both parents of a merge commit have changed.  Two nodes get the common
# version, each saves one parent's while they are apart, and their result is compared with that of
# "git merge-file".  The repository is only read.  merges.sh starts the nodes, on ports 1 and 2.
use strict;
use warnings;
use File::Temp qw(tempdir);
use IPC::Run qw(run);
use List::Util qw(any);

my $MAX_BYTES = 300_000;
my ($repository) = @ARGV;
my $scratch = tempdir(CLEANUP => 1);
local $ENV{GIT_NO_LAZY_FETCH} = 1;

# Returns what git prints, or undef if it fails.
sub git
{
	my @arguments = @_;
	my $ok = run [ 'git', '-C', $repository, @arguments ], \undef, \my $out, \my $ignored;
	return $ok ? $out : undef;
}

# Writes a scratch file, and returns its path.
sub file_with
{
	my ($name, $text) = @_;
	open my $file, '>', "$scratch/$name" or die "$scratch/$name: $!\n";
	print {$file} $text;
	close $file or die "$scratch/$name: $!\n";
	return "$scratch/$name";
}

sub sql
{
	my ($port, $user, $text) = @_;
	open my $psql, '-|', qw(psql -XqAt -v ON_ERROR_STOP=1 -d postgres), '-p', $port, '-U', $user,
	  '-f', file_with('sql', $text)
	  or die "psql: $!\n";
	my $out = join '', <$psql>;
	close $psql or die "a statement has failed on node $port\n";
	return $out;
}

sub await_sync
{
	sql($_, 'postgres', q{SELECT converge.wait_for_sync('30min')}) eq "t\n"
	  or die "the nodes do not get in sync\n"
	  for 1, 2;
	return;
}

# Returns the blobs, before and after, of the files whose contents differ between two commits.
sub edited_files
{
	my @commits = @_;
	my $listing = git(qw(diff-tree -r -z), @commits) // '';
	my %blobs;
	while ($listing =~ /:100\d+ 100\d+ (\w+) (\w+) M\0([^\0]+)\0/g)
	{
		$blobs{$3} = [ $1, $2 ] if $1 ne $2;
	}
	return \%blobs;
}

# Returns a case for the blobs of the common version and of both parents, unless one is no text.
sub case_of
{
	my ($name, @blobs) = @_;
	my @texts = map { git('cat-file', 'blob', $_) } @blobs;
	return
	  if any { !defined || length > $MAX_BYTES || /\0/ || !utf8::decode(my $copy = $_) } @texts;
	my $by_git = git('merge-file', '-p', map { file_with($_, $texts[$_]) } 1, 0, 2);
	return { name => $name, texts => \@texts, by_git => $by_git };
}

sub cases
{
	my (@cases, %is_taken);
	for my $line (split /\n/, git(qw(rev-list --all --parents --merges --max-parents=2)))
	{
		my ($commit, @parents) = split ' ', $line;
		my ($fork) = split ' ', git('merge-base', @parents) // next;
		next if any { $_ eq $fork } @parents;
		my ($ours, $theirs) = map { edited_files($fork, $_) } @parents;
		for my $path (grep { $theirs->{$_} } sort keys %$ours)
		{
			my @blobs = (@{ $ours->{$path} }, $theirs->{$path}[1]);
			push @cases, case_of("$commit $path", @blobs) if !$is_taken{"@blobs"}++;
		}
	}
	return @cases;
}

my @cases = cases() or die "no merge in $repository has a text file that both sides have changed\n";

sub save
{
	my ($port, $version) = @_;
	my $upsert = q{INSERT INTO file VALUES (%d, convert_from('\x%s', 'UTF8'))
		ON CONFLICT (id) DO UPDATE SET body = excluded.body;};
	return sql($port, 'app', join "\n",
		map { sprintf $upsert, $_, unpack 'H*', $cases[$_]{texts}[$version] } 0 .. $#cases);
}

sub has_new_word
{
	my ($case) = @_;
	my %is_written = map { $_ => 1 } map { /\S+/ag } @{ $case->{texts} };
	return any { !$is_written{$_} } $case->{result} =~ /\S+/ag;
}

sql(1, 'app', 'CREATE TABLE file (id int PRIMARY KEY, body converge.merged_text)');
save(1, 0);
await_sync();
sql($_, 'postgres', sprintf q{SELECT converge.peer_pause('n%d')}, 3 - $_) for 1, 2;
save($_, $_) for 1, 2;
sql($_, 'postgres', sprintf q{SELECT converge.peer_resume('n%d')}, 3 - $_) for 1, 2;
await_sync();

my $RESULTS = q{SELECT id, encode(convert_to(body, 'UTF8'), 'hex'),
	(jsonb_build_object('id', id) IN (SELECT key FROM converge.losses))::int FROM file};
for my $line (map { split /\n/, sql($_, 'postgres', $RESULTS) } 1, 2)
{
	my ($id, $hex, $is_reported) = split /\|/, $line;
	my ($case, $result) = ($cases[$id], pack 'H*', $hex);
	die "the nodes differ in $case->{name}\n" if ($case->{result} //= $result) ne $result;
	$case->{reports} += $is_reported;
}

my @same = grep { $_->{texts}[1] eq $_->{texts}[2] } @cases;
my @clean = grep { defined $_->{by_git} && $_->{texts}[1] ne $_->{texts}[2] } @cases;
my @conflicts = grep { !defined $_->{by_git} } @cases;
my @lines = (
	[ 'clean merges that differ from git', \@clean, sub { $_->{result} ne $_->{by_git} }, 1 ],
	[ 'equal saves that are damaged', \@same, sub { $_->{result} ne $_->{by_git} }, 1 ],
	[
		'an unreported word that nobody wrote', \@cases,
		sub { !$_->{reports} && has_new_word($_) }, 1
	],
	[ 'reported on one node only', \@cases, sub { $_->{reports} == 1 }, 1 ],
	[ 'clean merges that are reported', \@clean, sub { $_->{reports} } ],
	[ 'conflicts of git that are reported', \@conflicts, sub { $_->{reports} } ]);
for my $line (@lines)
{
	my ($what, $among, $holds, $is_fault) = @$line;
	my @found = grep { $holds->() } @$among;
	printf "%-40s %5d of %d\n", $what, scalar @found, scalar @$among;
	print "    $_->{name}\n" for $is_fault ? @found : ();
}
