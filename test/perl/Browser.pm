# A page in headless Chromium.
#
#   my $answer = Browser::run($html, $script, $question);
#
# The script runs at the end of the page, sees what the page's own script has made, and
# answers by answer(value).  $question is there as the constant "question"; both are
# data, and pass as JSON.  Texts are bytes of UTF-8 here, as in SQL.
package Browser;

use strict;
use warnings;
use IPC::Run ();
use JSON::PP;
use PostgreSQL::Test::Utils;

my $json = JSON::PP->new->allow_nonref->canonical;

sub program
{
	for my $name (qw(chromium chromium-browser google-chrome))
	{
		return $name if grep { -x "$_/$name" } split /:/, $ENV{PATH};
	}
	return;
}

sub run
{
	my ($html, $script, $question) = @_;
	my $dir = PostgreSQL::Test::Utils::tempdir();
	my $data = $json->encode($question) =~ s/</\\u003c/gr;
	PostgreSQL::Test::Utils::append_to_file("$dir/page.html", $html . <<"HTML");
<script>
const question = $data;
function answer(value) {
	const out = document.createElement('pre');
	out.id = 'answer';
	out.textContent = encodeURIComponent(JSON.stringify(value));
	document.body.append(out);
}
$script
</script>
HTML
	my ($out, $err) = ('', '');
	# Pages of ours only: a sandbox inside a container's is not to be had everywhere.
	IPC::Run::run(
		[
			program(),
			qw(--headless --no-sandbox --disable-gpu --virtual-time-budget=5000 --dump-dom),
			"--user-data-dir=$dir/profile",
			"file://$dir/page.html"
		],
		'>',
		\$out,
		'2>',
		\$err,
		IPC::Run::timeout($ENV{PG_TEST_TIMEOUT_DEFAULT} || 180));
	$out =~ m{<pre id="answer">([^<]*)</pre>} or die "the page does not answer:\n$err";
	return bytes($json->decode($1 =~ s/%([0-9A-F]{2})/chr hex $1/ger));
}

# What goes on to psql must not be what Perl calls characters.
sub bytes
{
	my ($value) = @_;
	return [ map { bytes($_) } @$value ] if ref $value eq 'ARRAY';
	return { map { bytes($_) } %$value } if ref $value eq 'HASH';
	utf8::downgrade($value) if defined $value && !ref $value;
	return $value;
}

1;
