/*-------------------------------------------------------------------------
 *
 * table_questions.h
 *	  What converge.holds() is asked: the first byte of a request and of its answer.
 *
 * The name of a schema and of a table follow for each table, and in the answer what is said of each.  With
 * CVG_ASK_ROWS_NOW a stamp comes first: whatever is written there after the answer has a later one.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_TABLE_QUESTIONS_H
#define CVG_TABLE_TABLE_QUESTIONS_H

#define CVG_ASK_ROWS	1		/* which rows: api/replicate/copies.c */
#define CVG_ASK_PAST	2		/* what it has been: api/replicate/ask_peers.c */
#define CVG_ASK_LIFE	3		/* is it replicated, and if not, since when?  since 0.3.0: api/replicate/copies.c */
#define CVG_ASK_KEY		4		/* by what are its rows known?  since 0.3.0: api/replicate/ask_peers.c */

#define CVG_ASK_ROWS_NOW	5	/* which rows?  since 0.3.0: api/replicate/copies.c */

/* Answers to CVG_ASK_LIFE: a stamp, or one of these. */
#define CVG_LIFE_UNKNOWN	INT64CONST(0)
#define CVG_LIFE_REPLICATED	PG_INT64_MAX

#endif							/* CVG_TABLE_TABLE_QUESTIONS_H */
