/*-------------------------------------------------------------------------
 *
 * lives.h
 *	  Replica ids that nobody has any more.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_LIVES_H
#define CVG_GROUP_LIVES_H

#include "compat.h"

#include "log/former_self.h"
#include "shmem.h"

/*
 * Is this replica id gone for good, with no member holding entries of it that we lack?  A former incarnation
 * may come back as long as the log keeps something for it (formers.h).  A removed member is gone when all know of it.
 * Only what members say after the kick counts, which the caller makes once it has seen the id.
 */
extern bool cvg_life_has_ended(CvgDb *db, const char *replica_id, uint64 kick);

/* A CvgAskMembersFn: does nobody need a former replica id of this node? */
extern bool cvg_members_let_take_back(const CvgFormerQuestion *question);

#endif							/* CVG_GROUP_LIVES_H */
