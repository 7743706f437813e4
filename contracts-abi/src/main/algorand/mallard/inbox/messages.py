"""The execution of an application's message, and the answer to its sender ([DLV-4], [AVM-4])."""

from algopy import Application, Bytes, Global, UInt64, arc4, itxn, op, subroutine, urange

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
    entry_hash,
    existing_application,
    has_flag,
)
from mallard.inbox.receipts import Receipts
from mallard.outbox.application import Outbox
from mallard.system_payloads import ANSWER_HEAD_BYTES, encode_answer, encode_cancellation, encode_reason

ON_MESSAGE = "on_message(uint64,uint64,byte[20],byte[])byte[]"
# What precedes the result of an ARC-4 method in its last log.
RETURN_PREFIX = b"\x15\x1f\x7c\x75"
# That prefix, and the length of a `byte[]`.
RETURN_HEAD_BYTES = 6
# The ARC-28 event by which a recipient fails a message at once. Its selector is followed by an offset, a
# length, and the reason.
REJECTED = "Rejected(byte[])"
EVENT_HEAD_BYTES = 8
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
    """Return whether the recipient has rejected the message, and its reason or its ARC-4 result, if any."""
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
    for place in urange(call.num_logs):
        event = call.logs(place)
        if event.length >= EVENT_HEAD_BYTES and op.extract(event, 0, 4) == arc4.arc4_signature(REJECTED):
            end = smaller(event.length, UInt64(EVENT_HEAD_BYTES + REASON_BYTES_MAX))
            return True, op.substring(event, EVENT_HEAD_BYTES, end)
    log = call.last_log
    if log.length < RETURN_HEAD_BYTES or op.extract(log, 0, 4) != RETURN_PREFIX:
        return False, Bytes()
    return False, op.substring(log, RETURN_HEAD_BYTES, log.length)
