"""The records of sent transfers, and the payouts that wait ([AVM-7], [AVM-8]).

Both have one layout and a name of 20 bytes, so a sender's deposit also pays for its waiting refund.
"""

from algopy import Account, BoxMap, Bytes, Global, Struct, Txn, UInt64, arc4, gtxn, op, size_of, subroutine

from mallard.base import box_deposit, require_role, take
from mallard.entries import Address20, Hash
from mallard.outbox.application import Outbox
from mallard.tokens.directory import Directory
from mallard.tokens.holdings import pay_out, payment_obstacle
from mallard.tokens.rate_limits import after_payout

# The states of a sent transfer without a waiting refund.
SENT = 1
REFUNDED = 2
# The states of a payout. The amount of an unfunded refund is not yet taken from its route, which had too little.
DELAYED_ARRIVAL = 3
DELAYED_REFUND = 4
UNFUNDED_REFUND = 5


class Record(Struct, kw_only=True):
    """A transfer to or from another chain."""

    state: UInt64
    chain: UInt64
    index: UInt64
    # The recipient of an arrival, or the owner of a refund.
    account: Account
    asset: UInt64
    amount: UInt64
    # For a payout: when the rate limit allows it, and the hash of the incoming entry that caused it.
    ready_at: UInt64
    cause: Hash
    # For a sent transfer: the hashes by which a cancellation and an answer name it.
    entry_hash: Hash
    payload_hash: Hash


class PayoutDelayed(arc4.Struct):
    """An arrival or a refund waits for `release`."""

    chain: UInt64
    index: UInt64
    is_refund: bool
    payout: Address20
    ready_at: UInt64


class PayoutMade(arc4.Struct):
    """An arrival or a refund was paid."""

    chain: UInt64
    index: UInt64
    is_refund: bool
    receiver: Account
    asset: UInt64
    amount: UInt64


class PayoutCancelled(arc4.Struct):
    """The administrator has cancelled a waiting payout."""

    chain: UInt64
    index: UInt64
    is_refund: bool


