"""Entries, digests and payloads as EVM chains make them, from eth-abi and eth-account. It imports no application."""

import functools
from dataclasses import dataclass

from eth_abi import encode
from eth_abi.packed import encode_packed
from eth_account.messages import encode_typed_data
from eth_keys import keys
from eth_utils import keccak

NOBODY = bytes(20)
RECEIPT, REFUND, ANSWER, ASK, KEEP, SYSTEM = 0x01, 0x02, 0x04, 0x08, 0x10, 0x80
EXECUTED, FAILED, EXPIRED = 1, 2, 3
DISTURBANCE = b"\x05"


@dataclass(frozen=True)
class Entry:
    """An entry of a stream."""

    source: int
    destination: int
    index: int
    sender: bytes
    recipient: bytes
    gas_limit: int
    flags: int
    deadline: int
    fee: int
    payload: bytes

    @functools.cached_property
    def header(self):
        """The ARC-4 struct `Header`."""
        return encode_packed(("address", "address", "uint32", "uint8", "uint64", "uint96", "bytes32"), self._fields())

    @functools.cached_property
    def hash(self):
        """The hash that the accumulator covers."""
        kinds = ("uint64", "uint64", "uint64", "address", "address", "uint32", "uint8", "uint64", "uint96", "bytes32")
        return keccak(encode(kinds, (self.source, self.destination, self.index, *self._fields())))

    def _fields(self):
        return self.sender, self.recipient, self.gas_limit, self.flags, self.deadline, self.fee, keccak(self.payload)


class Key:
    """A bridge key."""

    def __init__(self, seed):
        self._private = keys.PrivateKey(keccak(text=f"key {seed}"))
        self.address = self._private.public_key.to_canonical_address()

    def sign(self, digest):
        """Return a signature in 64 bytes (EIP-2098)."""
        signature = self._private.sign_msg_hash(digest)
        return signature.r.to_bytes(32) + (signature.v << 255 | signature.s).to_bytes(32)


@functools.cache
def sorted_keys(name, count):
    """Return keys in the order of a validator set."""
    return tuple(sorted((Key(f"{name} {number}") for number in range(count)), key=lambda key: key.address))


def accumulate(entries, acc=bytes(32)):
    """Return the accumulator after the entries."""
    for entry in entries:
        acc = keccak(acc + entry.hash)
    return acc


def hashes(entries):
    """Return the concatenated hashes of entries."""
    return b"".join(entry.hash for entry in entries)


def attestation_digest(inbox, outbox, **attestation):
    """Return the EIP-712 digest of an attestation."""
    domain = {"version": "2", "chainId": attestation["destination"], "verifyingContract": inbox}
    kinds = dict.fromkeys(("source", "destination", "epoch", "sequence", "count"), "uint64")
    kinds |= {"acc": "bytes32", "header": "bytes32"}
    return _digest(domain | {"salt": bytes(12) + outbox}, "Attestation", kinds, attestation)


def key_proof_digest(chain, registry, owner, key):
    """Return the EIP-712 digest with which a key agrees to its owner."""
    domain = {"version": "1", "chainId": chain, "verifyingContract": registry}
    return _digest(domain, "KeyProof", {"owner": "address", "bridgeKey": "address"}, {"owner": owner, "bridgeKey": key})


def _digest(domain, name, kinds, message):
    types = {name: [{"name": field, "type": kind} for field, kind in kinds.items()]}
    signable = encode_typed_data({"name": "Mallard", **domain}, types, message)
    return keccak(b"\x19" + signable.version + signable.header + signable.body)


def account_address(account):
    """Return the 20-byte form of an Algorand account."""
    return keccak(account)[12:]


def table(epoch, end, rows, u=None, r=None):
    """Return a validator set with rows of address and stake. By default, u and r are less than a third."""
    third = (sum(stake for _address, stake in rows) - 1) // 3
    head = (3, epoch, end, third if u is None else u, third if r is None else r)
    body = b"".join(stake.to_bytes(12) + address for address, stake in rows)
    return encode_packed(("uint8", "uint64", "uint64", "uint96", "uint96"), head) + body


def outcomes(first, fees, results):
    """Return a receipt."""
    return b"\x01" + first.to_bytes(8) + fees.to_bytes(16) + bytes(results)


def answer(index, outcome, sender, result, sent):
    """Return an answer."""
    return b"\x02" + index.to_bytes(8) + bytes([outcome]) + sender + len(result).to_bytes(2) + result + sent


def confirmation(epoch):
    """Return the confirmation of a validator set. That of epoch 0 requests a receipt."""
    return b"\x04" + epoch.to_bytes(8)


def cancellation(entry):
    """Return the cancellation of an entry."""
    return b"\x06" + entry.hash


def notice(*, is_announced):
    """Return the beginning or the end of a notice."""
    return bytes([7, is_announced])


def reason(text):
    """Return Solidity's `Error(string)`."""
    return keccak(b"Error(string)")[:4] + encode(["string"], [text])
