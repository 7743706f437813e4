"""Integer helpers. The AVM fails on overflow and underflow, so these saturate instead."""

from algopy import BigUInt, Bytes, UInt64, op, subroutine

UINT64_MAX = 2**64 - 1
DAY = 86_400


@subroutine
def smaller(a: UInt64, b: UInt64) -> UInt64:
    """Return the minimum."""
    return a if a < b else b


@subroutine
def larger(a: UInt64, b: UInt64) -> UInt64:
    """Return the maximum."""
    return a if a > b else b


@subroutine
def saturating_sub(a: UInt64, b: UInt64) -> UInt64:
    """Return `a - b`, or zero if that is negative."""
    return a - b if a > b else UInt64(0)


@subroutine
def saturate(value: BigUInt) -> UInt64:
    """Return the value, or the largest uint64 if it does not fit."""
    if value > UINT64_MAX:
        return UInt64(UINT64_MAX)
    padded = op.bzero(8) | value.bytes
    return op.extract_uint64(padded, padded.length - 8)


@subroutine
def word(value: UInt64) -> Bytes:
    """Return the value as a 32-byte word of the EVM's ABI."""
    return op.bzero(24) + op.itob(value)


@subroutine
def uint96(value: UInt64) -> Bytes:
    """Return the value in 12 bytes, the width of stakes and fees."""
    return op.bzero(4) + op.itob(value)
