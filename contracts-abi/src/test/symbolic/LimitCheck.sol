// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {BridgeHarness} from "./BridgeHarness.sol";

/// @title The rate limit of the native token
contract LimitCheck is BridgeHarness {
    uint128 private constant CAPACITY = 100_000;
    uint128 private constant RATE = 4;
    /// @dev The slot of `TokenDirectory.limits`, which nodes read too.
    uint256 private constant LIMITS_SLOT = 6;

    function setUp() public override {
        super.setUp();
        require(tryDeposit(1 << 90, PLAIN), "no escrow");
        bridge.setLimit(NATIVE, REMOTE, CAPACITY, RATE);
    }

    /// @dev The time until an arrival's payout is due.
    function waitOf(uint256 amount) private returns (uint256 wait) {
        uint256 before = bridge.delayedCount();
        VM.assume(tryArrive(amount, PLAIN));
        if (bridge.delayedCount() == before) return 0;
        (, uint64 readyAt,,,) = bridge.delayed(before + 1);
        unchecked {
            return readyAt - block.timestamp;
        }
    }

    /// @param bucket 0 for `used`, 1 for `queued`
    function slotOf(uint256 bucket) private pure returns (bytes32) {
        return bytes32(uint256(keccak256(abi.encode(REMOTE, keccak256(abi.encode(NATIVE, LIMITS_SLOT))))) + 1 + bucket);
    }

    /// @dev A bucket's level now.
    function levelOf(uint256 bucket) private view returns (uint256) {
        uint256 word = uint256(VM.load(address(bridge), slotOf(bucket)));
        unchecked {
            uint256 drained = (block.timestamp - (word >> 192)) * RATE;
            return onlyIf(bit(uint192(word) > drained), uint192(word) - drained);
        }
    }

    /// @notice One step from any state of the buckets: only time lowers them, no payout waits over 7 days, and one that waits
    /// less has raised a bucket by its whole amount, to at most capacity + rate × its wait. By induction, each bucket lets at most
    /// capacity + rate × t fall due within any t under 7 days, however many payouts and deposits there are.
    /// @dev Bounds: a capacity of 100,000 and a rate of 4 a second; any levels; amounts of 32 bits; up to 2^24 seconds since the last payout.
    function check_eachPayoutFillsABucket(uint32[2] memory levels, uint24[2] memory ages, uint32[2] memory amounts) public {
        uint256[2] memory most = [uint256(CAPACITY) + 1 hours * RATE, uint256(CAPACITY) + 7 days * RATE];
        uint256[2] memory before;
        for (uint256 i = 0; i < 2; i++) {
            VM.assume(levels[i] <= most[i]);
            VM.store(address(bridge), slotOf(i), bytes32((START - ages[i]) << 192 | levels[i]));
            before[i] = levelOf(i);
        }
        tryDeposit(amounts[0], PLAIN);
        uint256 wait = waitOf(amounts[1]);

        uint256 holds = bit(wait <= 7 days);
        uint256 isCounted = bit(wait == 7 days);
        for (uint256 i = 0; i < 2; i++) {
            uint256 level = levelOf(i);
            holds &= bit(level >= before[i]) & bit(level <= most[i]);
            unchecked {
                isCounted |= bit(level == before[i] + amounts[1]) & bit(level <= CAPACITY + RATE * wait);
            }
        }
        assert(holds & isCounted == 1);
    }

    /// @notice Of the payouts that arrive within a time t under 7 days, at most 2 × (capacity + rate × t) is due by its end.
    /// @dev Bounds: three payouts ten minutes apart, with a deposit of the capacity before the second and the third; any t from
    /// then on. A capacity of 100,000, a rate of 4 a second, and amounts of 24 bits.
    function check_theLimitBoundsWhatFallsDue(uint24[3] memory amounts, uint24 t) public {
        VM.assume(bit(t >= 20 minutes) & bit(t < 7 days) == 1);
        uint256 due = 0;
        unchecked {
            for (uint256 i = 0; i < 3; i++) {
                VM.warp(START + i * 10 minutes);
                if (i != 0) require(tryDeposit(CAPACITY, PLAIN), "deposit refused");
                due += onlyIf(bit(i * 10 minutes + waitOf(amounts[i]) <= t), amounts[i]);
            }
            assert(due <= 2 * (CAPACITY + uint256(RATE) * t));
        }
    }
}
