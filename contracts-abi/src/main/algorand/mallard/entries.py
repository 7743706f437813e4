"""Entries, their hashes and the accumulator, exactly as on EVM chains ([OUT-1])."""

import typing

from algopy import Account, Application, Bytes, FixedBytes, UInt64, arc4, op, subroutine

from mallard.arithmetic import word

Hash: typing.TypeAlias = FixedBytes[typing.Literal[32]]
Address20: typing.TypeAlias = FixedBytes[typing.Literal[20]]
Uint96: typing.TypeAlias = arc4.BigUIntN[typing.Literal[96]]

FLAG_RECEIPT = 0x01
FLAG_REFUND = 0x02
FLAG_ANSWER = 0x04
FLAG_ASK = 0x08
FLAG_KEEP = 0x10
FLAG_SYSTEM = 0x80

EXECUTED = 1
FAILED = 2
EXPIRED = 3

# The longest `byte[]` argument: an AVM value has 4,096 bytes, two of which hold the length.
ARGUMENT_BYTES_MAX = 4_094
# The longest payload of a message in either direction. An answer repeats the payload, adds up to
# 1,056 bytes, and must still fit one argument.
PAYLOAD_BYTES_MAX = 3_000
# The AVM refuses to look up lower ids.
APPLICATION_ID_MIN = 256


class Header(arc4.Struct, frozen=True):
    """The fields of an entry, without its index, and with a hash in place of its payload."""

    sender: Address20
    recipient: Address20
    gas_limit: arc4.UInt32
    flags: arc4.UInt8
    deadline: UInt64
    fee: Uint96
    payload_hash: Hash


@subroutine
def entry_hash(source: UInt64, destination: UInt64, index: UInt64, header: Header) -> Bytes:
    """Return the hash that the accumulator covers."""
    return op.keccak256(
        word(source)
        + word(destination)
        + word(index)
        + op.bzero(12)
        + header.sender.bytes
        + op.bzero(12)
        + header.recipient.bytes
        + op.bzero(28)
        + header.gas_limit.bytes
        + op.bzero(31)
        + header.flags.bytes
        + word(header.deadline)
        + op.bzero(20)
        + header.fee.bytes
        + header.payload_hash.bytes
    )


@subroutine
def extend(acc: Bytes, entry_hashes: Bytes) -> Bytes:
    """Return the accumulator after the entries whose hashes are concatenated."""
    offset = UInt64(0)
    while offset < entry_hashes.length:
        acc = op.keccak256(acc + op.extract(entry_hashes, offset, 32))
        offset += 32
    return acc


@subroutine
def has_flag(header: Header, flags: UInt64) -> bool:
    """Return whether the entry has any of the flags."""
    return header.flags.as_uint64() & flags != 0


@subroutine
def is_payload_of(header: Header, payload: Bytes) -> bool:
    """Return whether the payload is the entry's."""
    return op.keccak256(payload) == header.payload_hash.bytes


@subroutine
def application_address(application: Application) -> Address20:
    """Return the 20-byte form of an application: its id, padded with zeros ([AVM-1])."""
    return Address20(op.bzero(12) + op.itob(application.id))


@subroutine
def account_address(account: Account) -> Address20:
    """Return the 20-byte form of an account: the end of its public key's hash ([AVM-1])."""
    return Address20(op.extract(op.keccak256(account.bytes), 12, 20))


@subroutine
def existing_application(address: Address20) -> UInt64:
    """Return the id of the application that has this address, or zero if there is none.

    The transaction group must reference that id. Otherwise the AVM aborts, so a submitter cannot
    make an application look absent.
    """
    application_id = op.extract_uint64(address.bytes, 12)
    if op.extract(address.bytes, 0, 12) != op.bzero(12) or application_id < APPLICATION_ID_MIN:
        return UInt64(0)
    _creator, exists = op.AppParamsGet.app_creator(application_id)
    return application_id if exists else UInt64(0)
