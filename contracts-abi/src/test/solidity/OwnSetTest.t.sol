// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Outbox} from "mallard/Outbox.sol";
import {TokenBridge} from "mallard/TokenBridge.sol";
import {HostileWorld} from "./HostileWorld.sol";

/// [EPOCH-5] Chain B keeps receiving A's validator sets, but its own first set expires on A.
contract OwnSetTest is HostileWorld {
    uint256 private firstEnd;

    function setUp() public override {
        super.setUp();
        firstEnd = a.inbox.tableEnd(B);
        pass(14 days);
        endEpoch(a);
        settle();
        vm.deal(alice, 100 ether);
    }

    function deposit() private {
        vm.prank(alice);
        // solhint-disable-next-line check-send-result
        b.bridge.send{value: 2 ether}(COIN, A, alice, 1 ether, 0, 0, "", address(0));
    }

    function expectExpired() private {
        vm.expectRevert(abi.encodeWithSelector(TokenBridge.OwnSetExpired.selector, A, firstEnd));
    }

    function test_noDepositOnceTheOwnSetHasExpired() public {
        vm.warp(firstEnd - 2 hours);
        deposit();
        vm.warp(firstEnd);
        deposit();
        pass(1);
        expectExpired();
        deposit();
        assertEq(b.bridge.escrowed(COIN, A), 2 ether);
    }

    function test_aChainThatIsConnectedLaterStartsWithTheCurrentSet() public {
        endEpoch(b);
        assertEq(b.outbox.confirmedSetExpiry(7), 0);
        b.outbox.open(7, address(7), address(7));
        assertEq(b.outbox.confirmedSetExpiry(7), time() + 30 days);
        assertEq(b.outbox.confirmedSetExpiry(A), firstEnd);
    }

    function test_aChainThatIsConnectedBeforeTheFirstEpochStartsWithItsSet() public {
        Outbox outbox = Outbox(deployShipped("Outbox", abi.encode(guardian)));
        outbox.setWriters(address(b.inbox), address(this));
        outbox.open(7, address(7), address(7));
        assertEq(outbox.confirmedSetExpiry(7), 0);
        outbox.announce(1, b.registry.tableUpdate(1));
        assertEq(outbox.confirmedSetExpiry(7), firstEnd);
    }

    function test_aSetCountsOnlyOnceItIsConfirmed() public {
        endEpoch(b);
        relay(B);
        vm.warp(firstEnd + 1);
        expectExpired();
        deposit();
        relay(A);
        assertEq(b.outbox.confirmedSetExpiry(A), a.inbox.tableEnd(B));
        deposit();
        assertEq(b.bridge.escrowed(COIN, A), 1 ether);
    }

    function test_exitsAndSystemEntriesGoOnAndAReplacementReopensDeposits() public {
        vm.warp(firstEnd + 1);
        sendHome(LOCKED);
        endEpoch(b);
        expectExpired();
        deposit();
        a.outbox.announceReplacement(B);
        pass(10 days);
        endEpoch(a);
        relay(A);
        pass(18 days);
        endEpoch(b);
        epochs[B] = b.registry.epoch();
        a.inbox.renewTable(B, b.registry.tableUpdate(epochs[B]));
        settle();
        assertEq(a.token.balanceOf(alice), LOCKED);
        deposit();
        assertEq(b.bridge.escrowed(COIN, A), 1 ether);
    }
}
