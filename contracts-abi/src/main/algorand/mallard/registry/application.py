"""The StakeRegistry: joining, leaving, unbonding and slashing ([EPOCH-5], [EPOCH-7])."""

import typing

from algopy import (
    Application,
    Bytes,
    FixedBytes,
    Global,
    String,
    Txn,
    UInt64,
    arc4,
    gtxn,
    op,
    size_of,
    subroutine,
    zero_bytes,
)

from mallard.arithmetic import DAY, larger, smaller
from mallard.base import amount_of, box_deposit, chain_of, pay, take
from mallard.entries import Address20, account_address, application_address
from mallard.outbox.application import Outbox
from mallard.registry.candidates import CANDIDATE_BYTES, ENDPOINT_BYTES_MAX, Bond, Endpoint, Rules, State
from mallard.registry.epochs import SILENT_SECONDS, Epochs
from mallard.signing import key_proof_digest, recover
from mallard.validator_sets import VALIDATORS_MAX
lazy from mallard.outbox.history import Attestation

Signature: typing.TypeAlias = FixedBytes[typing.Literal[64]]

# The reporter gets one part in this many of a slashed bond. The rest stays locked, so that reporting
# oneself does not pay.
REWARD_PARTS = 20
EVIDENCE_SECONDS_MAX = 366 * DAY


class Bonded(arc4.Struct):
    """A key was registered, or its bond has grown to this stake."""

    key: Address20
    stake: UInt64


class Slashed(arc4.Struct):
    """A key has signed a false attestation, and lost its bond."""

    key: Address20
    stake: UInt64


