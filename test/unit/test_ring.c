/*
 * Which nodes answer for a key: core/members/ring.h.
 */
#include "unit.h"
#include "core/members/ring.h"

#include <math.h>

#define MAX_NODES	301
#define KEYS		20000
#define COPIES		3

static char names[MAX_NODES][16];
static CvgRingNode nodes[MAX_NODES];
static CvgRingPoint points[MAX_NODES * CVG_RING_POINTS];

/* Nodes from "first" on, around: the order in which members are known is no matter. */
static void
make_ring(CvgRing *ring, int n, int first, int datacenters, int racks)
{
	static char places[MAX_NODES][16];

	for (int i = 0; i < n; i++)
	{
		int			number = (i + first) % n;

		snprintf(names[i], sizeof(names[i]), "node%d", number);
		snprintf(places[number], sizeof(places[number]), "%d", number);
		nodes[i].name = cvg_slice_cstring(names[i]);
		nodes[i].datacenter = cvg_slice_cstring(datacenters == 0 ? "" :
																   places[number % datacenters]);
		nodes[i].rack = cvg_slice_cstring(racks == 0 ? "" : places[number / datacenters % racks]);
	}
	cvg_ring_make(ring, nodes, n, points);
}

/* The owners of key number k, by name. */
static int
owners_of(const CvgRing *ring, int k, int copies, int *numbers)
{
	char		key[16];
	int			n;

	snprintf(key, sizeof(key), "key%d", k);
	n = cvg_ring_owners(ring, cvg_slice_cstring(key), copies, numbers);
	for (int i = 0; i < n; i++)
		numbers[i] = atoi((const char *) ring->nodes[numbers[i]].name.data + 4);
	return n;
}

static void
test_shares(int n)
{
	static int	owned[MAX_NODES];
	CvgRing		ring;
	double		sum = 0;
	int			fullest = 0;
	int			owners[COPIES];

	make_ring(&ring, n, 0, 0, 0);
	memset(owned, 0, sizeof(owned));
	for (int i = 0; i < n; i++)
		sum += cvg_ring_share(&ring, i);
	CHECK(fabs(sum - 1) < 1e-9, "%d nodes share all keys", n);
	for (int k = 0; k < KEYS; k++)
	{
		if (owners_of(&ring, k, COPIES, owners) != COPIES || owners[0] == owners[1] ||
			owners[0] == owners[2] || owners[1] == owners[2])
			CHECK(false, "three nodes answer for key %d", k);
		for (int i = 0; i < COPIES; i++)
		{
			owned[owners[i]]++;
			fullest = Max(fullest, owned[owners[i]]);
		}
	}
	CHECK(fullest <= 1.3 * COPIES * KEYS / n, "of %d nodes the fullest has %.2f times its share", n,
		  (double) fullest * n / COPIES / KEYS);
}

/* P1: the order of members is no matter.  P2: one more changes its share. */
static void
test_change(int n)
{
	CvgRing		ring;
	int		   *before = palloc(sizeof(int) * KEYS * COPIES);
	int			owners[COPIES];
	int			changed = 0;
	int			other = 0;

	make_ring(&ring, n, 0, 0, 0);
	for (int k = 0; k < KEYS; k++)
		owners_of(&ring, k, COPIES, &before[k * COPIES]);
	make_ring(&ring, n, n / 2, 0, 0);
	for (int k = 0; k < KEYS; k++)
	{
		owners_of(&ring, k, COPIES, owners);
		other += memcmp(owners, &before[k * COPIES], sizeof(owners)) != 0;
	}
	CHECK(other == 0, "%d members in another order have the same ring", n);
	make_ring(&ring, n + 1, 0, 0, 0);
	for (int k = 0; k < KEYS; k++)
	{
		owners_of(&ring, k, COPIES, owners);
		changed += memcmp(owners, &before[k * COPIES], sizeof(owners)) != 0;
	}
	CHECK(changed > 0 && changed <= 1.3 * COPIES * KEYS / (n + 1),
		  "one more than %d changes %d of %d keys", n, changed, KEYS);
	pfree(before);
}

static void
test_places(void)
{
	CvgRing		ring;
	int			owners[8];

	make_ring(&ring, 12, 0, 3, 2);
	for (int k = 0; k < 500; k++)
	{
		int			n = owners_of(&ring, k, 6, owners);

		CHECK(n == 6);
		CHECK(owners[0] % 3 != owners[1] % 3 && owners[1] % 3 != owners[2] % 3 &&
				  owners[0] % 3 != owners[2] % 3,
			  "the first three are in three datacenters");
		for (int i = 0; i < 3; i++)
		{
			for (int j = 3; j < 6; j++)
				CHECK(owners[i] % 3 != owners[j] % 3 || owners[i] / 3 % 2 != owners[j] / 3 % 2,
					  "the next ones are in other racks");
		}
	}
	make_ring(&ring, 2, 0, 0, 0);
	CHECK(owners_of(&ring, 1, 5, owners) == 2, "no more than there are");
	CHECK(owners_of(&ring, 1, 0, owners) == 0);
	make_ring(&ring, 1, 0, 0, 0);
	CHECK(owners_of(&ring, 1, 3, owners) == 1 && owners[0] == 0);
}

int
main(void)
{
	static const int sizes[] = {3, 4, 5, 7, 10, 16, 33, 64, 100, 300};

	for (int i = 0; i < lengthof(sizes) && sizes[i] <= 3 * unit_env_cases(10000) / 2; i++)
	{
		test_shares(sizes[i]);
		test_change(sizes[i]);
	}
	test_places();
	return unit_done();
}
