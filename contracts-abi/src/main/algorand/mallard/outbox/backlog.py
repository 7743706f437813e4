"""How many messages wait in a stream ([OUT-6]).

Messages are counted in segments, and a segment waits until a receipt covers its last message. System
entries do not count, so that incoming traffic cannot fill the outgoing stream with its receipts.
"""

from algopy import UInt64, op, subroutine

from mallard.arithmetic import larger, smaller
from mallard.outbox.notices import Notices
from mallard.outbox.streams import SegmentEnds

SEGMENT_MESSAGES = 500
# Messages are refused while this many segments wait. Exits under a notice may fill as many again.
SEGMENTS_MAX = 8


class Backlog(Notices):
    """Bounds the messages that a validator set update may have to wait behind."""

    @subroutine
    def _count_message(self, destination: UInt64) -> None:
        """Count the message that was just appended."""
        self.streams[destination].segment_messages += 1
        if self.streams[destination].segment_messages < SEGMENT_MESSAGES:
            return
        segments = self.streams[destination].segments
        ends = self.streams[destination].segment_ends.bytes
        last_index = op.itob(self.streams[destination].count)
        self.streams[destination].segment_ends = SegmentEnds(op.replace(ends, 8 * segments, last_index))
        self.streams[destination].segments = segments + 1
        self.streams[destination].segment_messages = UInt64(0)
        self._request_receipt(destination)
        if segments + 1 >= SEGMENTS_MAX:
            self._disturb(destination)

    @subroutine
    def _note_receipt(self, destination: UInt64, last_index: UInt64) -> None:
        """Release the segments that end at or before an index."""
        receipted = larger(self.streams[destination].receipted, smaller(last_index, self.streams[destination].count))
        self.streams[destination].receipted = receipted
        while self.streams[destination].segments != 0:
            ends = self.streams[destination].segment_ends.bytes
            if op.extract_uint64(ends, 0) > receipted:
                return
            self.streams[destination].segment_ends = SegmentEnds(op.extract(ends, 8, ends.length - 8) + op.bzero(8))
            self.streams[destination].segments -= 1