class StakeRegistry(Epochs):
    """Who validates the bridge on this chain. Validators bond ALGO, because online stake is not locked."""

    @arc4.abimethod(create="require")
    def create(self, outbox: Application, rules: Rules) -> None:
        """Create the StakeRegistry. `initialize` must follow."""
        assert 0 < rules.validators_max <= VALIDATORS_MAX, "the number of places is out of range"
        assert 0 < rules.epoch_seconds_min <= rules.epoch_seconds_max, "the epoch lengths are out of range"
        assert 2 * rules.epoch_seconds_max <= rules.table_seconds <= SILENT_SECONDS, (
            "the trusting period is out of range"
        )
        assert 0 < rules.evidence_seconds <= EVIDENCE_SECONDS_MAX, "the evidence period is out of range"
        self.outbox = outbox
        self.chain = chain_of(outbox)
        self.rules = rules

    @arc4.abimethod
    def initialize(self, deposit: gtxn.PaymentTransaction) -> None:
        """Create the registry's boxes, once. Any account may call, and pays for them."""
        size = CANDIDATE_BYTES * self.rules.validators_max
        take(deposit, Global.min_balance + box_deposit(1 + size) + box_deposit(1 + size_of(State)))
        assert self.candidates.create(size=size), "the registry is already initialized"
        self.state.value = zero_bytes(State)
        self.state.value.stake_floor = self.rules.stake_floor

    @arc4.abimethod
    def register(self, bond: gtxn.PaymentTransaction, key: Address20, endpoint: String, key_proof: Signature) -> None:
        """Bond ALGO for a bridge key, with the sender as owner.

        Before the first epoch, the administrator admits the key. Later it becomes a candidate at once.
        If all places are taken, it must bond more than the weakest candidate, who then leaves.

        Args:
            bond: the stake, and the deposit for the bond's box
            key: the bridge key
            endpoint: the node's host and port
            key_proof: the key's signature of the EIP-712 message `KeyProof`, in 64 bytes (EIP-2098)
        """
        assert key not in self.bonds, "the key is already registered"
        registry = application_address(Global.current_application_id)
        digest = key_proof_digest(self.chain, registry, account_address(Txn.sender), key)
        assert recover(digest, key_proof.bytes) == key.bytes, "the key proof is wrong"
        least = larger(self.rules.bond_min, UInt64(1))
        assert amount_of(bond) >= _bond_deposit() + least, "the bond is too low"
        stake = bond.amount - _bond_deposit()
        record = zero_bytes(Bond)
        record.owner = Txn.sender
        record.stake = stake
        self.bonds[key] = record.copy()
        self._set_endpoint(key, endpoint.bytes)
        if self.state.value.epoch != 0:
            self._use_allowance(stake, larger(least, self._make_room(stake)))
            self._insert(key)
        arc4.emit(Bonded(key, stake))

    @arc4.abimethod
    def add_stake(self, payment: gtxn.PaymentTransaction, key: Address20) -> None:
        """Add to a candidate's bond; for its owner. A bond that has left in this epoch returns by it."""
        self._require_owner(key)
        least = UInt64(0)
        if self.bonds[key].left_from > self.state.value.epoch:
            least = larger(self.rules.bond_min, self._make_room(self.bonds[key].stake + amount_of(payment)))
            self._insert(key)
        row = self._listed_row(key)
        self._use_allowance(amount_of(payment), least)
        self.bonds[key].stake += payment.amount
        candidate = self._read(row)
        candidate.stake = self.bonds[key].stake
        candidate.bonded_at = Global.latest_timestamp
        self._write(row, candidate)
        arc4.emit(Bonded(key, candidate.stake))

    @arc4.abimethod
    def update_endpoint(self, key: Address20, endpoint: String) -> None:
        """Change where new nodes look for this validator; for its owner."""
        self._require_owner(key)
        self._set_endpoint(key, endpoint.bytes)

    @arc4.abimethod
    def resign(self, key: Address20) -> None:
        """Leave with the end of the epoch; for the owner."""
        self._require_owner(key)
        self._leave(key)

    @arc4.abimethod
    def shorten_unbonding(self, key: Address20) -> None:
        """Start the evidence period now that all chains have adopted a set without the key. Any account may call."""
        assert key in self.bonds, "the key is not registered"
        assert self.bonds[key].left_from != 0, "the key has not left"
        confirmed, _call = arc4.abi_call(Outbox.confirmed_epoch, app_id=self.outbox)
        assert confirmed >= self.bonds[key].left_from, "a chain may still trust the key"
        earliest = Global.latest_timestamp + self.rules.evidence_seconds
        self.bonds[key].free_at = smaller(self.bonds[key].free_at, earliest)

    @arc4.abimethod
    def withdraw(self, key: Address20) -> None:
        """Return a bond and its deposit once unbonding has ended; for the owner."""
        self._require_owner(key)
        assert not self._is_liable(key), "the unbonding period has not ended"
        amount = self.bonds[key].stake + _bond_deposit()
        del self.bonds[key]
        pay(Txn.sender, amount)

    @arc4.abimethod
    def report(self, attestation: Attestation, signature: Signature) -> None:
        """Slash the key that signed what this chain never sent, and reward the sender. Any account may call."""
        digest, _call = arc4.abi_call(Outbox.false_attestation_digest, attestation, app_id=self.outbox)
        key = Address20(recover(digest.bytes, signature.bytes))
        assert key in self.bonds, "the signer has no bond"
        assert not self.bonds[key].is_slashed, "the bond is slashed"
        assert self._is_liable(key), "the signer's unbonding period has ended"
        if self.bonds[key].is_listed:
            self._leave(key)
        if self.bonds[key].left_from > self.state.value.epoch:
            self.state.value.slashed_stake += self.bonds[key].active_stake
        stake = self.bonds[key].stake
        self.bonds[key].stake = UInt64(0)
        self.bonds[key].is_slashed = True
        arc4.emit(Slashed(key, stake))
        pay(Txn.sender, stake // REWARD_PARTS)

    @subroutine
    def _make_room(self, stake: UInt64) -> UInt64:
        """Remove the weakest candidate if all places are taken. Return the least stake that gets a place."""
        if self.state.value.listed < self.rules.validators_max:
            return UInt64(0)
        weakest = self._weakest()
        assert stake > weakest.stake, "the bond must exceed the weakest candidate's"
        self._leave(weakest.key)
        return weakest.stake + 1

    @subroutine
    def _is_liable(self, key: Address20) -> bool:
        return self.bonds[key].is_listed or Global.latest_timestamp < self.bonds[key].free_at

    @subroutine
    def _require_owner(self, key: Address20) -> None:
        assert key in self.bonds, "the key is not registered"
        assert Txn.sender == self.bonds[key].owner, "only the owner may call this"
        assert not self.bonds[key].is_slashed, "the bond is slashed"

    @subroutine
    def _set_endpoint(self, key: Address20, endpoint: Bytes) -> None:
        assert endpoint.length <= ENDPOINT_BYTES_MAX, "the endpoint is longer than 259 bytes"
        self.bonds[key].endpoint_length = endpoint.length
        self.bonds[key].endpoint = Endpoint(endpoint + op.bzero(ENDPOINT_BYTES_MAX - endpoint.length))


@subroutine
def _bond_deposit() -> UInt64:
    return box_deposit(21 + size_of(Bond))
