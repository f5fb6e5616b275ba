/*-------------------------------------------------------------------------
 *
 * time_ids.c
 *	  Ids that need no sequence: the SQL functions converge.next_id() and converge.uuid7().
 *
 * Both are meant as column defaults, begin with the time, and are unique across nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/id_shares.h"
#include "node/backend/errors.h"
#include "node/catalog/node.h"
#include "node/catalog/sql_objects.h"
#include "node/shmem/stamps.h"
#include "schema/ids/colliding_keys.h"
#include "storage/log/attach.h"
#include "utils/timestamp.h"
#include "utils/uuid.h"

/*
 * converge.next_id(): return an increasing bigint that no other call on any node returns.  Its
 * upper bits are a timestamp in microseconds that this node never hands out twice.  The lowest
 * CVG_ID_SHARE_BITS are the node's sequence offset (its "id share"), a small number that no other
 * node has.  ERROR if it has none.
 */
CVG_FUNCTION(next_id)
{
	CvgOwnNumbers own = cvg_own_numbers();

	if (own.number == 0)
	{
		cvg_check_objects();
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this node has no sequence offset"),
				 errhint(CVG_SHARE_HINT)));
	}
	PG_RETURN_INT64(cvg_stamps_draw(cvg_db(), GetCurrentTimestamp(), 1) << CVG_ID_SHARE_BITS |
					own.number);
}

/*
 * converge.uuid7(): return a UUID of version 7 (RFC 9562).  It has 48 bits of milliseconds, the
 * version, 12 bits that we use for the fraction of the millisecond, the variant, and 62 random
 * bits.
 */
CVG_FUNCTION(uuid7)
{
	static TimestampTz last = 0;
	pg_uuid_t  *uuid = palloc_object(pg_uuid_t);
	TimestampTz now = GetCurrentTimestamp();
	uint64		ms;
	uint32		part;

	now = last = Max(now, last + 1);	/* in order within a session */
	now += (POSTGRES_EPOCH_JDATE - UNIX_EPOCH_JDATE) * USECS_PER_DAY;
	ms = (uint64) now / 1000;
	part = (uint32) ((uint64) now % 1000 * 4096 / 1000);
	cvg_strong_random(uuid->data + 8, UUID_LEN - 8);
	for (int i = 0; i < 6; i++)
		uuid->data[i] = (unsigned char) (ms >> (40 - 8 * i));
	uuid->data[6] = 0x70 | part >> 8;
	uuid->data[7] = part & 0xff;
	uuid->data[8] = (uuid->data[8] & 0x3f) | 0x80;
	PG_RETURN_UUID_P(uuid);
}
