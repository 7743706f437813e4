// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {RateLimit} from "mallard/RateLimit.sol";
import {Replacements} from "mallard/Replacements.sol";
import {Entry} from "mallard/Types.sol";
import {EXPIRED, FAILED} from "mallard/app/IMessageReceiver.sol";
import {FLAG_KEEP, FLAG_RECEIPT, IOutboxErrors} from "mallard/app/IOutbox.sol";
import {RouteCustody} from "mallard/route/RouteCustody.sol";
import {RouteLinks} from "mallard/route/RouteLinks.sol";
import {RoutePayouts} from "mallard/route/RoutePayouts.sol";
import {RouteSuccession} from "mallard/route/RouteSuccession.sol";
import {TokenRoute} from "mallard/route/TokenRoute.sol";
import {HookAccount} from "./Callbacks.sol";
import {RouteWorld} from "./RouteWorld.sol";

/// A route's rules, apart from its tokens: rejections, limits, the verifier, roles, and forgeries.
contract TokenRouteTest is RouteWorld {
    function setUp() public override {
        super.setUp();
        deployUsualRoute();
    }

    function trySend(uint64 source, uint64 to, address recipient, address refundTo) private returns (bytes4 failure) {
        a.token.mint(SUBMITTER, 1 ether);
        vm.prank(SUBMITTER);
        a.token.approve(address(routes[A]), 1 ether);
        uint256 amount = 10 ** routes[source].decimals();
        // solhint-disable-next-line check-send-result
        return tryCall(source, 2 ether, abi.encodeCall(TokenRoute.send, (to, recipient, amount, 0, refundTo)));
    }

    function trySend(uint64 source, uint64 to) private returns (bytes4 failure) {
        return trySend(source, to, BOB, ALICE);
    }

    function expired(uint256 amount) private returns (Transfer memory t) {
        t = sendAs(ALICE, Transfer(A, B, 0, amount, ALICE, BOB), uint64(time()));
        pass(1);
        relay(A, B);
    }

    /// @dev Returns a transfer whose payout on B waits for 1000 seconds.
    function delayedTransfer() private returns (Transfer memory t) {
        routes[B].setLimit(A, 1e6, 1e3);
        t = send(A, B, 2 ether);
        assertOk(relay(A, B));
    }

    function requireVerifierOn(uint64 chain, uint64 other) private {
        setVerifier(chain, VERIFIER);
        routes[chain].setLimit(other, 0, 0);
    }

    // Sending

    function test_aTransferIsRecordedAndAnnouncedOnBothChains() public {
        uint256 fee = routes[A].quote(B);
        startHoax(ALICE, 1 ether);
        a.token.approve(address(routes[A]), ALL);
        vm.expectEmit(address(routes[A]));
        emit TokenRoute.TransferSent(B, 1, ALICE, address(a.token), BOB, 3 ether);
        // solhint-disable-next-line check-send-result
        routes[A].send{value: 1 ether}(B, BOB, 3 ether + 5, 0, THIEF);
        vm.stopPrank();
        assertEq(THIEF.balance, 1 ether - fee, "the change goes to the refund address");
        Transfer memory t = Transfer(A, B, 1, 3 ether, THIEF, BOB);
        assertEq(routes[B].transferId(A, B, 1, 3 ether, THIEF, BOB), idOf(t));
        Entry memory e = sentEntry(A, B, 1);
        assertEq(e.payload, transferEntry(t).payload);
        address token = routes[B].token();
        vm.expectEmit(address(routes[B]));
        emit TokenRoute.TransferReleased(A, 1, BOB, token, 3e6);
        vm.prank(address(b.inbox));
        routes[B].onMessageDelivered(A, 1, e.sender, e.payload);
        assertState(A, t, RoutePayouts.State.Sent);
        assertState(B, t, RoutePayouts.State.Paid);
    }

    function test_aTransferThatWouldBeLostIsRefused() public {
        assertEq(trySend(A, 7), RouteLinks.NotLinked.selector);
        assertEq(trySend(A, B, address(0), ALICE), TokenRoute.RecipientNotAllowed.selector);
        assertEq(trySend(A, B, address(routes[B]), ALICE), TokenRoute.RecipientNotAllowed.selector);
        assertEq(trySend(A, B, BOB, address(0)), TokenRoute.RefundToMissing.selector);
        address[4] memory sinks = [address(routes[A]), address(a.token), address(a.inbox), address(a.outbox)];
        for (uint256 i = 0; i < 4; i++) assertEq(trySend(A, B, BOB, sinks[i]), TokenRoute.RecipientNotAllowed.selector);
        // solhint-disable-next-line check-send-result
        bytes memory data = abi.encodeCall(TokenRoute.send, (B, BOB, 1 ether, 0, ALICE));
        assertEq(tryCall(A, routes[A].quote(B) - 1, data), TokenRoute.ValueTooLow.selector);
        assertEq(tryCall(C, routes[C].quote(B) + 1 ether - 1, data), TokenRoute.ValueTooLow.selector);
    }

    function test_aTransferToTheDestinationsContractsIsRefunded() public {
        address[3] memory sinks = [routes[B].token(), address(b.inbox), address(b.outbox)];
        for (uint256 i = 0; i < 3; i++) {
            Transfer memory t = sendAs(ALICE, Transfer(A, B, 0, 1 ether, ALICE, sinks[i]), 0);
            assertEq(relay(A, B), TokenRoute.RecipientNotAllowed.selector);
            assertOk(refund(t));
        }
        assertEq(balanceOn(A, ALICE), 1000 ether);
    }

    function test_onlyThePeersWellFormedMessagesCount() public {
        Entry memory e = theft(A, B, 1 ether);
        assertEq(
            tryCall(B, 0, abi.encodeCall(TokenRoute.onMessageDelivered, (A, 1, e.sender, e.payload))),
            TokenRoute.OnlyInbox.selector
        );
        assertEq(tryCall(B, 0, abi.encodeCall(TokenRoute.payRefund, (0, THIEF, 1))), TokenRoute.OnlyRoute.selector);
        assertEq(forge(C, B, e), TokenRoute.NotFromPeer.selector);
        e.payload = bytes.concat(e.payload, hex"00");
        assertEq(forge(A, B, e), TokenRoute.MalformedTransfer.selector);
        assertEq(forge(A, B, theft(A, B, 1e12 - 1)), TokenRoute.NothingSent.selector);
        deployRoute(B, RouteCustody.Mode.Erc7802, NATIVE);
        e = theft(A, B, 1 ether);
        e.sender = address(0);
        assertEq(forge(A, B, e), TokenRoute.NotFromPeer.selector, "an unlinked chain has no peer");
    }

    // Rejections

    function test_onlyARejectionRefunds() public {
        Transfer memory t = expired(5 ether);
        assertOk(relay(B, A));
        assertEq(balanceOn(A, ALICE), 995 ether, "the Inbox's answer refunds nothing");
        assertOk(refund(t));
        assertEq(balanceOn(A, ALICE), 1000 ether);
        assertState(A, t, RoutePayouts.State.Refunded);
        assertState(B, t, RoutePayouts.State.Rejected);
        assertEq(refund(t), TokenRoute.NotRefundable.selector, "a second rejection");
    }

    function test_aTransferThatIsInFlightPaidOrWaitingCannotBeRejected() public {
        Transfer memory t = send(A, B, 1 ether);
        assertEq(tryReject(t), TokenRoute.NotDelivered.selector);
        relay(A, B);
        assertEq(tryReject(t), TokenRoute.AlreadyPaid.selector);
        t = delayedTransfer();
        assertEq(tryReject(t), RoutePayouts.StillWaiting.selector);
        pass(1000);
        assertOk(tryRelease(B, 1));
        assertEq(tryReject(t), TokenRoute.AlreadyPaid.selector);
    }

    function test_aRejectionWithOtherTermsRefundsNothing() public {
        Transfer memory t = send(A, B, 1 ether);
        relay(A, B);
        assertEq(refund(Transfer(A, B, t.index, 2 ether, ALICE, BOB)), TokenRoute.NotRefundable.selector);
        assertEq(refund(Transfer(A, B, t.index, 1 ether, THIEF, BOB)), TokenRoute.NotRefundable.selector);
        assertEq(refund(Transfer(A, B, t.index, 1 ether, ALICE, THIEF)), TokenRoute.NotRefundable.selector);
        assertEq(forge(C, A, rejectionEntry(Transfer(A, C, t.index, 1 ether, ALICE, BOB))), TokenRoute.NotRefundable.selector);
        assertEq(balanceOn(A, ALICE), 999 ether);
    }

    function test_aRejectionCostsItsFeeAndNeedsAnEoa() public {
        Transfer memory t = expired(1 ether);
        uint256 fee = routes[B].quoteRejection(A);
        bytes memory data = abi.encodeCall(TokenRoute.reject, (A, t.index, t.amount, ALICE, BOB));
        assertEq(tryCall(B, fee - 1, data), TokenRoute.ValueTooLow.selector);
        HookAccount account = new HookAccount();
        vm.expectPartialRevert(RoutePayouts.OnlyPlainAccount.selector);
        account.execute{value: fee}(address(routes[B]), fee, data);
        uint64 message = sentCount(B, A) + 1;
        vm.expectEmit(address(routes[B]));
        emit TokenRoute.TransferRejected(A, t.index, idOf(t), message);
        assertOk(tryCall(B, 1 ether, data));
        assertEq(SUBMITTER.balance, 1 ether - fee);
    }

    // Limits

    function test_aPayoutAboveTheLimitWaits() public {
        delayedTransfer();
        (address token, uint64 readyAt, address recipient, uint64 other, uint256 amount) = routes[B].delayed(1);
        assertEq(abi.encode(token, readyAt, recipient, other, amount), abi.encode(routes[B].token(), time() + 1000, BOB, A, 2e6));
        pass(999);
        assertEq(tryRelease(B, 1), RoutePayouts.NotReady.selector);
        pass(1);
        assertOk(tryRelease(B, 1));
        assertEq(tryRelease(B, 1), RoutePayouts.NotDelayed.selector);
        assertEq(balanceOn(B, BOB), 2e6);
    }

    function test_eachSourceHasItsOwnLimit() public {
        move(A, C, 5 ether);
        delayedTransfer();
        move(C, B, 5 ether);
        assertEq(balanceOn(B, ALICE), 5e6);
    }

    function test_aCapacityOfZeroPaysNothing() public {
        routes[B].setLimit(A, 0, 1e6);
        Transfer memory t = send(A, B, 1e12);
        assertEq(relay(A, B), RoutePayouts.AboveLimit.selector);
        assertOk(refund(t));
    }

    function test_aPayoutThatWouldWaitSevenDaysFails() public {
        routes[B].setLimit(A, 100, 1);
        send(A, B, (100 + 7 days) * 1e12);
        assertEq(relay(A, B), RoutePayouts.AboveLimit.selector);
        send(A, B, (100 + 7 days - 1) * 1e12);
        assertOk(relay(A, B));
        assertEq(readyAtOf(B, 1), time() + 7 days - 1);
        send(A, B, 2 hours * 1e12);
        assertEq(relay(A, B), RoutePayouts.AboveLimit.selector, "the queue is full");
        move(A, B, 100e12);
        assertEq(balanceOn(B, ALICE), 100, "a small payout passes the queue");
    }

    function test_refundsCountAgainstTheLimit() public {
        routes[A].setLimit(B, 1 ether, 1e15);
        (Transfer memory first, Transfer memory second) = (expired(1 ether), expired(1 ether));
        assertOk(refund(first));
        assertOk(refund(second));
        assertEq(balanceOn(A, ALICE), 999 ether);
        assertEq(readyAtOf(A, 1), time() + 1000);
        pass(1000);
        assertOk(tryRelease(A, 1));
        assertState(A, second, RoutePayouts.State.Refunded);
    }

    function test_aRefundThatTheLimitRefusesCanBeRequestedAgain() public {
        Transfer memory t = expired(1 ether);
        routes[A].setLimit(B, 0, 0);
        assertEq(refund(t), RoutePayouts.AboveLimit.selector);
        routes[A].setLimit(B, 1 ether, 1);
        assertOk(refund(t));
        assertEq(balanceOn(A, ALICE), 1000 ether);
    }

    function test_aThirdPartyReleasesFromAnEoaWithEnoughGas() public {
        HookAccount account = new HookAccount();
        routes[B].setLimit(A, 1, 1e6);
        send(A, B, 1 ether);
        sendAs(ALICE, Transfer(A, B, 0, 1 ether, ALICE, address(account)), 0);
        relay(A, B);
        pass(2);
        vm.expectPartialRevert(RoutePayouts.OnlyPlainAccount.selector);
        account.execute(address(routes[B]), 0, abi.encodeCall(RoutePayouts.release, (1)));
        vm.expectPartialRevert(RoutePayouts.OnlyPlainAccount.selector);
        account.execute(address(routes[B]), 0, abi.encodeCall(RoutePayouts.releaseOrCancel, (1)));
        account.execute(address(routes[B]), 0, abi.encodeCall(RoutePayouts.release, (2)));
        assertEq(balanceOn(B, address(account)), 1e6);
        vm.startPrank(THIEF, THIEF);
        vm.expectPartialRevert(RoutePayouts.TooLittleGas.selector);
        routes[B].release{gas: 199_000}(1);
        vm.expectPartialRevert(RoutePayouts.TooLittleGas.selector);
        routes[B].releaseOrCancel{gas: 1_999_000}(1);
        routes[B].releaseOrCancel(1);
        assertEq(balanceOn(B, BOB), 1e6, "a payout that the token takes is paid");
    }

    function test_aRecipientThatUsesUpAllGasHasItsPayoutCancelled() public {
        routes[C].setLimit(A, 1, 1 ether);
        Transfer memory t = send(A, C, 1 ether);
        relay(A, C);
        pass(1);
        vm.etch(BOB, hex"fe");
        cancelAsRecipient(C, 1);
        assertEq(routes[C].circulating(), 0);
        assertOk(refund(t));
    }

    // The verifier

    function test_withAVerifierTimeReleasesNothing() public {
        requireVerifierOn(B, A);
        Transfer memory t = send(A, B, 900 ether);
        assertOk(relay(A, B));
        assertEq(routes[B].causeOf(1), hashOf(t));
        pass(3650 days);
        assertEq(readyAtOf(B, 1), routes[B].AWAITS_VERIFIER());
        assertEq(tryRelease(B, 1), RoutePayouts.NotConfirmed.selector);
        assertEq(tryReleaseOrCancel(B, 1), RoutePayouts.NotConfirmed.selector);
        confirmAs(VERIFIER, B, 1, hashOf(t));
        assertEq(supplyOn(B), 0, "a confirmation pays nothing");
        assertOk(tryRelease(B, 1));
        assertEq(balanceOn(B, BOB), 900e6);
    }

    function test_withAVerifierOnlyTheFreeCapacityIsPaidAtOnce() public {
        setVerifier(B, VERIFIER);
        routes[B].setLimit(A, 3e6, 1e6);
        move(A, B, 2 ether);
        move(A, B, 1 ether + 1e12);
        move(A, B, 1 ether);
        assertEq(balanceOn(B, ALICE), 3e6);
        pass(1 days);
        assertEq(tryRelease(B, 1), RoutePayouts.NotConfirmed.selector);
    }

    function test_aRefundWaitsForTheVerifierToo() public {
        requireVerifierOn(A, B);
        assertOk(refund(expired(1 ether)));
        assertEq(tryRelease(A, 1), RoutePayouts.NotConfirmed.selector);
        confirmAs(VERIFIER, A, 1, hashOf(B, A, sentEntry(B, A, sentCount(B, A))));
        assertOk(tryRelease(A, 1));
        assertEq(balanceOn(A, ALICE), 1000 ether);
    }

    function test_aConfirmationNeedsTheVerifierAndThePayoutsHash() public {
        requireVerifierOn(B, A);
        Transfer memory t = send(A, B, 1 ether);
        bytes32 hash = hashOf(t);
        confirmAs(VERIFIER, B, 1, hash);
        confirmAs(VERIFIER, B, 1, 0);
        relay(A, B);
        confirmAs(VERIFIER, B, 1, keccak256("another entry"));
        assertEq(tryRelease(B, 1), RoutePayouts.NotConfirmed.selector);
        vm.expectRevert(abi.encodeWithSelector(RoutePayouts.OnlyVerifier.selector, this));
        confirmAs(address(this), B, 1, hash);
    }

    function test_confirmationsLapseWhenTheVerifierChanges() public {
        requireVerifierOn(B, A);
        Transfer memory t = send(A, B, 1 ether);
        relay(A, B);
        confirmAs(VERIFIER, B, 1, hashOf(t));
        routes[B].setRoles(address(this), BOB, VERIFIER);
        assertEq(readyAtOf(B, 1), 0, "a new guardian changes nothing");
        setVerifier(B, THIEF);
        assertEq(tryRelease(B, 1), RoutePayouts.NotConfirmed.selector);
        setVerifier(B, VERIFIER);
        assertEq(tryRelease(B, 1), RoutePayouts.NotConfirmed.selector);
        confirmAs(VERIFIER, B, 1, hashOf(t));
        setVerifier(B, address(0));
        assertEq(tryRelease(B, 1), RoutePayouts.NotConfirmed.selector, "without a verifier it can only be cancelled");
        routes[B].cancel(1);
        assertOk(refund(t));
    }

    function test_aNewVerifierMustConfirmPayoutsThatAlreadyWait() public {
        delayedTransfer();
        setVerifier(B, VERIFIER);
        pass(1000);
        assertEq(tryRelease(B, 1), RoutePayouts.NotConfirmed.selector);
    }

    // Roles

    function test_onlyTheIssuerConfigures() public {
        bytes[6] memory calls = [
            abi.encodeCall(RouteLinks.setOpen, (A, false)),
            abi.encodeCall(RouteSuccession.handOver, (routes[A])),
            abi.encodeCall(RouteLinks.setRoles, (THIEF, THIEF, THIEF)),
            abi.encodeCall(RouteLinks.link, (7, THIEF, 18, false, 1, 1)),
            abi.encodeCall(RouteLinks.setLimit, (A, 1, 1)),
            abi.encodeCall(RouteLinks.setArrivalGas, (A, 300_000))
        ];
        routes[B].setRoles(address(this), SUBMITTER, SUBMITTER);
        for (uint256 i = 0; i < calls.length; i++) assertEq(tryCall(B, 0, calls[i]), RouteLinks.OnlyIssuer.selector);
        vm.expectRevert(RouteLinks.IssuerMissing.selector);
        routes[B].setRoles(address(0), guardian, VERIFIER);
        routes[B].setRoles(BOB, guardian, VERIFIER);
        vm.expectPartialRevert(RouteLinks.OnlyIssuer.selector);
        routes[B].setLimit(A, 1, 1);
    }

    function test_aLinkNeedsAPeerOnAConnectedChain() public {
        deployRoute(B, RouteCustody.Mode.Erc7802, NATIVE);
        vm.expectPartialRevert(RouteLinks.BadPeer.selector);
        routes[B].link(A, address(0), 18, false, 1, 1);
        vm.expectPartialRevert(RouteLinks.BadPeer.selector);
        routes[B].link(A, BOB, 37, false, 1, 1);
        vm.expectPartialRevert(IOutboxErrors.UnknownDestination.selector);
        routes[B].link(B, BOB, 18, false, 1, 1);
        vm.expectPartialRevert(RateLimit.LimitNeverDrains.selector);
        routes[B].link(A, BOB, 18, false, 1, 0);
        vm.expectPartialRevert(RouteLinks.NotLinked.selector);
        routes[B].setLimit(A, 1, 1);
        routes[B].link(C, BOB, 18, false, 5, 1);
        assertEq(routes[B].linkedChains().length, 1);
        assertEq(routes[B].linkedChains()[0], C);
        assertEq(routes[B].limitOf(C).capacity, 5);
    }

    function test_theHighestArrivalGasStillAllowsARejection() public {
        vm.expectPartialRevert(IOutboxErrors.GasLimitOutside.selector);
        routes[A].setArrivalGas(B, 199_999);
        vm.expectPartialRevert(IOutboxErrors.GasLimitOutside.selector);
        routes[A].setArrivalGas(B, 1_000_001);
        routes[A].setArrivalGas(B, 1_000_000);
        routes[B].setArrivalGas(A, 1_000_000);
        Transfer memory t = expired(1 ether);
        assertEq(sentEntry(A, B, t.index).gasLimit, 1_000_000);
        assertOk(refund(t));
        assertEq(sentEntry(B, A, sentCount(B, A)).gasLimit, 2_000_000);
    }

    function test_aPauseStopsOneLinkUntilTheIssuerResumesIt() public {
        move(A, B, 5 ether);
        Transfer memory outgoing = sendAs(ALICE, Transfer(B, A, 0, 1e6, ALICE, BOB), uint64(time()));
        pass(1);
        relay(B, A);
        assertEq(tryCall(B, 0, abi.encodeCall(RouteLinks.setPaused, (A, true))), RouteLinks.OnlyGuardian.selector);
        vm.prank(guardian);
        routes[B].setPaused(A, true);
        assertEq(trySend(B, A), RouteLinks.IsPaused.selector);
        move(B, C, 1e6);
        move(A, B, 1 ether);
        assertOk(refund(outgoing));
        assertEq(balanceOn(B, ALICE), 3e6, "the payout and the refund wait");
        pass(365 days);
        assertEq(tryRelease(B, 1), RouteLinks.IsPaused.selector);
        assertEq(tryReleaseOrCancel(B, 1), RouteLinks.IsPaused.selector);
        vm.prank(guardian);
        vm.expectPartialRevert(RouteLinks.OnlyIssuer.selector);
        routes[B].setPaused(A, false);
        routes[B].setPaused(A, false);
        assertOk(tryRelease(B, 1));
        assertOk(tryRelease(B, 2));
        assertEq(balanceOn(B, ALICE), 5e6);
        vm.prank(guardian);
        routes[B].setPaused(A, true);
        assertTrue(routes[B].isPaused(A), "there is no cooldown");
    }

    function test_aCancelledPayoutAndItsCancelledRefundAreRefundedOnce() public {
        Transfer memory t = delayedTransfer();
        assertEq(tryCancel(B, 1), RouteLinks.OnlyGuardian.selector);
        vm.prank(guardian);
        routes[B].cancel(1);
        assertEq(tryCancel(B, 1), RoutePayouts.NotDelayed.selector);
        routes[A].setPaused(B, true);
        assertOk(refund(t));
        routes[A].cancel(1);
        routes[A].setPaused(B, false);
        assertOk(refund(t));
        assertEq(balanceOn(A, ALICE), 1000 ether);
        assertEq(refund(t), TokenRoute.NotRefundable.selector);
    }

    // Expiry and notices

    function test_aNoticeOfEitherChainClosesAllButTheWayToTheLockingChain() public {
        sendAs(ALICE, Transfer(A, B, 0, 5 ether, ALICE, SUBMITTER), 0);
        relay(A, B);
        b.outbox.announceReplacement(A);
        b.outbox.announceReplacement(C);
        assertEq(trySend(B, C), RouteLinks.ReplacementPending.selector);
        assertOk(trySend(B, A));
        assertOk(trySend(A, B));
        relay(B, A);
        assertEq(trySend(A, B), RouteLinks.ReplacementPending.selector, "once the announcement has arrived");
        assertOk(trySend(A, C));
        b.outbox.withdrawReplacement(C);
        assertOk(trySend(B, C));
    }

    function test_anExpiredDestinationClosesAllButTheWayToTheLockingChain() public {
        sendAs(ALICE, Transfer(A, B, 0, 5 ether, ALICE, SUBMITTER), 0);
        relay(A, B);
        uint256 end = b.inbox.tableEnd(C);
        pass(20 days);
        endEpoch(b);
        for (uint64 other = A; other <= C; other += 2) {
            relay(B, other);
            relay(other, B);
        }
        vm.warp(end);
        assertOk(trySend(B, C));
        pass(1);
        assertEq(trySend(B, C), RouteLinks.RemoteSetExpired.selector);
        assertOk(trySend(B, A));
    }

    function test_nothingIsSentOnceTheOwnSetHasExpiredOnTheDestination() public {
        vm.warp(b.outbox.confirmedSetExpiry(A) + 1);
        assertEq(trySend(B, A), RouteLinks.OwnSetExpired.selector);
    }

    // Forgeries

    function test_aForgedFailureRefundsNothing() public {
        Transfer memory t = send(A, B, 1 ether);
        assertOk(forge(B, A, answerTo(sentEntry(A, B, t.index), FAILED)));
        assertOk(forge(B, A, answerTo(sentEntry(A, B, t.index), EXPIRED)));
        assertEq(balanceOn(A, ALICE), 999 ether);
    }

    function test_aTransferIsNotPaidAfterAnExpiredCopyWasRefunded() public {
        Transfer memory t = send(A, B, 1 ether);
        Entry memory copy = transferEntry(t);
        copy.deadline = 1;
        forge(A, B, copy);
        assertOk(refund(t));
        rewind(A, B);
        assertEq(relay(A, B), TokenRoute.AlreadyRejected.selector);
        assertEq(supplyOn(B), 0);
    }

    function test_aTransferIsNeitherPaidNorRejectedAfterACopyWasPaid() public {
        Transfer memory t = send(A, B, 1 ether);
        assertOk(forge(A, B, transferEntry(t)));
        rewind(A, B);
        assertOk(relay(A, B));
        assertEq(supplyOn(B), 1e6);
        assertEq(tryReject(t), TokenRoute.AlreadyPaid.selector);
    }

    function test_aTransferThatARewindSkipsCanBeRefunded() public {
        Transfer memory t = send(A, B, 1 ether);
        Entry memory copy = transferEntry(t);
        (copy.deadline, copy.flags) = (1, FLAG_RECEIPT);
        forge(A, B, copy);
        rewind(A, B);
        relay(A, B);
        assertEq(supplyOn(B), 0);
        assertOk(refund(t));
        assertEq(balanceOn(A, ALICE), 1000 ether);
    }

    function test_aVoidPayoutIsNeverReleasedAndAnyAccountCancelsIt() public {
        routes[B].setLimit(A, 1, 1e6);
        assertOk(forge(A, B, theft(A, B, 1 ether)));
        beginRewind(A, B);
        assertEq(tryRelease(B, 1), RoutePayouts.PayoutVoid.selector);
        rewind(A, B);
        assertEq(tryRelease(B, 1), RoutePayouts.PayoutVoid.selector);
        assertEq(tryReleaseOrCancel(B, 1), RoutePayouts.PayoutVoid.selector);
        assertOk(tryCancel(B, 1));
    }

    function test_aGenuinePayoutAmongForgedOnesIsRefunded() public {
        sendAs(ALICE, Transfer(A, B, 0, 1 ether, ALICE, ALICE), 0);
        forge(A, B, theft(A, B, 1e12));
        Transfer memory t = delayedTransfer();
        rewind(A, B);
        pass(1000);
        assertOk(relay(A, B));
        assertEq(tryRelease(B, 1), RoutePayouts.PayoutVoid.selector);
        assertOk(refund(t));
        assertEq(balanceOn(A, ALICE), 999 ether);
        assertEq(routes[B].delayedCount(), 2, "only Alice's displaced transfer has made a new payout");
    }

    function test_aGenuineRejectionReplacesAVoidRefund() public {
        requireVerifierOn(A, B);
        Transfer memory t = expired(1 ether);
        assertOk(forge(B, A, rejectionEntry(t)));
        rewind(B, A);
        assertOk(refund(t));
        assertEq(waitingAmount(A, 1), 0);
        assertEq(waitingAmount(A, 2), 1 ether);
    }

    function keptTheft() private returns (Entry memory e) {
        e = theft(A, B, 2 ether);
        (e.flags, e.gasLimit) = (FLAG_KEEP, 10_000);
        assertNotEq(forge(A, B, e), bytes4(0));
    }

    function test_aKeptForgeryMeetsTheVerifierUnderItsOwnHash() public {
        requireVerifierOn(B, A);
        Entry memory e = keptTheft();
        assertOk(retryKept(A, B, e));
        assertEq(routes[B].causeOf(1), hashOf(A, B, e));
        assertEq(tryRelease(B, 1), RoutePayouts.NotConfirmed.selector);
    }

    function test_aKeptForgeryIsNotPaidOnceItsSetHasExpired() public {
        pass(10 days);
        Entry memory e = keptTheft();
        vm.warp(b.inbox.tableEnd(A) + 1);
        assertEq(retryKept(A, B, e), RouteLinks.RemoteSetExpired.selector);
    }

    function test_aKeptForgeryIsNotPaidAfterARewind() public {
        Entry memory e = keptTheft();
        rewind(A, B);
        assertEq(retryKept(A, B, e), Replacements.EntryIsVoid.selector);
    }
}
