/*-------------------------------------------------------------------------
 *
 * tables.c
 *	  Finding which table of this node another node means by a name.
 *
 * tables.h explains the numbers of tables and describes the exported functions.
 *
 * Only tables that still exist count toward a number, because a dump or a joining node knows of no
 * others.
 *
 *-------------------------------------------------------------------------
 */
#include "core/schema/tables.h"

#include "core/log/entry.h"

int
cvg_past_name_number(const CvgPastName *names, int n, uint32 id)
{
	const CvgPastName *own = NULL;
	int			last = 0;

	for (int i = 0; i < n && own == NULL; i++)
	{
		if (names[i].id == id)
			own = &names[i];
	}
	if (own != NULL && own->number != 0)
		return abs(own->number);

	/* take the number after those of the existing tables that had the name earlier */
	for (int i = 0; i < n; i++)
	{
		if (names[i].id != id && names[i].gone == 0 && (own == NULL || names[i].since < own->since))
			last = Max(last, cvg_past_name_number(names, n, names[i].id));
	}
	return last + 1;
}

const CvgPastName *
cvg_past_name_find(const CvgPastName *names, int n, uint32 present, int number)
{
	const CvgPastName *found = NULL;

	for (int i = 0; i < n; i++)
	{
		/* number 1 also matches a record from before numbers, when a node could send no other */
		if (cvg_past_name_number(names, n, names[i].id) != number &&
			(number > 1 || names[i].number > 0))
			continue;
		if (names[i].id == present)
			return &names[i];
		if (found == NULL || (found->gone == 0) < (names[i].gone == 0) ||
			((found->gone == 0) == (names[i].gone == 0) && found->since < names[i].since))
			found = &names[i];
	}
	return found;
}

CvgSlice
cvg_numbered_name(CvgSlice name, int number)
{
	char	   *numbered;

	if (number <= 1)
		return name;
	numbered = palloc(name.len + 16);
	memcpy(numbered, name.data, name.len);
	return cvg_slice(numbered, name.len + snprintf(numbered + name.len, 16, "%c%d", '\0', number));
}

int
cvg_split_numbered_name(CvgSlice *name)
{
	const uint8 *end = name->len > 0 ? memchr(name->data, '\0', name->len) : NULL;
	int			number = 0;

	if (end == NULL)
		return 1;
	for (size_t i = end + 1 - name->data; i < name->len && number <= CVG_MAX_TABLE_NUMBER / 10; i++)
		number = number * 10 + (uint8) (name->data[i] - '0') % 10;
	name->len = end - name->data;
	return Max(number, 1);
}

CvgSlice
cvg_get_numbered_name(CvgReader *r)
{
	CvgSlice	name = cvg_get_slice(r, CVG_MAX_NAME);

	cvg_reader_fail_if(r, name.len == 0 || name.data[0] == '\0', CVG_E_MALFORMED);
	return name;
}
