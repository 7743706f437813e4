"""A base class for applications that send and receive messages. It imports nothing else of Mallard."""

import abc
import typing

from algopy import Application, ARC4Contract, Bytes, FixedBytes, Global, UInt64, arc4, gtxn, itxn, op, subroutine

# A contract on an EVM chain, or an application id that is padded with zeros.
RemoteAddress: typing.TypeAlias = FixedBytes[typing.Literal[20]]

# The sender's chain learns the outcome, and `on_receipt` is called on a failure or an expiry.
FLAG_RECEIPT = 0x01
# `on_receipt` is called on a failure or an expiry.
FLAG_REFUND = 0x02
# `on_receipt` is always called, with what the recipient returned.
FLAG_ANSWER = 0x04

EXECUTED = 1
FAILED = 2
EXPIRED = 3


class MallardApp(ARC4Contract):
    """Accepts calls only from the Inbox. A subclass must still check who sent a message."""

    def __init__(self) -> None:
        self.outbox = Application(0)
        self.inbox = Application(0)

    @arc4.abimethod
    def on_message(self, source: UInt64, index: UInt64, sender: RemoteAddress, payload: Bytes) -> tuple[bool, Bytes]:
        """Receive a message; for the Inbox. Messages can arrive out of the order of their indexes."""
        self._require_inbox()
        return self._on_message(source, index, sender, payload)

    @arc4.abimethod
    def on_receipt(self, destination: UInt64, index: UInt64, outcome: UInt64, answer: Bytes, sent: Bytes) -> None:
        """Receive the outcome of a message that this application sent; for the Inbox."""
        self._require_inbox()
        self._on_receipt(destination, index, outcome, answer, sent)

    @abc.abstractmethod
    @subroutine
    def _on_message(self, source: UInt64, index: UInt64, sender: RemoteAddress, payload: Bytes) -> tuple[bool, Bytes]:
        """Handle a message, and return True with up to 1,015 bytes for a sender that asked for an answer.

        Return False with up to 256 bytes of reason to fail the message at once. Nothing is rolled back,
        so do that before any change. An abort also fails the message, but only after its window, and
        without a reason.
        """

    @abc.abstractmethod
    @subroutine
    def _on_receipt(self, destination: UInt64, index: UInt64, outcome: UInt64, answer: Bytes, sent: Bytes) -> None:
        """Handle an outcome. Each chain reports only for the messages that were sent to it."""

    @subroutine
    def _use_outbox(self, outbox: Application) -> None:
        """Choose the bridge. Call this when the application is created."""
        inbox, _exists = op.AppGlobal.get_ex_uint64(outbox, b"inbox")
        assert inbox != 0, "the application is not an Outbox"
        self.outbox = outbox
        self.inbox = Application(inbox)

    @subroutine
    def _send(
        self,
        payment: gtxn.PaymentTransaction,
        *,
        destination: UInt64,
        recipient: RemoteAddress,
        gas_limit: UInt64,
        flags: UInt64,
        deadline: UInt64,
        payload: Bytes,
    ) -> UInt64:
        """Send a message that a user's payment pays for, return the change, and return the index.

        The application's account must already hold its minimum balance.
        """
        fee, _quote = arc4.abi_call[UInt64](
            "quote(uint64,uint64,uint64,uint64)uint64",
            destination,
            gas_limit,
            flags,
            payload.length,
            app_id=self.outbox,
        )
        assert payment.receiver == Global.current_application_address, "the payment must go to the application"
        assert payment.amount >= fee, "the payment is lower than the fee"
        index, _call = arc4.abi_call[UInt64](
            "send(pay,uint64,byte[20],uint64,uint64,uint64,byte[])uint64",
            itxn.Payment(receiver=self.outbox.address, amount=fee),
            destination,
            recipient,
            gas_limit,
            flags,
            deadline,
            payload,
            app_id=self.outbox,
        )
        if payment.amount != fee:
            itxn.Payment(receiver=payment.sender, amount=payment.amount - fee).submit()
        return index

    @subroutine
    def _require_inbox(self) -> None:
        assert self.inbox.id != 0, "the Outbox is not set"
        assert Global.caller_application_id == self.inbox.id, "only the Inbox may call this"
