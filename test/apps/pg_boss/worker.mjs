// worker.mjs URL NAME: an application with pg-boss, as it would run on one server.
//
// Sends jobs and works on them until its standard input ends. Prints "sent JOB" for each job that
// the database has confirmed, and "ran JOB ATTEMPT" whenever it runs one.
import { setTimeout as pause } from 'node:timers/promises';
import { PgBoss } from 'pg-boss';

const [url, name] = process.argv.slice(2);
const boss = new PgBoss({ connectionString: url, monitorIntervalSeconds: 2, superviseIntervalSeconds: 2 });
let ended = false;

/** @param {Error} error */
function report(error) {
  console.error(error.message);
}

/** @param {import('pg-boss').JobWithMetadata<{ job: string }>[]} jobs */
async function run(jobs) {
  for (const job of jobs) {
    console.log(`ran ${job.data.job} ${job.retryCount}`);
  }
}

boss.on('error', report);
process.stdin.on('end', () => { ended = true; }).resume();
await boss.start();
await boss.createQueue('mail', { expireInSeconds: 5, retryLimit: 100 });
await boss.work('mail', { pollingIntervalSeconds: 0.5, batchSize: 10, includeMetadata: true }, run);
for (let number = 1; !ended; number += 1) {
  const job = `${name}.${number}`;
  await boss.send('mail', { job }).then(() => console.log(`sent ${job}`), report);
  await pause(150);
}
await boss.stop();
