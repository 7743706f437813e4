// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Claims} from "mallard/Claims.sol";
import {Guarded} from "mallard/Guarded.sol";
import {Notices} from "mallard/Notices.sol";
import {Outbox} from "mallard/Outbox.sol";
import {Prices} from "mallard/Prices.sol";
import {RemoteSets} from "mallard/RemoteSets.sol";
import {Streams} from "mallard/Streams.sol";
import {TokenBridge} from "mallard/TokenBridge.sol";
import {Entry} from "mallard/Types.sol";
import {HostileWorld} from "./HostileWorld.sol";

/// [EPOCH-8] [DLV-6] What the administrators and guardians of both chains cannot do to a holder.
contract AdministratorTest is HostileWorld {
    function pauseOf(Guarded guarded, uint64 chain) private {
        vm.prank(guardian);
        guarded.setPaused(chain, true);
    }

    function readyAt() private view returns (uint256 at) {
        (, at) = a.outbox.replacementOf(B);
    }

    // --- pauses ---

    function test_onlyPayoutsCanBeHeldForLong() public {
        settle();
        pauseOf(a.inbox, B);
        pauseOf(b.outbox, A);
        pause(b, true);
        pause(a, true);
        pass(6 days);
        refused(Guarded.PauseIsBounded.selector);
        a.inbox.prolongPause(B);
        refused(Guarded.PauseIsBounded.selector);
        b.outbox.prolongPause(A);
        a.bridge.prolongPause(B);
        b.bridge.prolongPause(A);
        pass(1 days);
        sendHome(LOCKED);
        settle();
        assertEq(escrow(), 0, "reserved for the holder");
        refused(Guarded.IsPaused.selector);
        release(a, 1);
        pass(6 days);
        release(a, 1);
        assertEq(a.token.balanceOf(alice), LOCKED);
    }

    function test_aProlongedPauseDoesNotShortenTheGuardiansRest() public {
        pause(b, true);
        pass(6 days);
        b.bridge.prolongPause(A);
        pause(b, false);
        pass(1 days);
        refused(Guarded.PausedTooRecently.selector);
        pause(b, true);
    }

    function test_anInboxPauseEndsBeforeTheSetExpires() public {
        uint256 end = a.inbox.tableEnd(B);
        vm.warp(end - 4 days);
        pauseOf(a.inbox, B);
        endEpoch(b);
        pass(1 days);
        assertFalse(a.inbox.isPaused(B));
        relay(B);
        assertGt(a.inbox.tableEnd(B), end);
    }

    // --- replacing a set ---

    function test_theFirstSetCannotBeSwapped() public {
        relay(A);
        bytes memory own = thiefTable(1, time() + 1 days);
        refused(RemoteSets.SourceExists.selector);
        a.inbox.addSource(B, own);
        refused(Outbox.CannotOpen.selector);
        a.outbox.open(B, thief, thief);
    }

    function test_evenAnExpiredSetIsReplacedOnlyAfterNotice() public {
        pass(31 days);
        bytes memory own = thiefTable(9, time() + 60 days);
        refused(Notices.NotAnnounced.selector);
        a.inbox.renewTable(B, own);
        a.outbox.announceReplacement(B);
        pass(30 days - 1);
        refused(Notices.NoticeRuns.selector);
        a.inbox.renewTable(B, own);
        refused(Notices.NoticeRuns.selector);
        a.inbox.reanchor(B, own, 0, 0);
        pass(1);
        a.inbox.renewTable(B, own);
        own = thiefTable(10, time() + 1 days);
        refused(Notices.NotAnnounced.selector);
        a.inbox.renewTable(B, own);
    }

    function test_everyPauseRestartsTheNotice() public {
        a.outbox.announceReplacement(B);
        Guarded[6] memory all = [Guarded(a.inbox), a.outbox, a.bridge, b.inbox, b.outbox, b.bridge];
        for (uint256 i = 0; i < all.length; i++) {
            pass(1 days);
            pauseOf(all[i], i < 3 ? B : A);
            if (i >= 3) relay(B);
            assertEq(readyAt(), time() + 37 days);
            if (i != 0) continue;
            vm.prank(guardian);
            a.inbox.setPaused(B, false);
            assertEq(readyAt(), time() + 30 days, "from the pause's end");
        }
    }

    function test_aCancellationRestartsBothNotices() public {
        settle();
        throttle();
        sendHome(1 ether);
        settle();
        a.outbox.announceReplacement(B);
        b.outbox.announceReplacement(A);
        pass(5 days);
        a.bridge.cancel(1);
        relay(A);
        assertEq(readyAt(), time() + 30 days);
        (, uint256 there) = b.outbox.replacementOf(A);
        assertEq(there, time() + 37 days);
    }

    function test_theNoticeAndTheBridgeAreFixedOnceConnected() public {
        refused(Notices.NoticeIsFixed.selector);
        a.outbox.setNoticeSeconds(1);
        Outbox bare = Outbox(deployShipped("Outbox", abi.encode(guardian)));
        assertEq(bare.noticeSeconds(), 30 days);
        bare.open(7, address(0), thief);
        refused(Notices.BridgeNotAllowed.selector);
        bare.setBridge(address(a.bridge));
    }

    function test_strangersNeitherRestartANoticeNorCancel() public {
        a.outbox.announceReplacement(B);
        pass(1 days);
        assertFalse(a.outbox.noteDisturbance(B));
        assertEq(readyAt(), time() + 29 days);
        refused(Claims.OnlyBridge.selector);
        a.outbox.noteCancelled(B, 0, 0);
        refused(Streams.OnlyInbox.selector);
        a.outbox.receiveCancellation(B, 0, 0);
        refused(Streams.OnlyInbox.selector);
        a.outbox.receiveDisturbance(B);
        refused(Streams.OnlyInbox.selector);
        a.outbox.endNotice(B);
    }

    // --- deposits ---

    function deposit() private {
        vm.prank(alice);
        // solhint-disable-next-line check-send-result
        a.bridge.send{value: 2 ether}(COIN, B, alice, 1 ether, 0, 0, "", address(0));
    }

    function test_noDepositTowardsAnExpiredSet() public {
        vm.warp(a.inbox.tableEnd(B));
        deposit();
        pass(1);
        refused(TokenBridge.RemoteSetExpired.selector);
        deposit();
    }

    function test_noDepositUnderNotice() public {
        a.outbox.announceReplacement(B);
        refused(TokenBridge.ReplacementPending.selector);
        deposit();
        a.outbox.withdrawReplacement(B);
        deposit();
        assertEq(a.bridge.escrowed(COIN, B), 1 ether);
    }

    // --- prices ---

    function test_thePriceIsBoundedBeforeTheFirstMessageHome() public {
        assertEq(sentCount(B), 0);
        refused(Prices.PriceOutside.selector);
        b.outbox.setPrice(A, type(uint56).max, 550_000);
    }

    function test_thePriceRangeMovesTwofoldInAQuietMonth() public {
        a.inbox.addSource(7, b.registry.tableUpdate(EPOCH));
        a.outbox.setPrice(7, 1 gwei, 550_000);
        a.bridge.bindPeer(7, thief);
        uint56[4] memory steps = [uint56(2 gwei), 4 gwei, 8 gwei, 10 gwei];
        for (uint256 i = 0; i < steps.length; i++) {
            pass(1 days);
            a.outbox.setPrice(7, steps[i], 550_000);
        }
        pass(26 days);
        a.outbox.setPrice(7, 20 gwei, 550_000);
        pass(29 days);
        refused(Prices.PriceOutside.selector);
        a.outbox.setPrice(7, 21 gwei, 550_000);
        pauseOf(a.bridge, 7);
        pass(36 days);
        refused(Prices.PriceOutside.selector);
        a.outbox.setPrice(7, 21 gwei, 550_000);
        a.outbox.announceReplacement(7);
        pass(1 days);
        a.outbox.setPrice(7, 40 gwei, 550_000);
        (, uint256 ready) = a.outbox.replacementOf(7);
        assertEq(ready, time() + 30 days, "the move restarts a notice");
    }

    // --- cancelled payouts ---

    function test_aCancelledTransferIsRefundedOnce() public {
        settle();
        throttle();
        sendHome(LOCKED);
        uint64 index = lastIndex(B);
        settle();
        a.bridge.cancel(1);
        bytes32 cause = lastHash(A);
        relay(A);
        assertEq(b.otherToken.balanceOf(alice), 0);
        claim(B, cause, index);
        assertEq(b.otherToken.balanceOf(alice), LOCKED);
        assertEq(escrow(), LOCKED);

        Entry memory e = entryAt(B, index);
        bytes32 accBefore = prove(B, index);
        vm.prank(SUBMITTER, SUBMITTER);
        refused(Claims.NoSuchClaim.selector);
        b.inbox.claim(A, cause, e, accBefore);
        claim(B, forge(A, system(abi.encodePacked(uint8(6), hashOf(B, e)))), index);
        assertEq(b.otherToken.totalSupply(), LOCKED, "nor on a second cancellation");
    }

    function test_aCancelledForgeryCannotBeClaimed() public {
        settle();
        throttle();
        sendHome(LOCKED);
        uint64 index = lastIndex(B);
        bytes32 accBefore = prove(B, index);
        Entry memory genuine = entryAt(B, index);
        Entry memory similar = entryAt(B, index);
        similar.gasLimit++;
        forge(B, similar);
        a.bridge.cancel(1);
        bytes32 cause = lastHash(A);
        relay(A);
        vm.startPrank(SUBMITTER, SUBMITTER);
        refused(Claims.NotProven.selector);
        b.inbox.claim(A, cause, similar, accBefore);
        refused(Claims.NoSuchClaim.selector);
        b.inbox.claim(A, cause, genuine, accBefore);
    }

    function test_aCancelledRefundStaysClaimable() public {
        throttle();
        a.token.mint(alice, 5 ether);
        transfer(a, alice, address(a.token), bob, 5 ether, uint64(time()), "");
        pass(1);
        relay(A);
        uint64 answer = 1;
        bytes32 cause = hashOf(B, entryAt(B, answer));
        relay(B);
        // Twice, because the answer that is sent again can be cancelled again.
        for (uint256 id = 1; id <= 2; id++) {
            a.bridge.cancel(id);
            claim(A, cause, 2);
            bytes32 question = lastHash(A);
            relay(A);
            claim(B, question, answer);
            (answer, cause) = (lastIndex(B), lastHash(B));
            relay(B);
        }
        pass(7 days);
        release(a, 3);
        assertEq(a.token.balanceOf(alice), 5 ether);
        assertEq(escrow(), LOCKED);
    }

    function test_aCancelledForgedRefundIsNotPaid() public {
        settle();
        throttle();
        Entry memory sent = entryAt(A, 1);
        bytes32 cause = forge(B, system(abi.encodePacked(uint8(2), uint64(1), uint8(2), a.bridge, uint16(0), sent.payload)));
        a.bridge.cancel(1);
        claim(A, cause, 1);
        bytes32 question = lastHash(A);
        relay(A);
        assertEq(b.outbox.claims(A, question), cause, "an entry that B has never sent");
        assertEq(escrow(), LOCKED);
        assertEq(a.token.balanceOf(alice), 0);
    }

    function test_aRangeIsCancelledByTheAdministratorAlone() public {
        settle();
        throttle();
        for (uint256 i = 0; i < 3; i++) forge(B, theft(1 ether));
        vm.startPrank(thief);
        refused(Guarded.OnlyAdmin.selector);
        a.bridge.cancel(1);
        refused(Guarded.OnlyAdmin.selector);
        a.bridge.cancelRange(B, 1, 2);
        vm.stopPrank();
        a.bridge.cancelRange(7, 1, 3);
        assertEq(escrow(), LOCKED - 3 ether);
        a.bridge.cancelRange(B, 2, 9);
        assertEq(escrow(), LOCKED - 1 ether);
    }
}
