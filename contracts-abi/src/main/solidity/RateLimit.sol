// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @notice The level of a leaky bucket at a time, in seconds.
struct Bucket {
    uint192 level;
    uint64 since;
}

/// @notice The rate limit of one token's payouts from one other chain. Nodes read it by storage slot.
/// @param capacity the most that is paid without a wait; 0 for no limit
/// @param perSecond the rate at which each bucket drains
/// @param used the payouts that were due at once, or after a short wait
/// @param queued all other payouts
struct Limit {
    uint128 capacity;
    uint128 perSecond;
    Bucket used;
    Bucket queued;
}

/// @title Two leaky buckets that give each payout a release time instead of refusing it
/// @notice Large payouts wait in a bucket of their own, so they do not delay small ones. Only time drains a bucket: if deposits
/// did, a forger could deposit each payout again to free capacity for the next. Of the payouts that enter a bucket after any moment,
/// at most `capacity + perSecond * t` are therefore due within a time t under `WAIT_SECONDS_MAX`.
library RateLimit {
    /// @notice The longest wait. The queue does not count amounts beyond it.
    uint256 internal constant WAIT_SECONDS_MAX = 7 days;
    /// @notice The longest wait in the first bucket. Without it, a small payout that just misses the capacity would wait
    /// behind the whole queue.
    uint256 internal constant SHORT_WAIT_SECONDS = 1 hours;

    error LimitNeverDrains(uint256 capacity);

    /// @notice Sets a limit, and empties both buckets.
    function set(Limit storage limit, uint128 capacity, uint128 perSecond) internal {
        if (capacity != 0 && perSecond == 0) revert LimitNeverDrains(capacity);
        (limit.capacity, limit.perSecond) = (capacity, perSecond);
        // The time makes both slots nonzero, so no arrival pays for a new slot.
        _store(limit.used, 0);
        _store(limit.queued, 0);
    }

    /// @notice Counts a payout, if there is a limit.
    /// @return readyAt when it may be paid, in seconds; not in the future if it need not wait
    function take(Limit storage limit, uint256 amount) internal returns (uint256 readyAt) {
        (uint256 capacity, uint256 perSecond) = (limit.capacity, limit.perSecond);
        if (capacity == 0) return 0;
        uint256 used = _drained(limit.used, perSecond);
        if (amount <= capacity + SHORT_WAIT_SECONDS * perSecond - used) {
            _store(limit.used, used + amount);
            return _timeFor(Math.saturatingSub(used + amount, capacity), perSecond);
        }
        uint256 queued = Math.saturatingAdd(_drained(limit.queued, perSecond), amount);
        queued = Math.min(queued, capacity + WAIT_SECONDS_MAX * perSecond);
        _store(limit.queued, queued);
        // The free capacity shortens the wait, but stays free for small payouts.
        return _timeFor(queued - Math.saturatingSub(capacity, used), perSecond);
    }

    /// @notice Returns the most that would be paid now without a wait.
    function room(Limit storage limit) internal view returns (uint256) {
        return Math.saturatingSub(limit.capacity, _drained(limit.used, limit.perSecond));
    }

    function _timeFor(uint256 excess, uint256 perSecond) private view returns (uint256) {
        return block.timestamp + Math.min(Math.ceilDiv(excess, perSecond), WAIT_SECONDS_MAX);
    }

    function _drained(Bucket storage bucket, uint256 perSecond) private view returns (uint256) {
        return Math.saturatingSub(bucket.level, (block.timestamp - bucket.since) * perSecond);
    }

    function _store(Bucket storage bucket, uint256 level) private {
        (bucket.level, bucket.since) = (uint192(level), uint64(block.timestamp));
    }
}
