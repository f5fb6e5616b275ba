# converge.report(): what the node knows, as a page in which names stay text.
use strict;
use warnings;
use Browser;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(paris london tokyo)], one_server => 1);
my ($paris) = $g->nodes;
my $name = q{<script>document.title = 'run'</script> & "Größe"};
my $table = '"' . ($name =~ s/"/""/gr) . '"';
$g->all("CREATE TABLE $table (id int PRIMARY KEY, v text UNIQUE)");
$g->replicate($table =~ s/'/''/gr);
$paris->sql("INSERT INTO $table VALUES (1, 'x')");
$g->wait_converged;
$g->pause;
$_->sql("UPDATE $table SET v = '"
	  . $_->name
	  . "'; INSERT INTO $table VALUES (ascii('"
	  . $_->name
	  . "'), 'both')")
  for $g->nodes;
$paris->wait_for(q{SELECT state FROM converge.sync_verdict()}, 'partitioned');
my $away = $paris->sql('SELECT converge.report()');
like(
	$away,
	qr/>paused, lag .*>last seen \w+ \d+ \d+:\d+, 2 to send</s,
	'the report shows a node that is away');
like(
	$away,
	qr{<td>tokyo</td><td class="lacks">2</td>},
	'the report shows what that node lacks of each other one');
$g->resume;
$g->wait_converged;
ok( $paris->wait_for(
		q{SELECT converge.report() ~ '<th>paris<th>[a-z]+<th>[a-z]+</tr>'
		AND converge.report() NOT LIKE '%class="lacks"%'}
	),
	'in touch again nobody lacks anything');

my $report = $paris->sql('SELECT converge.report()');
unlike($report, qr/Key owners/, 'the report has no ring where all nodes answer for all keys');
$g->all('CREATE TABLE "Carts & <co>" (key text PRIMARY KEY, value converge.mvreg)');
$g->replicate('"Carts & <co>"');
$paris->sql(q{SELECT converge.set_copies('"Carts & <co>"', 1)});
$paris->set('converge.topology', 'paris=eu:r1, london=eu:r2');

my $node = $paris;
$report = $node->sql('SELECT converge.report()');
unlike(
	$report,
	qr/<script|\bsrc=|\bhref=|url\(|\@import/,
	'there is no script, and nothing is loaded');
unlike($report, qr/[^\x00-\x7f]/, 'the report is ASCII, whatever the names are');
like($report, qr/<svg.*<svg.*<svg/s, 'the report has pictures');
my @shares = $report =~ m{>(?:paris|london|tokyo)</tspan>.*?>([0-9.]+) %</text>}g;
is( join(' ', @shares),
	$node->sql(q{SELECT string_agg(round(100 * share::numeric, 1)::text, ' ') FROM converge.ring}),
	'the report has a picture of the ring');
$node->sql('CREATE ROLE visitor');
like(
	$node->sql('SET ROLE visitor; SELECT converge.report()'),
	qr/None in the tables that you own/,
	'who owns no table sees no conflicts');
$node->sql(
	"CREATE FUNCTION public.concat(text) RETURNS text LANGUAGE sql AS 'SELECT 1/0';
	CREATE FUNCTION public.round(numeric, int) RETURNS text LANGUAGE sql AS 'SELECT 1/0'"
);
like(
	$node->sql('SET search_path = public, pg_catalog; SELECT converge.report()'),
	qr/^<!DOCTYPE html>/,
	'functions of others are not called');
my $server = $node->server;
$server->safe_psql('postgres', 'CREATE DATABASE alone');
$server->safe_psql('alone', "CREATE EXTENSION pg_converge");
my ($rc, $out, $err) = $server->psql('alone', 'SELECT converge.report()');
like($err, qr/converge\.node_name is not set/, 'a database without a node name has no report');

# --- after a network partition, with findings -----------------------------------------------------
$g->all(
	'CREATE TABLE customer (id serial PRIMARY KEY, email text UNIQUE);
	CREATE TABLE address (id serial PRIMARY KEY, customer int REFERENCES customer)');
$g->replicate('customer', 'address');
$g->pause;
$_->sql(
	q{INSERT INTO customer (email) VALUES ('eve');
	INSERT INTO address (customer) VALUES (lastval())}
) for $g->nodes;
$g->resume;
$g->wait_converged;
my $troubled = $paris->sql('SELECT converge.report()');
like($troubled, qr{customer</b>: 2 rows are quarantined}, 'a quarantined parent is listed');
unlike($troubled, qr{<b>[^<]*address</b>}, 'its orphans are no finding of their own');
like($troubled, qr{<pre><code>SELECT converge\.unite\([^<]*;</code></pre>}, 'commands are code');
unlike($troubled, qr/(^|>)-- /m, 'sentences are no SQL comments');

SKIP:
{
	skip 'there is no Chromium', 7 unless Browser::program();
	my $seen = Browser::run($report =~ s{</body>\n</html>\n$}{}r,
		<<'JS', { reports => [ $report, $away, $troubled ] });
const { title, body: { textContent: text } } = document;
const phones = question.reports.map(report => {
	const phone = document.createElement('iframe');
	phone.style.width = '360px';
	phone.srcdoc = report;
	document.body.append(phone);
	return phone;
});
const laptop = document.createElement('iframe');
laptop.style = 'width: 1280px; height: 720px';
laptop.srcdoc = question.reports[2];
document.body.append(laptop);
window.onload = () => {
	const boxes = what =>
		[...laptop.contentDocument.querySelectorAll(what)].map(e => e.getBoundingClientRect());
	const pages = phones.map(phone => phone.contentDocument);
	answer({
		title, text,
		glance: Math.max(...boxes('h1, .glance svg, details').map(box => box.bottom)),
		cut: [...laptop.contentDocument.querySelectorAll('summary')]
			.filter(line => line.scrollWidth > line.clientWidth).length,
		wider: Math.max(...pages.map(page => page.documentElement.scrollWidth)) - 360,
		outside: pages.flatMap(page =>
			[...page.querySelectorAll('section > svg > *')]).filter(part => {
			const { x, y, width, height } = part.getBBox(), all = part.parentNode.viewBox.baseVal;
			return part.tagName !== 'svg' &&
				(x + width > all.width + 1 || y + height > all.height + 1);
		}).map(part => part.outerHTML),
	});
};
JS
	like($seen->{title}, qr/^\w+, \d{4}-/, 'a table name is no script');
	my $shown = $name =~ s/"/""/gr;
	like(
		$seen->{text},
		qr/\Q$shown\E.*Conflicts.*\Q$shown\E/s,
		'a table name reads as it is, with findings and with conflicts');
	cmp_ok($seen->{glance}, '<=', 720,
		'the verdict, the nodes and all findings are on the first screen');
	is($seen->{cut}, 0, 'no finding is cut off');
	cmp_ok($seen->{wider}, '<=', 0, 'the page fits a phone');
	like(
		$seen->{text},
		qr/public\."Carts & <co>"1/,
		'the page shows who answers for the keys of a store');
	is_deeply($seen->{outside}, [], 'no picture is cut off');
}

$server->append_conf('postgresql.conf', 'converge.exchange = off');
$server->restart;
like(
	$node->sql('SELECT converge.report()'),
	qr{>no contact yet</text>},
	'the report shows a node that has said nothing since the start');
done_testing();
