#!/usr/bin/perl
# Checks of the source tree that need neither a compiler nor a server: the
# direction of includes, sizes, leftovers, versions and documentation that
# agree.  With a shared library as argument, only the symbols it exports.
# Last line: "N passed, N failed".
use strict;
use warnings;
use File::Find;
use FindBin;

chdir "$FindBin::Bin/../.." or die;
my ($library) = @ARGV;
my ($passed, $failed) = (0, 0);

# One property; @bad names the places that break it.
sub check
{
	my ($what, @bad) = @_;
	if (@bad)
	{
		$failed++;
		print "not ok - $what\n";
		print "    $_\n" for @bad > 20 ? (@bad[ 0 .. 19 ], '...') : @bad;
	}
	else
	{
		$passed++;
		print "ok - $what\n";
	}
}

sub slurp
{
	my ($path) = @_;
	open my $fh, '<', $path or return '';
	local $/;
	return scalar <$fh>;
}

sub files
{
	my ($match, @dirs) = @_;
	my @found;
	find(
		{   no_chdir => 1,
			wanted   => sub {
				return unless -f && /$match/;
				return if m{/build(-\w+)?/|/tmp_check|/output_iso/|/results/};
				push @found, $_;
			}
		},
		grep { -e } @dirs);
	@found = sort @found;
	return @found;
}

sub finish
{
	print "$passed passed, $failed failed\n";
	exit($failed ? 1 : 0);
}

# --- exported symbols ---------------------------------------------------
if (defined $library)
{
	my $sql = join "\n", map { slurp($_) } files(qr/\.sql$/, 'src');
	my @extra;
	my %functions;
	$functions{$1} = 1 while $sql =~ /AS 'MODULE_PATHNAME'\s*,\s*'(\w+)'/g;
	my %exported = map { (split)[-1] => 1 } `nm -D --defined-only $library`;
	for my $symbol (sort keys %exported)
	{
		next if $symbol =~ /^(Pg_magic_func|_PG_init|pg_finfo_\w+)$/ || $functions{$symbol};
		next if $symbol =~ /^(_init|_fini|__bss_start|_edata|_end)$|^__gcov|^mangle_path$|^cvg_\w+_main$/;
		# a SQL function without an explicit link name
		next if $sql =~ /FUNCTION converge(?:_internal)?\.\Q$symbol\E\b/;
		# any function with a finfo record is one that SQL calls
		next if $exported{"pg_finfo_$symbol"};
		push @extra, $symbol;
	}
	push @extra, map { "$_ is not defined" } `nm -u $library` =~ /\b(cvg_\w+)/g;
	check('the library exports what the server calls, and nothing else', @extra);
	finish();
}

my @c = files(qr/\.[ch]$/, 'src');
my %text = map { $_ => slurp($_) } @c;

# --- layers -------------------------------------------------------------
# The folders below src/, from the bottom up.  A file may use its own folder and those before it.
my @folders = qw(
  core/base core/crdt core/facts core/row core/log core/stream core/members core/schema core/copy core/majority
  core/leader
  node/backend node/shmem node/sql node/catalog node/peer
  types
  storage/log storage/rights storage/value storage/table storage/state storage/tombstone
  storage/rows storage/history storage/loss storage/merge storage/quarantine
  replication/branch replication/reports replication/serve replication/session replication/capture replication/apply
  replication/quarantine replication/receive
  schema/notes schema/history schema/run schema/replicate schema/send schema/ids schema/ddl
  schema/turns
  group/members group/copy group/branch group/majority group/setup group/recovery group/worker
  leader
  api/check api/compare api/group api/majority api/mend api/node api/replicate api/stats
  shards);

