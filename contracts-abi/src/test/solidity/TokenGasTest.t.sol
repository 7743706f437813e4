// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {TokenWorld} from "./TokenWorld.sol";

/// Transfers skip the storage reads and calls that they do not need. Counted, because gas differs between the builds.
contract TokenGasTest is TokenWorld {
    /// Returns how often a contract loads from its storage during a mint on B.
    function loadsOf(address target) private returns (uint256) {
        bytes memory payload = abi.encodePacked(A, address(a.token), uint256(1), alice, bob);
        vm.record();
        vm.prank(address(b.inbox));
        b.bridge.onMessageDelivered(A, 1, address(a.bridge), payload);
        (bytes32[] memory reads, bytes32[] memory writes) = vm.accesses(target);
        // Forge records each write as a read too.
        return reads.length - writes.length;
    }

    function test_arrivalsLookUpLimitsOnlyWhileThereAreAny() public {
        uint256 unlimited = loadsOf(address(b.bridge));
        b.bridge.setLimit(address(b.otherToken), A, 1 ether, 1);
        assertGt(loadsOf(address(b.bridge)), unlimited);
        b.bridge.setLimit(address(b.otherToken), A, 0, 0);
        assertEq(loadsOf(address(b.bridge)), unlimited, "the last limit was lifted");
        b.bridge.setLimit(address(b.otherToken), A, 0, 0);
        assertEq(loadsOf(address(b.bridge)), unlimited, "there was no limit to lift");
    }

    function test_aMintLoadsOnlyTheSupplyAndTheBalance() public {
        assertEq(loadsOf(address(b.otherToken)), 2);
    }

    function test_depositsCheckTheValidatorSetsOnceADay() public {
        vm.expectCall(address(a.outbox), abi.encodeCall(a.outbox.confirmedSetExpiry, (B)), 2);
        transfer(a, alice, COIN, bob, 1 ether);
        pass(23 hours);
        transfer(a, alice, COIN, bob, 1 ether);
        pass(1 hours);
        transfer(a, alice, COIN, bob, 1 ether);
    }
}
