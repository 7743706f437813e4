"""The execution of an application's message, and the answer to its sender ([DLV-4], [AVM-4])."""

from algopy import Application, Bytes, Global, UInt64, arc4, itxn, op, subroutine

from mallard.arithmetic import smaller
from mallard.entries import (
    ARGUMENT_BYTES_MAX,
    EXECUTED,
    EXPIRED,
    FAILED,
    FLAG_ANSWER,
    FLAG_ASK,
    FLAG_RECEIPT,
    FLAG_REFUND,
    PAYLOAD_BYTES_MAX,
    Address20,
    Header,
    application_address,
    entry_hash,
    existing_application,
    has_flag,
)
from mallard.inbox.receipts import Receipts
from mallard.outbox.application import Outbox
from mallard.system_payloads import ANSWER_HEAD_BYTES, encode_answer, encode_cancellation, encode_reason

ON_MESSAGE = "on_message(uint64,uint64,byte[20],byte[])(bool,byte[])"
# The first bytes of `on_message`'s logged return value: ARC-4's prefix, the bool, and the offset of the `byte[]`.
ACCEPTING_HEAD = b"\x15\x1f\x7c\x75\x80\x00\x03"
REJECTING_HEAD = b"\x15\x1f\x7c\x75\x00\x00\x03"
HEAD_BYTES = 7
# The length of the `byte[]` follows the head.
CONTENT_OFFSET = HEAD_BYTES + 2
REASON_BYTES_MAX = 256


class Messages(Receipts):
    """Calls recipients."""

    @subroutine
    def _execute_message(self, source: UInt64, index: UInt64, header: Header, payload: Bytes) -> tuple[UInt64, Bytes]:
        """Return the outcome and the reason of a failure. If the recipient fails, the AVM aborts the group."""
        # This comes before the deadline, because a cancellation cannot report an expiry.
        if payload.length > PAYLOAD_BYTES_MAX:
            reason = Bytes(b"the payload is too long")
        elif header.deadline != 0 and Global.latest_timestamp > header.deadline:
            self._answer_failure(source, index, header, UInt64(EXPIRED), Bytes(), payload)
            return UInt64(EXPIRED), Bytes()
        elif has_flag(header, UInt64(FLAG_ASK)):
            reason = Bytes(b"Algorand has no read-only calls")
        elif self._is_payout_barred(source, header.recipient):
            reason = Bytes(b"the validator set has expired")
        else:
            recipient = self._callable(header.recipient)
            if recipient != 0:
                is_rejected, result = _call_recipient(recipient, source, index, header, payload)
                if is_rejected:
                    self._answer_failure(source, index, header, UInt64(FAILED), result, payload)
                    return UInt64(FAILED), result
                if has_flag(header, UInt64(FLAG_ANSWER)):
                    self._send(source, encode_answer(index, UInt64(EXECUTED), header.sender, result, payload))
                return UInt64(EXECUTED), Bytes()
            reason = Bytes(b"the recipient is no application")
        self._answer_failure(source, index, header, UInt64(FAILED), encode_reason(reason), payload)
        return UInt64(FAILED), reason

    @subroutine
    def _answer_failure(
        self, source: UInt64, index: UInt64, header: Header, outcome: UInt64, reason: Bytes, payload: Bytes
    ) -> None:
        if ANSWER_HEAD_BYTES + reason.length + payload.length > ARGUMENT_BYTES_MAX:
            self._cancel(source, index, header)
        elif has_flag(header, UInt64(FLAG_RECEIPT | FLAG_REFUND)):
            self._send(source, encode_answer(index, outcome, header.sender, reason, payload))

    @subroutine
    def _cancel(self, source: UInt64, index: UInt64, header: Header) -> None:
        """Report a failure without the payload. It opens a claim on the source, which knows the payload."""
        if has_flag(header, UInt64(FLAG_RECEIPT | FLAG_REFUND)):
            self._send(source, encode_cancellation(entry_hash(source, self.chain, index, header)))

    @subroutine
    def _send(self, destination: UInt64, payload: Bytes) -> None:
        arc4.abi_call(Outbox.send_system, destination, Address20(op.bzero(20)), payload, app_id=self.outbox)

    @subroutine
    def _is_payout_barred(self, source: UInt64, callee: Address20) -> bool:
        """Return whether the callee is the TokenBridge, and the source's validator set has expired ([AVM-8]).

        A pending or kept entry leaves no payout to cancel, so forgers could otherwise save it until a hold has ended.
        """
        if Global.latest_timestamp <= self.sources[source].table_end:
            return False
        token_bridge, _exists = op.AppGlobal.get_ex_uint64(self.outbox, b"token_bridge")
        return callee == application_address(Application(token_bridge))

    @subroutine
    def _callable(self, address: Address20) -> UInt64:
        """Return the application at an address, or zero if there is none or it is part of the bridge."""
        application = existing_application(address)
        registry, _exists = op.AppGlobal.get_ex_uint64(self.outbox, b"registry")
        is_bridge = application in (Global.current_application_id.id, self.outbox.id, registry)
        return UInt64(0) if is_bridge else application


@subroutine
def _call_recipient(
    recipient: UInt64, source: UInt64, index: UInt64, header: Header, payload: Bytes
) -> tuple[bool, Bytes]:
    """Return whether the recipient has rejected the message, and its reason or its answer, if any."""
    call = itxn.ApplicationCall(
        app_id=Application(recipient),
        app_args=(
            arc4.arc4_signature(ON_MESSAGE),
            op.itob(source),
            op.itob(index),
            header.sender.bytes,
            arc4.DynamicBytes(payload).bytes,
        ),
        fee=0,
    ).submit()
    # Earlier logs prove nothing, because a recipient may log what the sender has chosen.
    log = call.last_log
    if log.length >= CONTENT_OFFSET and op.extract_uint16(log, HEAD_BYTES) == log.length - CONTENT_OFFSET:
        head = op.extract(log, 0, HEAD_BYTES)
        if head == ACCEPTING_HEAD:
            return False, op.substring(log, CONTENT_OFFSET, log.length)
        if head == REJECTING_HEAD:
            end = smaller(log.length, UInt64(CONTENT_OFFSET + REASON_BYTES_MAX))
            return True, op.substring(log, CONTENT_OFFSET, end)
    return False, Bytes()
