"""A leaky bucket that gives each amount a time of release, as `RateLimit.sol` does."""

from algopy import Global, Struct, UInt64, subroutine

from mallard.arithmetic import DAY, UINT64_MAX, saturating_sub, smaller

WAIT_SECONDS_MAX = 7 * DAY


class Limit(Struct, frozen=True):
    """A capacity of zero means no limit. `used` was right at the time `since`, which is zero until a limit is set."""

    capacity: UInt64
    per_second: UInt64
    used: UInt64
    since: UInt64


@subroutine
def new_limit(capacity: UInt64, per_second: UInt64) -> Limit:
    """Return an unused limit. Its bounds keep all other functions from overflowing."""
    assert capacity == 0 or per_second != 0, "the limit never refills"
    assert per_second <= (UINT64_MAX - capacity) // WAIT_SECONDS_MAX, "the limit is too high"
    return Limit(capacity, per_second, UInt64(0), Global.latest_timestamp)


@subroutine
def after_arrival(limit: Limit, amount: UInt64) -> Limit:
    """Return the limit once an amount has used it."""
    if limit.capacity == 0:
        return limit
    used = _used_now(limit)
    used += smaller(amount, limit.capacity + WAIT_SECONDS_MAX * limit.per_second - used)
    return Limit(limit.capacity, limit.per_second, used, Global.latest_timestamp)


@subroutine
def after_departure(limit: Limit, amount: UInt64) -> Limit:
    """Return the limit once an amount has left in the other direction."""
    if limit.capacity == 0:
        return limit
    return Limit(limit.capacity, limit.per_second, saturating_sub(_used_now(limit), amount), Global.latest_timestamp)


@subroutine
def ready_at(limit: Limit) -> UInt64:
    """Return when the amount that arrived last may be paid, or zero if it need not wait."""
    if limit.used <= limit.capacity:
        return UInt64(0)
    return limit.since + (limit.used - limit.capacity - 1) // limit.per_second + 1


@subroutine
def _used_now(limit: Limit) -> UInt64:
    seconds = saturating_sub(Global.latest_timestamp, limit.since)
    return UInt64(0) if seconds > limit.used // limit.per_second else limit.used - seconds * limit.per_second
