"""Incoming transfers, answers and cancellations ([AVM-7], [AVM-8]).

A payload has the format of `TransferPayload.sol`. Towards Algorand, the data of its call is the recipient's account.
"""

from algopy import Account, BigUInt, Bytes, Global, UInt64, arc4, op, subroutine, zero_bytes

from mallard.arithmetic import saturate
from mallard.entries import EXECUTED, Address20, Hash, Header, account_address, entry_hash, is_payload_of
from mallard.outbox.application import Outbox
from mallard.system_payloads import encode_cancellation, encode_reason
from mallard.tokens.directory import ORIGIN_BYTES
from mallard.tokens.holdings import payment_obstacle
from mallard.tokens.payouts import DELAYED_ARRIVAL, SENT, PayoutMade, Payouts, Record
from mallard.tokens.rate_limits import after_payout

REFUND_TO_OFFSET = 60
RECIPIENT_OFFSET = 80
ACCOUNT_OFFSET = 120
EVM_PAYLOAD_BYTES = 100
ALGORAND_PAYLOAD_BYTES = 152


class Arrivals(Payouts):
    """Handles the Inbox's calls without aborting, so that no transfer waits for its window."""

    @arc4.abimethod
    def on_message(self, source: UInt64, index: UInt64, sender: Address20, payload: Bytes) -> tuple[bool, Bytes]:
        """Pay or delay a transfer, or reject it so that its source refunds it; for the Inbox."""
        reason = self._receive(source, index, sender, payload, self._current_entry())
        return (False, encode_reason(reason)) if reason else (True, Bytes())

    @arc4.abimethod
    def on_receipt(self, destination: UInt64, index: UInt64, outcome: UInt64, _answer: Bytes, sent: Bytes) -> None:
        """Refund a failed transfer, once, if it was sent exactly so; for the Inbox."""
        cause = self._current_entry()
        if outcome == EXECUTED or sent.length < EVM_PAYLOAD_BYTES:
            return
        ticket = Address20(op.extract(sent, REFUND_TO_OFFSET, 20))
        if (
            ticket in self.transfers
            and self.transfers[ticket].state == SENT
            and self.transfers[ticket].chain == destination
            and self.transfers[ticket].index == index
            and self.transfers[ticket].payload_hash.bytes == op.sha256(sent)
        ):
            self._refund(ticket, cause)

    @arc4.abimethod
    def claim(self, ticket: Address20, cancellation_index: UInt64, cancellation: Header) -> None:
        """Refund a transfer whose payout the other chain has cancelled. Any account may call.

        Args:
            ticket: the transfer's record, which proves that it was sent
            cancellation_index: the incoming entry that cancels it, which the Outbox keeps
            cancellation: that entry's fields
        """
        assert ticket in self.transfers, "the transfer is unknown, or its refund waits"
        assert self.transfers[ticket].state == SENT, "the transfer is already refunded"
        payload = encode_cancellation(self.transfers[ticket].entry_hash.bytes)
        assert is_payload_of(cancellation, payload), "the cancellation is for another entry"
        chain = self.transfers[ticket].chain
        cause = Hash(entry_hash(chain, self.chain, cancellation_index, cancellation))
        arc4.abi_call(Outbox.require_unpaused, chain, app_id=self.outbox)
        arc4.abi_call(Outbox.release, chain, cause, app_id=self.outbox)
        self._refund(ticket, cause)

    @subroutine
    def _receive(self, source: UInt64, index: UInt64, sender: Address20, payload: Bytes, cause: Hash) -> Bytes:
        """Return the reason for a rejection, in at most 32 bytes. Nothing is rolled back, so all checks come first."""
        reason = self._check_form(source, sender, payload)
        if reason:
            return reason
        origin = op.extract(payload, 0, ORIGIN_BYTES)
        route = origin + op.itob(source)
        sent = BigUInt.from_bytes(op.extract(payload, ORIGIN_BYTES, 32))
        scale = self._scale_of(origin)
        if sent == 0 or sent % scale != 0:
            return Bytes(b"the amount has too many decimals")
        if sent // scale > self.routes[route].available:
            return Bytes(b"exceeds the escrow or reserve")
        amount = saturate(sent // scale)
        asset = self.tokens[origin].asset
        recipient = Account(op.extract(payload, ACCOUNT_OFFSET, 32))
        reason = payment_obstacle(asset, recipient, amount)
        if reason:
            return reason
        limit, ready_at = after_payout(self.routes[route].limit, amount)
        is_delayed = ready_at != 0 or self._is_held(source)
        if is_delayed and self.peers[source].free_slots == 0:
            # Restart the notices, or an administrator could block exits with a low limit while a notice runs.
            arc4.abi_call(Outbox.note_refused_transfer, source, app_id=self.outbox)
            return Bytes(b"too many payouts are delayed")
        self.routes[route].available -= amount
        self.routes[route].limit = limit
        if not is_delayed:
            self._pay(origin, recipient, amount)
            arc4.emit(
                PayoutMade(chain=source, index=index, is_refund=False, receiver=recipient, asset=asset, amount=amount)
            )
        else:
            self.peers[source].free_slots -= 1
            payout = Address20(op.bzero(4) + op.itob(source) + op.itob(index))
            self.payouts[payout] = Record(
                state=UInt64(DELAYED_ARRIVAL),
                chain=source,
                index=index,
                account=recipient,
                asset=asset,
                amount=amount,
                ready_at=ready_at,
                cause=cause,
                entry_hash=zero_bytes(Hash),
                payload_hash=zero_bytes(Hash),
            )
            self._log_delay(payout)
        return Bytes()

    @subroutine
    def _check_form(self, source: UInt64, sender: Address20, payload: Bytes) -> Bytes:
        """Return why a message is not the peer's transfer of a registered token to an account, or nothing."""
        if source not in self.peers or sender != self.peers[source].bridge:
            return Bytes(b"not from the peer's token bridge")
        if payload.length != ALGORAND_PAYLOAD_BYTES:
            return Bytes(b"the data is no Algorand account")
        recipient = Account(op.extract(payload, ACCOUNT_OFFSET, 32))
        # Other data of 32 bytes, such as the argument of a call, must not be taken for an account.
        if account_address(recipient).bytes != op.extract(payload, RECIPIENT_OFFSET, 20):
            return Bytes(b"the data is not the recipient's")
        if not self._can_spend(recipient):
            return Bytes(b"the recipient is not allowed")
        if op.extract(payload, 0, ORIGIN_BYTES) + op.itob(source) not in self.routes:
            return Bytes(b"the token is not registered")
        return Bytes()

    @subroutine
    def _current_entry(self) -> Hash:
        """Abort unless the Inbox calls, and return the hash of the entry that it executes."""
        inbox = self._sibling(Bytes(b"inbox"))
        assert Global.caller_application_id == inbox, "only the Inbox may call this"
        hashed, _exists = op.AppGlobal.get_ex_bytes(inbox, b"current_entry")
        return Hash(hashed)
