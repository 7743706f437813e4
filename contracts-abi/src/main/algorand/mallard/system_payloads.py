"""The payloads of system entries, in the format of `SystemPayload.sol` ([DLV-4], [EPOCH-1])."""

from algopy import BigUInt, Bytes, UInt64, op, subroutine

from mallard.arithmetic import word
from mallard.entries import EXECUTED, EXPIRED, Address20

OUTCOMES = 1
ANSWER = 2
TABLE = 3
CONFIRMATION = 4
DISTURBANCE = 5
CANCELLATION = 6
NOTICE = 7

OUTCOMES_HEAD_BYTES = 25
ANSWER_HEAD_BYTES = 32
CONFIRMATION_BYTES = 9
CANCELLATION_BYTES = 33
NOTICE_BYTES = 2


@subroutine
def kind_of(payload: Bytes) -> UInt64:
    """Return the kind of a payload, or zero if it is unknown or malformed.

    The rows of a validator set are checked separately.
    """
    size = payload.length
    if size == 0:
        return UInt64(0)
    kind = op.getbyte(payload, 0)
    is_valid = (
        (kind == OUTCOMES and size > OUTCOMES_HEAD_BYTES)
        or (kind == ANSWER and _is_answer(payload))
        or kind == TABLE
        or (kind == CONFIRMATION and size == CONFIRMATION_BYTES)
        or (kind == DISTURBANCE and size == 1)
        or (kind == CANCELLATION and size == CANCELLATION_BYTES)
        or (kind == NOTICE and size == NOTICE_BYTES)
    )
    return kind if is_valid else UInt64(0)


@subroutine
def _is_answer(payload: Bytes) -> bool:
    if payload.length < ANSWER_HEAD_BYTES:
        return False
    outcome = op.getbyte(payload, 9)
    return EXECUTED <= outcome <= EXPIRED and payload.length - ANSWER_HEAD_BYTES >= op.extract_uint16(payload, 30)


@subroutine
def encode_outcomes(first: UInt64, fees: BigUInt, outcomes: Bytes) -> Bytes:
    """Return a receipt for consecutive entries, with one byte for each outcome."""
    return Bytes(b"\x01") + op.itob(first) + (op.bzero(16) | fees.bytes) + outcomes


@subroutine
def decode_outcomes(payload: Bytes) -> tuple[UInt64, UInt64, BigUInt]:
    """Return a receipt's first index, its number of outcomes, and its fees."""
    fees = BigUInt.from_bytes(op.extract(payload, 9, 16))
    return op.extract_uint64(payload, 1), payload.length - OUTCOMES_HEAD_BYTES, fees


@subroutine
def encode_answer(index: UInt64, outcome: UInt64, sender: Address20, answer: Bytes, sent: Bytes) -> Bytes:
    """Return the payload that tells a sender the outcome of its message."""
    outcome_byte = op.extract(op.itob(outcome), 7, 1)
    length = op.extract(op.itob(answer.length), 6, 2)
    return Bytes(b"\x02") + op.itob(index) + outcome_byte + sender.bytes + length + answer + sent


@subroutine
def decode_answer(payload: Bytes) -> tuple[UInt64, UInt64, Address20, Bytes, Bytes]:
    """Return the index, outcome and sender of a message, the answer, and the payload that was sent."""
    end = ANSWER_HEAD_BYTES + op.extract_uint16(payload, 30)
    return (
        op.extract_uint64(payload, 1),
        op.getbyte(payload, 9),
        Address20(op.extract(payload, 10, 20)),
        op.substring(payload, ANSWER_HEAD_BYTES, end),
        op.substring(payload, end, payload.length),
    )


@subroutine
def encode_confirmation(epoch: UInt64) -> Bytes:
    """Return the payload which confirms that the Inbox has adopted a validator set."""
    return Bytes(b"\x04") + op.itob(epoch)


@subroutine
def encode_disturbance() -> Bytes:
    """Return the payload that restarts the other chain's notice."""
    return Bytes(b"\x05")


@subroutine
def encode_cancellation(entry_hash: Bytes) -> Bytes:
    """Return the payload that opens a claim for an entry on the chain that sent it."""
    return Bytes(b"\x06") + entry_hash


@subroutine
def encode_notice(*, is_announced: bool) -> Bytes:
    """Return the payload which says that a notice has begun or ended."""
    return Bytes(b"\x07\x01") if is_announced else Bytes(b"\x07\x00")


@subroutine
def encode_reason(text: Bytes) -> Bytes:
    """Return a text of at most 32 bytes as Solidity's `Error(string)`, which EVM tools display."""
    padding = op.bzero(32 - text.length)
    return Bytes(b"\x08\xc3\x79\xa0") + word(UInt64(32)) + word(text.length) + text + padding
