/*-------------------------------------------------------------------------
 *
 * share_range.c
 *	  The setting converge.id_share_range: the sequence offsets that this node's group may use.
 *
 * The exported functions are described in share_range.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_namespace.h"
#include "node/sql/db_settings.h"
#include "node/sql/share_range.h"
#include "utils/guc.h"
#include "utils/inval.h"

CvgShareRange
cvg_share_range_from_text(const char *text)
{
	CvgShareRange range;

	if (!cvg_share_range_parse(text != NULL ? text : "", &range))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid range of sequence offsets: \"%s\"", text),
				 errhint("Give the first and the last sequence offset, from 1 to %d, "
						 "as in \"9-16\".",
						 CVG_MAX_ID_SHARES)));
	return range;
}

char *
cvg_share_range_to_text(CvgShareRange range)
{
	return range.first == 0 ? pstrdup("") : psprintf("%d-%d", range.first, range.last);
}

CvgShareRange
cvg_share_range(void)
{
	/* the value that ALTER DATABASE has stored, or NULL */
	const char *text = cvg_db_setting(CVG_SHARE_RANGE_SETTING);
	const char *in_session = GetConfigOption(CVG_SHARE_RANGE_SETTING, true, false);

	/* the range belongs to the group, so a session or role cannot override the database's value */
	if (text == NULL && in_session != NULL && in_session[0] != '\0')
		text = cvg_latest_setting(CVG_SHARE_RANGE_SETTING);
	return cvg_share_range_from_text(text);
}

void
cvg_share_range_store(CvgShareRange range)
{
	cvg_db_setting_store(CVG_SHARE_RANGE_SETTING, cvg_share_range_to_text(range));
	cvg_db_settings_announce();

	/* sessions cache the range with their sequences, which they load again after this */
	CacheInvalidateCatalog(NamespaceRelationId);
}
