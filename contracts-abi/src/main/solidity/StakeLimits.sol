// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title How fast a chain's stake may grow, who may bring it, and how little of it may guard the bridge ([EPOCH-2])
abstract contract StakeLimits {
    /// @notice One part in so many of the present stake may be newly bonded at once, and again each `growthSeconds`.
    uint256 public constant GROWTH_PARTS = 10;

    /// @notice Least stake of an epoch: half of the first one's unless the deployer set another, and a quarter of the
    /// highest that there has been.
    uint96 public stakeFloor;
    /// @notice Time in which the allowance for new bonds comes back; 0 if they are not capped.
    uint64 public growthSeconds = 7 days;
    /// @notice Whether owners need the administrator's admission once the first epoch has begun.
    bool public needsAdmission;
    /// @notice Owners of the first epoch, and those that the administrator has admitted.
    mapping(address owner => bool) public isAdmitted;
    uint96 private allowance;
    /// @dev How much of it was used at `usedAt`.
    uint96 private used;
    uint64 private usedAt;

    event RulesSet(uint96 stakeFloor, uint64 growthSeconds, bool needsAdmission);
    event Admitted(address indexed owner, bool isAdmitted);

    error BondTooFast(uint256 given, uint256 room);
    error NotAdmitted(address owner);
    error BelowStakeFloor(uint256 total, uint256 floor);

    /// @notice How much stake may be newly bonded now. While none of the allowance is used, so may the least bond that
    /// gets a place.
    function bondRoom() public view returns (uint256) {
        return _isCapped() ? Math.saturatingSub(allowance, _usedNow()) : type(uint96).max;
    }

    /// Uses the allowance.
    /// @param least what a newcomer must bond
    function _takeRoom(uint256 amount, uint256 least) internal {
        if (!_isCapped()) return;
        uint256 before = _usedNow();
        if (amount > bondRoom() && (before != 0 || amount > least)) revert BondTooFast(amount, bondRoom());
        (used, usedAt) = (uint96(before + amount), uint64(block.timestamp));
    }

    /// Refuses an epoch below the floor; else both limits follow its stake.
    function _beginWith(uint256 total) internal {
        if (total < stakeFloor) revert BelowStakeFloor(total, stakeFloor);
        if (_isCapped()) (used, usedAt) = (uint96(_usedNow()), uint64(block.timestamp));
        stakeFloor = uint96(stakeFloor == 0 ? Math.ceilDiv(total, 2) : Math.max(stakeFloor, total / 4));
        allowance = uint96(Math.ceilDiv(total, GROWTH_PARTS));
    }

    /// A staking module's stake is the chain's own, and is not capped.
    function _isBondedHere() internal view virtual returns (bool);

    function _isCapped() private view returns (bool) {
        return allowance != 0 && growthSeconds != 0 && _isBondedHere();
    }

    function _usedNow() private view returns (uint256) {
        return Math.saturatingSub(used, (block.timestamp - usedAt) * allowance / growthSeconds);
    }
}
