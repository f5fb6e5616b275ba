# Tryton becomes a chain of two shops in six statements, and its migration tool goes on working.
# Each shop is a company.  Its users, and the remarks on its sales, have its name in capitals.
use strict;
use warnings;
use Test::More;
use Tryton;

my $chain = Tryton->new;
my $office = $chain->node('office');
$chain->work(office => qw(admin add_user LEEDS_USER));
$chain->work(office => qw(admin add_company YORK_USER));
$chain->work(office => qw(YORK_USER open_books));
$chain->work(office => qw(admin add_product tea));
$chain->work(office => qw(YORK_USER sell tea YORK_OLD));

my @statements = (
	q{SELECT converge.make_local(t) FROM unnest('{ir_cache, ir_queue, ir_session,
		ir_session_wizard, res_user_device, res_user_login_attempt}'::regclass[]) t},
	q{SELECT converge.set_branch_access(t, 'all', 'all') FROM unnest('{party_party, party_address,
		party_category_rel, party_contact_mechanism, party_identifier, party_party_location,
		party_party_payment_term}'::regclass[]) t},
	q{SELECT converge.set_branch_access(t, 'own', 'own', by => '_branch')
		FROM unnest('{ir_attachment, ir_note, account_journal_period__history}'::regclass[]) t},
	q{SELECT converge.set_branch_access(t, 'all')
		FROM unnest('{party_configuration_party_sequence, product_configuration}'::regclass[]) t},
	q{SELECT converge.set_schema_access('public', by => 'company', write => 'own', nulls => 'read',
		others => 'all', future => 'all')},
	q{SELECT converge.set_branch_access('res_user_application', 'own', 'own',
		through => 'res_user')}
);
$office->as_owner->sql($_) for @statements;
my $unset = 'SELECT "table" FROM converge.branch_tables WHERE NOT is_set';
is($office->sql($unset), '', scalar(@statements) . ' statements place all tables');
note $office->sql('SELECT read, write, count(*) FROM converge.branch_tables GROUP BY 1, 2');

my $second = $office->sql('SELECT max(id) FROM company_company');
my ($leeds, $york) = ($chain->open_branch(leeds => 1), $chain->open_branch(york => $second));
$chain->work(leeds => qw(LEEDS_USER sell tea LEEDS_1));
$chain->work(york => qw(YORK_USER sell tea YORK_1));
$chain->sync;
$chain->work(office => qw(LEEDS_USER sell tea LEEDS_2));
$chain->sync;
is( $chain->work(leeds => qw(LEEDS_USER remarks)),
	'LEEDS_1 LEEDS_2',
	"a shop has its own sale, and the office's for it");

# York closes with a sale that it has not sent.  The first module adds a table that a sale writes.
$office->pause('york');
$chain->work(york => qw(YORK_USER sell tea YORK_2));
$york->server->stop;
$office->resume('york');
$chain->migrate('--all');
$chain->install(qw(account_credit_limit party_relationship));
is($office->sql($unset), '', 'the tables of new modules are placed');
$chain->work(office => qw(admin add_relation_type cousin));
$chain->sync('leeds');
$chain->work(leeds => qw(LEEDS_USER sell tea LEEDS_3));

$york->server->start;
$york->wait_ready;
$york->wait_for('SELECT count(*) FROM converge.stat_peers WHERE state = $$streaming$$', 1);
$chain->sync;
$chain->work(york => qw(YORK_USER sell tea YORK_3));
$chain->sync;
is($chain->work(york => qw(YORK_USER relation_types)), 'cousin', 'the closed shop has the modules');
is( $chain->work($_ => qw(YORK_USER remarks)),
	'YORK_1 YORK_2 YORK_3 YORK_OLD',
	"$_ has york's sales") for qw(york office);
is($chain->work(office => qw(LEEDS_USER remarks)), 'LEEDS_1 LEEDS_2 LEEDS_3', 'and those of leeds');
is( $office->sql(
		'SELECT company, array_agg(number ORDER BY number) FROM account_invoice
		GROUP BY 1 ORDER BY 1'
	),
	"1|{1,2,3}\n$second|{1,2,3,4}",
	"each shop's invoices have numbers without a gap");
is($office->sql('SELECT count(*) FROM party_party_credit_limit_amount'),
	2, 'the shops have written to a new table');

for my $marker (qw(LEEDS_ YORK_))
{
	is(!!$chain->has_in_files($_, $marker), $marker eq uc "${_}_", "$marker in the files of $_")
	  for qw(leeds york);
}
$chain->has_no_warnings_ok(qw(office leeds york));

done_testing();
