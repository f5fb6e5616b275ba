/*-------------------------------------------------------------------------
 *
 * unreturned_rows.h
 *	  Keeping the quarantined rows of a partition that a command of this node drops or detaches.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_SEND_UNRETURNED_ROWS_H
#define CVG_SCHEMA_SEND_UNRETURNED_ROWS_H

#include "node/compat.h"

#include "schema/send/send_command.h"

/* Before a DROP, record the rows that have not returned to a detached table that it names. */
extern void cvg_record_unreturned_rows(const CvgOutgoing *c);

/*
 * Log the quarantined rows of the partitions that a command has removed again.  Call this once it
 * has run and has been sent.  After a DETACH that has run CONCURRENTLY, this may commit the
 * command's last transaction, and begin another.
 */
extern void cvg_log_unreturned_rows(CvgOutgoing *c, bool is_concurrent);

#endif							/* CVG_SCHEMA_SEND_UNRETURNED_ROWS_H */
