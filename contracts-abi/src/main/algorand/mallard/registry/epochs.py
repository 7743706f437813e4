"""When an epoch ends, and which validator set follows, as in `Epochs.sol` ([EPOCH-1], [EPOCH-2])."""

from algopy import Account, BoxMap, Bytes, Global, Txn, UInt64, arc4, gtxn, op, subroutine, urange

from mallard import validator_sets
from mallard.arithmetic import DAY, larger, saturating_sub, uint96
from mallard.base import box_deposit, key_account, pay, require_role, take
from mallard.outbox.application import Outbox
from mallard.registry.growth import Growth
lazy from mallard.entries import Address20

# How long a heartbeat counts, and how long a member without one stays in the set.
AWAKE_SECONDS = DAY
SILENT_SECONDS = 30 * DAY
# An epoch ends early only if at least 1/CHANGE_PARTS of the stake joins or leaves.
CHANGE_PARTS = 20


class EpochBegun(arc4.Struct):
    """A new validator set is in force."""

    epoch: UInt64
    validators: UInt64
    total_stake: UInt64


class Epochs(Growth):
    """Selects validator sets. The chain's state decides, not the caller."""

    def __init__(self) -> None:
        super().__init__()
        # By epoch: the account that paid for the box (32 bytes), and then the validator set.
        self.tables = BoxMap(UInt64, Bytes, key_prefix=b"t")

    @arc4.abimethod
    def admit(self, key: Address20) -> None:
        """Make a registered key a candidate for the first epoch; for the administrator."""
        self._require_setup()
        assert key in self.bonds, "the key is not registered"
        assert not self.bonds[key].is_listed, "the key is already a candidate"
        self._insert(key)

    @arc4.abimethod
    def leave_out(self, key: Address20) -> None:
        """Undo `admit`; for the administrator."""
        self._require_setup()
        self._leave(key)

    @arc4.abimethod
    def activate(self, deposit: gtxn.PaymentTransaction, validators: UInt64, total_stake: UInt64) -> None:
        """Begin the first epoch with the admitted keys; for the administrator.

        Args:
            deposit: pays for the validator set's box, until `forget_table`
            validators: how many keys the administrator expects
            total_stake: how much stake it expects
        """
        self._require_setup()
        rows = Bytes()
        total = UInt64(0)
        for row in urange(self.state.value.listed):
            candidate = self._read(row)
            candidate.active_stake = candidate.stake
            self._write(row, candidate)
            rows += uint96(candidate.stake) + candidate.key.bytes
            total += candidate.stake
        assert self.state.value.listed == validators, "the candidates have changed"
        assert total == total_stake, "the candidates have changed"
        self.state.value.first_started_at = Global.latest_timestamp
        self._begin(deposit, rows, total)

    @arc4.abimethod
    def awake(self, key: Address20) -> None:
        """Record a heartbeat, which counts for a day. The sender must be the bridge key's account."""
        assert Txn.sender == key_account(key), "only the bridge key's account may call this"
        row = self._listed_row(key)
        candidate = self._read(row)
        candidate.awake_at = Global.latest_timestamp
        self._write(row, candidate)

    @arc4.abimethod
    def end_epoch(self, deposit: gtxn.PaymentTransaction) -> None:
        """End the epoch if it is old enough and enough has changed. Any account may call.

        Args:
            deposit: pays for the new validator set's box, until `forget_table`
        """
        state = self.state.value.copy()
        assert state.epoch != 0, "the first epoch has not begun"
        age = Global.latest_timestamp - state.started_at
        is_slashed = state.slashed_stake * CHANGE_PARTS >= state.active_stake
        assert age >= self.rules.epoch_seconds_min or is_slashed, "the epoch is too young"
        rows, total, awake, silent, kept = self._select()
        counted = total + silent
        if age < self.rules.epoch_seconds_max:
            change = state.active_stake + total - 2 * kept
            assert change * CHANGE_PARTS >= state.active_stake, "too little has changed"
            # Leaving stake still counts here, so over 1/3 can leave early only if new stake replaces it.
            counted = larger(counted, state.active_stake - state.slashed_stake)
        responsive = counted - silent
        needed = larger(responsive - _less_than_third(responsive), counted - saturating_sub(counted, UInt64(1)) // 2)
        assert awake >= needed, "too little stake has a recent heartbeat"
        self._begin(deposit, rows, total)

    @arc4.abimethod(readonly=True)
    def table_end(self, epoch: UInt64) -> UInt64:
        """Return the last second of a validator set's trusting period, or zero if the set is not stored."""
        if epoch not in self.tables:
            return UInt64(0)
        return validator_sets.end_of(self.tables.box(epoch).extract(32, validator_sets.HEAD_BYTES))

    @arc4.abimethod
    def forget_table(self, epoch: UInt64) -> None:
        """Delete an expired validator set, and return its deposit to the payer. Any account may call.

        The set of a stream's first epoch stays, because each node reads it at each start.
        """
        assert epoch < self.state.value.epoch, "the epoch has not ended"
        assert epoch in self.tables, "the validator set is already deleted"
        table = self.tables.box(epoch)
        assert Global.latest_timestamp > self.table_end(epoch), "the validator set has not expired"
        is_first, _call = arc4.abi_call(Outbox.is_first_epoch, epoch, app_id=self.outbox)
        assert not is_first, "a stream begins with this validator set"
        payer = Account(table.extract(0, 32))
        deposit = box_deposit(9 + table.length)
        del self.tables[epoch]
        pay(payer, deposit)

    @subroutine
    def _select(self) -> tuple[Bytes, UInt64, UInt64, UInt64, UInt64]:
        """Choose the next set, and write each candidate's stake in it to the list.

        New stake counts once it is `epoch_seconds_min` old and its node is awake. A member without
        a recent heartbeat keeps its current stake, and is removed after `SILENT_SECONDS` without one.

        Returns:
            the set's rows and total stake; the stake that is awake; the stake that is left out for
            silence; and the stake that the set has in common with the current one
        """
        now = Global.latest_timestamp
        rows = Bytes()
        total = UInt64(0)
        awake = UInt64(0)
        silent = UInt64(0)
        kept = UInt64(0)
        settled_before = saturating_sub(now, self.rules.epoch_seconds_min)
        may_be_silent = now > self.state.value.first_started_at + SILENT_SECONDS
        for row in urange(self.state.value.listed):
            candidate = self._read(row)
            stake = candidate.active_stake
            if now <= candidate.awake_at + AWAKE_SECONDS:
                kept += stake
                if candidate.bonded_at <= settled_before:
                    stake = candidate.stake
                awake += stake
            elif may_be_silent and now > candidate.awake_at + SILENT_SECONDS:
                silent += stake
                stake = UInt64(0)
            else:
                kept += stake
            if stake != candidate.active_stake:
                candidate.active_stake = stake
                self._write(row, candidate)
            if stake != 0:
                rows += uint96(stake) + candidate.key.bytes
                total += stake
        return rows, total, awake, silent, kept

    @subroutine
    def _begin(self, deposit: gtxn.PaymentTransaction, rows: Bytes, total: UInt64) -> None:
        assert total != 0, "the validator set would be empty"
        self._follow_total(total)
        epoch = self.state.value.epoch + 1
        self.state.value.epoch = epoch
        self.state.value.started_at = Global.latest_timestamp
        self.state.value.active_stake = total
        self.state.value.slashed_stake = UInt64(0)
        end = Global.latest_timestamp + self.rules.table_seconds
        table = validator_sets.encode(epoch, end, _less_than_third(total), rows)
        take(deposit, box_deposit(9 + 32 + table.length))
        assert self.tables.box(epoch).create(size=32 + table.length)
        self.tables.box(epoch).replace(0, deposit.sender.bytes)
        self.tables.box(epoch).replace(32, table)
        arc4.emit(EpochBegun(epoch, rows.length // validator_sets.ROW_BYTES, total))
        destinations, _call = arc4.abi_call(Outbox.begin_epoch, epoch, app_id=self.outbox)
        for offset in urange(0, destinations.length, 8):
            arc4.abi_call(Outbox.announce, op.extract_uint64(destinations, offset), table, app_id=self.outbox)

    @subroutine
    def _require_setup(self) -> None:
        require_role(self.outbox, Bytes(b"admin"))
        assert self.state.value.epoch == 0, "the first epoch has begun"


@subroutine
def _less_than_third(total: UInt64) -> UInt64:
    return saturating_sub(total, UInt64(1)) // 3
