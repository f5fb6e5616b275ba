/*
 * seeds.c: random numbers and main() of the small simulators.
 */
#include "seeds.h"

#define MAX_FAILURES	3

int			history_seed;

static uint64 state;
static char failure[200];

int
below(int n)
{
	state = state * UINT64CONST(6364136223846793005) + UINT64CONST(1442695040888963407);
	return (int) ((state >> 33) % (uint64) n);
}

void
fail(const char *fmt,...)
{
	va_list		args;

	va_start(args, fmt);
	if (!has_failed())
		vsnprintf(failure, sizeof(failure), fmt, args);
	va_end(args);
}

bool
has_failed(void)
{
	return failure[0] != '\0';
}

int
main(int argc, char **argv)
{
	int			n = 1000;
	int			first = 1;
	int			failed = 0;
	int			done;

	for (int i = 1; i + 1 < argc; i += 2)
		*(argv[i][1] == 'n' ? &n : &first) = atoi(argv[i + 1]);
	for (done = 0; done < n && failed < MAX_FAILURES; done++)
	{
		history_seed = first + done;
		state = (uint64) history_seed * UINT64CONST(0x9E3779B97F4A7C15);
		failure[0] = '\0';
		run_history();
		if (has_failed())
			printf("seed %d: %s\n", first + done, failure);
		failed += has_failed();
	}
	printf("%s: %d seeds, %d failed\n", argv[0], done, failed);
	return failed > 0;
}
