/*
 * latency.c: from a commit here to its visibility there.
 *
 *	  latency client|server CONNINFO_HERE CONNINFO_THERE SAMPLES MIN_PAUSE_MS MAX_PAUSE_MS FIRST_ID
 *
 * Commits a row at one node and asks the other for it until it is there: "client" sends one query
 * after the other, "server" has called a function there before, await(id), which looks again and again.
 * For "client" the clock of a sample starts with the commit's answer.  For "server" it starts when the INSERT is sent:
 * that loop takes a whole core, and on the other one the row is often there before the client gets to read the answer.
 * Prints microseconds: p50 p95 p99.  Table: lat (id int8 primary key).
 */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <libpq-fe.h>

static double
now_us(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return t.tv_sec * 1e6 + t.tv_nsec / 1e3;
}

static void
fail(PGconn *conn)
{
	fprintf(stderr, "%s", PQerrorMessage(conn));
	exit(1);
}

static PGconn *
open_connection(const char *conninfo, const char *statement)
{
	PGconn	   *conn = PQconnectdb(conninfo);
	PGresult   *res;

	if (PQstatus(conn) != CONNECTION_OK)
		fail(conn);
	res = PQprepare(conn, "s", statement, 1, NULL);
	if (PQresultStatus(res) != PGRES_COMMAND_OK)
		fail(conn);
	PQclear(res);
	return conn;
}

/* Run the prepared statement; number of rows returned. */
static int
run(PGconn *conn, long id)
{
	char		text[32];
	const char *values[1] = {text};
	PGresult   *res;
	int			n;

	snprintf(text, sizeof(text), "%ld", id);
	res = PQexecPrepared(conn, "s", 1, values, NULL, NULL, 0);
	if (PQresultStatus(res) != PGRES_COMMAND_OK && PQresultStatus(res) != PGRES_TUPLES_OK)
		fail(conn);
	n = PQntuples(res);
	PQclear(res);
	return n;
}

static int
compare(const void *a, const void *b)
{
	double		x = *(const double *) a;
	double		y = *(const double *) b;

	return (x > y) - (x < y);
}

/* Wait for the answer of what was sent on its own. */
static void
finish(PGconn *conn)
{
	PGresult   *res;

	while ((res = PQgetResult(conn)) != NULL)
	{
		if (PQresultStatus(res) != PGRES_TUPLES_OK)
			fail(conn);
		PQclear(res);
	}
}

static void
send(PGconn *conn, long id)
{
	char		text[32];
	const char *values[1] = {text};

	snprintf(text, sizeof(text), "%ld", id);
	if (!PQsendQueryPrepared(conn, "s", 1, values, NULL, NULL, 0))
		fail(conn);
}

/* Until the row is there, asked again and again. */
static double
ask(PGconn *there, long id, double start)
{
	while (run(there, id) == 0)
	{
		if (now_us() - start > 30e6)
		{
			fprintf(stderr, "row %ld did not arrive within 30 s\n", id);
			exit(1);
		}
	}
	return now_us();
}

static void
rest(int min_ms, int max_ms)
{
	long		us = min_ms * 1000L + rand() % ((max_ms - min_ms) * 1000L + 1);
	struct timespec pause = {us / 1000000, us % 1000000 * 1000};

	nanosleep(&pause, NULL);
}

int
main(int argc, char **argv)
{
	int			samples;
	int			server;
	double	   *us;
	long		first;
	PGconn	   *here;
	PGconn	   *there;

	if (argc != 8)
	{
		fprintf(stderr, "usage: latency client|server CONNINFO_HERE CONNINFO_THERE SAMPLES MIN_PAUSE_MS MAX_PAUSE_MS FIRST_ID\n");
		return 1;
	}
	server = argv[1][0] == 's';
	samples = atoi(argv[4]);
	first = atol(argv[7]);
	us = malloc(sizeof(double) * samples);
	here = open_connection(argv[2], "INSERT INTO lat VALUES ($1)");
	there = open_connection(argv[3], server ? "SELECT await($1)" : "SELECT 1 FROM lat WHERE id = $1");
	for (int i = 0; i < samples; i++)
	{
		double		start;
		double		end;

		if (server)
			send(there, first + i);
		rest(atoi(argv[5]), atoi(argv[6]));
		start = now_us();
		run(here, first + i);
		if (server)
		{
			finish(there);
			end = now_us();
		}
		else
		{
			start = now_us();
			end = ask(there, first + i, start);
		}
		us[i] = end - start;
	}
	qsort(us, samples, sizeof(double), compare);
	printf("%.0f %.0f %.0f\n", us[samples / 2], us[samples * 95 / 100], us[samples * 99 / 100]);
	PQfinish(here);
	PQfinish(there);
	return 0;
}
