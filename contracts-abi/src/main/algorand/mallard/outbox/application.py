"""The Outbox: its set-up, `send`, and the entries that the Inbox and the StakeRegistry write."""

from algopy import Account, Application, Bytes, Global, UInt64, arc4, gtxn, op, size_of, subroutine, urange, zero_bytes

from mallard.arithmetic import DAY, larger, smaller
from mallard.base import box_deposit, take
from mallard.entries import (
    FLAG_ANSWER,
    FLAG_ASK,
    FLAG_KEEP,
    FLAG_RECEIPT,
    PAYLOAD_BYTES_MAX,
    Address20,
    Hash,
    Header,
    Uint96,
    entry_hash,
)
from mallard.outbox.backlog import SEGMENTS_MAX
from mallard.outbox.fees import SHARES_BYTES
from mallard.outbox.prices import KEPT_DEPOSIT, LONE_GAS, MESSAGE_GAS_MAX, PRICE_MAX
from mallard.outbox.streams import BundleLimits, Stream, caller_address, system_header
from mallard.outbox.token_calls import TokenCalls
from mallard.system_payloads import encode_confirmation

# The list of destinations must fit one value of the global state.
DESTINATIONS_MAX = 14
FIRST_RESERVE = 16 * KEPT_DEPOSIT

# These equal the limits of `Outbox.sol`.
GAS_LIMIT_MIN = 10_000
GAS_LIMIT_MAX = 2_000_000
DEADLINE_SECONDS_MAX = 366 * DAY
BUNDLE_GAS_MAX = 8_000_000
BUNDLE_ENTRIES_MAX = 64
BUNDLE_PAYLOAD_BYTES_MAX = 65_536


