"""The execution of the entries that the other chain's contracts write."""

from algopy import Application, Bytes, UInt64, arc4, itxn, op, subroutine

from mallard import validator_sets
from mallard.arithmetic import saturate
from mallard.entries import Address20, Hash, Header
from mallard.inbox.messages import Messages
from mallard.outbox.application import Outbox
from mallard.system_payloads import (
    ANSWER,
    CANCELLATION,
    CONFIRMATION,
    DISTURBANCE,
    NOTICE,
    OUTCOMES,
    TABLE,
    decode_answer,
    decode_outcomes,
    kind_of,
)

ON_RECEIPT = "on_receipt(uint64,uint64,uint64,byte[],byte[])void"


class ReceiptReceived(arc4.Struct):
    """A receipt has arrived for entries that this chain sent. Its payload is the call's last argument."""

    destination: UInt64
    first_index: UInt64
    outcomes: UInt64


class AnswerReceived(arc4.Struct):
    """The sender of a message was told its outcome, by the incoming entry with the index `entry`."""

    destination: UInt64
    index: UInt64
    outcome: UInt64
    entry: UInt64


class Kept(arc4.Struct):
    """A system entry waits for `retry`, or for `claim` if it is a cancellation."""

    source: UInt64
    index: UInt64


class SystemEntries(Messages):
    """Applies receipts, answers, confirmations and notices. Their order of execution does not matter."""

    @subroutine
    def _execute_system(self, source: UInt64, index: UInt64, header: Header, hashed: Bytes, payload: Bytes) -> bool:
        """Return whether the entry is valid."""
        kind = kind_of(payload)
        if kind == OUTCOMES:
            self._receive_receipt(source, header.recipient, payload)
        elif kind == ANSWER:
            message, outcome, sender, answer, sent = decode_answer(payload)
            self._tell_sender(source, message, outcome, sender, answer, sent)
            arc4.emit(AnswerReceived(source, message, outcome, index))
        elif kind == TABLE:
            # Only `accept` adopts a set, because the signers of a pending entry may no longer be trusted.
            return 0 < validator_sets.epoch_of(payload) <= self.sources[source].epoch
        elif kind == CONFIRMATION:
            arc4.abi_call(Outbox.receive_confirmation, source, op.extract_uint64(payload, 1), app_id=self.outbox)
        elif kind == DISTURBANCE:
            arc4.abi_call(Outbox.receive_disturbance, source, app_id=self.outbox)
        elif kind == NOTICE:
            arc4.abi_call(Outbox.receive_notice, source, index, op.getbyte(payload, 1) != 0, app_id=self.outbox)
        elif kind == CANCELLATION:
            self._keep(source, index, hashed)
        return kind != 0

    @subroutine
    def _receive_receipt(self, source: UInt64, submitter: Address20, payload: Bytes) -> None:
        first, outcomes, fees = decode_outcomes(payload)
        # Only a validator earns by delivering, because any account can copy a pending delivery.
        _row, stake = self._find(source, submitter)
        earner = submitter if stake != 0 else Address20(op.bzero(20))
        arc4.abi_call(Outbox.receive_receipt, source, first + outcomes - 1, saturate(fees), earner, app_id=self.outbox)
        arc4.emit(ReceiptReceived(source, first, outcomes))

    @subroutine
    def _tell_sender(
        self, destination: UInt64, index: UInt64, outcome: UInt64, sender: Address20, answer: Bytes, sent: Bytes
    ) -> None:
        """Call a sender that is an application. If it fails, the AVM aborts the group."""
        # Aborting leaves the entry pending or kept, so a genuine refund can be repeated after the set's replacement.
        assert not self._is_payout_barred(destination, sender), "the validator set has expired"
        application = self._callable(sender)
        if application != 0:
            itxn.ApplicationCall(
                app_id=Application(application),
                app_args=(
                    arc4.arc4_signature(ON_RECEIPT),
                    op.itob(destination),
                    op.itob(index),
                    op.itob(outcome),
                    arc4.DynamicBytes(answer).bytes,
                    arc4.DynamicBytes(sent).bytes,
                ),
                fee=0,
            ).submit()

    @subroutine
    def _keep(self, source: UInt64, index: UInt64, hashed: Bytes) -> None:
        arc4.abi_call(Outbox.keep, source, Hash(hashed), app_id=self.outbox)
        arc4.emit(Kept(source, index))
