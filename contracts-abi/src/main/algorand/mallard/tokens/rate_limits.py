"""Two leaky buckets that give each payout a time of release, as `RateLimit.sol` does ([AVM-8]).

Both buckets, `used` and `queued`, drain at `per_second`. A payout is added to `used`, unless it would then wait over
an hour. In that case it is added to `queued`, so that it does not delay later small payouts. Deposits free no
capacity: a forger could otherwise deposit each payout, and be paid again.
"""

from algopy import Global, Struct, UInt64, subroutine

from mallard.arithmetic import DAY, UINT64_MAX, saturating_sub, smaller

SHORT_WAIT_SECONDS = 3_600
WAIT_SECONDS_MAX = 7 * DAY


class Limit(Struct, frozen=True):
    """A capacity of zero means no limit. `used` and `queued` are the levels at time `since` (zero if never set)."""

    capacity: UInt64
    per_second: UInt64
    used: UInt64
    since: UInt64
    queued: UInt64


@subroutine
def new_limit(capacity: UInt64, per_second: UInt64) -> Limit:
    """Return an unused limit. Its bounds keep all other functions from overflowing."""
    assert capacity == 0 or per_second != 0, "the limit never refills"
    assert per_second <= (UINT64_MAX - capacity) // WAIT_SECONDS_MAX, "the limit is too high"
    return Limit(capacity, per_second, UInt64(0), Global.latest_timestamp, UInt64(0))


@subroutine
def after_payout(limit: Limit, amount: UInt64) -> tuple[Limit, UInt64]:
    """Add a payout to a limit. Return the new limit and the payout's release time, or zero if it need not wait."""
    capacity = limit.capacity
    if capacity == 0:
        return limit, UInt64(0)
    now = Global.latest_timestamp
    rate = limit.per_second
    seconds = saturating_sub(now, limit.since)
    used = _drained(limit.used, seconds, rate)
    queued = _drained(limit.queued, seconds, rate)
    if amount <= capacity + SHORT_WAIT_SECONDS * rate - used:
        used += amount
        excess = saturating_sub(used, capacity)
    else:
        queued += smaller(amount, capacity + WAIT_SECONDS_MAX * rate - queued)
        # This is positive, because the amount exceeds the unused capacity.
        excess = queued - saturating_sub(capacity, used)
    ready_at = UInt64(0) if excess == 0 else now + smaller((excess - 1) // rate + 1, UInt64(WAIT_SECONDS_MAX))
    return Limit(capacity, rate, used, now, queued), ready_at


@subroutine
def _drained(level: UInt64, seconds: UInt64, rate: UInt64) -> UInt64:
    return UInt64(0) if seconds > level // rate else level - seconds * rate
