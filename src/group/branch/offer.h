/*-------------------------------------------------------------------------
 *
 * offer.h
 *	  What a branch sends to an office that is recovering from it.
 *
 * The *offer* is a JSON object.  Its keys are arrays, mostly of the rows of our tables:
 *
 * items        the commands and notes that the office has never had
 * values       converge.branch_values: the branches, and what each owns
 * removed      the members that were removed, each with its last replica id
 * offsets      the sequence offsets of the members
 * marks        how far the offices have drawn from their sequences (schema/ids/marks.c)
 * strategies   the descriptors of the tables that have any, in hex
 * counts       only for a plan: for each "table", its "rows" and "deletes" that the office may lack
 *
 * The rows of users' tables are no part of it.  They follow when the branch hands in (hand_in.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_OFFER_H
#define CVG_BRANCH_OFFER_H

#include "node/compat.h"

/*
 * Return our offer for the office's answer to a request with "commands"
 * (group/members/branch_orders.h).  Needs a transaction.
 */
extern char *cvg_offer_make(const char *answer);

#endif							/* CVG_BRANCH_OFFER_H */
