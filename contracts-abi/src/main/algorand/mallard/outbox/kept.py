"""Incoming system entries that wait for a retry or a claim, without a time limit ([AVM-5]).

The Outbox stores them because it holds the reserve, which senders fill.
"""

from algopy import BoxMap, Bytes, UInt64, arc4, gtxn

from mallard.base import amount_of
from mallard.entries import Hash
from mallard.outbox.history import History
from mallard.outbox.prices import KEPT_DEPOSIT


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
        assert self.streams[chain].reserve >= KEPT_DEPOSIT, "the reserve is empty: call add_reserve"
        self.streams[chain].reserve -= KEPT_DEPOSIT
        self.kept[entry_hash] = Bytes()

    @arc4.abimethod
    def release(self, chain: UInt64, entry_hash: Hash) -> None:
        """Forget a kept entry, and abort if it is not kept; for the Inbox."""
        self._require_caller(self.inbox)
        assert entry_hash in self.kept, "the entry is not kept"
        del self.kept[entry_hash]
        self.streams[chain].reserve += KEPT_DEPOSIT
