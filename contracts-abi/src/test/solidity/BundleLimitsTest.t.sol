// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guarded} from "mallard/Guarded.sol";
import {Outbox} from "mallard/Outbox.sol";
import {World} from "./World.sol";

/// [OUT-3] The limits of a stream are fixed before it can have an entry.
contract BundleLimitsTest is World {
    uint64 private constant C = 7;

    function test_aStreamWithoutARecordKeepsTheLimitsOfVersion1() public {
        assertLimits(C, abi.encode(8_000_000, 64, 65_536, false));
        assertLimits(B, abi.encode(8_000_000, 64, 65_536, true));
        vm.expectRevert(abi.encodeWithSelector(Outbox.BundleLimitsFixed.selector, B));
        a.outbox.setBundleLimits(B, 6_000_000, 64, 65_536);
    }

    function test_limitsCanBeCorrectedUntilTheStreamIsConnected() public {
        a.outbox.setBundleLimits(C, 8_000_000, 64, 65_536);
        a.outbox.setBundleLimits(C, 6_000_000, 32, 20_000);
        assertLimits(C, abi.encode(6_000_000, 32, 20_000, false));
        a.inbox.addSource(C, b.registry.tableUpdate(EPOCH));
        vm.expectRevert(abi.encodeWithSelector(Outbox.BundleLimitsFixed.selector, C));
        a.outbox.setBundleLimits(C, 5_000_000, 32, 20_000);
        assertLimits(C, abi.encode(6_000_000, 32, 20_000, true));
        assertLimits(B, abi.encode(8_000_000, 64, 65_536, true));
    }

    function test_onlyTheAdministratorSetsLimits() public {
        vm.prank(guardian);
        vm.expectRevert(abi.encodeWithSelector(Guarded.OnlyAdmin.selector, guardian));
        a.outbox.setBundleLimits(C, 1, 1, 1);
    }

    function test_limitsArePositiveAndWithinThoseOfVersion1() public {
        assertRefused(0, 1, 1);
        assertRefused(1, 0, 1);
        assertRefused(1, 1, 0);
        assertRefused(8_000_001, 1, 1);
        assertRefused(1, 65, 1);
        assertRefused(1, 1, 65_537);
    }

    function assertRefused(uint64 gasMax, uint32 entriesMax, uint32 payloadBytesMax) private {
        vm.expectPartialRevert(Outbox.BundleLimitOutside.selector);
        a.outbox.setBundleLimits(C, gasMax, entriesMax, payloadBytesMax);
    }

    function assertLimits(uint64 destination, bytes memory expected) private view {
        (uint64 gasMax, uint32 entriesMax, uint32 payloadBytesMax, bool isFixed) = a.outbox.limits(destination);
        assertEq(abi.encode(gasMax, entriesMax, payloadBytesMax, isFixed), expected);
    }
}
