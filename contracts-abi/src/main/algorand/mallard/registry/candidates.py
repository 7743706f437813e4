"""The StakeRegistry's state: bonds, and the list of candidates for the next validator set."""

import typing

from algopy import (
    Account,
    Application,
    BigUInt,
    Box,
    BoxMap,
    Bytes,
    FixedBytes,
    Global,
    Struct,
    UInt64,
    arc4,
    subroutine,
    urange,
    zero_bytes,
)

from mallard.base import BridgeApplication
from mallard.entries import Address20

ENDPOINT_BYTES_MAX = 259
Endpoint: typing.TypeAlias = FixedBytes[typing.Literal[259]]

CANDIDATE_BYTES = 52


class Bond(Struct, kw_only=True):
    """What an owner has bonded for a bridge key, in microALGO."""

    owner: Account
    stake: UInt64
    is_listed: bool
    is_slashed: bool
    # After leaving: the first epoch without the key, its stake in the set before that epoch, and when
    # the bond can be withdrawn, in seconds.
    left_from: UInt64
    active_stake: UInt64
    free_at: UInt64
    # The node's host and port, padded with zeros.
    endpoint_length: UInt64
    endpoint: Endpoint
    # After leaving: the time of the last heartbeat, which counts again if the bond returns.
    awake_at: UInt64


class Candidate(arc4.Struct, kw_only=True):
    """A row of the list. It repeats the bond's stake, so that ending an epoch reads only one box."""

    key: Address20
    stake: UInt64
    # The key's stake in the current validator set.
    active_stake: UInt64
    # The time of the last heartbeat, and of the last added stake, in seconds.
    awake_at: UInt64
    bonded_at: UInt64


class State(Struct, kw_only=True):
    """The registry's mutable state. It is a box, because algod names the round only when it returns a box."""

    # Zero before the first epoch.
    epoch: UInt64
    started_at: UInt64
    first_started_at: UInt64
    listed: UInt64
    # The current set's total stake, and how much of it is slashed.
    active_stake: UInt64
    slashed_stake: UInt64
    # The least total stake of an epoch.
    stake_floor: UInt64
    # How much stake may be newly bonded at once, and how much of that was in use at a time.
    allowance: UInt64
    allowance_used: UInt64
    allowance_used_at: UInt64
    # A quarter of the least total stake of the epochs since a time. It becomes the floor once it has lasted.
    pending_floor: UInt64
    pending_since: UInt64


class Rules(Struct, frozen=True, kw_only=True):
    """The registry's permanent parameters. They mean the same as in `StakeRegistry.sol`."""

    bond_min: UInt64
    validators_max: UInt64
    epoch_seconds_min: UInt64
    epoch_seconds_max: UInt64
    # The trusting period.
    table_seconds: UInt64
    # How long a bond stays slashable once no chain trusts its key.
    evidence_seconds: UInt64
    # The time in which the allowance for new stake refills; zero for no cap.
    growth_seconds: UInt64
    # Zero for half of the first epoch's stake.
    stake_floor: UInt64


class Left(arc4.Struct):
    """A key has left the list of candidates."""

    key: Address20


class Candidates(BridgeApplication):
    """Keeps the list ascending by bridge key, as validator sets are."""

    def __init__(self) -> None:
        self.chain = UInt64(0)
        self.outbox = Application(0)
        self.rules = zero_bytes(Rules)
        self.state = Box(State, key=b"s")
        self.candidates = Box(Bytes, key=b"c")
        self.bonds = BoxMap(Address20, Bond, key_prefix=b"b")

    @subroutine
    def _read(self, row: UInt64) -> Candidate:
        return Candidate.from_bytes(self.candidates.extract(CANDIDATE_BYTES * row, CANDIDATE_BYTES))

    @subroutine
    def _write(self, row: UInt64, candidate: Candidate) -> None:
        self.candidates.replace(CANDIDATE_BYTES * row, candidate.bytes)

    @subroutine
    def _row_of(self, key: Address20) -> UInt64:
        """Return the row that a key has, or would get."""
        low = UInt64(0)
        high = self.state.value.listed
        while low < high:
            middle = (low + high) // 2
            if BigUInt.from_bytes(self.candidates.extract(CANDIDATE_BYTES * middle, 20)) < BigUInt.from_bytes(
                key.bytes
            ):
                low = middle + 1
            else:
                high = middle
        return low

    @subroutine
    def _listed_row(self, key: Address20) -> UInt64:
        assert key in self.bonds, "the key is not registered"
        assert self.bonds[key].is_listed, "the key is not a candidate"
        return self._row_of(key)

    @subroutine
    def _insert(self, key: Address20) -> None:
        assert self.state.value.listed < self.rules.validators_max, "all places are taken"
        candidate = Candidate(
            key=key,
            stake=self.bonds[key].stake,
            active_stake=self.bonds[key].active_stake,
            awake_at=self.bonds[key].awake_at,
            bonded_at=Global.latest_timestamp,
        )
        self.candidates.splice(CANDIDATE_BYTES * self._row_of(key), 0, candidate.bytes)
        self.state.value.listed += 1
        self.bonds[key].is_listed = True
        self.bonds[key].left_from = UInt64(0)
        self.bonds[key].free_at = UInt64(0)

    @subroutine
    def _leave(self, key: Address20) -> None:
        """Remove a candidate. Its bond stays slashable until the current set has expired ([EPOCH-5])."""
        row = self._listed_row(key)
        candidate = self._read(row)
        self.bonds[key].active_stake = candidate.active_stake
        self.bonds[key].awake_at = candidate.awake_at
        self.candidates.splice(CANDIDATE_BYTES * row, CANDIDATE_BYTES, b"")
        self.state.value.listed -= 1
        self.bonds[key].is_listed = False
        if self.state.value.epoch != 0:
            self.bonds[key].left_from = self.state.value.epoch + 1
            expiry = self.state.value.started_at + self.rules.table_seconds
            self.bonds[key].free_at = expiry + self.rules.evidence_seconds
        arc4.emit(Left(key))

    @subroutine
    def _weakest(self) -> Candidate:
        weakest = self._read(UInt64(0))
        for row in urange(1, self.state.value.listed):
            candidate = self._read(row)
            if candidate.stake < weakest.stake:
                weakest = candidate.copy()
        return weakest
