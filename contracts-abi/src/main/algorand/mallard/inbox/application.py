"""The Inbox: entries are accepted in order by their hashes, and then settled one by one ([AVM-3]).

The Inbox stores only hashes. A caller *shows* an entry or a payload by passing it as an argument, which the Inbox
checks against the hash. A *page* is a box that tracks 64 consecutive entries. An entry's *window* is the number of
rounds in which it can be executed but not given up.
"""

from algopy import Application, Bytes, Global, Txn, UInt64, arc4, gtxn, op, size_of, subroutine, urange, zero_bytes

from mallard import validator_sets
from mallard.arithmetic import DAY, larger, saturating_sub, smaller
from mallard.base import box_deposit, chain_of, require_role, take
from mallard.entries import (
    EXECUTED,
    FAILED,
    FLAG_SYSTEM,
    Address20,
    Hash,
    Header,
    application_address,
    entry_hash,
    extend,
    has_flag,
    is_payload_of,
)
from mallard.inbox.pending import PAGE_DEPOSIT, PAGE_ENTRIES, PAGES_MAX, RECENT_BYTES
from mallard.inbox.sources import Source
from mallard.inbox.system_entries import AnswerReceived, SystemEntries
from mallard.outbox.application import Outbox
from mallard.signing import attestation_digest, attestation_domain
from mallard.system_payloads import ANSWER, CANCELLATION, encode_reason, kind_of

# The longest trusting period from a set's arrival, unless the source's first set had a longer one.
TABLE_SECONDS_MAX = 31 * DAY
FIRST_TABLE_SECONDS_MAX = 3_660 * DAY
# Failing messages can block a page for two windows, so a longer window needs more pages. With one page for every
# 25 rounds of the window, a full backlog of such messages passes within days. A stream needs one further page,
# because a delivery can span two.
WINDOW_ROUNDS_PER_PAGE = 25
WINDOW_ROUNDS_MAX = (PAGES_MAX - 1) * WINDOW_ROUNDS_PER_PAGE
INVALID_SYSTEM_ENTRY = b"the system entry is invalid"


class Accepted(arc4.Struct):
    """A source's entries from `first_index` to `count` are accepted, and pending."""

    source: UInt64
    first_index: UInt64
    count: UInt64
    sequence: UInt64
    acc: Hash


