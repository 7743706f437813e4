// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title Limits how fast stake may grow and which owners may bond it, and sets a floor for the total stake ([EPOCH-2])
abstract contract StakeLimits {
    /// @dev How much of an allowance was in use (`used`) at the time `since`, in seconds.
    struct Usage {
        uint96 used;
        uint64 since;
    }

    /// @dev New stake and returning bonds have separate allowances of the same size. So an owner cannot block newcomers by
    /// leaving and rejoining with the same funds, and bonds that were held outside the set cannot all enter at once.
    uint256 internal constant NEW_STAKE = 0;
    uint256 internal constant RETURNING_STAKE = 1;

    /// @notice At most 1/`GROWTH_PARTS` of the current epoch's stake may be newly bonded at once. This allowance refills
    /// over `growthSeconds`.
    uint256 public constant GROWTH_PARTS = 10;
    /// @dev How long stake must stay before it raises the floor. The floor never falls, so a large validator that stayed only
    /// briefly would otherwise leave the others unable to start an epoch.
    uint256 private constant FLOOR_SECONDS = 30 days;

    /// @notice The minimum total stake of an epoch. It starts at half of the first epoch's stake, unless the deployer sets
    /// another amount, and rises to a quarter of the stake that every epoch has had for `FLOOR_SECONDS`.
    uint96 public stakeFloor;
    /// @notice The time in which a fully used allowance refills; 0 if new bonds are not capped.
    uint64 public growthSeconds = 7 days;
    /// @notice Whether owners need the administrator's admission once the first epoch has begun.
    bool public needsAdmission;
    /// @notice Whether an owner may bond where admission is required. This holds for the owners of the first epoch, and for
    /// owners that the administrator has admitted.
    mapping(address owner => bool) public isAdmitted;
    uint96 private allowance;
    /// @dev A quarter of the lowest total stake of the epochs that began at `pendingSince` or later.
    uint96 private pendingFloor;
    uint64 private pendingSince;
    mapping(uint256 kind => Usage) private usages;

    event RulesSet(uint96 stakeFloor, uint64 growthSeconds, bool needsAdmission);
    event Admitted(address indexed owner, bool isAdmitted);

    error BondTooFast(uint256 given, uint256 room);
    error NotAdmitted(address owner);
    error BelowStakeFloor(uint256 total, uint256 floor);

    /// @notice Returns how much stake may be newly bonded now. While the allowance is entirely unused, the smallest bond
    /// that gains a place among the candidates is accepted too, even if it is larger.
    function bondRoom() external view returns (uint256) {
        return _isCapped() ? Math.saturatingSub(allowance, _usedNow(NEW_STAKE)) : type(uint96).max;
    }

    /// Charges an amount to an allowance, and reverts if too little of the allowance remains.
    /// @param least the smallest bond that gains a place; an entirely unused allowance always admits this much
    function _takeRoom(uint256 kind, uint256 amount, uint256 least) internal {
        if (!_isCapped() || (amount == 0 && usages[kind].used == 0)) return;
        uint256 before = _usedNow(kind);
        uint256 room = Math.saturatingSub(allowance, before);
        if (amount > room && (before != 0 || amount > least)) revert BondTooFast(amount, room);
        usages[kind] = Usage(uint96(before + amount), uint64(block.timestamp));
    }

    /// Reverts if a new epoch's total stake is below the floor. Otherwise updates the floor and the allowance from that total.
    function _beginWith(uint256 total) internal {
        if (total < stakeFloor) revert BelowStakeFloor(total, stakeFloor);
        // Apply the refill up to now at the old allowance's rate, before the allowance changes.
        _takeRoom(NEW_STAKE, 0, 0);
        _takeRoom(RETURNING_STAKE, 0, 0);
        uint256 floor = stakeFloor == 0 ? Math.ceilDiv(total, 2) : stakeFloor;
        uint256 pending = Math.min(pendingFloor, total / 4);
        // A period that cannot raise the floor ends at once, so that new stake starts its own period without a delay.
        if (pending <= floor || block.timestamp >= pendingSince + FLOOR_SECONDS) {
            (floor, pending, pendingSince) = (Math.max(floor, pending), total / 4, uint64(block.timestamp));
        }
        (stakeFloor, pendingFloor) = (uint96(floor), uint96(pending));
        allowance = uint96(Math.ceilDiv(total, GROWTH_PARTS));
    }

    /// Returns whether stake is bonded in this contract. Stake in a staking module is the chain's own, and is not capped.
    function _isBondedHere() internal view virtual returns (bool);

    function _isCapped() private view returns (bool) {
        return allowance != 0 && growthSeconds != 0 && _isBondedHere();
    }

    function _usedNow(uint256 kind) private view returns (uint256) {
        Usage storage usage = usages[kind];
        return Math.saturatingSub(usage.used, (block.timestamp - usage.since) * allowance / growthSeconds);
    }
}
