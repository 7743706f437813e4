// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Replacements} from "mallard/Replacements.sol";
import {Entry} from "mallard/Types.sol";
import {RouteCustody} from "mallard/route/RouteCustody.sol";
import {RouteLinks} from "mallard/route/RouteLinks.sol";
import {RoutePayouts} from "mallard/route/RoutePayouts.sol";
import {RouteWorld} from "./RouteWorld.sol";

/// How a route prevents and survives accidents: wrong links, amounts that it could not refund, refused and void payouts.
contract RouteRepairTest is RouteWorld {
    function setUp() public override {
        super.setUp();
        deployUsualRoute();
    }

    /// @dev Returns a transfer whose payout on C is due.
    function dueTransfer() private returns (Transfer memory t) {
        routes[C].setLimit(A, 1, 1 ether);
        t = send(A, C, 1 ether);
        assertOk(relay(A, C));
        pass(1);
    }

    // Links

    function test_aLinkCarriesNothingUntilItIsOpened() public {
        routes[B].link(A, address(routes[A]), 18, true, UNLIMITED, 1);
        assertEq(trySendAmount(B, A, 1), RouteLinks.LinkIsClosed.selector);
        Transfer memory t = send(A, B, 1 ether);
        assertEq(relay(A, B), RouteLinks.LinkIsClosed.selector);
        assertOk(refund(t));
        routes[B].setOpen(A, true);
        move(A, B, 1 ether);
        assertEq(balanceOn(A, ALICE), 999 ether);
    }

    function test_aLinkCanBeCorrectedUntilItsFirstTransfer() public {
        routes[B].setPaused(A, true);
        routes[B].link(A, THIEF, 6, false, 1, 1);
        routes[B].link(C, THIEF, 6, true, 1, 1);
        assertTrue(routes[B].isPaused(A), "a correction ends no pause");
        routes[B].setPaused(A, false);
        routes[B].link(C, THIEF, 6, false, 1, 1);
        linkAll();
        assertEq(routes[B].linkedChains().length, 2);
        move(A, B, 1 ether);
        assertEq(balanceOn(B, ALICE), 1e6);
        for (uint64 chain = A; chain <= B; chain++) {
            routes[chain].setOpen(A + B - chain, false);
            vm.expectPartialRevert(RouteLinks.LinkIsPermanent.selector);
            routes[chain].link(A + B - chain, THIEF, 18, false, 1, 1);
        }
    }

    function test_aDrainingLinkTakesNoTransferButPaysAndRefunds() public {
        move(A, B, 1 ether);
        Transfer memory t = sendAs(ALICE, Transfer(A, B, 0, 1 ether, ALICE, BOB), uint64(time()));
        send(A, B, 1 ether);
        pass(1);
        routes[A].setOpen(B, false);
        routes[B].setOpen(A, false);
        assertEq(trySendAmount(A, B, 1 ether), RouteLinks.LinkIsClosed.selector);
        relay(A, B);
        assertOk(refund(t));
        assertEq(balanceOn(B, BOB), 1e6);
        assertEq(balanceOn(A, ALICE), 998 ether);
    }

    // Amounts

    function testFuzz_sendTakesExactlyWhatItsChainCouldRefund(uint64 capacity, uint48 perSecond) public {
        routes[A].setLimit(C, uint128(capacity) + 1, uint128(perSecond) + 1);
        uint256 max = routes[A].sendMax(C);
        assertEq(trySendAmount(A, C, max + 1), RouteLinks.AboveRefundLimit.selector);
        Transfer memory t = sendAs(ALICE, Transfer(A, C, 0, max, ALICE, BOB), uint64(time()));
        pass(1);
        relay(A, C);
        assertOk(refund(t));
        assertEq(readyAtOf(A, 1), time() + 7 days - 1, "any more would wait too long");
    }

    function test_withACapacityOfZeroSendNeedsAVerifier() public {
        routes[A].setLimit(C, 0, 0);
        assertEq(trySendAmount(A, C, 1), RouteLinks.AboveRefundLimit.selector);
        setVerifier(A, VERIFIER);
        assertOk(trySendAmount(A, C, type(uint128).max));
        setVerifier(A, address(0));
        assertEq(trySendAmount(A, C, 1), RouteLinks.AboveRefundLimit.selector);
    }

    function test_aRefundThatTheReserveLacksWaitsForATopUp() public {
        vm.deal(address(routes[C]), 1 ether);
        move(A, C, 1 ether);
        Transfer memory t = sendAs(ALICE, Transfer(C, A, 0, 1 ether, ALICE, BOB), uint64(time()));
        pass(1);
        relay(C, A);
        send(A, C, 1 ether);
        assertOk(refund(t));
        assertEq(tryRelease(C, 1), RouteCustody.PaymentFailed.selector);
        assertOk(tryCall(C, 1 ether, ""));
        assertOk(tryRelease(C, 1));
        assertEq(ALICE.balance, 1 ether);
    }

    // Refused payouts

    function test_aShortRefusalLetsNoOtherAccountCancel() public {
        dueTransfer();
        pass(8 days);
        vm.etch(BOB, hex"fe");
        vm.prank(ALICE, ALICE);
        routes[C].releaseOrCancel{gas: 2_100_000}(1);
        assertEq(routes[C].cancellableAt(1), time() + 7 days);
        assertEq(tryReleaseOrCancel(C, 1), RoutePayouts.NotCancellable.selector);
        vm.etch(BOB, "");
        pass(7 days);
        assertOk(tryReleaseOrCancel(C, 1));
        assertEq(BOB.balance, 1 ether);
    }

    function test_anyEoaCancelsSevenDaysAfterTheFirstRefusal() public {
        Transfer memory t = dueTransfer();
        vm.etch(BOB, hex"fe");
        assertOk(tryReleaseOrCancel(C, 1));
        pass(7 days - 1);
        assertEq(tryReleaseOrCancel(C, 1), RoutePayouts.NotCancellable.selector);
        pass(1);
        assertOk(tryReleaseOrCancel(C, 1));
        assertOk(refund(t));
        assertEq(balanceOn(A, ALICE), 1000 ether);
    }

    // Void payouts

    function test_aSecondForgeryRevivesNoPayout() public {
        routes[B].setPaused(A, true);
        Entry memory e = theft(A, B, 1 ether);
        forge(A, B, e);
        rewind(A, B);
        routes[B].setPaused(A, false);
        forge(A, B, e);
        assertFalse(b.inbox.isVoid(A, hashOf(A, B, e)));
        assertEq(tryRelease(B, 1), RoutePayouts.PayoutVoid.selector);
        // A later rewind that keeps the payout's index does not revive it either.
        pass(1);
        b.outbox.announceReplacement(A);
        (, uint256 readyAt) = b.outbox.replacementOf(A);
        vm.warp(readyAt);
        b.inbox.reanchor(A, a.registry.tableUpdate(EPOCH), 1, 1);
        assertEq(tryRelease(B, 1), RoutePayouts.PayoutVoid.selector);
    }

    function test_aPayoutFromBeforeTheForgerySurvivesTheRewind() public {
        dueTransfer();
        forge(A, C, theft(A, C, 1 ether));
        beginRewind(A, C);
        assertEq(tryRelease(C, 1), Replacements.Unwinding.selector);
        rewind(A, C);
        assertEq(tryCancel(C, 1), RouteLinks.OnlyGuardian.selector);
        assertOk(tryRelease(C, 1));
        dueTransfer();
        assertOk(tryRelease(C, 3));
        assertEq(BOB.balance, 2 ether, "so does a later payout with a rewound index");
    }

    function test_oneCallCancelsAllPayoutsOfALink() public {
        move(A, B, 1 ether);
        routes[C].setLimit(B, 1, 1 ether);
        send(B, C, 1e6);
        relay(B, C);
        Transfer memory t = dueTransfer();
        dueTransfer();
        assertEq(tryCall(C, 0, abi.encodeCall(RoutePayouts.cancelAll, (A))), RouteLinks.OnlyGuardian.selector);
        vm.prank(guardian);
        routes[C].cancelAll(A);
        for (uint256 id = 2; id <= 3; id++) {
            assertEq(tryRelease(C, id), RoutePayouts.PayoutVoid.selector);
            assertEq(waitingAmount(C, id), 0);
            assertEq(routes[C].causeOf(id), 0);
        }
        (, uint64 payout) = routes[C].records(idOf(t));
        assertEq(payout, 0);
        assertOk(refund(t));
        dueTransfer();
        assertOk(tryRelease(C, 1));
        assertOk(tryRelease(C, 4));
    }
}
