/*
 * course.c: shipped code that waits for locks, as part of a process.
 *
 * It runs on a stack of its own.  Where the server would wait, or others can come between, it gives
 * way to whoever runs it, and goes on from there with the next step.
 */
#include "course.h"

#include <ucontext.h>

#define STACK_BYTES		(512 * 1024)

struct Course
{
	ucontext_t	own;
	ucontext_t	caller;
	void		(*fn) (void *arg);
	void	   *arg;
	CourseState state;
	int64		delay;
	Course	   *next;			/* of all */
	Course	   *next_unused;
};

static Course *current;
static Course *all;
static Course *unused;

static void
run_course(void)
{
	current->fn(current->arg);
	current->state = COURSE_DONE;
	(void) swapcontext(&current->own, &current->caller);
}

/* Apart from course_begin(), whose variables getcontext() might clobber. */
static void
prepare_stack(Course *c)
{
	(void) getcontext(&c->own);
	c->own.uc_stack.ss_sp = c + 1;
	c->own.uc_stack.ss_size = STACK_BYTES;
	c->own.uc_link = NULL;
	makecontext(&c->own, run_course, 0);
}

Course *
course_begin(void (*fn) (void *arg), void *arg)
{
	Course	   *c = unused;

	if (c != NULL)
		unused = c->next_unused;
	else if ((c = malloc(sizeof(Course) + STACK_BYTES)) == NULL)
		abort();
	else
	{
		c->next = all;
		all = c;
	}
	c->fn = fn;
	c->arg = arg;
	c->state = COURSE_WAITS;
	prepare_stack(c);
	return c;
}

CourseState
course_step(Course *c, int64 *delay)
{
	Course	   *outer = current;

	current = c;
	(void) swapcontext(&c->caller, &c->own);
	current = outer;
	*delay = c->delay;
	if (c->state != COURSE_WAITS)
	{
		c->next_unused = unused;
		unused = c;
	}
	return c->state;
}

void
course_wait(int64 delay)
{
	current->delay = delay;
	(void) swapcontext(&current->own, &current->caller);
}

void
course_fail(void)
{
	current->state = COURSE_FAILED;
	course_wait(0);
	abort();					/* nobody goes on with it */
}

/* The run is over: whoever waited does so no more. */
void
courses_reset(void)
{
	unused = NULL;
	for (Course *c = all; c != NULL; c = c->next)
	{
		c->next_unused = unused;
		unused = c;
	}
}
