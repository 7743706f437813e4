// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Vm} from "forge-std/Vm.sol";
import {Fees} from "mallard/Fees.sol";
import {Guarded} from "mallard/Guarded.sol";
import {Inbox} from "mallard/Inbox.sol";
import {IsolatedCall} from "mallard/IsolatedCall.sol";
import {RemoteSets} from "mallard/RemoteSets.sol";
import {Certificate, Entry} from "mallard/Types.sol";
import {IReceiptReceiver} from "mallard/app/IMessageReceiver.sol";
import {Burner, HugeAnswer, HugeReason, Recorder, Reenterer, StubbornSender} from "./Receivers.sol";
import {World} from "./World.sol";

/// [DLV-1] [DLV-3] [DLV-4] Order, isolation, expiry, receipts.
contract InboxTest is World {
    Recorder private recorder;

    function bindsBridges() internal pure override returns (bool) {
        return false;
    }

    function setUp() public override {
        super.setUp();
        recorder = new Recorder();
    }

    function send(address to, uint8 flags) private {
        a.outbox.send(B, to, GAS, flags, 0, "payload");
    }

    function sendMany(uint256 count) private {
        for (uint256 i = 0; i < count; i++) send(address(recorder), 0);
    }

    function deliver(uint256 first, uint256 last) private {
        submit(A, entriesOf(A, first, last), certify(A, last, ALL));
    }

    // --- order ---

    /// [DLV-1] However a stream is cut, and however much of what was accepted is repeated, every entry is executed once
    /// and in order.
    function testFuzz_anyCutExecutesEachEntryOnceInOrder(uint256 seed) public {
        uint256 total = 12;
        sendMany(total);
        uint256 done = 0;
        while (done < total) {
            seed = uint256(keccak256(abi.encode(seed)));
            uint256 last = done + 1 + seed % (total - done);
            uint256 first = 1 + (seed >> 64) % (done + 1);
            deliver(first, last);
            done = last;
            (uint64 count, uint64 sequence,, bytes32 acc) = b.inbox.stream(A);
            assertEq(count, done);
            assertEq(sequence, sequences[A]);
            assertEq(acc, accOf(A, done));
        }
        assertEq(recorder.count(), total);
        for (uint256 i = 0; i < total; i++) assertEq(recorder.indexes(i), i + 1);
    }

    /// [DLV-3] A second submission changes nothing, and costs little.
    function test_repeatedDeliveryIsRefusedBeforeSignaturesAreChecked() public {
        sendMany(2);
        Entry[] memory entries = entriesOf(A, 1, 2);
        Certificate memory c = certify(A, 2, ALL);
        submit(A, entries, c);
        uint256 before = gasleft();
        vm.expectRevert(abi.encodeWithSelector(Inbox.AlreadyDelivered.selector, 2));
        submit(A, entries, c);
        assertLt(before - gasleft(), 40_000);
        assertEq(recorder.count(), 2);
    }

    function test_gapsAndDisorderAreRefused() public {
        sendMany(3);
        Entry[] memory entries = entriesOf(A, 2, 3);
        Certificate memory c = certify(A, 3, ALL);
        vm.expectRevert(abi.encodeWithSelector(Inbox.Gap.selector, 1, 2));
        submit(A, entries, c);
        entries = entriesOf(A, 1, 3);
        (entries[1], entries[2]) = (entries[2], entries[1]);
        vm.expectRevert(abi.encodeWithSelector(Inbox.Gap.selector, 2, 3));
        submit(A, entries, c);
        vm.expectRevert(Inbox.NoEntries.selector);
        submit(A, new Entry[](0), c);
    }

    /// The bundle number never goes back, so that [GC-3] can trust it.
    function test_olderBundleNumberIsRefused() public {
        sendMany(2);
        collect();
        sequences[A] = 8;
        deliver(1, 1);
        sequences[A] = 8;
        Entry[] memory entries = entriesOf(A, 2, 2);
        Certificate memory c = certify(A, 2, ALL);
        vm.expectRevert(abi.encodeWithSelector(Inbox.WrongSequence.selector, 9, 9));
        submit(A, entries, c);
    }

    function test_skippingBeyondTheEntriesIsRefused() public {
        sendMany(3);
        deliver(1, 3);
        send(address(recorder), 0);
        Entry[] memory entries = entriesOf(A, 1, 2);
        entries[1].index = 100;
        Certificate memory c = certify(A, 4, ALL);
        vm.expectRevert(abi.encodeWithSelector(Inbox.AlreadyDelivered.selector, 3));
        submit(A, entries, c);
    }

    // --- isolation ---

    /// [DLV-1] A bad recipient is its sender's problem: those before and after it are executed.
    function test_badRecipientsHarmNobody() public {
        Reenterer reenterer = new Reenterer();
        address[7] memory bad = [
            address(new HugeReason()), address(new Burner()), address(new HugeAnswer()), address(reenterer),
            makeAddr("no code"), address(b.inbox), address(b.outbox)
        ];
        for (uint256 i = 0; i < bad.length; i++) {
            send(bad[i], 0);
            send(address(recorder), 0);
        }
        Entry[] memory entries = entriesOf(A, 1, 14);
        reenterer.arm(b.inbox, A, entries, certify(A, 14, ALL));
        Certificate memory c = certify(A, 14, ALL);
        uint256 before = gasleft();
        submit(A, entries, c);
        assertLt(before - gasleft(), 4_000_000, "a huge answer costs the submitter nothing");
        assertEq(recorder.count(), 7);
        assertTrue(reenterer.wasRefused());
        // huge reason, burner: failed; huge answer, re-enterer: executed; no code, Inbox, Outbox: failed
        assertEq(outcomesIn(vm.getRecordedLogs()), hex"0201020101010101020102010201");
    }

    /// Should validators certify a word beyond its type, it is cut to it: the Outbox stays out of reach of messages.
    function test_wordsBeyondTheirTypeReachNothing() public {
        send(address(b.outbox), 0);
        Entry[] memory entries = entriesOf(A, 1, 1);
        Entry memory e = entries[0];
        uint256 dirty = uint256(uint160(e.recipient)) | (1 << 255);
        bytes32 hash =
            keccak256(abi.encode(A, B, e.index, e.sender, dirty, e.gasLimit, e.flags, e.deadline, e.fee, keccak256(e.payload)));
        Certificate memory c = certifyAcc(A, 1, keccak256(abi.encode(bytes32(0), hash)), ALL);
        bytes memory call = abi.encodeCall(Inbox.deliver, (A, entries, c));
        // Selector, three words of arguments, the entries' count and offset, index and sender.
        uint256 place = 4 + 32 * 7;
        assertEq(call[place], 0);
        call[place] = 0x80;
        vm.prank(SUBMITTER, SUBMITTER);
        (bool ok,) = address(b.inbox).call(call);
        assertTrue(ok);
        assertEq(outcomesIn(vm.getRecordedLogs()), hex"02");
    }

    function test_reasonIsCutTo256Bytes() public {
        send(address(new HugeReason()), 0);
        Entry[] memory entries = entriesOf(A, 1, 1);
        Certificate memory c = certify(A, 1, ALL);
        bytes memory reason = new bytes(256);
        // What lies there in every contract's memory: where free memory begins.
        reason[95] = 0x80;
        vm.expectEmit(address(b.inbox));
        emit Inbox.EntryFailed(A, 1, reason);
        submit(A, entries, c);
    }

    /// A submitter can't make an entry fail by giving too little gas: it is executed with its whole limit or not at all.
    function testFuzz_tooLittleGasFailsTheDeliveryAndNotTheEntry(uint256 gasGiven) public {
        gasGiven = bound(gasGiven, 100_000, 800_000);
        a.outbox.send(B, address(recorder), 300_000, 0, 0, "payload");
        Entry[] memory entries = entriesOf(A, 1, 1);
        Certificate memory c = certify(A, 1, ALL);
        vm.prank(SUBMITTER, SUBMITTER);
        (bool ok,) = address(b.inbox).call{gas: gasGiven}(abi.encodeCall(Inbox.deliver, (A, entries, c)));
        assertEq(recorder.count(), ok ? 1 : 0);
        if (ok) assertGt(recorder.gasGiven(), 295_000);
        (uint64 count,,,) = b.inbox.stream(A);
        assertEq(count, ok ? 1 : 0);
    }

    function test_tooLittleGasIsNamed() public {
        a.outbox.send(B, address(recorder), 2_000_000, 0, 0, "payload");
        Entry[] memory entries = entriesOf(A, 1, 1);
        Certificate memory c = certify(A, 1, ALL);
        vm.prank(SUBMITTER, SUBMITTER);
        (bool ok, bytes memory reason) =
            address(b.inbox).call{gas: 1_500_000}(abi.encodeCall(Inbox.deliver, (A, entries, c)));
        assertFalse(ok);
        assertEq(bytes4(reason), IsolatedCall.InsufficientGas.selector);
    }

    function testFuzz_recipientSeesWhatWasSent(uint64 deadline, bytes calldata payload) public {
        vm.assume(payload.length <= 8192);
        deadline = uint64(bound(deadline, time(), time() + 366 days));
        address dapp = makeAddr("dapp");
        vm.prank(dapp);
        a.outbox.send(B, address(recorder), 2_000_000, 0, deadline, payload);
        relay(A);
        assertEq(recorder.payloads(0), payload);
        assertEq(recorder.lastSender(), dapp);
        assertEq(recorder.indexes(0), 1);
    }

    // --- expiry, receipts, refunds, fees ---

    /// [DLV-4] Executed, failed, expired: the sender's chain learns it, and the sender that asked hears of the last two.
    function test_outcomesComeBack() public {
        Recorder dapp = new Recorder();
        vm.startPrank(address(dapp));
        a.outbox.send(B, address(recorder), GAS, 1, 0, "one");
        a.outbox.send(B, address(new Burner()), 100_000, 1, 0, "two");
        a.outbox.send(B, address(recorder), GAS, 1, uint64(time()), "three");
        vm.stopPrank();
        pass(1);
        relay(A);
        assertEq(sentCount(B), 3, "outcomes and two refunds");
        vm.expectEmit(address(a.inbox));
        emit Inbox.AnswerReceived(B, 2, 2, abi.encodeWithSelector(Inbox.NoReasonGiven.selector), true, 1);
        vm.expectEmit(address(a.inbox));
        emit Inbox.AnswerReceived(B, 3, 3, "", true, 2);
        vm.expectEmit(address(a.inbox));
        emit Inbox.ReceiptReceived(B, 1, hex"010203", 0);
        relay(B);
        assertEq(recorder.count(), 1);
        assertEq(dapp.receiptCount(), 2);
        assertEq(dapp.receipts(0), 2);
        assertEq(dapp.receipts(1), 3);
        assertEq(dapp.lastOutcome(), 3);
        assertEq(dapp.payloads(1), "three");
        assertEq(sentCount(A), 3, "a receipt asks for no receipt");
    }

    /// [DLV-4] Who asks for refunds only hears of failures, and of nothing else.
    function test_quietSenderHearsOfFailuresOnly() public {
        Recorder dapp = new Recorder();
        vm.startPrank(address(dapp));
        a.outbox.send(B, address(recorder), GAS, 2, 0, "fine");
        a.outbox.send(B, makeAddr("no code"), GAS, 2, 0, "bad");
        vm.stopPrank();
        relay(A);
        assertEq(sentCount(B), 1);
        relay(B);
        assertEq(dapp.receiptCount(), 1);
        assertEq(dapp.receipts(0), 2);
    }

    function test_whoDoesNotAskGetsNoReceipt() public {
        send(address(recorder), 0);
        send(makeAddr("no code"), 0);
        relay(A);
        assertEq(sentCount(B), 0);
    }

    /// Fees go to the destination's validators by stake, whatever came of the entries and whoever delivered them.
    function test_validatorsShareTheFeesByStake() public {
        a.outbox.setPrice(B, 1 gwei, 1_000_000);
        uint256 fee = a.outbox.quote(B, GAS, 0, 0);
        vm.deal(address(this), 2 * fee);
        a.outbox.send{value: fee}(B, address(recorder), GAS, 0, 0, "");
        a.outbox.send{value: fee}(B, makeAddr("no code"), GAS, 0, 0, "");
        settle();
        assertEq(a.outbox.feesEarned(B, EPOCH), fee / 8, "the rest is for delivering");
        assertEq(a.outbox.feesHeld(B), 0);
        for (uint256 i = 0; i < 4; i++) {
            vm.prank(makeAddr("anybody"));
            a.outbox.payFees(B, EPOCH, i);
            assertEq(validators[i].balance, fee / 8 * stakes[i] / 100 ether);
            vm.expectRevert(abi.encodeWithSelector(Fees.NothingDue.selector, validators[i]));
            a.outbox.payFees(B, EPOCH, i);
        }
        assertEq(SUBMITTER.balance, 0, "who delivers, or copies a delivery, earns nothing by it");
        assertEq(a.outbox.deliveryFeesWaiting(B), fee / 8 * 15);
        assertLt(address(a.outbox).balance - fee / 8 * 15, 4, "what else is left is rounding");
        vm.expectRevert(abi.encodeWithSelector(Fees.NothingDue.selector, address(0)));
        a.outbox.payFees(B, EPOCH, 4);
        vm.expectRevert(abi.encodeWithSelector(RemoteSets.UnknownSource.selector, 7));
        a.outbox.payFees(7, EPOCH, 0);
    }

    function test_refusedReceiptWaitsAndCanBeRetriedOnce() public {
        StubbornSender dapp = new StubbornSender();
        vm.prank(address(dapp));
        a.outbox.send(B, makeAddr("no code"), GAS, 1, 0, "x");
        relay(A);
        bytes memory reason = abi.encodeWithSelector(Inbox.CannotBeCalled.selector, makeAddr("no code"));
        vm.expectEmit(address(a.inbox));
        emit Inbox.AnswerReceived(B, 1, 2, reason, false, 1);
        relay(B);
        assertEq(dapp.receipts(), 0);
        Entry memory refund = entriesOf(B, 1, 1)[0];
        vm.expectRevert("not yet");
        retry(B, refund);
        dapp.setWilling();
        vm.expectEmit(address(a.inbox));
        emit Inbox.AnswerReceived(B, 1, 2, reason, true, 1);
        retry(B, refund);
        assertEq(dapp.receipts(), 1);
        bytes32 id = keccak256(abi.encode(B, refund));
        vm.expectRevert(abi.encodeWithSelector(Inbox.NotKept.selector, id));
        retry(B, refund);
    }

    /// Nobody is there to tell, today or later.
    function test_plainAccountTakesEachAnswer() public {
        address somebody = makeAddr("somebody");
        uint64 deadline = uint64(time());
        vm.prank(somebody);
        a.outbox.send(B, address(recorder), GAS, 2, deadline, "x");
        pass(1);
        relay(A);
        vm.expectEmit(address(a.inbox));
        emit Inbox.AnswerReceived(B, 1, 3, "", true, 1);
        relay(B);
        assertEq(a.inbox.kept(keccak256(abi.encode(B, entriesOf(B, 1, 1)[0]))), 0);
    }

    /// The Outbox does what the Inbox says: another chain must not choose the words.
    function test_outboxIsToldNothing() public {
        send(address(recorder), 0);
        vm.prank(address(b.inbox));
        b.outbox.sendSystem(A, abi.encodePacked(uint8(2), uint64(1), uint8(1), address(a.outbox), uint16(0)));
        vm.expectCall(address(a.outbox), abi.encodePacked(IReceiptReceiver.onReceipt.selector), 0);
        vm.expectEmit(address(a.inbox));
        emit Inbox.AnswerReceived(B, 1, 1, "", false, 1);
        relay(B);
    }

    function testFuzz_nobodyRetriesWhatNeverFailed(Entry calldata entry) public {
        bytes32 id = keccak256(abi.encode(B, entry));
        vm.expectRevert(abi.encodeWithSelector(Inbox.NotKept.selector, id));
        retry(B, entry);
    }

    /// What a system entry holds, certified or not, can't block the stream.
    function testFuzz_malformedSystemEntriesBlockNobody(bytes calldata payload, uint8 kind, uint256 cut) public {
        bytes memory p = abi.encodePacked(uint8(bound(kind, 0, 5)), payload);
        cut = bound(cut, 0, p.length);
        assembly {
            mstore(p, cut)
        }
        vm.prank(address(a.inbox));
        a.outbox.sendSystem(B, p);
        send(address(recorder), 0);
        relay(A);
        assertEq(recorder.count(), 1);
    }

    // --- pause, administration ---

    function test_pauseLosesNothing() public {
        sendMany(1);
        vm.prank(guardian);
        b.inbox.setPaused(A, true);
        Entry[] memory entries = entriesOf(A, 1, 1);
        Certificate memory c = certify(A, 1, ALL);
        vm.expectRevert(Guarded.IsPaused.selector);
        submit(A, entries, c);
        vm.prank(guardian);
        b.inbox.setPaused(A, false);
        submit(A, entries, c);
        assertEq(recorder.count(), 1);
    }

    /// No pause lasts for ever, and pauses one after the other don't add up to one.
    function test_pausesEndByThemselvesAndAreRare() public {
        sendMany(2);
        Entry[] memory entries = entriesOf(A, 1, 2);
        Certificate memory c = certify(A, 2, ALL);
        vm.startPrank(guardian);
        b.inbox.setPaused(A, true);
        uint256 start = time();
        pass(7 days - 1);
        assertTrue(b.inbox.isPaused(A));
        vm.expectRevert(abi.encodeWithSelector(Guarded.PausedTooRecently.selector, start + 70 days));
        b.inbox.setPaused(A, true);
        pass(1);
        assertFalse(b.inbox.isPaused(A));
        vm.stopPrank();
        submit(A, entries, c);
        pass(63 days - 1);
        vm.startPrank(guardian);
        vm.expectRevert(abi.encodeWithSelector(Guarded.PausedTooRecently.selector, start + 70 days));
        b.inbox.setPaused(A, true);
        pass(1);
        b.inbox.setPaused(A, true);
        pass(2 hours);
        b.inbox.setPaused(A, false);
        start = time();
        pass(18 hours - 1);
        vm.expectRevert(abi.encodeWithSelector(Guarded.PausedTooRecently.selector, start + 18 hours));
        b.inbox.setPaused(A, true);
        pass(1);
        b.inbox.setPaused(A, true);
        // A pause of no length, before each message that somebody should not get through.
        b.inbox.setPaused(A, false);
        vm.expectRevert(abi.encodeWithSelector(Guarded.PausedTooRecently.selector, time() + 9 hours));
        b.inbox.setPaused(A, true);
    }

    function test_onlyTheAdministratorAddsSources() public {
        bytes memory table = a.registry.tableUpdate(EPOCH);
        vm.prank(guardian);
        vm.expectRevert(abi.encodeWithSelector(Guarded.OnlyAdmin.selector, guardian));
        b.inbox.addSource(9, table);
        vm.expectRevert(abi.encodeWithSelector(RemoteSets.SourceExists.selector, B));
        b.inbox.addSource(B, table);
        vm.expectRevert(RemoteSets.UnsoundTable.selector);
        b.inbox.addSource(9, hex"02");
    }

    function test_stakeTableIsRead() public {
        (address[] memory k, uint96[] memory s, uint256 u, uint256 r) = b.inbox.stakeTable(A, EPOCH);
        assertEq(keccak256(abi.encode(k, s)), keccak256(abi.encode(validators, stakes)));
        assertEq(u, faulty);
        assertEq(r, faulty);
        vm.expectRevert(abi.encodeWithSelector(RemoteSets.UnknownSource.selector, A));
        b.inbox.stakeTable(A, 2);
    }
}
