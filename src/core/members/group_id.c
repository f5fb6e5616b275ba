/*-------------------------------------------------------------------------
 *
 * group_id.c
 *	  Deciding whether two nodes belong to the same group.
 *
 * group_id.h explains final and proposed ids, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/members/group_id.h"

bool
cvg_group_id_is_valid(const char *id)
{
	size_t		digits = strspn(id, "0123456789abcdef");

	return id[0] == '\0' || (digits == CVG_GROUP_ID_DIGITS &&
							 (id[digits] == '\0' || strcmp(id + digits, CVG_GROUP_PROPOSED) == 0));
}

bool
cvg_group_id_is_final(const char *id)
{
	return strlen(id) == CVG_GROUP_ID_DIGITS;
}

CvgGroupVerdict
cvg_group_id_verdict(const char *ours, const char *theirs, bool stranger)
{
	int			order = strncmp(theirs, ours, CVG_GROUP_ID_DIGITS);

	if (!cvg_group_id_is_valid(theirs))
		return CVG_GROUP_REFUSE;
	if (cvg_group_id_is_final(ours))
		return cvg_group_id_is_final(theirs) && order != 0 ? CVG_GROUP_REFUSE : CVG_GROUP_KEEP;
	if (cvg_group_id_is_final(theirs))
		return stranger && order != 0 ? CVG_GROUP_REFUSE : CVG_GROUP_ADOPT;

	/* neither id is final: the smaller proposal wins */
	return theirs[0] != '\0' && (ours[0] == '\0' || order < 0) ? CVG_GROUP_ADOPT : CVG_GROUP_KEEP;
}

bool
cvg_group_has_agreed(const char *ours, const char *const *told, int n)
{
	bool		agreed = ours[0] != '\0' && n > 0;

	for (int i = 0; i < n; i++)
		agreed &= strcmp(told[i], ours) == 0;
	return agreed;
}

CvgStamp
cvg_group_id_stamp(const char *id)
{
	char		digits[CVG_GROUP_ID_DIGITS / 2 + 1];

	strlcpy(digits, id, sizeof(digits));
	return (CvgStamp) strtoull(digits, NULL, 16);
}
