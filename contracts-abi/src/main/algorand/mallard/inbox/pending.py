"""The entries that are accepted and not yet settled, in storage that is paid for in advance ([AVM-3]).

A page covers 64 consecutive indexes, and exists while any of them is pending. It holds:

- Four bytes for each entry: the clock value at which the entry's window ends, or zero.
- The page's base: the stream's count, bundle number, epoch and accumulator before the delivery that
  created the page. Nodes keep all bundles after the oldest base.
- Once the page is full, the SHA-256 of its entry hashes after the base. A caller supplies these
  hashes to prove an old entry. The newest 128 entry hashes are stored whole, and need no such proof.
"""

from algopy import BoxMap, Bytes, UInt64, arc4, gtxn, op, subroutine

from mallard.arithmetic import saturating_sub, smaller
from mallard.base import BOX_DEPOSIT, BYTE_DEPOSIT, take
from mallard.inbox.pauses import Pauses

PAGE_ENTRIES = 64
DUE_BYTES = 4 * PAGE_ENTRIES
DIGEST_OFFSET = DUE_BYTES + 56
PAGE_BYTES = DIGEST_OFFSET + 32
PAGE_DEPOSIT = BOX_DEPOSIT + (17 + PAGE_BYTES) * BYTE_DEPOSIT
# Nodes hold 4,096 bundles after the oldest base, which can lie up to 63 entries before its page.
PAGES_MAX = 63
RECENT_ENTRIES = 2 * PAGE_ENTRIES
RECENT_BYTES = 32 * RECENT_ENTRIES
# A window grows by one round for this many pending entries, so that validators can work off a burst.
ENTRIES_PER_ROUND = 16


class PendingEntries(Pauses):
    """Records which entries are pending, and until when they must be given the chance to execute."""

    def __init__(self) -> None:
        super().__init__()
        self.window_rounds = UInt64(0)
        # By source and page number.
        self.pages = BoxMap(Bytes, Bytes, key_prefix=b"p")
        # By source. The hash of entry i is at place (i - 1) mod 128.
        self.recent_hashes = BoxMap(UInt64, Bytes, key_prefix=b"r")

    @arc4.abimethod
    def add_pages(self, deposit: gtxn.PaymentTransaction, source: UInt64, pages: UInt64) -> None:
        """Pay, permanently, for more pages of pending entries. Any account may call."""
        assert self.sources[source].pages_max + pages <= PAGES_MAX, "a stream has at most 63 pages"
        take(deposit, pages * PAGE_DEPOSIT)
        self.sources[source].pages_max += pages

    @subroutine
    def _add_pending(self, source: UInt64, hashes: Bytes) -> None:
        """Append at most 64 entries to a stream's count, as pending."""
        pending = self.sources[source].pending + hashes.length // 32
        self.sources[source].pending = pending
        due = arc4.UInt32(self._clock(source) + self.window_rounds + pending // ENTRIES_PER_ROUND).bytes
        while due.length < DUE_BYTES:
            due += due
        count = self.sources[source].count
        base = (
            op.itob(count)
            + op.itob(self.sources[source].sequence)
            + op.itob(self.sources[source].epoch)
            + self.sources[source].acc.bytes
        )
        while hashes:
            name = page_name(source, count + 1)
            if self.pages.box(name).create(size=PAGE_BYTES):
                # Pages are created in order, so this keeps all of them among the newest `pages_max`.
                span = PAGE_ENTRIES * self.sources[source].pages_max
                if count >= span:
                    assert page_name(source, count + 1 - span) not in self.pages, "too many entries are pending"
                self.sources[source].pages += 1
                self.pages.box(name).replace(DUE_BYTES, base)
            place = count % PAGE_ENTRIES
            entries = smaller(hashes.length // 32, PAGE_ENTRIES - place)
            self.pages.box(name).replace(4 * place, op.extract(due, 0, 4 * entries))
            self.recent_hashes.box(source).replace(32 * (count % RECENT_ENTRIES), op.extract(hashes, 0, 32 * entries))
            hashes = op.substring(hashes, 32 * entries, hashes.length)
            count += entries
            if count % PAGE_ENTRIES == 0:
                hashed = PAGE_ENTRIES - self._places_before_base(name, count)
                page_hashes = self.recent_hashes.box(source).extract(
                    32 * ((count - hashed) % RECENT_ENTRIES), 32 * hashed
                )
                self.pages.box(name).replace(DIGEST_OFFSET, op.sha256(page_hashes))
        self.sources[source].count = count

    @subroutine
    def _remove_pending(self, source: UInt64, index: UInt64, entry_hash: Bytes, page_hashes: Bytes) -> UInt64:
        """Abort unless the entry is pending. Mark it as settled, and return the end of its window."""
        name = page_name(source, index)
        assert name in self.pages, "the entry is not pending"
        place = (index - 1) % PAGE_ENTRIES
        due = op.btoi(self.pages.box(name).extract(4 * place, 4))
        assert due != 0, "the entry is not pending"
        if index + RECENT_ENTRIES > self.sources[source].count:
            accepted = self.recent_hashes.box(source).extract(32 * ((index - 1) % RECENT_ENTRIES), 32)
        else:
            digest = self.pages.box(name).extract(DIGEST_OFFSET, 32)
            assert op.sha256(page_hashes) == digest, "the page's hashes are wrong"
            accepted = op.extract(page_hashes, 32 * (place - self._places_before_base(name, index)), 32)
        assert entry_hash == accepted, "the entry differs from the accepted one"
        self.pages.box(name).replace(4 * place, op.bzero(4))
        self.sources[source].pending -= 1
        if self.pages.box(name).extract(0, DUE_BYTES) == op.bzero(DUE_BYTES):
            del self.pages[name]
            self.sources[source].pages -= 1
        return due

    @subroutine
    def _places_before_base(self, name: Bytes, index: UInt64) -> UInt64:
        """Return how many entries of an entry's page were settled before the page was created."""
        base_count = op.btoi(self.pages.box(name).extract(DUE_BYTES, 8))
        return saturating_sub(base_count, (index - 1) // PAGE_ENTRIES * PAGE_ENTRIES)


@subroutine
def page_name(source: UInt64, index: UInt64) -> Bytes:
    """Return the name of an entry's page, without the prefix."""
    return op.itob(source) + op.itob((index - 1) // PAGE_ENTRIES)
