"""The cap on new stake and the floor under the total, as in `StakeLimits.sol` ([EPOCH-2])."""

from algopy import BigUInt, Global, UInt64, subroutine

from mallard.arithmetic import DAY, larger, saturate, saturating_sub, smaller
from mallard.registry.candidates import Candidates

# The allowance for new bonds is 1/GROWTH_PARTS of the current stake. It refills in `growth_seconds`.
GROWTH_PARTS = 10
# Only stake that has stayed this long raises the floor, so that a short visit cannot stop all later epochs.
FLOOR_SECONDS = 30 * DAY


class Growth(Candidates):
    """Keeps a rich newcomer from taking over a validator set faster than others can respond."""

    @subroutine
    def _use_allowance(self, amount: UInt64, least_bond: UInt64) -> None:
        """Count new stake. An unused allowance always admits `least_bond`, the smallest bond that can join."""
        allowance = self.state.value.allowance
        if allowance == 0 or self.rules.growth_seconds == 0:
            return
        elapsed = Global.latest_timestamp - self.state.value.allowance_used_at
        returned = saturate(BigUInt(elapsed) * allowance // self.rules.growth_seconds)
        used = saturating_sub(self.state.value.allowance_used, returned)
        assert amount <= saturating_sub(allowance, used) or (used == 0 and amount <= least_bond), (
            "the stake grows too fast"
        )
        self.state.value.allowance_used = used + amount
        self.state.value.allowance_used_at = Global.latest_timestamp

    @subroutine
    def _follow_total(self, total: UInt64) -> None:
        """Refuse an epoch below the floor. Otherwise adjust the floor and the allowance to its stake."""
        floor = self.state.value.stake_floor
        assert total >= floor, "the stake is below the floor"
        # Refill the allowance up to now at the old rate, before the rate changes.
        self._use_allowance(UInt64(0), UInt64(0))
        if floor == 0:
            floor = (total + 1) // 2
        held = smaller(self.state.value.pending_floor, total // 4)
        if held <= floor or Global.latest_timestamp >= self.state.value.pending_since + FLOOR_SECONDS:
            floor = larger(floor, held)
            held = total // 4
            self.state.value.pending_since = Global.latest_timestamp
        self.state.value.stake_floor = floor
        self.state.value.pending_floor = held
        self.state.value.allowance = (total + (GROWTH_PARTS - 1)) // GROWTH_PARTS
