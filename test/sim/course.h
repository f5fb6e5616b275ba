/*
 * course.h: shipped code that waits, run on a stack of its own.
 */
#ifndef CVG_SIM_COURSE_H
#define CVG_SIM_COURSE_H

#include "postgres_fe.h"

typedef struct Course Course;
typedef enum CourseState
{
	COURSE_WAITS, COURSE_DONE, COURSE_FAILED
} CourseState;

extern Course *course_begin(void (*fn) (void *arg), void *arg);
extern CourseState course_step(Course *c, int64 *delay);
extern void courses_reset(void);

/* Within a course: let others come between; or give up the transaction. */
extern void course_wait(int64 delay);
extern void course_fail(void);

#endif
