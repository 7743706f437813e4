"""The Inbox's state for each source chain, and the validator sets that it trusts ([EPOCH-5])."""

from algopy import (
    Account,
    Application,
    BigUInt,
    BoxMap,
    Bytes,
    Global,
    Struct,
    TemplateVar,
    Txn,
    UInt64,
    arc4,
    gtxn,
    op,
    subroutine,
    urange,
)

from mallard import validator_sets
from mallard.arithmetic import smaller
from mallard.base import BridgeApplication, require_role
from mallard.entries import Address20, Hash, Uint96
from mallard.outbox.application import Outbox
from mallard.validator_sets import HEAD_BYTES, ROW_BYTES


class Source(Struct, kw_only=True):
    """The state of the stream from one chain. Times are in seconds."""

    # The number of accepted entries, the last accepted bundle, and the accumulator after it.
    count: UInt64
    sequence: UInt64
    acc: Hash
    # The EIP-712 domain of the stream's attestations.
    domain: Hash
    # The trusted validator set.
    epoch: UInt64
    table_end: UInt64
    validators: UInt64
    total_stake: Uint96
    certificate_stake: Uint96
    # The longest trusting period that a new set gets, and how often the administrator has replaced a set.
    table_seconds_max: UInt64
    replacements: UInt64
    # The number of pending entries, of their pages, and of the consecutive pages that are paid for.
    pending: UInt64
    pages: UInt64
    pages_max: UInt64
    paused_at: UInt64
    paused_until: UInt64
    # The round at which a pause stopped the stream's clock (0 while it runs), and the rounds of earlier pauses.
    stopped_round: UInt64
    paused_rounds: UInt64


class TableAdopted(arc4.Struct):
    """From the next entry on, the validator set of this epoch certifies a source's stream."""

    source: UInt64
    epoch: UInt64


class Sources(BridgeApplication):
    """Stores validator sets, and checks certificates against them."""

    def __init__(self) -> None:
        self.chain = UInt64(0)
        self.outbox = Application(0)
        self.sources = BoxMap(UInt64, Source, key_prefix=b"s")
        # Each box has room for the largest set, so that a larger set needs no deposit.
        self.tables = BoxMap(UInt64, Bytes, key_prefix=b"t")

    @arc4.abimethod
    def note_signers(self, digest: Hash, keys_hash: Hash) -> None:
        """Do nothing. Sent by the CertificateVerifier just before `accept`, it proves who signed a digest."""

    @arc4.abimethod
    def renew_table(self, source: UInt64, table: Bytes) -> None:
        """Replace a source's validator set by a later one, once the notice has passed ([EPOCH-8])."""
        require_role(self.outbox, Bytes(b"admin"))
        arc4.abi_call(Outbox.end_notice, source, app_id=self.outbox)
        assert validator_sets.epoch_of(table) > self.sources[source].epoch, "the validator set is not a later one"
        assert self._adopt(source, table), "the validator set is invalid"
        assert Global.latest_timestamp <= self.sources[source].table_end, "the validator set has expired"
        self.sources[source].replacements += 1
        self._confirm(source)

    @arc4.abimethod
    def pay_fees(self, source: UInt64, key: Address20) -> UInt64:
        """Pay what a validator of another chain has earned to its bridge key's account. Any account may call."""
        row, stake = self._find(source, key)
        total = self.sources[source].total_stake.as_biguint()
        amount, _call = arc4.abi_call(Outbox.pay_validator, source, key, row, stake, total, app_id=self.outbox)
        return amount

    @subroutine
    def _require_certificate(self, source: UInt64, digest: Bytes, signers: Bytes) -> None:
        """Abort unless enough stake has signed ([CERT-2], [AVM-2]). Each byte of `signers` is a row number."""
        assert Global.latest_timestamp <= self.sources[source].table_end, "the validator set has expired"
        rows = self.tables.box(source).extract(HEAD_BYTES, ROW_BYTES * self.sources[source].validators)
        keys = Bytes()
        stake = BigUInt(0)
        next_row = UInt64(0)
        for place in urange(signers.length):
            row = op.getbyte(signers, place)
            assert row >= next_row, "the signers must ascend"
            next_row = row + 1
            stake += BigUInt.from_bytes(op.extract(rows, ROW_BYTES * row, 12))
            keys += op.extract(rows, ROW_BYTES * row + 12, 20)
        assert stake >= self.sources[source].certificate_stake.as_biguint(), "too little stake has signed"
        proof = gtxn.ApplicationCallTransaction(Txn.group_index - 1)
        assert proof.sender == TemplateVar[Account]("VERIFIER"), "the CertificateVerifier must send the call before"
        assert proof.app_args(1) == digest, "the signatures are for another attestation"
        assert proof.app_args(2) == op.sha256(keys), "the signatures are by other keys"

    @subroutine
    def _follow_update(self, source: UInt64, payload: Bytes) -> None:
        """Adopt the payload of a system entry if it is a valid set of the next epoch."""
        epoch = validator_sets.epoch_of(payload)
        if epoch != 0 and epoch - 1 == self.sources[source].epoch and self._adopt(source, payload):
            self._confirm(source)

    @subroutine
    def _adopt(self, source: UInt64, table: Bytes) -> bool:
        """Trust a set whose epoch is not zero, and return whether it is valid."""
        total = validator_sets.valid_total_stake(table)
        if total == 0:
            return False
        latest_end = Global.latest_timestamp + self.sources[source].table_seconds_max
        epoch = validator_sets.epoch_of(table)
        self.sources[source].epoch = epoch
        self.sources[source].table_end = smaller(validator_sets.end_of(table), latest_end)
        self.sources[source].validators = (table.length - HEAD_BYTES) // ROW_BYTES
        self.sources[source].total_stake = Uint96(total)
        self.sources[source].certificate_stake = Uint96(total - validator_sets.u_of(table))
        self.tables.box(source).replace(0, table)
        arc4.abi_call(Outbox.note_table_end, source, self.sources[source].table_end, app_id=self.outbox)
        arc4.emit(TableAdopted(source, epoch))
        return True

    @subroutine
    def _confirm(self, source: UInt64) -> None:
        arc4.abi_call(Outbox.note_adoption, source, self.sources[source].epoch, app_id=self.outbox)

    @subroutine
    def _find(self, source: UInt64, key: Address20) -> tuple[UInt64, BigUInt]:
        """Return a key's row and stake in the trusted set. The stake is zero if it has no row."""
        low = UInt64(0)
        high = self.sources[source].validators
        while low < high:
            middle = (low + high) // 2
            row = self.tables.box(source).extract(HEAD_BYTES + ROW_BYTES * middle, ROW_BYTES)
            there = op.extract(row, 12, 20)
            if there == key.bytes:
                return middle, BigUInt.from_bytes(op.extract(row, 0, 12))
            if BigUInt.from_bytes(there) < BigUInt.from_bytes(key.bytes):
                low = middle + 1
            else:
                high = middle
        return UInt64(0), BigUInt(0)
