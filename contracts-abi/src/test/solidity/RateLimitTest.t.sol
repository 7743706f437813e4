// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {TokenPayouts} from "mallard/TokenPayouts.sol";
import {Entry} from "mallard/Types.sol";
import {FLAG_KEEP} from "mallard/app/IOutbox.sol";
import {HostileWorld} from "./HostileWorld.sol";
import {Vault} from "./TokenReceivers.sol";

/// Chain A limits the payouts of its token from chain B to about 100 a day.
contract RateLimitTest is HostileWorld {
    uint128 private constant CAPACITY = 100 ether;
    uint128 private constant RATE = 0.001 ether;

    function setUp() public override {
        super.setUp();
        settle();
        a.bridge.setLimit(address(a.token), B, CAPACITY, RATE);
    }

    function exit(uint256 amount) private {
        transfer(b, alice, address(b.otherToken), bob, amount);
        settle();
    }

    function waitOf(uint256 id) private view returns (uint256) {
        (, uint256 readyAt,,,) = a.bridge.delayed(id);
        return readyAt - time();
    }

    function room() private view returns (uint256 free) {
        (,, free) = a.bridge.limitOf(address(a.token), B);
    }

    /// Deposits all of the thief's tokens, so that they come back as genuine wrapped tokens.
    function recycle() private {
        uint256 amount = a.token.balanceOf(thief);
        if (amount == 0) return;
        vm.prank(thief);
        a.token.approve(address(a.bridge), amount);
        transfer(a, thief, address(a.token), thief, amount);
    }

    function releaseAll() private {
        for (uint256 id = a.bridge.delayedCount(); id > 0; id--) releaseIfReady(a, id);
    }

    function stolen() private returns (uint256) {
        relay(A);
        return a.token.balanceOf(thief) + b.otherToken.balanceOf(thief);
    }

    // --- the bound ---

    function test_depositingAForgedPayoutFreesNoCapacity() public {
        for (uint256 i = 0; i < 10; i++) {
            forge(B, theft(CAPACITY));
            recycle();
        }
        assertEq(stolen(), CAPACITY);
        assertEq(room(), 0);
    }

    function test_aForgeryCanUseBothBucketsAndNoMore() public {
        forge(B, theft(CAPACITY + 2 hours * RATE));
        forge(B, theft(CAPACITY));
        forge(B, theft(1 hours * RATE));
        pass(1 hours);
        forge(B, theft(1 hours * RATE));
        forge(B, theft(1));
        pass(1 hours);
        releaseAll();
        assertEq(stolen(), 2 * (CAPACITY + 2 hours * RATE));
    }

    /// forge-config: default.fuzz.runs = 32
    function testFuzz_aForgeryGainsAtMostTwiceTheLimit(uint256 seed) public {
        uint256 start = time();
        for (uint256 i = 0; i < 8; i++) {
            seed = uint256(keccak256(abi.encode(seed)));
            forge(B, theft(1 + seed % (CAPACITY * 5 / 4)));
            pass((seed >> 128) % 3 hours);
            releaseAll();
            recycle();
        }
        assertLe(stolen(), 2 * (CAPACITY + (time() - start) * RATE));
    }

    /// The notice of a replacement needs 30 days without a pause, and forged entries become void only after it.
    function test_storedForgeriesAreNotPaidOnceTheForgersSetHasExpired() public {
        a.token.mint(alice, 0.5 ether);
        transfer(a, alice, address(a.token), thief, 0.5 ether, 0, "", thief);
        uint64 deposit = lastIndex(A);
        bytes32 cause = forge(B, system(abi.encodePacked(uint8(6), lastHash(A))));
        Entry memory starved = theft(1 ether);
        (starved.gasLimit, starved.flags) = (10_000, FLAG_KEEP);
        pass(1 days);
        forge(B, starved);
        uint256 end = a.inbox.tableEnd(B);
        bytes32 accBefore = prove(A, deposit);
        Entry memory sent = entryAt(A, deposit);

        vm.warp(end + 1);
        vm.expectRevert(abi.encodeWithSignature("TableEnded(uint256)", end));
        retry(B, starved);
        vm.expectRevert(abi.encodeWithSignature("TableEnded(uint256)", end));
        vm.prank(SUBMITTER, SUBMITTER);
        a.inbox.claim(B, cause, sent, accBefore);

        vm.warp(end);
        retry(B, starved);
        claim(A, cause, deposit);
        assertEq(a.token.balanceOf(thief), 1.5 ether, "both are paid while the set is trusted");
    }

    function test_aGenuineClaimIsPaidOnceTheExpiredSetIsReplaced() public {
        a.token.mint(alice, 1 ether);
        pause(b, true);
        transfer(a, alice, address(a.token), bob, 1 ether);
        uint64 deposit = lastIndex(A);
        settle();
        b.bridge.cancel(1);
        bytes32 cause = lastHash(B);
        relay(B);
        outwaitNotice(B);
        assertGt(time(), a.inbox.tableEnd(B));
        endEpoch(b);
        a.inbox.renewTable(B, b.registry.tableUpdate(2));
        claim(A, cause, deposit);
        assertEq(a.token.balanceOf(alice), 1 ether);
    }

    // --- waits ---

    function test_aLonePayoutWaitsForItsExcessOverTheFreeCapacity() public {
        exit(30 ether);
        exit(120 ether + 1);
        assertEq(waitOf(1), 50_001);
    }

    function test_aSmallPayoutPassesAQueuedLargeOne() public {
        exit(900 ether);
        assertEq(waitOf(1), 7 days);
        exit(1 ether);
        assertEq(a.token.balanceOf(bob), 1 ether);
        assertEq(room(), CAPACITY - 1 ether);
    }

    function test_aTransferWithACallPassesAQueuedLargeOne() public {
        exit(900 ether);
        Vault vault = new Vault();
        transfer(b, alice, address(b.otherToken), address(vault), 1 ether, 0, "deposit");
        settle();
        assertEq(vault.balanceOf(alice), 1 ether);
    }

    function test_aPayoutThatJustMissesTheCapacityDoesNotJoinTheQueue() public {
        exit(CAPACITY);
        exit(800 ether);
        exit(1 ether);
        assertEq(waitOf(2), 1000);
        exit(1 hours * RATE - 1 ether);
        assertEq(waitOf(3), 1 hours);
        exit(1);
        assertEq(waitOf(4), 7 days, "an hour is the longest wait outside the queue");
    }

    function test_queuedPayoutsAreStaggeredForAWeekAtMost() public {
        exit(200 ether);
        exit(200 ether);
        pass(50_000);
        exit(200 ether);
        exit(200 ether);
        exit(200 ether);
        assertEq(waitOf(1), 50_000);
        assertEq(waitOf(2), 250_000);
        assertEq(waitOf(3), 450_000);
        assertEq(waitOf(4), 7 days);
        assertEq(waitOf(5), 7 days);
        pass(7 days - 1);
        refused(TokenPayouts.NotReady.selector);
        release(a, 5);
        pass(1);
        releaseAll();
        assertEq(a.token.balanceOf(bob), LOCKED);
    }

    function test_theQueueForgetsAmountsBeyondAWeek() public {
        exit(850 ether);
        pass(7 days);
        exit(150 ether);
        assertEq(waitOf(2), 150_000);
    }

    function test_settingALimitEmptiesBothBuckets() public {
        exit(CAPACITY);
        exit(700 ether);
        a.bridge.setLimit(address(a.token), B, CAPACITY, RATE);
        assertEq(room(), CAPACITY);
        exit(150 ether);
        assertEq(waitOf(2), 50_000);
        assertEq(waitOf(1), 7 days, "a queued payout keeps its time");
    }
}
