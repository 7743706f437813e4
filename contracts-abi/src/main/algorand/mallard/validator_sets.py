"""Validator sets in the format of their system entry ([EPOCH-1]).

The byte 3 is followed by the epoch (8 bytes), the end of the trusting period (8), u (12) and r (12).
Then each validator has a row with its stake (12) and its bridge key (20), ascending by key.
"""

from algopy import BigUInt, Bytes, UInt64, op, subroutine, urange

from mallard.arithmetic import uint96
from mallard.system_payloads import TABLE

HEAD_BYTES = 41
ROW_BYTES = 32
# The largest set that fits one argument, and so can be hashed.
VALIDATORS_MAX = 126
BYTES_MAX = HEAD_BYTES + ROW_BYTES * VALIDATORS_MAX
# The EVM contracts refuse keys up to this value, and both sides must agree on which sets are valid.
INVALID_KEY_MAX = 28
STAKE_MAX = 2**96 - 1


@subroutine
def encode(epoch: UInt64, end: UInt64, faulty_stake: UInt64, rows: Bytes) -> Bytes:
    """Return a set in which u and r are both `faulty_stake`."""
    return Bytes(b"\x03") + op.itob(epoch) + op.itob(end) + uint96(faulty_stake) + uint96(faulty_stake) + rows


@subroutine
def epoch_of(table: Bytes) -> UInt64:
    """Return the epoch, or zero if the payload does not have the shape of a validator set."""
    if table.length <= HEAD_BYTES or (table.length - HEAD_BYTES) % ROW_BYTES != 0 or op.getbyte(table, 0) != TABLE:
        return UInt64(0)
    return op.extract_uint64(table, 1)


@subroutine
def end_of(table: Bytes) -> UInt64:
    """Return the last second of the trusting period."""
    return op.extract_uint64(table, 9)


@subroutine
def u_of(table: Bytes) -> BigUInt:
    """Return the stake that may fail without loss of liveness."""
    return BigUInt.from_bytes(op.extract(table, 17, 12))


@subroutine
def valid_total_stake(table: Bytes) -> BigUInt:
    """Return the total stake, or zero if the set is invalid. Its epoch must not be zero."""
    total = BigUInt(0)
    last_key = BigUInt(INVALID_KEY_MAX)
    for offset in urange(HEAD_BYTES, table.length, ROW_BYTES):
        key = BigUInt.from_bytes(op.extract(table, offset + 12, 20))
        # A key that appears twice would count twice.
        if key <= last_key:
            return BigUInt(0)
        last_key = key
        total += BigUInt.from_bytes(op.extract(table, offset, 12))
    u = u_of(table)
    r = BigUInt.from_bytes(op.extract(table, 29, 12))
    if total > STAKE_MAX or r > u or total <= u + u + r:
        return BigUInt(0)
    return total