class Payouts(Directory):
    """Pays, delays, holds and cancels."""

    def __init__(self) -> None:
        super().__init__()
        # By ticket. A record is never deleted, because the other chain can cancel its payout at any later time.
        self.transfers = BoxMap(Address20, Record, key_prefix=b"t")
        # A refund is named by its ticket. An arrival is named by four zero bytes, its source and its index.
        self.payouts = BoxMap(Address20, Record, key_prefix=b"d")

    @arc4.abimethod
    def add_slots(self, deposit: gtxn.PaymentTransaction, chain: UInt64, slots: UInt64) -> None:
        """Pay, permanently, for the storage of more delayed arrivals from a chain. Any account may call."""
        assert chain in self.peers, "the peer is not bound"
        take(deposit, slots * record_deposit())
        self.peers[chain].free_slots += slots

    @arc4.abimethod
    def hold_payouts(self, chain: UInt64) -> None:
        """Hold all payouts from a chain for 7 days, or renew the hold; for the administrator.

        Deliveries, messages and exits of wrapped assets continue, so a hold cannot make a validator set expire.
        """
        self._require_admin()
        assert chain in self.peers, "the peer is not bound"
        end, _call = arc4.abi_call(Outbox.note_hold, chain, app_id=self.outbox)
        self.peers[chain].hold_end = end

    @arc4.abimethod
    def end_hold(self, chain: UInt64) -> None:
        """End a hold early; for the guardian."""
        require_role(self.outbox, Bytes(b"guardian"))
        assert self._is_held(chain), "the payouts are not held"
        self.peers[chain].hold_end = Global.latest_timestamp
        arc4.abi_call(Outbox.note_hold_end, chain, app_id=self.outbox)

    @arc4.abimethod
    def release(self, payout: Address20, receiver: Account) -> None:
        """Pay a waiting payout. Any account may have it paid to its owner, who alone may name another receiver.

        An unfunded refund enters the rate limit now, and may need a second call after its wait.
        """
        assert payout in self.payouts, "no such payout waits"
        record = self.payouts[payout].copy()
        assert record.account in (receiver, Txn.sender), "only the payout's owner may name another account"
        assert self._can_spend(receiver), "the account cannot receive tokens"
        arc4.abi_call(Outbox.require_unpaused, record.chain, app_id=self.outbox)
        assert not self._is_held(record.chain), "the payouts are held"
        if record.state == UNFUNDED_REFUND:
            assert self._fund_refund(payout), "the escrow or the reserve is too low"
            if self.payouts[payout].ready_at != 0:
                self._log_delay(payout)
                return
        is_limited = self.routes[self._route_of(payout)].limit.capacity != 0
        assert Global.latest_timestamp >= record.ready_at or not is_limited, "the payout is not ready"
        assert not payment_obstacle(record.asset, receiver, record.amount), "the account cannot be paid now"
        self._pay_waiting(payout, receiver)

    @arc4.abimethod
    def cancel(self, payout: Address20) -> None:
        """Cancel a waiting payout that may be forged. If it was genuine, it can be claimed on the other chain."""
        self._require_admin()
        assert payout in self.payouts, "no such payout waits"
        record = self.payouts[payout].copy()
        if record.state != UNFUNDED_REFUND:
            route = self._route_of(payout)
            self.routes[route].available += record.amount
        self._close(payout, UInt64(SENT))
        arc4.emit(PayoutCancelled(record.chain, record.index, record.state != DELAYED_ARRIVAL))
        arc4.abi_call(Outbox.send_cancellation, record.chain, record.cause, app_id=self.outbox)

    @subroutine
    def _is_held(self, chain: UInt64) -> bool:
        return Global.latest_timestamp < self.peers[chain].hold_end

    @subroutine
    def _refund(self, ticket: Address20, cause: Hash) -> None:
        """Refund a transfer in the state `SENT`, or make the refund wait. This never aborts."""
        record = self.transfers[ticket].copy()
        record.state = UInt64(UNFUNDED_REFUND)
        record.ready_at = UInt64(0)
        record.cause = cause
        del self.transfers[ticket]
        self.payouts[ticket] = record.copy()
        is_due = self._fund_refund(ticket) and self.payouts[ticket].ready_at == 0 and not self._is_held(record.chain)
        if is_due and not payment_obstacle(record.asset, record.account, record.amount):
            self._pay_waiting(ticket, record.account)
        else:
            self._log_delay(ticket)

    @subroutine
    def _fund_refund(self, ticket: Address20) -> bool:
        """Take a refund from its route, if that has enough. Refunds use the limit, because failures can be forged."""
        route = self._route_of(ticket)
        amount = self.payouts[ticket].amount
        if self.routes[route].available < amount:
            return False
        limit, ready_at = after_payout(self.routes[route].limit, amount)
        self.routes[route].available -= amount
        self.routes[route].limit = limit
        self.payouts[ticket].state = UInt64(DELAYED_REFUND)
        self.payouts[ticket].ready_at = ready_at
        return True

    @subroutine
    def _pay_waiting(self, payout: Address20, receiver: Account) -> None:
        record = self.payouts[payout].copy()
        self._close(payout, UInt64(REFUNDED))
        is_refund = record.state != DELAYED_ARRIVAL
        self._pay(self._origin_of(record.asset), receiver, record.amount)
        arc4.emit(PayoutMade(record.chain, record.index, is_refund, receiver, record.asset, record.amount))

    @subroutine
    def _pay(self, origin: Bytes, receiver: Account, amount: UInt64) -> None:
        self.tokens[origin].required -= amount
        pay_out(self.tokens[origin].asset, receiver, amount)

    @subroutine
    def _close(self, payout: Address20, transfer_state: UInt64) -> None:
        """Remove a payout. An arrival frees its slot, and a refund leaves its transfer in the given state."""
        record = self.payouts[payout].copy()
        del self.payouts[payout]
        if record.state == DELAYED_ARRIVAL:
            self.peers[record.chain].free_slots += 1
        else:
            record.state = transfer_state
            self.transfers[payout] = record.copy()

    @subroutine
    def _route_of(self, payout: Address20) -> Bytes:
        return self._origin_of(self.payouts[payout].asset) + op.itob(self.payouts[payout].chain)

    @subroutine
    def _log_delay(self, payout: Address20) -> None:
        record = self.payouts[payout].copy()
        arc4.emit(PayoutDelayed(record.chain, record.index, record.state != DELAYED_ARRIVAL, payout, record.ready_at))


@subroutine
def record_deposit() -> UInt64:
    """Return the minimum balance that one record locks."""
    return box_deposit(1 + size_of(Address20) + size_of(Record))
