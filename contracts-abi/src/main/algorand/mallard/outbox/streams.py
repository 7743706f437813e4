"""The Outbox's roles, and a count and an accumulator for each destination ([OUT-1])."""

import typing

from algopy import Application, BoxMap, Bytes, FixedBytes, Global, Struct, Txn, UInt64, arc4, op, subroutine

from mallard.base import BridgeApplication
from mallard.entries import (
    FLAG_RECEIPT,
    FLAG_SYSTEM,
    Address20,
    Hash,
    Header,
    Uint96,
    account_address,
    application_address,
    entry_hash,
)
from mallard.system_payloads import encode_confirmation

# A call logs at most 1,024 bytes, so only payloads up to this length are logged.
LOGGED_PAYLOAD_BYTES_MAX = 33

SegmentEnds: typing.TypeAlias = FixedBytes[typing.Literal[128]]


class BundleLimits(Struct, frozen=True):
    """Where validators cut a block's entries into bundles ([OUT-3])."""

    gas_max: UInt64
    entries_max: UInt64
    payload_bytes_max: UInt64


class Stream(Struct, kw_only=True):
    """The state of the stream to one chain. Times are in seconds, and amounts in microALGO."""

    count: UInt64
    acc: Hash
    # The highest index that a receipt has covered.
    receipted: UInt64
    # The local epoch in which the stream was opened, and the newest that the other chain has adopted.
    first_epoch: UInt64
    confirmed_epoch: UInt64
    remote_outbox: Address20
    remote_inbox: Address20
    limits: BundleLimits
    paused_until: UInt64
    # When this chain announced a replacement of the other chain's validator set, and whether that still stands.
    announced_at: UInt64
    is_announced: bool
    # Whether the other chain has announced a replacement of this chain's set, and the index of its last notice entry.
    is_announced_there: bool
    notice_index: UInt64
    disturbed_until: UInt64
    # microALGO for a million gas, and the gas that every message is charged on top of its own.
    price: UInt64
    message_gas: UInt64
    price_set_at: UInt64
    price_centre: UInt64
    price_centre_moved_at: UInt64
    # Fees that no receipt has credited yet.
    held: UInt64
    # Fees that the other chain's current validators share by stake, and how much of that is paid.
    shared: UInt64
    shares_paid: UInt64
    # Delivery fees that go to the next validator that delivers.
    waiting: UInt64
    # The balance that pays for the boxes of kept entries ([AVM-5]).
    reserve: UInt64
    # The backlog: how many messages the newest segment has, how many complete segments lack a receipt, and the
    # last index of each of those, oldest first.
    segment_messages: UInt64
    segments: UInt64
    segment_ends: SegmentEnds
    # When the Inbox stops trusting the other chain's validator set.
    table_end: UInt64
    # Whether `price_centre_moved_at` is the time of a move, and not of the first price.
    is_range_moved: bool
    # Whether the TokenBridge has bound a peer there, and the lowest price since the price is bounded.
    has_tokens: bool
    lowest_price: UInt64
    # The hash of the stack of kept entries that have no box, and the round of its top; zeros if it is empty.
    overflow: Hash
    overflow_round: UInt64
    # When the other chain stops trusting this chain's validator set of `confirmed_epoch`.
    confirmed_end: UInt64
    # When the administrator's hold of payouts ends, and when a hold was last reported to the other chain.
    hold_end: UInt64
    hold_reported_at: UInt64


class Sent(arc4.Struct):
    """An entry was appended. A payload of over 33 bytes is not logged: it is the call's last argument."""

    destination: UInt64
    index: UInt64
    header: Header
    acc: Hash
    payload: Bytes


class Streams(BridgeApplication):
    """Holds the Outbox's state, and appends entries."""

    def __init__(self) -> None:
        self.chain = UInt64(0)
        self.admin = Txn.sender
        self.guardian = Txn.sender
        self.inbox = Application(0)
        self.registry = Application(0)
        self.token_bridge = Application(0)
        self.notice_seconds = UInt64(0)
        # The newest epoch of this chain, and the connected chains as 8 bytes each.
        self.epoch = UInt64(0)
        self.destinations = Bytes()
        self.streams = BoxMap(UInt64, Stream, key_prefix=b"s")

    @subroutine
    def _require_admin(self) -> None:
        assert Txn.sender == self.admin, "only the administrator may call this"

    @subroutine
    def _require_caller(self, application: Application) -> None:
        assert application.id != 0, "the Inbox and the StakeRegistry are not set"
        assert Global.caller_application_id == application.id, "only the bridge's applications may call this"

    @subroutine
    def _append_system(self, destination: UInt64, payload: Bytes) -> None:
        _index = self._append(destination, system_header(Address20(op.bzero(20)), UInt64(0), payload), payload)

    @subroutine
    def _request_receipt(self, destination: UInt64) -> None:
        """Append a confirmation of epoch 0. It has no effect, but makes the other Inbox send a receipt ([OUT-6])."""
        payload = encode_confirmation(UInt64(0))
        header = system_header(Address20(op.bzero(20)), UInt64(FLAG_RECEIPT), payload)
        _index = self._append(destination, header, payload)

    @subroutine
    def _append(self, destination: UInt64, header: Header, payload: Bytes) -> UInt64:
        index = self.streams[destination].count + 1
        hashed = entry_hash(self.chain, destination, index, header)
        acc = Hash(op.keccak256(self.streams[destination].acc.bytes + hashed))
        self.streams[destination].count = index
        self.streams[destination].acc = acc
        logged = payload if payload.length <= LOGGED_PAYLOAD_BYTES_MAX else Bytes()
        arc4.emit(Sent(destination, index, header, acc, logged))
        return index


@subroutine
def caller_address() -> Address20:
    """Return the 20-byte form of the calling application or account."""
    if Global.caller_application_id != 0:
        return application_address(Application(Global.caller_application_id))
    return account_address(Txn.sender)


@subroutine
def system_header(recipient: Address20, flags: UInt64, payload: Bytes) -> Header:
    """Return the header of a system entry."""
    return Header(
        caller_address(),
        recipient,
        arc4.UInt32(0),
        arc4.UInt8(FLAG_SYSTEM | flags),
        UInt64(0),
        Uint96(0),
        Hash(op.keccak256(payload)),
    )
