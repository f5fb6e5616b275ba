/*-------------------------------------------------------------------------
 *
 * relay.h
 *	  The packets by which a node calls a peer over a connection that this peer has opened.
 *
 * The peer calls the procedure converge.relay(), with u8 version | slice node name.  From then on
 * the connection is in COPY BOTH mode, and each CopyData message is a packet: a letter and at most
 * CVG_PACKET_BYTES.  A longer message is sent as packets CVG_PACKET_PIECE, followed by one with its
 * own letter.  So progress shows on a slow line, and the relay needs little memory.
 *
 * The request of converge.wants_relay() is the version, and its answer the version and 0 or 1.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_RELAY_H
#define CVG_CORE_STREAM_RELAY_H

#include "core/base/buf.h"

#define CVG_RELAY_VERSION	1
#define CVG_PACKET_BYTES	(16 * 1024)

/* The relay sends a heartbeat this often.  A line that is silent for much longer is broken. */
#define CVG_RELAY_HEARTBEAT_MS	2000
#define CVG_RELAY_SILENCE_MS	30000

typedef enum CvgPacketLetter
{
	CVG_PACKET_PIECE = 'p',

	/* from the node that has dialed */
	CVG_PACKET_OPEN = 'o',		/* first: slices with its encoding, and the name of each function */
	CVG_PACKET_ROW = 'r',
	CVG_PACKET_END = 'z',		/* of a call; calls are answered in order */
	CVG_PACKET_ERROR = 'e',		/* last: slices with SQLSTATE, message, detail and hint */

	/* to it */
	CVG_PACKET_TAKEN = 't',		/* a process uses this connection now: dial another one */
	CVG_PACKET_CALL = 'c',		/* slice with the name of a function | its argument */
	CVG_PACKET_HEARTBEAT = 'h'	/* may come between pieces */
} CvgPacketLetter;

/* Put the next packet of a message into out, and remove its bytes from *rest; true for the last. */
static inline bool
cvg_packet_next(uint8 letter, CvgSlice *rest, CvgBuf *out)
{
	size_t		n = Min(rest->len, CVG_PACKET_BYTES);
	bool		last = n == rest->len;

	cvg_buf_reset(out);
	cvg_put_u8(out, last ? letter : CVG_PACKET_PIECE);
	cvg_put_bytes(out, rest->data, n);
	if (!last)
		*rest = cvg_slice(rest->data + n, rest->len - n);
	return last;
}

/*
 * Append the bytes of a packet to a message, and return its letter.  The message is complete unless
 * that is CVG_PACKET_PIECE or CVG_PACKET_HEARTBEAT.  An invalid packet gives 0.
 */
static inline uint8
cvg_packet_add(CvgBuf *message, CvgSlice packet)
{
	if (packet.len == 0 || packet.len > 1 + CVG_PACKET_BYTES)
		return 0;
	cvg_put_bytes(message, packet.data + 1, packet.len - 1);
	return packet.data[0];
}

#endif							/* CVG_CORE_STREAM_RELAY_H */
