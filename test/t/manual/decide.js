// The page docs/applications/decide/index.html, used as a person does: what is typed into its fields,
// and what it then says.  For manual/decide.pl.
'use strict';

/** @param {Record<string, string>} values */
function type(values) {
	for (const [name, value] of Object.entries(values)) {
		const input = field(name);
		if (input.type === 'checkbox') input.checked = value === 'yes';
		else input.value = value;
		(input instanceof Element ? input : input[0]).dispatchEvent(new Event('input', { bubbles: true }));
	}
}
const says = id => at(id).textContent;

const merges = question.merges.map(({ kind, start, paris, london, table, column }) => {
	type({ kind });
	type({ table, column, ...(start === undefined ? {} : { start, paris, london }) });
	return { merged: says('merged'), sql: says('strategy-sql') };
});

const levels = {};
for (let i = 0; i < 32; i++) {
	const answers = ['exact', 'causal', 'apart', 'own', 'back'].map((name, bit) => [name, i >> bit & 1 ? 'yes' : 'no']);
	type(Object.fromEntries(answers));
	levels[says('level')] = says('level-sql');
}

const called = question.answers.map(answers => {
	type(answers);
	return `${says('level')} ${says('level-for')}`;
});

const scores = question.scores.map(aspects => {
	type(aspects);
	return [says('score-strong'), says('score-eventual')];
});

const times = question.times.map(network => {
	type(network);
	return { total: says('total'), sql: says('time-sql') };
});

/** What the page says when this is pasted. */
const known = question.facts.map(text => {
	at('facts').value = text;
	at('facts').dispatchEvent(new Event('input', { bubbles: true }));
	return [says('facts-say'), says('known1'), at('facts-say').querySelectorAll('script, b').length, field('nodes').value];
});

const link = new URL(address());
const queries = [...document.querySelectorAll('code.sql')].map(code => code.textContent).filter(sql => sql);
const phone = document.createElement('iframe');
phone.style.width = '360px';
phone.srcdoc = question.page;
phone.onload = () => answer({
	merges, levels, called, scores, times, queries, known, facts: says('facts-sql'),
	link: Object.fromEntries(new URLSearchParams(link.hash.slice(1))),
	loaded: performance.getEntriesByType('resource').map(r => r.name).filter(name => name !== 'about:srcdoc'),
	wider: phone.contentDocument.documentElement.scrollWidth - 360,
});
document.body.append(phone);
