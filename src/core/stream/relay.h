/*-------------------------------------------------------------------------
 *
 * relay.h
 *	  The packets by which a node calls a peer over a connection that the peer has opened.
 *
 * This is for a node that cannot connect to its peer, while the peer can connect to it.  The peer,
 * "the node that has dialed", calls the procedure converge.relay() with u8 version | slice node
 * name.  From then on the connection is in COPY BOTH mode, and carries calls in the opposite
 * direction.  replication/serve/sender.c and node/peer/channel.c send and read the packets.
 *
 * Each CopyData message is a *packet*: a letter, and at most CVG_PACKET_BYTES of data.  A longer
 * message is sent as packets of type CVG_PACKET_PIECE, followed by one with the message's own
 * letter.  So progress is visible on a slow network link, and the relay needs little memory.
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

/* The interval of the relay's heartbeats, and the silence after which a connection is broken. */
#define CVG_RELAY_HEARTBEAT_MS	2000
#define CVG_RELAY_SILENCE_MS	30000

/* The first byte of a packet. */
typedef enum CvgPacketLetter
{
	CVG_PACKET_PIECE = 'p',		/* a part of a message that is continued in the next packet */

	/* from the node that has dialed */
	CVG_PACKET_OPEN = 'o',		/* first: slices with its encoding, and the name of each function */
	CVG_PACKET_ROW = 'r',		/* a row of the result of a call */
	CVG_PACKET_END = 'z',		/* the end of a result; calls are answered in order */
	CVG_PACKET_ERROR = 'e',		/* last: slices: SQLSTATE, message, detail, hint, [cause] */

	/* to the node that has dialed */
	CVG_PACKET_TAKEN = 't',		/* a process uses this connection now: dial another one */
	CVG_PACKET_CALL = 'c',		/* slice with the name of a function | its argument */
	CVG_PACKET_HEARTBEAT = 'h'	/* may come between pieces */
} CvgPacketLetter;

/*
 * Replace the contents of "out" with the next packet of a message.  *rest is what is left to send
 * of the message.  Returns true if this is the last packet; otherwise *rest is advanced.
 */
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
 * Append the data of a packet to a message, and return the packet's letter, or 0 if the packet is
 * invalid.  The message is complete unless the letter is CVG_PACKET_PIECE or CVG_PACKET_HEARTBEAT.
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
