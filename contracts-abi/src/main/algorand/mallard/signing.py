"""The EIP-712 digests that bridge keys sign, and the recovery of a signer."""

from algopy import Bytes, UInt64, op, subroutine

from mallard.arithmetic import word
from mallard.entries import Address20, Hash


@subroutine
def recover(digest: Bytes, signature: Bytes) -> Bytes:
    """Return the bridge key that made a 64-byte signature (EIP-2098). Abort if it is invalid."""
    parity_and_s = op.extract(signature, 32, 32)
    x, y = op.ecdsa_pk_recover(
        op.ECDSA.Secp256k1,
        digest,
        op.getbyte(parity_and_s, 0) >> 7,
        op.extract(signature, 0, 32),
        op.setbyte(parity_and_s, 0, op.getbyte(parity_and_s, 0) & 0x7F),
    )
    return op.extract(op.keccak256(x + y), 12, 20)


@subroutine
def attestation_domain(destination: UInt64, inbox: Address20, outbox: Address20) -> Hash:
    """Return the domain, of version 2, that names a stream's Inbox and Outbox ([CERT-1])."""
    type_hash = op.keccak256(
        b"EIP712Domain(string name,string version,uint256 chainId,address verifyingContract,bytes32 salt)"
    )
    addresses = op.bzero(12) + inbox.bytes + op.bzero(12) + outbox.bytes
    return Hash(op.keccak256(type_hash + op.keccak256(b"Mallard") + op.keccak256(b"2") + word(destination) + addresses))


@subroutine
def attestation_digest(
    *,
    domain: Hash,
    source: UInt64,
    destination: UInt64,
    epoch: UInt64,
    sequence: UInt64,
    count: UInt64,
    acc: Bytes,
    bundle_header: Hash,
) -> Bytes:
    """Return what validators sign for a bundle ([CERT-1])."""
    type_hash = op.keccak256(
        b"Attestation(uint64 source,uint64 destination,uint64 epoch,uint64 sequence,uint64 count,"
        b"bytes32 acc,bytes32 header)"
    )
    numbers = word(source) + word(destination) + word(epoch) + word(sequence) + word(count)
    return op.keccak256(b"\x19\x01" + domain.bytes + op.keccak256(type_hash + numbers + acc + bundle_header.bytes))


@subroutine
def key_proof_digest(chain: UInt64, registry: Address20, owner: Address20, key: Address20) -> Bytes:
    """Return what a bridge key signs to agree that an owner registers it."""
    domain = op.keccak256(
        op.keccak256(b"EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)")
        + op.keccak256(b"Mallard")
        + op.keccak256(b"1")
        + word(chain)
        + op.bzero(12)
        + registry.bytes
    )
    type_hash = op.keccak256(b"KeyProof(address owner,address bridgeKey)")
    proof = op.keccak256(type_hash + op.bzero(12) + owner.bytes + op.bzero(12) + key.bytes)
    return op.keccak256(b"\x19\x01" + domain + proof)