class Outbox(TokenCalls):
    """Where messages leave Algorand."""

    @arc4.abimethod(create="require")
    def create(self, chain: UInt64, guardian: Account, notice_seconds: UInt64) -> None:
        """Create the Outbox, with its creator as administrator.

        Args:
            chain: the id by which other chains know this network
            guardian: the account that may pause
            notice_seconds: the notice before a remote validator set is replaced
        """
        assert chain != 0, "the chain id must not be zero"
        assert notice_seconds <= 366 * DAY, "the notice is longer than a year"
        self.chain = chain
        self.guardian = guardian
        self.notice_seconds = notice_seconds

    @arc4.abimethod
    def set_writers(
        self, deposit: gtxn.PaymentTransaction, inbox: Application, registry: Application, token_bridge: Application
    ) -> None:
        """Name the other three applications, once, and pay the account's minimum balance."""
        self._require_admin()
        assert self.inbox.id == 0, "the Inbox and the StakeRegistry are already set"
        for writer in (inbox, registry, token_bridge):
            outbox, _exists = op.AppGlobal.get_ex_uint64(writer, b"outbox")
            assert outbox == Global.current_application_id.id, "the application belongs to another Outbox"
        take(deposit, Global.min_balance)
        self.inbox = inbox
        self.registry = registry
        self.token_bridge = token_bridge

    @arc4.abimethod
    def set_admin(self, admin: Account) -> None:
        """Hand the administration of all applications over. The zero address ends it."""
        self._require_admin()
        self.admin = admin

    @arc4.abimethod
    def set_guardian(self, guardian: Account) -> None:
        """Name the account that may pause."""
        self._require_admin()
        self.guardian = guardian

    @arc4.abimethod
    def open(
        self,
        deposit: gtxn.PaymentTransaction,
        chain: UInt64,
        remote_outbox: Address20,
        remote_inbox: Address20,
        limits: BundleLimits,
        message_gas: UInt64,
        price: UInt64,
    ) -> None:
        """Begin the stream to a chain, once, before the Inbox's `add_source`.

        Args:
            deposit: pays for the stream's boxes and its first reserve
            chain: the other chain
            remote_outbox: its Outbox
            remote_inbox: its Inbox
            limits: permanent
            message_gas: the gas that each message is charged on top of its own; permanent
            price: microALGO for a million gas
        """
        self._require_admin()
        assert self.epoch != 0, "the first epoch has not begun"
        assert chain != self.chain, "a chain cannot be connected to itself"
        assert chain not in self.streams, "the chain is already connected"
        assert self.destinations.length < 8 * DESTINATIONS_MAX, "too many chains are connected"
        assert remote_outbox.bytes != op.bzero(20), "the remote Outbox is missing"
        assert remote_inbox.bytes != op.bzero(20), "the remote Inbox is missing"
        assert 0 < limits.gas_max <= BUNDLE_GAS_MAX, "the bundle limits are out of range"
        assert 0 < limits.entries_max <= BUNDLE_ENTRIES_MAX, "the bundle limits are out of range"
        assert 0 < limits.payload_bytes_max <= BUNDLE_PAYLOAD_BYTES_MAX, "the bundle limits are out of range"
        assert LONE_GAS <= message_gas <= MESSAGE_GAS_MAX, "the message gas is out of range"
        assert price <= PRICE_MAX, "the price is too high"
        take(deposit, box_deposit(9 + size_of(Stream)) + box_deposit(UInt64(9 + SHARES_BYTES)) + FIRST_RESERVE)
        stream = zero_bytes(Stream)
        stream.first_epoch = self.epoch
        stream.confirmed_epoch = self.epoch
        stream.confirmed_end = self._own_table_end(self.epoch)
        stream.remote_outbox = remote_outbox
        stream.remote_inbox = remote_inbox
        stream.limits = limits
        stream.message_gas = message_gas
        stream.price = price
        stream.price_centre = price
        stream.lowest_price = price
        stream.price_set_at = Global.latest_timestamp
        stream.price_centre_moved_at = Global.latest_timestamp
        stream.reserve = UInt64(FIRST_RESERVE)
        self.streams[chain] = stream.copy()
        self._reset_shares(chain)
        self.destinations += op.itob(chain)

    @arc4.abimethod
    def send(
        self,
        payment: gtxn.PaymentTransaction,
        destination: UInt64,
        recipient: Address20,
        gas_limit: UInt64,
        flags: UInt64,
        deadline: UInt64,
        payload: Bytes,
    ) -> UInt64:
        """Send a message, and return its index in the stream.

        Args:
            payment: at least what `quote` returns; the change goes back to the payer
            destination: the id of the other chain
            recipient: the contract or application that is called there
            gas_limit: 10,000 to 2,000,000
            flags: as on EVM chains
            deadline: the latest time of execution, in seconds since 1970; 0 for none
            payload: at most 3,000 bytes
        """
        index, _header = self._send(payment, destination, recipient, gas_limit, flags, deadline, payload)
        return index

    @arc4.abimethod
    def send_transfer(
        self,
        payment: gtxn.PaymentTransaction,
        destination: UInt64,
        peer: Address20,
        gas_limit: UInt64,
        deadline: UInt64,
        is_deposit: bool,  # noqa: FBT001
        payload: Bytes,
    ) -> tuple[UInt64, Hash]:
        """Send a transfer, and return its index and entry hash; for the TokenBridge.

        A deposit is refused if its delivery or its later return would depend on the administrator: while either
        chain's validator set has expired, a replacement is announced, or payouts are held.
        """
        self._require_caller(self.token_bridge)
        if is_deposit:
            assert Global.latest_timestamp <= self.streams[destination].table_end, "the validator set has expired"
            assert not self._is_under_notice(destination), "a replacement is announced"
            assert Global.latest_timestamp >= self.streams[destination].hold_end, "the payouts are held"
            assert Global.latest_timestamp <= self.streams[destination].confirmed_end, (
                "this chain's last confirmed validator set has expired"
            )
        index, header = self._send(payment, destination, peer, gas_limit, UInt64(FLAG_RECEIPT), deadline, payload)
        return index, Hash(entry_hash(self.chain, destination, index, header))

    @subroutine
    def _send(
        self,
        payment: gtxn.PaymentTransaction,
        destination: UInt64,
        recipient: Address20,
        gas_limit: UInt64,
        flags: UInt64,
        deadline: UInt64,
        payload: Bytes,
    ) -> tuple[UInt64, Header]:
        now = Global.latest_timestamp
        assert payload.length <= PAYLOAD_BYTES_MAX, "the payload is longer than 3,000 bytes"
        assert GAS_LIMIT_MIN <= gas_limit <= GAS_LIMIT_MAX, "the gas limit is out of range"
        assert deadline == 0 or now <= deadline <= now + DEADLINE_SECONDS_MAX, "the deadline is out of range"
        assert flags <= FLAG_KEEP, "the flags are not allowed"
        if flags & (FLAG_ANSWER | FLAG_ASK):
            flags |= FLAG_ANSWER | FLAG_RECEIPT
        fee, total = self._quote(destination, gas_limit, flags, payload.length)
        self.require_unpaused(destination)
        segments_max = UInt64(2 * SEGMENTS_MAX) if self._is_exit(destination) else UInt64(SEGMENTS_MAX)
        assert self.streams[destination].segments < segments_max, "the stream is full"
        take(payment, total)
        self.streams[destination].held += fee
        self.streams[destination].reserve += total - fee
        header = Header(
            caller_address(),
            recipient,
            arc4.UInt32(gas_limit),
            arc4.UInt8(flags),
            deadline,
            Uint96(fee),
            Hash(op.keccak256(payload)),
        )
        index = self._append(destination, header, payload)
        self._count_message(destination)
        return index, header

    @arc4.abimethod
    def send_system(self, destination: UInt64, recipient: Address20, payload: Bytes) -> None:
        """Send an answer, a cancellation, or a receipt whose recipient is its submitter; for the Inbox."""
        self._require_caller(self.inbox)
        _index = self._append(destination, system_header(recipient, UInt64(0), payload), payload)

    @arc4.abimethod
    def request_receipt(self, destination: UInt64) -> None:
        """Ask for another receipt in place of one that was too long to read; for the Inbox."""
        self._require_caller(self.inbox)
        self._request_receipt(destination)

    @arc4.abimethod(readonly=True)
    def remote_outbox(self, chain: UInt64) -> Address20:
        """Return the Outbox that `open` named."""
        assert chain in self.streams, "the chain is not connected"
        return self.streams[chain].remote_outbox

    @arc4.abimethod
    def note_table_end(self, chain: UInt64, end: UInt64) -> None:
        """Record until when a chain's validator set is trusted; for the Inbox."""
        self._require_caller(self.inbox)
        self.streams[chain].table_end = end

    @arc4.abimethod
    def note_adoption(self, chain: UInt64, epoch: UInt64) -> None:
        """Confirm to a chain that its new validator set is adopted here; for the Inbox."""
        self._require_caller(self.inbox)
        self._reset_shares(chain)
        self._append_system(chain, encode_confirmation(epoch))

    @arc4.abimethod
    def receive_confirmation(self, chain: UInt64, epoch: UInt64) -> None:
        """Record that a chain has adopted this chain's validator set of an epoch; for the Inbox."""
        self._require_caller(self.inbox)
        if self.streams[chain].confirmed_epoch < epoch <= self.epoch:
            self.streams[chain].confirmed_epoch = epoch
            # A set that is already deleted has expired, as has the one before it.
            self.streams[chain].confirmed_end = larger(self.streams[chain].confirmed_end, self._own_table_end(epoch))

    @subroutine
    def _own_table_end(self, epoch: UInt64) -> UInt64:
        end, _call = arc4.abi_call[UInt64]("table_end(uint64)uint64", epoch, app_id=self.registry)
        return end

    @arc4.abimethod
    def begin_epoch(self, epoch: UInt64) -> Bytes:
        """Record a new epoch, and return the chains that must get `announce`; for the StakeRegistry."""
        self._require_caller(self.registry)
        self.epoch = epoch
        return self.destinations

    @arc4.abimethod
    def announce(self, destination: UInt64, table: Bytes) -> None:
        """Send a new validator set ([EPOCH-1]); for the StakeRegistry.

        Each chain needs a call of its own, because a call's logs are limited.
        """
        self._require_caller(self.registry)
        self._append_system(destination, table)

    @arc4.abimethod(readonly=True)
    def confirmed_epoch(self) -> UInt64:
        """Return the newest epoch whose validator set, or a later one, all connected chains have adopted."""
        epoch = self.epoch
        for offset in urange(0, self.destinations.length, 8):
            epoch = smaller(epoch, self.streams[op.extract_uint64(self.destinations, offset)].confirmed_epoch)
        return epoch

    @arc4.abimethod(readonly=True)
    def is_first_epoch(self, epoch: UInt64) -> bool:
        """Return whether the stream to any chain was opened in an epoch."""
        for offset in urange(0, self.destinations.length, 8):
            if self.streams[op.extract_uint64(self.destinations, offset)].first_epoch == epoch:
                return True
        return False
