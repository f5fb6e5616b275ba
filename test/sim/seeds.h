/*
 * seeds.h: what the small simulators share (migrate.c, tables.c, copies.c): random numbers and
 * main().
 *
 *	PROGRAM -n SEEDS -s FIRST	so many histories, from this seed on
 */
#ifndef CVG_SIM_SEEDS_H
#define CVG_SIM_SEEDS_H

#include "postgres_fe.h"

/* Each program has one: a whole history. */
extern void run_history(void);

extern int	history_seed;

extern int	below(int n);

/* The history has failed; the first reason is reported. */
extern void fail(const char *fmt,...) pg_attribute_printf(1, 2);
extern bool has_failed(void);

#endif
