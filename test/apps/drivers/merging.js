// Reads, changes and saves a row through node-postgres; see types/clients.pl.
const { inspect } = require('node:util');
const { Client } = require('pg');

const [id, word] = process.argv.slice(2);

async function main() {
	const client = new Client();
	await client.connect();
	for (const table of ['ours', 'plain']) {
		const select = `SELECT votes, done, tags, steps, meta, body FROM ${table} WHERE id = $1`;
		const [card] = (await client.query(select, [id])).rows;
		console.log(table, inspect(card, { breakLength: Infinity }));
		if (!word) continue;
		await client.query(
			`UPDATE ${table} SET votes = $2, done = $3, tags = $4, steps = $5, meta = $6, body = $7
				WHERE id = $1`,
			[id, Number(card.votes) + 1, card.done || word === 'one',
				[...card.tags.filter(tag => tag !== word), `new ${word}`], [...card.steps, 'stir'],
				{ ...card.meta, [word]: true }, card.body.replace(word, word.toUpperCase())]);
	}
	await client.end();
}

main().catch(error => {
	console.error(error);
	process.exit(1);
});
