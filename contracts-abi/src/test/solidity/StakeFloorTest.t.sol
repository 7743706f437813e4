// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {StakeLimits} from "mallard/StakeLimits.sol";
import {RegistryWorld} from "./RegistryWorld.sol";

/// [EPOCH-2] A founder has a stake of 1, and new stake is not capped, as with a chain's own stake.
contract StakeFloorTest is RegistryWorld {
    address private founder;

    function setUp() public override {
        super.setUp();
        registry.setRules(0, 0, false);
        founder = register(1, 1 ether);
        activate();
    }

    function endEpochAfter(uint256 duration) private {
        pass(duration - EPOCH_SECONDS_MIN);
        endEpoch();
    }

    function resign(address bridgeKey) private {
        vm.prank(owner);
        registry.resign(bridgeKey);
    }

    function test_aLargeValidatorThatLeavesSoonDoesNotRaiseTheFloor() public {
        address visitor = register(2, 99 ether);
        endEpoch();
        endEpochAfter(30 days - 1);
        resign(visitor);
        endEpochAfter(15 days);
        assertEq(registry.stakeFloor(), 0.5 ether);
        assertEq(stakeOf(visitor), 0);
        assertEq(stakeOf(founder), 1 ether);
    }

    function test_aBridgeThatGrewAHundredfoldCannotBeInheritedOnceAbandoned() public {
        endEpochAfter(20 days);
        address large = register(2, 99 ether);
        endEpoch();
        endEpochAfter(15 days);
        endEpochAfter(15 days);
        assertEq(registry.stakeFloor(), 25 ether);
        resign(founder);
        resign(large);
        register(3, 25 ether - 1);
        pass(365 days);
        wakeAll();
        vm.expectRevert(abi.encodeWithSelector(StakeLimits.BelowStakeFloor.selector, 25 ether - 1, 25 ether));
        registry.endEpoch();
    }

    function test_theLowestStakeOfThePeriodCounts() public {
        register(2, 19 ether);
        address visitor = register(3, 80 ether);
        endEpoch();
        resign(visitor);
        endEpochAfter(15 days);
        register(4, 180 ether);
        endEpochAfter(15 days);
        assertEq(registry.stakeFloor(), 5 ether);
        endEpochAfter(15 days);
        assertEq(registry.stakeFloor(), 5 ether);
        endEpochAfter(15 days);
        assertEq(registry.stakeFloor(), 50 ether);
    }

    function test_stakeThatJoinsDuringAPeriodCountsFromTheNext() public {
        register(2, 2 ether);
        endEpoch();
        register(3, 97 ether);
        endEpoch();
        endEpochAfter(29 days);
        assertEq(registry.stakeFloor(), 0.75 ether);
        endEpochAfter(30 days);
        assertEq(registry.stakeFloor(), 25 ether);
    }

    function test_theFloorNeverFalls() public {
        register(2, 29 ether);
        address leaver = register(3, 70 ether);
        endEpoch();
        endEpochAfter(30 days);
        resign(leaver);
        endEpochAfter(30 days);
        endEpochAfter(30 days);
        assertEq(registry.stakeFloor(), 25 ether);
    }

    function test_visitsOfALargeValidatorDoNotAddUp() public {
        for (uint256 key = 2; key < 6; key++) {
            address visitor = register(key, 99 ether);
            endEpoch();
            resign(visitor);
            endEpochAfter(15 days);
        }
        assertEq(registry.stakeFloor(), 0.5 ether);
    }
}