class Inbox(SystemEntries):
    """Where certified messages of other chains are executed. A submitter is trusted with nothing."""

    def __init__(self) -> None:
        super().__init__()
        self.is_funded = False
        # While an application is called: the hash of the incoming entry that caused the call.
        self.current_entry = Bytes()

    @arc4.abimethod(create="require")
    def create(self, outbox: Application, window_rounds: UInt64) -> None:
        """Create the Inbox.

        Args:
            outbox: this chain's Outbox, which also names the administrator and the guardian
            window_rounds: how long an accepted entry can be executed before it may be given up
        """
        assert 0 < window_rounds <= WINDOW_ROUNDS_MAX, "the window is out of range"
        self.outbox = outbox
        self.chain = chain_of(outbox)
        self.window_rounds = window_rounds

    @arc4.abimethod
    def add_source(self, deposit: gtxn.PaymentTransaction, source: UInt64, pages: UInt64, table: Bytes) -> None:
        """Trust a chain's first validator set, once, after the Outbox's `open`.

        Args:
            deposit: pays for all storage that the stream will ever use
            source: the other chain
            pages: how many consecutive pages of 64 entries may hold pending entries; at most 63
            table: the set that certifies the stream's first entries
        """
        require_role(self.outbox, Bytes(b"admin"))
        assert source not in self.sources, "the chain is already connected"
        assert pages <= PAGES_MAX, "a stream has at most 63 pages"
        assert saturating_sub(pages, UInt64(1)) * WINDOW_ROUNDS_PER_PAGE >= self.window_rounds, (
            "the window needs more pages"
        )
        assert validator_sets.epoch_of(table) != 0, "the validator set is invalid"
        boxes = (
            box_deposit(9 + size_of(Source))
            + box_deposit(UInt64(9 + validator_sets.BYTES_MAX))
            + box_deposit(UInt64(9 + RECENT_BYTES))
        )
        take(deposit, boxes + pages * PAGE_DEPOSIT + (UInt64(0) if self.is_funded else Global.min_balance))
        self.is_funded = True
        remote_outbox, _call = arc4.abi_call(Outbox.remote_outbox, source, app_id=self.outbox)
        state = zero_bytes(Source)
        state.domain = attestation_domain(self.chain, application_address(Global.current_application_id), remote_outbox)
        first_seconds = saturating_sub(validator_sets.end_of(table), Global.latest_timestamp)
        assert first_seconds != 0, "the validator set has expired"
        state.table_seconds_max = larger(
            UInt64(TABLE_SECONDS_MAX), smaller(first_seconds, UInt64(FIRST_TABLE_SECONDS_MAX))
        )
        state.pages_max = pages
        self.sources[source] = state.copy()
        assert self.tables.box(source).create(size=validator_sets.BYTES_MAX)
        assert self.recent_hashes.box(source).create(size=RECENT_BYTES)
        assert self._adopt(source, table), "the validator set is invalid"

    @arc4.abimethod
    def accept(
        self,
        source: UInt64,
        first_index: UInt64,
        entry_hashes: Bytes,
        sequence: UInt64,
        bundle_header: Hash,
        signers: Bytes,
        last: Header,
        last_payload: Bytes,
    ) -> None:
        """Accept certified entries in order ([DLV-1]). The transaction before must be `note_signers`.

        A validator set update ends its delivery and takes effect here. So the last entry is shown,
        to prove whether it is one.

        Args:
            source: the other chain
            first_index: the first entry; those that are already accepted are skipped ([DLV-3])
            entry_hashes: the concatenated hashes of up to 64 consecutive entries
            sequence: the number of the last bundle
            bundle_header: the hash of that bundle's header
            signers: the row of each signer in the validator set, one byte each, ascending
            last: the last entry
            last_payload: its payload if it is a system entry other than a receipt; otherwise ignored
        """
        self._require_running(source)
        accepted = self.sources[source].count
        assert 0 < first_index <= accepted + 1, "earlier entries are missing"
        assert entry_hashes.length <= 32 * PAGE_ENTRIES, "a delivery has at most 64 entries"
        count = first_index - 1 + entry_hashes.length // 32
        assert count > accepted, "the entries are already accepted"
        assert sequence > self.sources[source].sequence, "the bundle number is too low"
        hashes = op.substring(entry_hashes, 32 * (accepted + 1 - first_index), entry_hashes.length)
        last_hash = op.extract(hashes, hashes.length - 32, 32)
        assert entry_hash(source, self.chain, count, last) == last_hash, "the last entry differs from its hash"
        acc = extend(self.sources[source].acc.bytes, hashes)
        digest = attestation_digest(
            domain=self.sources[source].domain,
            source=source,
            destination=self.chain,
            epoch=self.sources[source].epoch,
            sequence=sequence,
            count=count,
            acc=acc,
            bundle_header=bundle_header,
        )
        self._require_certificate(source, digest, signers)
        self._add_pending(source, hashes)
        self.sources[source].sequence = sequence
        self.sources[source].acc = Hash(acc)
        arc4.emit(Accepted(source, accepted + 1, count, sequence, Hash(acc)))
        if has_flag(last, UInt64(FLAG_SYSTEM)) and not _is_receipt(last):
            assert is_payload_of(last, last_payload), "the payload differs from its hash"
            self._follow_update(source, last_payload)

    @arc4.abimethod
    def execute(
        self, source: UInt64, index: UInt64, submitter: Address20, header: Header, page_hashes: Bytes, payload: Bytes
    ) -> None:
        """Execute a pending entry. Any account may call, in any order ([AVM-4]).

        If the recipient fails, or the group lacks a reference, budget or fee, the AVM aborts the
        group, and the entry stays pending.

        Args:
            source: the other chain
            index: the entry
            submitter: the bridge key that earns the entry's fee on the source
            header: the entry's fields
            page_hashes: the entry hashes of its page, after the page's base; ignored for the newest 128 entries
            payload: the entry's payload
        """
        self._require_isolated(source)
        hashed = entry_hash(source, self.chain, index, header)
        self.current_entry = hashed
        _due = self._remove_pending(source, index, hashed, page_hashes)
        assert is_payload_of(header, payload), "the payload differs from its hash"
        if not has_flag(header, UInt64(FLAG_SYSTEM)):
            outcome, reason = self._execute_message(source, index, header, payload)
        elif self._execute_system(source, index, header, hashed, payload):
            outcome, reason = UInt64(EXECUTED), Bytes()
        else:
            outcome, reason = UInt64(FAILED), Bytes(INVALID_SYSTEM_ENTRY)
        self._report(source, index, submitter, header, outcome, reason)

    @arc4.abimethod
    def give_up(
        self, source: UInt64, index: UInt64, submitter: Address20, header: Header, page_hashes: Bytes, payload: Bytes
    ) -> None:
        """Settle an entry that was not executed within its window. Any account may call ([AVM-4]).

        A message fails, and an answer is kept for `retry`. Other system entries call no application, so
        they are executed, and use no reserve ([AVM-5]). The arguments are those of `execute`.

        Only a payload that may be too long to show can be omitted. A second window must pass then, so
        that a submitter cannot turn an answer into a claim by withholding it.
        """
        self._require_isolated(source)
        hashed = entry_hash(source, self.chain, index, header)
        due = self._remove_pending(source, index, hashed, page_hashes)
        is_shown = is_payload_of(header, payload)
        assert self._clock(source) > (due if is_shown else due + self.window_rounds), "the entry's window is open"
        assert is_shown or self._may_be_too_long(source, header), "the payload must be shown"
        if has_flag(header, UInt64(FLAG_SYSTEM)):
            outcome, reason = UInt64(EXECUTED), Bytes()
            if not is_shown:
                arc4.abi_call(Outbox.request_receipt, source, app_id=self.outbox)
            elif kind_of(payload) == ANSWER:
                self._keep(source, index, hashed)
            elif not self._execute_system(source, index, header, hashed, payload):
                outcome, reason = UInt64(FAILED), Bytes(INVALID_SYSTEM_ENTRY)
            self._report(source, index, submitter, header, outcome, reason)
            return
        reason = Bytes(b"not executed within its window")
        if is_shown:
            self._answer_failure(source, index, header, UInt64(FAILED), encode_reason(reason), payload)
        else:
            self._cancel(source, index, header)
        self._report(source, index, submitter, header, UInt64(FAILED), reason)

    @arc4.abimethod
    def retry(self, source: UInt64, index: UInt64, header: Header, payload: Bytes) -> None:
        """Execute a kept answer, whose callback had failed. Any account may call."""
        self._require_isolated(source)
        hashed = entry_hash(source, self.chain, index, header)
        assert is_payload_of(header, payload), "the payload differs from its hash"
        assert kind_of(payload) != CANCELLATION, "a cancellation is settled by a claim"
        arc4.abi_call(Outbox.release, source, Hash(hashed), app_id=self.outbox)
        self.current_entry = hashed
        _is_valid = self._execute_system(source, index, header, hashed, payload)

    @arc4.abimethod
    def claim(
        self,
        chain: UInt64,
        cancellation_index: UInt64,
        cancellation: Header,
        index: UInt64,
        header: Header,
        acc_before: Hash,
        payload: Bytes,
    ) -> None:
        """Settle a kept cancellation, by proving that this chain sent the entry ([DLV-6]). Any account may call.

        A message's sender is told that it failed. An answer or a cancellation is sent again.

        Args:
            chain: the other chain
            cancellation_index: the incoming entry that cancels
            cancellation: that entry's fields
            index: the cancelled entry; the Outbox must have recorded the accumulator at this index
            header: the cancelled entry's fields
            acc_before: the accumulator before the cancelled entry
            payload: the cancelled entry's payload
        """
        self._require_isolated(chain)
        sent = entry_hash(self.chain, chain, index, header)
        assert is_payload_of(header, payload), "the payload differs from its hash"
        assert is_payload_of(cancellation, Bytes(b"\x06") + sent), "the cancellation is for another entry"
        arc4.abi_call(Outbox.require_sent, chain, index, Hash(sent), acc_before, app_id=self.outbox)
        cause = entry_hash(chain, self.chain, cancellation_index, cancellation)
        arc4.abi_call(Outbox.release, chain, Hash(cause), app_id=self.outbox)
        if has_flag(header, UInt64(FLAG_SYSTEM)):
            assert kind_of(payload) in (UInt64(ANSWER), UInt64(CANCELLATION)), "this entry cannot be cancelled"
            self._send(chain, payload)
        else:
            self.current_entry = cause
            self._tell_sender(chain, index, UInt64(FAILED), header.sender, encode_reason(Bytes(b"cancelled")), payload)
            arc4.emit(AnswerReceived(chain, index, UInt64(FAILED), cancellation_index))

    @subroutine
    def _may_be_too_long(self, source: UInt64, header: Header) -> bool:
        """Return whether the entry is a message or a receipt, from an Outbox that is no Algorand application."""
        if has_flag(header, UInt64(FLAG_SYSTEM)) and not _is_receipt(header):
            return False
        remote_outbox, _call = arc4.abi_call(Outbox.remote_outbox, source, app_id=self.outbox)
        return op.extract(remote_outbox.bytes, 0, 12) != op.bzero(12)

    @subroutine
    def _require_isolated(self, source: UInt64) -> None:
        """Abort during a pause, or unless the group consists of top-level calls of the Inbox ([DLV-1])."""
        self._require_running(source)
        assert Global.caller_application_id == 0, "an application may not settle entries"
        # Each call checks the whole group, unless a call before it has just done so.
        if self.outcomes.length == 0:
            for place in urange(Global.group_size):
                assert op.GTxn.application_id(place) == Txn.application_id, "the group may only call the Inbox"


@subroutine
def _is_receipt(system_entry: Header) -> bool:
    """Return whether a system entry names a submitter, as only receipts do. Only they can be too long to show."""
    return system_entry.recipient.bytes != op.bzero(20)
