// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Evidence} from "mallard/Evidence.sol";
import {Guarded} from "mallard/Guarded.sol";
import {Inbox} from "mallard/Inbox.sol";
import {Replacements} from "mallard/Replacements.sol";
import {Signing} from "mallard/Signing.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {TokenPayouts} from "mallard/TokenPayouts.sol";
import {Certificate, Entry} from "mallard/Types.sol";
import {FLAG_ANSWER, FLAG_KEEP, FLAG_RECEIPT} from "mallard/app/IOutbox.sol";
import {HostileWorld} from "./HostileWorld.sol";

/// [EPOCH-7] [EPOCH-9] B's validators forge. They are slashed, and the stream to A goes on from its last genuine entry.
contract ForgeryTest is HostileWorld {
    uint64 private anchorCount;
    uint64 private anchorSequence;
    bytes32 private anchorAcc;

    /// @dev The reward for a report.
    receive() external payable {}

    function setUp() public override {
        super.setUp();
        settle();
        (anchorCount, anchorSequence,, anchorAcc) = a.inbox.stream(B);
    }

    /// @dev Up to the administrator's last step.
    function reanchor() private {
        outwaitNotice(B);
        endEpoch(b);
        epochs[B] = b.registry.epoch();
        a.inbox.reanchor(B, b.registry.tableUpdate(epochs[B]), anchorCount, anchorSequence);
    }

    function recover() private {
        reanchor();
        a.inbox.unwind(B, anchorAcc, forged);
        relay(B);
    }

    // --- slashing ---

    function test_aForgeryInTheFirstEpochIsSlashed() public {
        forge(B, theft(LOCKED));
        b.registry.report(lie, lieSignatures);
        for (uint256 i = 0; i < validators.length; i++) {
            (, uint256 bond) = b.registry.links(validators[i]);
            assertEq(bond, 0);
        }
    }

    /// Another Outbox on B, which shares a key and A's Inbox with this one, has sent 99 entries.
    function test_aTrueStatementAboutAnotherOutboxCostsNothing() public {
        // Under version 1 the Inbox is known only after a confirmation.
        live();
        address other = isVersion2() ? makeAddr("other Outbox") : address(0);
        bytes32 domain = Signing.attestationDomain(A, address(a.inbox), other);
        bytes memory signature = signShort(keys[0], Signing.attestationDigest(domain, B, A, 1, 1, 99, "acc", 0));
        refused(StakeRegistry.NothingToSlash.selector);
        b.registry.report(Evidence.Attestation(A, 1, 1, 99, "acc", 0), signature);
    }

    function test_anOldKeyIsLiableUntilItsOwnUnbondingEnds() public {
        bytes memory proof = proofOf(b.registry, owner, THIEF_KEY);
        vm.prank(thief);
        b.registry.awake();
        vm.prank(owner);
        b.registry.replaceKey(validators[0], thief, proof);
        uint256 firstEnd = a.inbox.tableEnd(B);
        endEpoch(b);
        assertEq(b.registry.bondFreeAt(validators[0]), firstEnd + 3 days, "at the latest");
        settle();
        assertEq(b.registry.bondFreeAt(validators[0]), time() + 3 days, "once A has confirmed");
        Evidence.Attestation memory t = Evidence.Attestation(A, 1, 1, 99, 0, 0);
        bytes memory signature = signShort(keys[0], a.inbox.attestationDigest(B, 1, 1, 99, 0, 0));
        uint256 before = vm.snapshotState();
        pass(3 days);
        refused(StakeRegistry.NothingToSlash.selector);
        b.registry.report(t, signature);
        vm.revertToState(before);
        vm.warp(b.registry.bondFreeAt(validators[0]) - 1);
        b.registry.report(t, signature);
        assertTrue(b.registry.isSlashed(thief));
    }

    // --- forged sets ---

    function test_aForgedSetExpires() public {
        forge(B, system(thiefTable(2, type(uint64).max)));
        assertEq(a.inbox.tableEnd(B), time() + 31 days);
    }

    function test_aForgedSetCannotSkipEpochs() public {
        forge(B, system(thiefTable(type(uint64).max, time() + 1 days)));
        (,, uint64 epoch,) = a.inbox.stream(B);
        assertEq(epoch, 1);
    }

    // --- recovery ---

    function test_holdersRedeemAfterAForgery() public {
        throttle();
        forge(B, theft(LOCKED));
        b.registry.report(lie, lieSignatures);
        for (uint64 epoch = 2; epoch < 6; epoch++) forge(B, system(thiefTable(epoch, type(uint64).max)));
        a.bridge.cancel(1);
        a.bridge.setLimit(address(a.token), B, 0, 0);
        sendHome(1 ether);
        secretOf[vm.addr(7)] = 7;
        join(b, 7, 100 ether);
        recover();
        assertEq(a.token.balanceOf(alice), 1 ether, "sent while the stream was dead");
        sendHome(LOCKED - 1 ether);
        relay(B);
        assertEq(a.token.balanceOf(alice), LOCKED);
        (uint64 count,,, bytes32 acc) = a.inbox.stream(B);
        assertEq(count, sentCount(B));
        assertEq(acc, accOf(B, count));
    }

    function test_aForgedPayoutThatWaitsBecomesVoid() public {
        throttle();
        forge(B, theft(LOCKED));
        reanchor();
        vm.prank(thief);
        refused(TokenPayouts.PayoutVoid.selector);
        a.bridge.release(1);
        a.inbox.unwind(B, anchorAcc, forged);
        vm.startPrank(thief);
        refused(TokenPayouts.PayoutVoid.selector);
        a.bridge.release(1);
        a.bridge.cancel(1);
        assertEq(escrow(), LOCKED);
    }

    function test_aForgedMessageThatIsKeptBecomesVoid() public {
        a.outbox.announceReplacement(B);
        pass(29 days);
        Entry memory e = Entry(0, thief, bob, GAS, FLAG_KEEP, 0, 0, "");
        forge(B, e);
        endEpoch(b);
        a.inbox.reanchor(B, b.registry.tableUpdate(2), anchorCount, anchorSequence);
        a.inbox.unwind(B, anchorAcc, forged);
        refused(Replacements.EntryIsVoid.selector);
        retry(B, e);
    }

    /// The forgers put a genuine transfer, which pays at once, and one that waits behind their own.
    function test_aGenuineEntryAmongForgedOnesRunsOnce() public {
        for (uint256 i = 1; i <= 3; i++) sendHome(i * 1 ether);
        forge(B, system(""));
        forge(B, entryAt(B, anchorCount + 2));
        throttle();
        forge(B, entryAt(B, anchorCount + 3));
        a.bridge.setLimit(address(a.token), B, 0, 0);
        assertEq(a.token.balanceOf(alice), 2 ether);
        recover();
        assertEq(a.token.balanceOf(alice), 3 ether);
        release(a, 1);
        assertEq(a.token.balanceOf(alice), 6 ether);
        assertEq(escrow(), b.otherToken.totalSupply());
    }

    /// Otherwise a stream whose messages were all copied by forgers would stay full for ever.
    function test_anEntryThatIsPassedOverStillGetsItsReceipt() public {
        sendHome(1 ether);
        forge(B, entryAt(B, anchorCount + 1));
        reanchor();
        a.inbox.unwind(B, anchorAcc, forged);
        uint256 before = sentCount(A);
        relaySome(B, anchorCount + 1, ALL);
        assertEq(sentCount(A), before + 1);
    }

    /// The forgers make a copy of a genuine transfer expire, and B refunds it.
    function test_aGenuineEntryThatWasRefundedDoesNotRun() public {
        sendHome(5 ether);
        Entry memory copy = entryAt(B, anchorCount + 1);
        copy.deadline = 1;
        forge(B, copy);
        relay(A);
        assertEq(b.otherToken.balanceOf(alice), LOCKED);
        recover();
        assertEq(a.token.balanceOf(alice), 0);
        assertEq(escrow(), LOCKED);
    }

    /// A copy that fails silently must not use the genuine one up.
    function test_aGenuineEntryRunsThoughACopyFailed() public {
        sendHome(5 ether);
        Entry memory copy = entryAt(B, anchorCount + 1);
        (copy.deadline, copy.flags) = (1, 0);
        forge(B, copy);
        recover();
        assertEq(a.token.balanceOf(alice), 5 ether);
    }

    /// The forgers copy a genuine transfer to a contract of their own, and ask for its answer.
    function test_anAnswerOfSuccessRefundsNothing() public {
        sendHome(5 ether);
        Entry memory copy = entryAt(B, anchorCount + 1);
        vm.etch(thief, hex"00");
        (copy.recipient, copy.flags) = (thief, FLAG_ANSWER | FLAG_RECEIPT);
        forge(B, copy);
        relay(A);
        recover();
        assertEq(a.token.balanceOf(alice), 5 ether);
        assertEq(escrow(), b.otherToken.totalSupply());
    }

    function test_aRewindFollowsWhatTheInboxAccepted() public {
        forge(B, theft(1));
        bytes32 between = lie.acc;
        forge(B, theft(2));
        refused(Replacements.WrongEntryHashes.selector);
        a.inbox.unwind(B, anchorAcc, forged);
        reanchor();
        vm.prank(guardian);
        a.inbox.setPaused(B, false);
        Entry[] memory next = entriesOf(B, anchorCount + 1, anchorCount + 1);
        vm.prank(SUBMITTER, SUBMITTER);
        (bool ok, bytes memory why) = address(a.inbox).call(abi.encodeCall(Inbox.deliver, (B, next, certifyNothing())));
        assertFalse(ok);
        assertEq(why, abi.encodeWithSelector(Replacements.Unwinding.selector, anchorCount));

        bytes32[] memory one = new bytes32[](1);
        one[0] = forged[0];
        refused(Replacements.WrongEntryHashes.selector);
        a.inbox.unwind(B, between, one);
        one[0] = forged[1];
        a.inbox.unwind(B, between, one);
        bytes32[] memory tooMany = new bytes32[](2);
        (tooMany[0], tooMany[1]) = (hashes(B, 0, 1)[0], forged[0]);
        refused(Replacements.WrongEntryHashes.selector);
        a.inbox.unwind(B, 0, tooMany);
        one[0] = forged[0];
        a.inbox.unwind(B, anchorAcc, one);
        (uint64 count, uint64 sequence,, bytes32 acc) = a.inbox.stream(B);
        assertEq(abi.encode(count, sequence, acc), abi.encode(anchorCount, anchorSequence, anchorAcc));
    }

    function certifyNothing() private pure returns (Certificate memory c) {
        c.sequence = 99;
    }

    function test_nobodyMovesAStreamForwardOrRewindsWithoutTheRole() public {
        outwaitNotice(B);
        bytes memory table = thiefTable(1, time() + 1 days);
        refused(Replacements.WrongAnchor.selector);
        a.inbox.reanchor(B, table, anchorCount + 1, 1);
        vm.prank(thief);
        refused(Guarded.OnlyAdmin.selector);
        a.inbox.reanchor(B, table, 0, 0);
    }

    /// Epoch 1 gets another validator after its fees were paid.
    function test_aReplacedSetSharesOnlyTheFeesThatAreLeft() public {
        a.outbox.payFees(B, 1, 0);
        uint256 left = a.outbox.feesEarned(B, 1) - a.outbox.feesPaid(B, 1, validators[0]);
        outwaitNotice(B);
        a.inbox.reanchor(B, thiefTable(1, time() + 1 days), anchorCount, anchorSequence);
        a.outbox.payFees(B, 1, 0);
        assertEq(thief.balance, left);
    }
}
