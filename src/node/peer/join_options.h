/*-------------------------------------------------------------------------
 *
 * join_options.h
 *	  The setting converge.auto_join_options.
 *
 * It has those arguments of create_group() and join_group() that no other setting gives, as in
 * "id_shares=64 exclude=cache,sessions" or "witness".  Lists may be written as SQL arrays.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_JOIN_OPTIONS_H
#define CVG_PEER_JOIN_OPTIONS_H

#include "node/compat.h"

/* The value of the setting. */
typedef struct CvgJoinOptions
{
	bool		witness;
	bool		join_only;		/* never create a group */
	int			id_share;		/* 0 for any */
	int			id_shares;		/* 0 for the default */
	char	   *schemas;		/* the text of an array; NULL for all */
	char	   *exclude;		/* the text of an array; NULL for none */
} CvgJoinOptions;

/* Define the setting. */
extern void cvg_join_options_define(void);

/* Return its present value, with texts in the current memory context. */
extern CvgJoinOptions cvg_join_options(void);

#endif							/* CVG_PEER_JOIN_OPTIONS_H */
