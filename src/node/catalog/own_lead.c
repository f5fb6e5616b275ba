/*-------------------------------------------------------------------------
 *
 * own_lead.c
 *	  The table converge.own_lead.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/own_lead.h"
#include "node/catalog/versions.h"
#include "node/sql/sql.h"

bool
cvg_led_alone(void)
{
	return cvg_installed(CVG_CAP_LEADER) &&
		cvg_trusted_sql("SELECT FROM converge.own_lead WHERE was_alone", "") > 0;
}

void
cvg_led_alone_write(bool is_alone)
{
	if (cvg_installed(CVG_CAP_LEADER) && is_alone != cvg_led_alone())
		(void) cvg_trusted_sql("INSERT INTO converge.own_lead (was_alone) VALUES ($1)"
							   " ON CONFLICT (singleton) DO UPDATE SET was_alone = $1", "b",
							   is_alone);
}

char *
cvg_former_name_read(void)
{
	return cvg_installed(CVG_CAP_LEADER) ?
		cvg_trusted_text("SELECT former_name FROM converge.own_lead", "") : NULL;
}

void
cvg_former_name_write(const char *name)
{
	if (cvg_installed(CVG_CAP_LEADER))
		(void) cvg_trusted_sql("INSERT INTO converge.own_lead (former_name) VALUES ($1)"
							   " ON CONFLICT (singleton) DO UPDATE SET former_name = $1",
							   "s", name);
}
