// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Vm} from "forge-std/Vm.sol";
import {Claims} from "mallard/Claims.sol";
import {Guarded} from "mallard/Guarded.sol";
import {Notices} from "mallard/Notices.sol";
import {Outbox} from "mallard/Outbox.sol";
import {Streams} from "mallard/Streams.sol";
import {TokenBridge} from "mallard/TokenBridge.sol";
import {Entry} from "mallard/Types.sol";
import {IOutboxErrors} from "mallard/app/IOutbox.sol";
import {HostileWorld} from "./HostileWorld.sol";

/// [EPOCH-8] [OUT-6] While a notice runs, holders can leave and nobody can deposit. Messages are free at first.
contract NoticeTest is HostileWorld {
    /// @dev The least that a chain must execute for the holder's guarantee (docs/reference/SECURITY.md).
    uint256 private constant GAS_A_DAY = 20e9;
    uint256 private constant ENTRIES_A_DAY = 8640;

    function setUp() public override {
        super.setUp();
        settle();
        pass(1 days);
    }

    function ordinaryPrice() internal pure override returns (uint56) {
        return 0;
    }

    /// @dev Sends empty messages from B until the Outbox refuses one, or a hundred have left.
    function fill() private returns (uint256 count) {
        // solhint-disable-next-line check-send-result
        bytes memory data = abi.encodeCall(Outbox.send, (A, address(1), 10_000, 0, 0, ""));
        for (; count < 100; count++) {
            hoax(thief, 1 ether);
            (bool isSent,) = address(b.outbox).call{value: 1 ether}(data);
            if (!isSent) break;
        }
    }

    /// @dev Alice owns no gas token.
    function leaveForFree() private {
        vm.deal(alice, 0);
        vm.prank(alice);
        // solhint-disable-next-line check-send-result
        b.bridge.send(address(b.otherToken), A, alice, LOCKED, 0, 0, "", address(0));
        settle();
        assertEq(a.token.balanceOf(alice), LOCKED);
    }

    function deposit(Side storage from) private {
        hoax(alice);
        // solhint-disable-next-line check-send-result
        from.bridge.send{value: 2 ether}(COIN, from.id == A ? B : A, alice, 1 ether, 0, 0, "", address(0));
    }

    function readyAt(Side storage here) private view returns (uint256 time_) {
        (, time_) = here.outbox.replacementOf(here.id == A ? B : A);
    }

    /// @dev Lets a notice of A pass, while both chains end epochs.
    function ripen() private {
        a.outbox.announceReplacement(B);
        live();
        live();
    }

    // --- prices and backlog ---

    function test_aHolderWithoutGasTokenLeavesUnderNotice() public {
        b.outbox.setPrice(A, 1 gwei, 550_000);
        a.outbox.announceReplacement(B);
        relay(A);
        leaveForFree();
    }

    function test_aHolderLeavesThroughAFullBacklog() public {
        b.outbox.setPrice(A, 1, type(uint32).max);
        b.outbox.announceReplacement(A);
        fill();
        assertEq(fill(), 0);
        leaveForFree();
    }

    function test_exitsPayTheLowestPriceAndOnlyUnderNotice() public {
        deployChain(a, A);
        a.outbox.open(B, thief, thief);
        a.outbox.setPrice(B, 0, 550_000);
        a.outbox.setPrice(B, 8 gwei, 550_000);
        a.bridge.bindPeer(B, thief);
        a.outbox.setPrice(B, 4 gwei, 550_000);
        uint256 lowest = a.bridge.quote(B, 0, 0);
        a.outbox.setPrice(B, 5 gwei, 600_000);
        uint256 usual = a.bridge.quote(B, 0, 0);
        uint256 message = a.outbox.quote(B, GAS, 0, 0);
        a.outbox.announceReplacement(B);
        assertEq(a.bridge.quote(B, 0, 0), lowest);
        assertEq(a.outbox.quote(B, GAS, 0, 0), message, "other senders pay as before");
        a.outbox.withdrawReplacement(B);
        assertEq(a.bridge.quote(B, 0, 0), usual);
    }

    function test_theBacklogIsBoundedAtPriceZero() public {
        b.outbox.setPrice(A, 0, type(uint32).max);
        assertEq(fill(), 6);
        refused(IOutboxErrors.BacklogTooLarge.selector);
        b.outbox.quote(A, GAS, 0, 0);
        settle();
        assertEq(b.outbox.backlog(A), 0, "the Outbox has asked for receipts");
        assertGe(fill(), 5);
    }

    function test_theBacklogShrinksAsReceiptsArrive() public {
        b.outbox.setPrice(A, 1, type(uint32).max);
        uint256 before = sentCount(B);
        fill();
        relaySome(B, before + 3, ALL);
        relay(A);
        assertEq(b.outbox.backlog(A), 12e9, "four segments end within three messages");
    }

    function test_aHigherPriceDoesNotShrinkTheBacklog() public {
        b.outbox.setPrice(A, 1, type(uint32).max);
        fill();
        pass(1 days);
        b.outbox.setPrice(A, 1 gwei, 550_000);
        assertEq(fill(), 0);
    }

    function test_fillingAStreamRestartsBothNotices() public {
        b.outbox.setPrice(A, 1, type(uint32).max);
        a.outbox.announceReplacement(B);
        b.outbox.announceReplacement(A);
        settle();
        pass(5 days);
        fill();
        relay(B);
        assertEq(readyAt(b), time() + 30 days);
        assertEq(readyAt(a), time() + 37 days);
    }

    /// Otherwise a stream to a chain whose validators are gone would block their replacement.
    function test_aStreamThatStaysFullDoesNotHoldTheNotice() public {
        b.outbox.setPrice(A, 1, type(uint32).max);
        b.outbox.announceReplacement(A);
        fill();
        pass(30 days);
        assertEq(fill(), 0);
        b.inbox.renewTable(A, thiefTable(9, time() + 1 days));
    }

    function test_exitsAreBoundedToo() public {
        b.outbox.setPrice(A, 1, type(uint32).max);
        b.outbox.announceReplacement(A);
        fill();
        pass(1 days);
        vm.pauseGasMetering();
        vm.startPrank(address(b.bridge));
        // solhint-disable-next-line check-send-result
        bytes memory data = abi.encodeCall(Outbox.send, (A, address(1), 2_000_000, 0, 0, ""));
        for (bool isSent = true; isSent;) (isSent,) = address(b.outbox).call(data);
        assertEq(b.outbox.backlog(A), 2 * b.outbox.BACKLOG_GAS_MAX());
        assertEq(readyAt(b), time() + 30 days);

        // A set of 14 days has 7 left when the next one is sent. A pause can take half of them.
        assertLe(b.outbox.backlog(A) + b.outbox.CALM_GAS(), 3 * GAS_A_DAY, "the next set arrives in time");
    }

    function test_disturbancesCannotFloodAStream() public {
        vm.pauseGasMetering();
        (uint64 before,) = a.outbox.stream(B);
        for (uint256 i = 0; i < ENTRIES_A_DAY + 10; i++) a.bridge.cancelRange(B, 1, 0);
        (uint64 count,) = a.outbox.stream(B);
        assertEq(count, before + ENTRIES_A_DAY);
        pass(10);
        a.bridge.cancelRange(B, 1, 0);
        (count,) = a.outbox.stream(B);
        assertEq(count, before + ENTRIES_A_DAY + 1);
    }

    function test_cancellationsCannotFloodAStreamOrBlockClaimsUnnoticed() public {
        vm.pauseGasMetering();
        a.outbox.announceReplacement(B);
        pass(1 days);
        vm.startPrank(address(a.bridge));
        for (uint256 i = 0; i < ENTRIES_A_DAY; i++) a.outbox.noteCancelled(B, bytes32(i), 0);
        (uint64 before,) = a.outbox.stream(B);
        a.outbox.noteCancelled(B, 0, 0);
        (uint64 count,) = a.outbox.stream(B);
        assertEq(count, before);
        assertEq(readyAt(a), time() + 30 days);
        vm.stopPrank();
        refused(Notices.TooManyEntries.selector);
        a.outbox.withdrawReplacement(B);
        pass(1);
        a.outbox.withdrawReplacement(B);
    }

    function test_aUsedUpRateDefersACancellationAndLosesNoClaim() public {
        throttle();
        sendHome(LOCKED);
        (uint64 index, bytes32 exit) = (lastIndex(B), lastHash(B));
        settle();
        vm.pauseGasMetering();
        vm.startPrank(address(a.bridge));
        for (uint256 i = 0; i < ENTRIES_A_DAY; i++) a.outbox.noteCancelled(B, bytes32(i), 0);
        vm.stopPrank();

        a.bridge.cancel(1);
        assertEq(escrow(), LOCKED);
        vm.expectRevert(abi.encodeWithSelector(Notices.TooManyEntries.selector, time() + 1));
        a.outbox.sendCancellation(B, exit);
        pass(1);
        vm.getRecordedLogs(); // the flood is not relayed
        vm.prank(bob);
        a.outbox.sendCancellation(B, exit);
        Vm.Log[] memory logs = vm.getRecordedLogs();
        (,,,,, bytes memory payload,) =
            abi.decode(logs[logs.length - 1].data, (address, uint32, uint8, uint64, uint96, bytes, bytes32));
        claim(B, forge(A, system(payload)), index);
        assertEq(b.otherToken.balanceOf(alice), LOCKED);
        pass(10);
        refused(Claims.NoSuchClaim.selector);
        a.outbox.sendCancellation(B, exit);
    }

    function test_aFloodOfAnnouncementsRestartsTheOtherNotice() public {
        a.outbox.announceReplacement(B);
        b.outbox.announceReplacement(A);
        b.outbox.withdrawReplacement(A);
        pass(9 days);
        relay(B);
        assertEq(readyAt(a), time() + 30 days);
    }

    // --- deposits ---

    function test_aNoticeStopsDepositsOnBothChains() public {
        deposit(a);
        b.outbox.announceReplacement(A);
        relay(B);
        refused(TokenBridge.ReplacementPending.selector);
        deposit(a);
        refused(TokenBridge.ReplacementPending.selector);
        deposit(b);
        sendHome(LOCKED);
        b.outbox.withdrawReplacement(A);
        settle();
        assertEq(a.token.balanceOf(alice), LOCKED);
        deposit(a);
        deposit(b);
    }

    function test_depositsResumeOnBothChainsAfterAReplacement() public {
        ripen();
        join(b, 0x1234, 10 ether);
        secretOf[vm.addr(0x1234)] = 0x1234;
        endEpoch(b);
        epochs[B] = b.registry.epoch();
        a.inbox.renewTable(B, b.registry.tableUpdate(epochs[B]));
        settle();
        deposit(a);
        deposit(b);
    }

    function test_anUnusedNoticeLapses() public {
        ripen();
        vm.warp(readyAt(a) + 14 days);
        vm.prank(bob);
        refused(Guarded.OnlyAdmin.selector);
        a.outbox.withdrawReplacement(B);
        pass(1);
        bytes memory own = thiefTable(9, time() + 1 days);
        refused(Notices.NoticeLapsed.selector);
        a.inbox.renewTable(B, own);
        refused(Notices.NoticeLapsed.selector);
        a.inbox.reanchor(B, own, 0, 0);
        vm.prank(bob);
        a.outbox.withdrawReplacement(B);
        relay(A);
        deposit(a);
        deposit(b);
    }

    function test_aLapsedNoticeStartsAgainInFull() public {
        a.outbox.announceReplacement(B);
        pass(45 days);
        a.outbox.announceReplacement(B);
        assertEq(readyAt(a), time() + 30 days);
    }

    function test_onlyTheInboxReportsNoticesAndReceipts() public {
        refused(Streams.OnlyInbox.selector);
        a.outbox.receiveNotice(B, false);
        refused(Streams.OnlyInbox.selector);
        a.outbox.noteExecuted(B, 1);
    }

    function test_noReceiptOverflowsTheInbox() public {
        Entry memory receipt = system(abi.encodePacked(uint8(1), type(uint64).max, uint128(0), hex"0101"));
        forge(B, receipt);
        (uint64 count,,,) = a.inbox.stream(B);
        assertEq(count, sentCount(B) + 1);
    }
}