# The rank of each folder in that order.  A top folder has that of its first subfolder.
my %rank;
for my $i (0 .. $#folders)
{
	$rank{$_} //= $i for $folders[$i], $folders[$i] =~ s{/.*}{}r;
}

sub folder
{
	my ($file) = @_;
	return $file =~ m{^src/(.+)/} ? $1 : $file;
}

sub top_folder
{
	my ($file) = @_;
	return $file =~ m{^src/(\w+)/} ? $1 : $file;
}

# "upgrade" stands beside the others: like init.c and steps.c it may use all of them, and it is open
# to those that deal with other nodes.  Files directly in a top folder may use all of its subfolders.
sub is_upward
{
	my ($from, $to) = map { folder($_) } @_;
	return 0 if $from =~ m{^(upgrade|src/)} || $to =~ m{^$from/};
	return $from =~ /^core/ if $to =~ m{^src/(init|steps)\.h$};
	return ($rank{$from} // 0) < ($rank{ $to =~ /^upgrade/ ? 'replication' : $to } // 0);
}

my @core_server = (
	qr{^postgres(_fe)?\.h$}, qr{^common/}, qr{^lib/(stringinfo|simplehash|sort_template)\.h$},
	qr{^port/pg_(bswap|crc32c|bitutils)\.h$}, qr{^utils/memutils\.h$}, qr{^varatt\.h$});

# What the server has in another form in other versions.
my $shimmed = join '|', qw(index_beginscan table_beginscan heap_delete table_tuple_delete table_tuple_update
  simple_table_tuple_update ExecInsertIndexTuples ExecBRUpdateTriggers ExecBRDeleteTriggers EvalPlanQualInit
  pushJsonbValue CreateWaitEventSet FuncnameGetCandidates PQsetNoticeReceiver getIdentitySequence
  pg_attribute_noreturn);

# A .c file and its header count as one, unless the header only declares functions of other files.
sub unit
{
	my ($file) = @_;
	my ($name) = $file =~ m{^src/(.+)\.[ch]$};
	my @declared = $file =~ /\.h$/ ? $text{$file} =~ /^extern [^;(]*\b(\w+)\(/mg : ();
	my $source = $text{"src/$name.c"} // '';
	return @declared && !grep({ $source =~ /^$_\(/m } @declared) ? "$name.h" : $name;
}
my %unit = map { $_ => unit($_) } @c;

# What each file calls, as $calls{file}{other file}{function}.
my (%defined_in, %calls);
my %code = map { $_ => $text{$_} =~ s{/\*.*?\*/|"(?:[^"\\\n]|\\.)*"}{}gsr =~ s/^extern [^;]*;//mgr } @c;
for my $file (grep { /\.c$/ } @c)
{
	$defined_in{$_} = $file
	  for $code{$file} =~ /^(?|(cvg_\w+)\(|(?!static|typedef)\w[\w \t*]*?\b(cvg_\w+)(?:\[.*\])?\s*[=;])/mg;
}
for my $file (@c)
{
	$calls{$file}{ $defined_in{$_} }{$_} = 1 for grep { $defined_in{$_} } $code{$file} =~ /\b(cvg_\w+)/g;
}

# What runs against the order: between top folders only the functions of one header, and within a
# top folder only the pairs of files in a list.
my $interface = 'src/replication/schema_calls.h';
my $upward_list = 'test/lint/upward_uses.txt';
my $listed_item = qr/^(?|extern [^(]*\b(\w+)\(|(\w+\/\S+ \S+)$)/m;
my %listed = map { $_ => 1 } map { slurp($_) =~ /$listed_item/g } $interface, $upward_list;
my %upward;

# Note that a file includes another, or calls these functions of it.
sub note_use
{
	my ($from, $to, @functions) = @_;
	return if !is_upward($from, $to);
	if (top_folder($from) eq top_folder($to))
	{
		$upward{ "$from $to" =~ s{src/|\.[ch]\b}{}gr } = 1;
	}
	elsif (@functions && top_folder($from) eq 'replication')
	{
		$upward{$_} = 1 for @functions;
	}
	else
	{
		$upward{"$from uses $to"} = 1;
	}
	return;
}

# Return the commits in which one of those two lists was shorter than it is now.
sub was_shorter
{
	my ($list) = @_;
	my $now = () = slurp($list) =~ /$listed_item/g;
	my @commits = split ' ', -e '.git' ? `git log --format=%h --diff-filter=AM -- $list` : '';
	return grep { (() = `git show $_:$list` =~ /$listed_item/g) < $now } @commits;
}

for my $file (@c)
{
	note_use($file, $_, keys %{ $calls{$file}{$_} }) for keys %{ $calls{$file} };
}

my (@direction, @core_backend, @libpq, @version, @unshimmed, %needs);
for my $file (@c)
{
	my $layer = folder($file);
	push @direction, "$file is in none of the folders"
	  if !defined $rank{$layer} && $layer !~ /^upgrade/ && $file !~ m{^src/(init|steps)\.[ch]$};
	while ($text{$file} =~ /^\s*#\s*include\s+(["<])([^">]+)[">]/mg)
	{
		my ($quote, $name) = ($1, $2);
		if ($quote eq '"' && -e "src/$name")
		{
			note_use($file, "src/$name");
			push @direction, "$file includes $name instead of storage/tombstone/tombstone.h"
			  if $name =~ m{^storage/tombstone/(?!tombstone\.h)} && $file !~ m{^src/storage/tombstone/};
			$needs{ $unit{$file} }{ $unit{"src/$name"} } = 1;
		}
		elsif ($quote eq '"')
		{
			push @core_backend, "$file includes $name"
			  if $layer =~ /^core/ && !grep { $name =~ $_ } @core_server;
			push @libpq, "$file includes $name"
			  if $name =~ m{^(libpq-fe|libpq-events|libpq/libpq-be-fe-helpers)\.h$}
			  && $file !~ m{^src/node/peer/conn(ect|info|_duplex|_publisher)?\.[ch]$};
		}
	}
	push @core_backend, "$file:$1"
	  if $layer =~ /^core/
	  && $text{$file} =~ /\b(ereport|elog|GetCurrentTimestamp|SPI_\w+)\s*\(/;
	push @version, $file
	  if $text{$file} =~ /PG_VERSION_NUM|PG_MAJORVERSION/ && $file !~ m{^src/(node/compat\.h|init\.c)$};
	push @unshimmed, "$file: $1" if $file ne 'src/node/compat.h' && $text{$file} =~ /\b($shimmed)\s*\(/;
}

# Files that need one another, each a .c with its header: all that lead back to
# where they came from, as one line.
sub circles
{
	my %needs = @_;
	my (%seen, %low, @stack, %on, @found);
	my $visit;
	$visit = sub {
		my ($v) = @_;
		$seen{$v} = $low{$v} = keys(%seen) + 1;
		push @stack, $v;
		$on{$v} = 1;
		for my $w (sort grep { $_ ne $v } keys %{ $needs{$v} // {} })
		{
			$visit->($w) if !$seen{$w};
			$low{$v} = $low{$w} if $on{$w} && $low{$w} < $low{$v};
		}
		return if $low{$v} != $seen{$v};
		my @circle;
		do { push @circle, pop @stack; delete $on{ $circle[-1] } } until $circle[-1] eq $v;
		push @found, join ' ', sort @circle if @circle > 1;
	};
	for (sort keys %needs) { $visit->($_) if !$seen{$_} }
	return @found;
}

check('each file is in a known folder, and includes no private header', @direction);
check("includes and calls follow the order of the folders, but for $interface and $upward_list",
	grep { !$listed{$_} } sort keys %upward);
check('no exception to that order is listed needlessly', grep { !$upward{$_} } sort keys %listed);
check("$_ only gets shorter", was_shorter($_)) for $interface, $upward_list;
check('no files need one another in a circle', circles(%needs));

# Calls also tell apart the files behind one header.  A map has values of any type, maps included.
my %callers;
for my $file (grep { /\.c$/ && !m{^src/core/crdt/} } @c)
{
	for my $to (keys %{ $calls{$file} })
	{
		$callers{$file}{$to} = 1 if grep { $code{$to} =~ /^$_\(/m } keys %{ $calls{$file}{$to} };
	}
}
check('no files call one another in a circle', circles(%callers));

# A second place would make the order of the steps depend on the order of two calls.
my %installed_in;
for my $file (@c)
{
	push @{ $installed_in{$_} }, $file for $code{$file} =~ /^\s+(?|(?!cvg_|next_)(\w+_hook) =|(Register\w+Callback)\()/mg;
}
check('each hook and callback of the server is installed in one place',
	map { "$_: @{ $installed_in{$_} }" } grep { @{ $installed_in{$_} } > 1 } sort keys %installed_in);

# The server's main loop does more around a transaction than these calls do.  A client's session has that loop.
my $around_transactions = join '|', qw(StartTransactionCommand CommitTransactionCommand AbortCurrentTransaction
  AbortOutOfAnyTransaction SetCurrentStatementStartTimestamp pgstat_report_activity pgstat_report_stat SPI_commit SPI_rollback);
my %in_session = ('src/replication/serve/answer.c: SetCurrentStatementStartTimestamp' => 1, 'src/replication/serve/relay.c: SPI_commit' => 1,
	'src/group/setup/dump_drops.c: SPI_commit' => 1,
	(map { ("src/schema/turns/held_subscriptions.c: $_" => 1) } qw(StartTransactionCommand AbortCurrentTransaction AbortOutOfAnyTransaction)),
	map { ("src/schema/send/unreturned_rows.c: ${_}TransactionCommand" => 1) } qw(Start Commit));
my @own_way;
for my $file (grep { $_ ne 'src/node/backend/worker_xact.c' } @c)
{
	push @own_way, grep { !$in_session{$_} } map { "$file: $_" } $code{$file} =~ /\b($around_transactions)\(/g;
}
check('transactions of workers begin and end in src/node/backend/worker_xact.c', @own_way);

# Monitoring tools must be able to tell our statements from those of users, which these other files run.
check('our own statements are run by cvg_sql() or cvg_spi_execute()',
	grep { $code{$_} =~ /\bSPI_exec(ute(_with_args|_extended)?)?\(/ && !m{/(own_statements|run_command|check_merge|dump_drops)\.c$} } @c);

# These files look for what a message quotes in every language: an address, a statement, an option.
my $quoted = qr{/(connect|schema_dump|copy_checks)\.c$};
my $message = qr/\b(?<!touch->)(?<!\b[ab]->)(message|problem|detail|hint|PQ\w*[eE]rrorMessage)\b/;
check('nothing decides by the wording of a message',
	(grep { !/$quoted/ && $code{$_} =~ /\b(pg_)?strn?(case)?(str|cmp)\([^,;]*$message/ } @c),
	grep { slurp($_) =~ s/--.*//gr =~ /(error|message|SQLERRM)\s+(!?~|(NOT )?I?LIKE)/ } files(qr/\.sql$/, 'src'));
check('no message advises emptying a table, which can delete rows of others',
	grep { $text{$_} =~ s/"\s+"//gr =~ /errhint\("(?:[^"\\]|\\.)*(?<!would )\b(empty|truncate) the table/i } @c);
check('each step of src/steps.h is in a list of src/steps.c',
	grep { $code{'src/steps.c'} !~ /\b$_\b/ } $text{'src/steps.h'} =~ /^extern [^(]*\b(\w+)\(/mg);
my $all_code = join '', values %code;
check('each step that may be skipped asserts that it then has no work',
	grep { $all_code !~ /^$_\((?:(?!^\}).)*CVG_ASSERT_ARMED/ms }
	  $code{'src/steps.c'} =~ /\{(\w+), CVG_ON_/g);
check('src/core knows nothing of the backend', @core_backend);
check('only src/node/peer/conn*.c include libpq', @libpq);
check('only src/node/compat.h and src/init.c know server versions', @version);
check('what differs between server versions is called by its name in src/node/compat.h', @unshimmed);

# --- tables of the extension --------------------------------------------
# One file in C, with its header, names a table: by the enum of node/catalog/meta.h, or in
# the text of a statement.  The others call its functions.
my (%table, %known_to, @shared);
$table{$_} = 1 for map { slurp($_) =~ /^CREATE TABLE converge\.(\w+)/mg } files(qr/\.sql$/, 'src');
for my $file (grep { !m{^src/node/catalog/meta\.} } @c)
{
	my $code = $text{$file} =~ s{/\*.*?\*/}{}gsr;
	my @names = map { lc } $code =~ /\bCVG_T_(\w+)/g;
	push @names, $1
	  while $code =~ /(?:\b(?:FROM|JOIN|INTO|UPDATE|TRUNCATE|TABLE|ONLY|ON|USING)\s+|[',]\s*)converge\.(\w+)(?!\w*\()/g;
	# log_0 .. log_7 and own_0 .. own_7 are converge.log
	s/^(log|own)_\d?$/log/ for @names;
	$known_to{$_}{ $file =~ s/\.[ch]$//r } = 1 for grep { $table{$_} } @names;
}
for my $name (sort keys %known_to)
{
	my @files = sort keys %{ $known_to{$name} };
	push @shared, "converge.$name: @files" if @files > 1;
}
check('one file reads and writes each table of the extension', @shared);

# --- sizes --------------------------------------------------------------
my (@long_files, @long_functions);
for my $file (@c)
{
	my @lines = split /\n/, $text{$file};
	push @long_files, "$file: " . @lines . ' lines' if @lines > 900;
	my $start;
	for my $i (0 .. $#lines)
	{
		$start = $i if $lines[$i] =~ /^\{/;
		if ($lines[$i] =~ /^\}/ && defined $start)
		{
			my $body = join "\n", @lines[ $start .. $i ];
			my $length = $i - $start + 1;
			# a flat switch or a table may be long
			my $flat = () = $body =~ /^\s*(case\b|DefineCustom|\{)/mg;
			push @long_functions, "$file:" . ($start + 1) . ": $length lines"
			  if $length > 100 && $flat * 6 < $length;
			undef $start;
		}
	}
}
check('no source file over 900 lines', @long_files);
check('no function over 100 lines', @long_functions);

# Files of release 0.1.0 are left as they are.  "make format" wraps the lines of the other C files.
# A directive of the SQL templates cannot be wrapped.
my %released = map { $_ => 1 } split /\n/, slurp('test/lint/released.txt');
my @wide;
for my $file (grep { !$released{$_} } files(qr/\.[ch]$/, qw(src test bench)), files(qr/\.sql$/, 'src'))
{
	my $n = 0;
	for my $line (split /\n/, slurp($file))
	{
		$n++;
		1 while $line =~ s/\t+/' ' x (4 * length($&) - $-[0] % 4)/e;
		push @wide, "$file:$n" if length $line > 100 && $line !~ /^@/;
	}
}
check('test/lint/released.txt lists files that exist', grep { !-e } sort keys %released);
check('no line of a new file is wider than 100 columns (make format)', @wide);

# --- leftovers ----------------------------------------------------------
my @all = grep { !m{^(test/lint|sql/released)/} }
  files(qr/\.([chs]|sql|pl|pm|spec|sh|py|md|mk)$|^Makefile$|run$/,
	qw(src sql test tools make bench docs .ci Makefile README.md CHANGELOG.md));
my (@todo, @outside, @sleeps, @blank, @bare);
for my $file (@all)
{
	my $n = 0;
	for my $line (split /\n/, slurp($file))
	{
		$n++;
		push @todo, "$file:$n" if $line =~ /\b(TODO|FIXME|XXX|HACK)\b|not (yet )?implemented/;
		push @outside, "$file:$n" if $line =~ m{\.\./shared|/work/};
		# the pause of a loop that looks again, in a test's SQL, is no sleep; nor is one that keeps a pace
		push @sleeps, "$file:$n"
		  if !($file =~ m{\.spec$|^test/t/} && $line =~ /^\s*PERFORM pg_sleep\(0\.05\);$/)
		  && !($file eq 'src/node/peer/worker_main.c' && $line =~ /^\s*pg_usleep\(\(long\) us\);$/)
		  && $file =~ m{^(src|sql|test)/}
		  && $line =~ /\bpg_usleep\(|\busleep\s*\(|pg_sleep\(|^\s*sleep\s*\(?\s*\d/;
		push @blank, "$file:$n" if $line =~ /[ \t]+$/ && $file !~ m{^sql/|expected/|\.md$};
	}
	push @bare, $file if $file =~ /^src/ && slurp($file) =~ /\belog\((ERROR|FATAL|PANIC), "[^"]*(permission|not allowed)/;
}
check('no unfinished work is marked', @todo);
check('nothing points outside the tree', @outside);
check('nothing sleeps instead of waiting for a condition', @sleeps);
check('no trailing white space', @blank);
check('what users can cause is an ereport with a code', @bare);

# Such a comment makes the reader look at its neighbour first.
my @leaning;
for my $file (@c)
{
	push @leaning, "$file: $1" while $text{$file} =~ m{/\*[\s*]*(The same\b.*)}g;
}
check('no comment begins with "The same"', @leaning);
check('no file has a list of terms, which belong in the README of its folder',
	grep { $text{$_} =~ /\bterms:$/mi } @c);

# --- messages -----------------------------------------------------------
# What can be checked of the server's Error Message Style Guide.  A text that begins or ends with an
# argument is not judged at that end.
my (@primary, @sentences, @wording);
for my $file (@c)
{
	my $code = $text{$file} =~ s{("(?:[^"\\\n]|\\.)*"|'(?:[^'\\]|\\.)')|/\*.*?\*/}{$1 // ''}gser;
	while ($code =~ /\b(?:GUC_check_)?err(msg|context|detail|hint)(?:_plural)?\(\s*
		((?:"(?:[^"\\]|\\.)*"\s*|\w+_FORMAT\s*)+)[,)]/gx)
	{
		my ($kind, $literals) = ($1, $2);
		my $message = join '', map { s/^"|"$//gr } $literals =~ /"(?:[^"\\]|\\.)*"|\w+/g;
		if ($kind eq 'msg' || $kind eq 'context')
		{
			push @primary, "$file: $message" if $message =~ /^[A-Z][a-z]|[.!?]$|\\n/;
		}
		elsif ($message !~ /^[A-Z%\\]/ || $message !~ /(?:[.;]|%s)$/)
		{
			push @sentences, "$file: $message";
		}
		push @wording, "$file: $message"
		  if $message =~ /n't\b|\b(?:can not|unable|illegal|bad|we|our|ours|takes? over)\b/i;
	}
}
check('primary messages begin in lower case and have no final period', @primary);
check('details and hints are complete sentences', @sentences);
check('messages avoid the words that the style guide advises against', @wording);

# --- names in SQL ---------------------------------------------------------
# A function or an operator of somebody else's can be a better match for an
# unqualified name than the one meant, and is called by whoever reads a view.
my @unqualified;
for my $path (files(qr/\.sql$/, 'src'))
{
	# these are parts of views in files that pin the search_path
	next if $path =~ m{^src/api/(check/findings|advise/rules)/};
	my $sql = slurp($path);
	my $pinned = $sql =~ /^SET LOCAL search_path = pg_catalog, pg_temp;$/m;
	$sql =~ s/--[^\n]*|\/\*.*?\*\///gs;
	while ($sql =~ /(CREATE (?:OR REPLACE )?VIEW\b.*?;|(?<!')CREATE TABLE\b.*?;|\bLANGUAGE sql\b.*?;|^(?:SELECT|INSERT|UPDATE|DELETE)\b.*?;)/gms)
	{
		my $statement = $1;
		next if $pinned && $statement =~ /^CREATE VIEW|^LANGUAGE sql[^\$]*SET search_path TO pg_catalog/;
		my $table = $statement =~ /^CREATE TABLE/;
		$statement =~ s/'(?:[^']|'')*'/''/g unless $statement =~ /^LANGUAGE/;
		$statement =~ s/\bSELECT \*/SELECT/g;
		$statement =~ s/(\bSET|,)(\s+\w+) = /$1$2 /g if $statement =~ /^UPDATE/;
		$statement =~ s/OPERATOR\((?:pg_catalog|converge)\.[^)]+\)//g;
		push @unqualified, "$path: function $1"
		  while $statement =~ /(?<![\w.])(?!(?:AS|IN|ON|OR|AND|NOT|KEY|ANY|CASE|WHEN|THEN|ELSE|WITH|FROM|JOIN|WHERE|CHECK|UNIQUE|VALUES|SELECT|EXISTS|FILTER|OVER|LATERAL|COALESCE|GREATEST|LEAST|NULLIF|CAST|ARRAY|ROW|RANGE|LIST|BY|INHERITS|USING|INCLUDE|MATERIALIZED)\b)([A-Za-z_]\w*)\s*\(/g;
		next if $table;
		push @unqualified, "$path: operator $1" while $statement =~ /\s([-+*\/<>=~!\@#%^&|]+)(?=\s)/g;
	}
}
check('functions and operators in views, defaults and SQL functions have their schema', @unqualified);

# --- calls at a branch --------------------------------------------------
my ($calls) = slurp('src/node/catalog/branch_users.c') =~ /calls\[\] = \{(.*?)^\};/ms;
my (%classified, %declared);
$classified{$_}++ for map { split ' ' } $calls =~ /"(.*?)"/g;
for my $part (grep { !m{^src/types/} } slurp('make/sql_parts.mk') =~ /^SQL_PARTS \+= (\S+)/mg)
{
	my $sql = slurp($part);
	while ($sql =~ /^CREATE (?:OR REPLACE )?(?:FUNCTION|PROCEDURE) converge\.(\w+)(.*?)\bAS\b/msg)
	{
		my ($name, $head) = ($1, $2);
		$declared{$name} = 1 if $head !~ /\bIMMUTABLE\b/;
	}
}
check(
	'branch_users.c says once for each function of the install script what it does at a branch',
	(map { "$_ is missing" } grep { !$classified{$_} } sort keys %declared),
	(map { "$_ is one too many" } grep { $classified{$_} > ($declared{$_} // 0) } sort keys %classified));

# --- versions -----------------------------------------------------------
my ($extversion) = slurp('pg_converge.control') =~ /^default_version\s*=\s*'(.+)'/m;
my ($meta)       = slurp('META.json') =~ /"version"\s*:\s*"([^"]+)"/;
my ($changelog)  = slurp('CHANGELOG.md') =~ /^##\s+(\S+)/m;
check('META.json has the version of the control file',
	($meta // '') eq $extversion ? () : 'META.json: ' . ($meta // 'none') . ", control file: $extversion");
check('CHANGELOG.md starts with the version of the control file',
	($changelog // '') eq $extversion ? () : 'CHANGELOG.md: ' . ($changelog // 'none') . ", control file: $extversion");
my (undef, @released_versions) = slurp('CHANGELOG.md') =~ /^## (.*)/mg;
check('each released version has its date', grep { !/ \(\d{4}-\d\d-\d\d\)$/ } @released_versions);

# All other code asks for a capability by its name.  api/node/node.c deals with releases that users
# and other shards name.
my $knows_releases = qr{^src/(node/catalog/(capabilit\w+|sql_objects|versions|meta)\.|core/log/wire\.)};
my $release_test = qr/\bCVG_RELEASE\w*|\bcvg_(group|own)_release\([^()]*\) [<>=!]|\bcvg_release_parse|\brelease ([<>]=?|[=!]=) (?!0\b)/;
my $object_probe = qr/\bcvg_table_exists|OidIsValid\(cvg_relation_named\(CVG_SCHEMA/;
my @askers = grep { !/$knows_releases/ } @c;
my @sql_askers = grep { !/$knows_releases/ } files(qr/\.sql$/, 'src');
check('release numbers are tested only by way of src/node/catalog/capability_list.h',
	(grep { $code{$_} =~ $release_test && $_ ne 'src/api/node/node.c' } @askers),
	(grep { slurp($_) =~ /\ball_run\('|\b(release|extversion) [<>]=? ['1-9]/ } @askers, @sql_askers));
check('objects of newer releases are looked for only by cvg_installed()',
	grep { $code{$_} =~ $object_probe && !m{/conversions\.c$} } @askers);

# Every node has what the floor has, so the answer "no" would be dead code.
my ($floor_major, $floor_minor) = $text{'src/node/catalog/capabilities.h'} =~ /^#define CVG_FLOOR\s+CVG_RELEASE\((\d+), (\d+), 0\)$/m
  or die 'cannot find the floor';
my (%is_capability, @at_floor);
for ($code{'src/node/catalog/capability_list.h'} =~ /^\s*(CVG_CAPABILITY\b.*)/mg)
{
	my ($name, $major, $minor) = /^CVG_CAPABILITY\(\s*CVG_CAP_(\w+),\s*(\d+),\s*(\d+)\s*\)/ or die "cannot parse $_";
	$is_capability{ lc $name } = 1;
	push @at_floor, "CVG_CAP_$name: delete it, and the code for nodes without it"
	  if ($major <=> $floor_major || $minor <=> $floor_minor) <= 0;
}
check("no capability is at or below the floor, $floor_major.$floor_minor.0", @at_floor);
check('SQL asks only for capabilities that are listed',
	grep { !$is_capability{$_} } map { slurp($_) =~ /\ball_have\('+(\w+)'+\)/g } @c, @sql_askers);

# Users have these scripts, so none is ever edited.  Only an install script may go.
check('the scripts in sql/released/ do not change',
	grep { !/^D.*converge--[\d.]+\.sql$/ }
	  -e '.git' ? split /\n/, `git log --format= --name-status --no-renames --diff-filter=MD -- sql/released` : ());

# --- documentation ------------------------------------------------------
my $readme = slurp('README.md') . join '', map { slurp($_) } files(qr/\.md$/, 'docs');
my $guc = join '', map { $text{$_} // '' } qw(src/node/guc.c src/replication/session/token.c);
my @settings = $guc =~ /"(converge\.[a-z_]+)"/g;
my %seen;
check('README.md explains every setting',
	grep { !$seen{$_}++ && $readme !~ /\Q$_\E\b/ } @settings);

# Functions and views that people call: those whose comment does not say that
# they are part of a type, an operator or a trigger.
my $sql = join "\n", map { slurp($_) } files(qr/\.sql$/, 'src');
my %objects;
while ($sql =~ /^COMMENT ON (?:FUNCTION|VIEW|AGGREGATE) converge\."?(\w+)"?[^;]*?\bIS\s+'([^;]*)'/mg)
{
	$objects{$1} = 1
	  unless $2 =~ m{^(I/O|implementation of|internal|(event )?trigger|support|sort|hash|convert|less-equal)}i;
}
check('README.md names every commented function and view',
	grep { index($readme, $_) < 0 } sort keys %objects);

my ($worker_list) = slurp('docs/internals.md') =~ /^## Background workers$(.*?)^## /ms;
check('docs/internals.md lists each kind of worker',
	grep { $worker_list !~ /^\| $_ \|/m } map { /"cvg_\w+_main",\s*"([\w ]+)"/g } values %text);

check('each top folder of src/ has a README.md', grep { -d && !-f "$_/README.md" } glob 'src/*');

# Headings get their names as GitHub gives them.
my @lost;
my $files = join "\n", '', files(qr/./, qw(src test tools bench examples debian)), '';
for my $page ('README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', files(qr/\.md$/, qw(docs bench test src)))
{
	my ($folder) = $page =~ m{^(.*/)?};
	my ($text) = slurp($page) =~ s/^```.*?^```//gmsr;
	push @lost, map { index($files, "/$_\n") < 0 && index($files, "\n$_\n") < 0 ? "$page: $_" : () } $text =~ m{`([\w./-]+\.(?:[ch]|pl|sh|sql))`}g
	  if $page ne 'CHANGELOG.md';
	while ($text =~ /\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g)
	{
		my ($link, $heading) = ($1, $2);
		my $target = $link eq '' ? $page : ($folder // '') . $link;
		1 while $target =~ s{[^/]+/\.\./}{};
		if (!-e $target) { push @lost, "$page: $link" }
		elsif (defined $heading)
		{
			my %headings = map { my $h = lc; $h =~ s/[^\w -]//g; $h =~ tr/ /-/; ($h => 1) } slurp($target) =~ /^#+ (.*)$/mg;
			push @lost, "$page: $link#$heading" if !$headings{$heading};
		}
	}
}
check('links and names of files on pages lead somewhere', @lost);

my @unwritten;
for my $file (grep { !m{^sql/} } @all, files(qr/./, qw(monitoring examples)))
{
	push @unwritten, map { "$file: $_" } grep { !-e } slurp($file) =~ m{\b(docs/[\w/]+\.md)}g;
}
check('pages that messages and comments name exist', @unwritten);
check('no example puts the schema converge into the search_path',
	grep { slurp($_) =~ /search_path (=|TO) [^;`\n]*\bconverge\b/ } 'README.md', files(qr/\.md$/, 'docs'));
check('the README leads to converge.help', grep { slurp($_) !~ /FROM converge\.help/ } 'README.md');

# --- mutants ------------------------------------------------------------
check('every mutant can still be made', split /\n/, `perl test/mutants/mutants.pl check`);

# The files that an invariant names are looked for above, like those on any page.
my %is_mutant = map { /^(\S+) (\w+) (\S+)/ ? ($1 => [ $2, $3 ]) : () } `perl test/mutants/mutants.pl list`;

# The gate runs all unit and isolation tests and simulators, and some TAP files.  A mistake in the
# simulator's model says nothing about our code.
my %is_in_gate = map { $_ => 1 } split ' ', `perl test/choose.pl gate`;
for my $name (keys %is_mutant)
{
	my ($kind, $test) = @{ $is_mutant{$name} };
	$is_in_gate{$name} = $kind =~ /^(unit|sim|isolation)$/ || $is_in_gate{"test/t/$test.pl"};
}
my @ungated;
my (undef, @invariants) = split /^### /m, slurp('docs/protocol.md');
my @unguarded = @invariants ? () : 'there is none';
for my $number (1 .. @invariants)
{
	my $invariant = $invariants[ $number - 1 ];
	my %part = $invariant =~ /^\* \*\*([\w ]+):\*\* (.+)/mg;
	my @guards = ($part{'Guarded by'} // '') =~ /`([^`]+)`/g;
	push @unguarded, "$number has another number" if $invariant !~ /^$number\. /;
	push @unguarded, "$number is incomplete"
	  if !$part{Why} || ($part{'Kept by'} // '') !~ /\.[ch]`/ || !@guards;
	push @unguarded, map { "$number: $_" } grep { !$is_mutant{$_} && !(m{^test/} && -f) } @guards;
	push @ungated, $number if !grep { $is_in_gate{$_} } @guards;
}
check('each invariant of docs/protocol.md has a reason, a file, and guards that exist', @unguarded);
check('each invariant has a guard that the gate runs, or a mutant whose test it runs', @ungated);

# --- tiers --------------------------------------------------------------
my @short = split ' ', `perl test/choose.pl short`;
my %has_short = map { m{^test/t/(\w+)/} ? ($1 => 1) : () } @short;
check('each folder of test/t/ has a file that "make test" runs',
	grep { !$has_short{s{.*/}{}r} } glob 'test/t/*');

# A row of the reference counts by the first function or view that it names.
my %tested = map { $_ => 1 } map { slurp($_) =~ /(?|converge\.(\w+)|\b(\w+)\((?!\) [a-z]))/g } @short,
  glob 'sql/*.sql test/specs/*.spec test/perl/Shards.pm';
check('"make test" uses each function and view of the reference (add a check to test/t/features/)',
	grep { !$tested{$_} } slurp('docs/reference/sql.md') =~ /^\| `(\w+)[(`]/mg);

finish();
