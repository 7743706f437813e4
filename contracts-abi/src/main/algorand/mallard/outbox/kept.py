"""Incoming system entries that wait for a retry or a claim, without a time limit ([AVM-5]).

Each kept entry needs a box. The Outbox pays for it from a reserve, to which a sender adds one deposit when it asks for
its message's outcome. No sender has paid for some cancellations, so they can empty the reserve. Further entries then
go onto an overflow stack, of which only the hash is stored, so that missing storage never blocks the stream.
"""

from algopy import BoxMap, Bytes, Global, UInt64, arc4, gtxn, op, subroutine

from mallard.base import amount_of, take
from mallard.entries import Hash
from mallard.outbox.history import History
from mallard.outbox.prices import KEPT_DEPOSIT


class Overflowed(arc4.Struct, frozen=True):
    """An entry was pushed onto the overflow stack. `below` and `below_round` are the stack's former hash and round."""

    chain: UInt64
    entry_hash: Hash
    below: Hash
    below_round: UInt64


class KeptEntries(History):
    """Records entry hashes in empty boxes."""

    def __init__(self) -> None:
        super().__init__()
        self.kept = BoxMap(Hash, Bytes, key_prefix=b"k")

    @arc4.abimethod
    def add_reserve(self, payment: gtxn.PaymentTransaction, chain: UInt64) -> None:
        """Add to the reserve that pays for a chain's kept entries. Any account may call."""
        self.streams[chain].reserve += amount_of(payment)

    @arc4.abimethod
    def keep(self, chain: UInt64, entry_hash: Hash) -> None:
        """Keep an entry from a chain; for the Inbox."""
        self._require_caller(self.inbox)
        if self.streams[chain].reserve >= KEPT_DEPOSIT:
            self.streams[chain].reserve -= KEPT_DEPOSIT
            self.kept[entry_hash] = Bytes()
        else:
            top = Overflowed(chain, entry_hash, self.streams[chain].overflow, self.streams[chain].overflow_round)
            self._set_overflow(chain, Hash(op.sha256(top.bytes)), Global.round)
            arc4.emit(top)

    @arc4.abimethod
    def restore_kept(self, deposit: gtxn.PaymentTransaction, top: Overflowed) -> None:
        """Move the top of a chain's stack into a box, so that it can be retried or claimed. Any account may call."""
        assert op.sha256(top.bytes) == self.streams[top.chain].overflow.bytes, "the entry is not the top of the stack"
        take(deposit, UInt64(KEPT_DEPOSIT))
        self._set_overflow(top.chain, top.below, top.below_round)
        self.kept[top.entry_hash] = Bytes()

    @arc4.abimethod
    def release(self, chain: UInt64, entry_hash: Hash) -> None:
        """Delete a kept entry, or abort if there is none; for the Inbox and the TokenBridge."""
        self._require_caller(self.inbox if Global.caller_application_id == self.inbox.id else self.token_bridge)
        if Global.caller_application_id == self.token_bridge.id:
            # The TokenBridge's claims bypass the Inbox, which makes this check for all other refunds ([AVM-8]).
            assert Global.latest_timestamp <= self.streams[chain].table_end, "the validator set has expired"
        assert entry_hash in self.kept, "the entry is not kept"
        del self.kept[entry_hash]
        self.streams[chain].reserve += KEPT_DEPOSIT

    @subroutine
    def _set_overflow(self, chain: UInt64, stack: Hash, top_round: UInt64) -> None:
        self.streams[chain].overflow = stack
        self.streams[chain].overflow_round = top_round
