/*-------------------------------------------------------------------------
 *
 * own_lead.h
 *	  converge.own_lead: what a leader has to remember across a restart.
 *
 * The table is not replicated.  All functions need a transaction, and do nothing until ALTER
 * EXTENSION UPDATE has created it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_OWN_LEAD_H
#define CVG_CATALOG_OWN_LEAD_H

#include "node/compat.h"

/* Was this node serving without a member in contact?  Then it needs nobody's word after a start. */
extern bool cvg_led_alone(void);

/* Record whether it is. */
extern void cvg_led_alone_write(bool is_alone);

/* Return the name that this node has had until a rename, if its lead may still be due; or NULL. */
extern char *cvg_former_name_read(void);

/* Record that name, or with NULL that it has been dealt with. */
extern void cvg_former_name_write(const char *name);

#endif							/* CVG_CATALOG_OWN_LEAD_H */
