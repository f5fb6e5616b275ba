// What is saved through one node is read through another, with the package pg of Node.js.
//
//   node token.js "postgresql://paris/app" "postgresql://london/app" "text"
//
// The table is the one of two_pages.py.
const { Client } = require('pg');

const name = 'converge.session_token';

/**
 * Connects to a node. The client's `token` is always the latest that the server has sent.
 * @param {string} url
 */
async function connect(url) {
    /** @type {Client & { token?: string }} */
    const client = new Client(url);
    client.connection.on('parameterStatus', (said) => {
        if (said.parameterName === name) client.token = said.parameterValue;
    });
    await client.connect();
    await client.query("SET converge.session_guarantees = 'causal'");
    return client;
}

/** @param {string[]} args */
async function main([first, second, text]) {
    const here = await connect(first);
    await here.query('INSERT INTO notes (text) VALUES ($1)', [text]);
    await here.end();

    const there = await connect(second);
    await there.query('SELECT set_config($1, $2, false)', [name, here.token]);
    const notes = await there.query('SELECT text FROM notes ORDER BY id');
    for (const note of notes.rows) console.log(note.text);
    await there.end();
}

main(process.argv.slice(2));
