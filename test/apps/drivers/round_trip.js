// Writes JavaScript's own values through node-postgres to the tables ours and plain; see types/drivers.pl.
const { isDeepStrictEqual } = require('node:util');
const { Client } = require('pg');

// column, its plain type, the value to insert, and the value to assign; a Buffer is sent in binary
const cases = [
	['gcounter', 'int8', 5, 2n ** 40n],
	['pncounter', 'int8', -3, Buffer.from('fffffffffffffff9', 'hex')],
	['bcounter', 'int8', '12', 0],
	['maxreg', 'timestamptz', new Date(Date.UTC(2026, 2, 1, 10, 0, 0, 120)), Infinity],
	['minreg', 'numeric', 1e21, 1e-7],
	['lwwreg', 'jsonb', { a: [1, null] }, Buffer.from('\x01"text"')],
	['mvreg', 'jsonb', JSON.stringify(['milk']), JSON.stringify([])],
	['ewflag', 'bool', true, 0],
	['dwflag', 'bool', false, Buffer.from([1])],
	['gset', 'text[]', ['NULL'], ['NULL', 'New York']],
	['twopset', 'text[]', ['a', 'b'], ['"', 'a']],
	['orset', 'text[]', ['New York', 'bob@5'], []],
	['rwset', 'text[]', [], ['', '{x}']],
	['ormap', 'jsonb', { a: { b: 1 } }, {}],
	['cart', 'jsonb', { pen: 2 }, { ink: 1 }],
	['document', 'text', 'document "Zürich"', Buffer.from('Genève')],
];
const tables = ['ours', 'plain'];
const client = new Client();

async function row(text, values) {
	return (await client.query({ text, values, rowMode: 'array' })).rows[0];
}

function report(what, ours, expected) {
	console.log(isDeepStrictEqual(ours, expected) && ours !== null ? 'ok' : `${ours} is not ${expected}:`, what);
}

async function compare(step, column, plain) {
	report(`${step} ${column}`, ...await row(`SELECT o.${column}::${plain}, p.${column} FROM ours o JOIN plain p USING (id) WHERE id = 10`));
}

async function main() {
	await client.connect();
	for (const table of tables) {
		await row(`INSERT INTO ${table} (id, ${cases.map(c => c[0])}) VALUES (10, ${cases.map((_, i) => `$${i + 1}`)})`, cases.map(c => c[2]));
	}
	for (const [column, plain, , value] of cases) {
		await compare('insert', column, plain);
		for (const table of tables) {
			await row(`UPDATE ${table} SET ${column} = $1 WHERE id = 10`, [value]);
		}
		await compare('update', column, plain);
		await row(`UPDATE ours SET ${column} = $1 WHERE id = 10`, await row(`SELECT ${column} FROM ours WHERE id = 10`));
		await compare('write back', column, plain);
	}
	const totals = table => row(`SELECT sum(pncounter), avg(gcounter), max(pncounter / $1) FROM ${table} WHERE maxreg > $2`, [2, new Date(0)]);
	report('totals', await totals('ours'), await totals('plain'));
	await client.end();
}

main();
