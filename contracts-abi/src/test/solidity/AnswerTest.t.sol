// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Inbox} from "mallard/Inbox.sol";
import {Outbox} from "mallard/Outbox.sol";
import {RemoteSets} from "mallard/RemoteSets.sol";
import {Entry} from "mallard/Types.sol";
import {EXECUTED, EXPIRED, FAILED, IMessageReceiver, IReceiptReceiver} from "mallard/app/IMessageReceiver.sol";
import {FLAG_ANSWER, FLAG_ASK, FLAG_RECEIPT, FLAG_REFUND} from "mallard/app/IOutbox.sol";
import {Burner, Recorder} from "./Receivers.sol";
import {World} from "./World.sol";

/// @dev Returns, or reverts with, as much as it is told.
contract Talker is IMessageReceiver {
    uint256 public value = 42;

    function onMessageDelivered(uint64, uint64, address, bytes calldata payload) external pure {
        (uint256 size, bool isReason) = abi.decode(payload, (uint256, bool));
        say(size, isReason);
    }

    function say(uint256 size, bool isReason) public pure {
        assembly {
            mstore(0, 0x0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f20)
            if isReason { revert(0, size) }
            return(0, size)
        }
    }

    function setValue(uint256 value_) external returns (uint256) {
        return value = value_;
    }
}

/// @dev Hands each question on to whoever asks, and says what became of it.
contract Mirror {
    fallback(bytes calldata call) external returns (bytes memory answer) {
        (, answer) = msg.sender.call(call);
    }
}

/// @dev Remembers what it was told, however long it is.
contract Listener is IReceiptReceiver {
    uint256 public count;
    uint8 public outcome;
    bytes32 public answer;
    bytes32 public payload;

    function onReceipt(uint64, uint64, uint8 outcome_, bytes calldata answer_, bytes calldata payload_) external {
        (outcome, answer, payload) = (outcome_, keccak256(answer_), keccak256(payload_));
        count++;
    }
}

/// [DLV-4] The sender is told what became of its message, and what the recipient had to say.
contract AnswerTest is World {
    Listener private dapp;
    Talker private talker;

    function setUp() public override {
        super.setUp();
        dapp = new Listener();
        talker = new Talker();
    }

    function send(address to, uint8 flags, uint64 deadline, bytes memory payload) private {
        vm.prank(address(dapp));
        a.outbox.send(B, to, GAS, flags, deadline, payload);
    }

    function ask(address to, bytes memory call) private {
        send(to, FLAG_ASK, 0, call);
        settle();
    }

    function requireTold(uint256 times, uint8 outcome, bytes memory answer) private view {
        assertEq(dapp.count(), times);
        assertEq(dapp.outcome(), outcome);
        assertEq(dapp.answer(), keccak256(answer));
    }

    function firstBytes(uint256 size) private view returns (bytes memory said) {
        try talker.say(size, true) {}
        catch (bytes memory reason) {
            return reason;
        }
    }

    /// However much a recipient returns or reverts with: the answer has its limit, the reason too.
    function testFuzz_answersAndReasonsAreCut(uint256 size, bool isReason) public {
        size = bound(size, 0, 24_576);
        send(address(talker), FLAG_ANSWER, 0, abi.encode(size, isReason));
        settle();
        uint256 most = isReason ? 256 : 1024;
        bytes memory said = firstBytes(size < most ? size : most);
        if (isReason && size == 0) said = abi.encodeWithSelector(Inbox.NoReasonGiven.selector);
        requireTold(1, isReason ? FAILED : EXECUTED, said);
        assertEq(dapp.payload(), keccak256(abi.encode(size, isReason)));
    }

    function test_expiredMessagesHaveNoAnswer() public {
        send(address(talker), FLAG_ANSWER, uint64(time()), abi.encode(5, false));
        pass(1);
        settle();
        requireTold(1, EXPIRED, "");
    }

    /// Who asked for refunds only is not called for what was executed, but hears why something failed.
    function test_refundsHaveReasonsToo() public {
        for (uint8 flags = FLAG_RECEIPT; flags <= FLAG_REFUND; flags++) {
            send(address(talker), flags, 0, abi.encode(5, false));
            settle();
            assertEq(dapp.count(), flags - 1);
            send(address(talker), flags, 0, abi.encode(5, true));
            settle();
            requireTold(flags, FAILED, hex"0102030405");
        }
    }

    /// The largest payload and the largest answer come back together.
    function test_everythingFitsTheWayBack() public {
        bytes memory payload = new bytes(8192);
        bytes memory head = abi.encode(1024, false);
        for (uint256 i = 0; i < head.length; i++) payload[i] = head[i];
        send(address(talker), FLAG_ANSWER, 0, payload);
        settle();
        requireTold(1, EXECUTED, firstBytes(1024));
        assertEq(dapp.payload(), keccak256(payload));
    }

    function test_questionsAreAnswered() public {
        ask(address(talker), abi.encodeCall(talker.value, ()));
        requireTold(1, EXECUTED, abi.encode(42));
        ask(address(b.otherToken), abi.encodeWithSignature("symbol()"));
        requireTold(2, EXECUTED, abi.encode("OT"));
    }

    /// Half an answer would be taken for another one.
    function test_answerThatIsTooLongIsAFailure() public {
        ask(address(talker), abi.encodeCall(Talker.say, (1024, false)));
        requireTold(1, EXECUTED, firstBytes(1024));
        ask(address(talker), abi.encodeCall(Talker.say, (1025, false)));
        requireTold(2, FAILED, abi.encodeWithSelector(Inbox.AnswerTooLong.selector, 1025, 1024));
        ask(address(talker), abi.encodeCall(Talker.say, (24_576, false)));
        requireTold(3, FAILED, abi.encodeWithSelector(Inbox.AnswerTooLong.selector, 24_576, 1024));
    }

    /// Whoever asks chooses what the Inbox says, word for word. It can change nothing: neither in a contract that
    /// believes the Inbox, nor in the bridge.
    function test_questionsChangeNothing() public {
        ask(address(talker), abi.encodeCall(Talker.setValue, (7)));
        requireTold(1, FAILED, abi.encodeWithSelector(Inbox.NoReasonGiven.selector));
        assertEq(talker.value(), 42);

        bytes memory transfer = abi.encodePacked(A, address(a.token), uint256(1 ether), address(dapp), address(dapp));
        bytes memory forged = abi.encodeCall(IMessageReceiver.onMessageDelivered, (A, 1, address(a.bridge), transfer));
        ask(address(b.bridge), forged);
        assertEq(dapp.outcome(), FAILED);
        assertEq(b.otherToken.totalSupply(), 0);

        Recorder recorder = new Recorder();
        ask(address(recorder), forged);
        assertEq(dapp.outcome(), FAILED);
        assertEq(recorder.count(), 0);
    }

    /// The Outbox believes the Inbox, and is not even asked by it; the Inbox doesn't ask itself.
    function test_nobodyAsksTheBridgeItself() public {
        address[3] memory nobody = [address(b.outbox), address(b.inbox), makeAddr("no code")];
        for (uint256 i = 0; i < 3; i++) {
            ask(nobody[i], abi.encodeCall(Outbox.sendSystem, (A, "")));
            requireTold(i + 1, FAILED, abi.encodeWithSelector(Inbox.CannotBeCalled.selector, nobody[i]));
        }
    }

    function test_questionsEnterNothingAgain() public {
        address mirror = address(new Mirror());
        Entry memory entry;
        ask(mirror, abi.encodeCall(Inbox.retry, (A, entry)));
        requireTold(1, EXECUTED, abi.encodeWithSelector(Inbox.OnlyPlainAccount.selector, mirror));
        ask(mirror, abi.encodeCall(RemoteSets.tableEnd, (A)));
        requireTold(2, EXECUTED, abi.encode(b.inbox.tableEnd(A)));
    }

    /// A question that burns its gas, or one whose gas is too little, fails alone.
    function test_questionsAreIsolated() public {
        Recorder recorder = new Recorder();
        send(address(new Burner()), FLAG_ASK, 0, "burn");
        send(address(recorder), 0, 0, "next");
        settle();
        assertEq(recorder.count(), 1);
        requireTold(1, FAILED, abi.encodeWithSelector(Inbox.NoReasonGiven.selector));
    }

    /// A chain that lies may write any answer: what is not one is refused, and blocks nobody.
    function testFuzz_malformedAnswersReachNobody(uint8 outcome, uint16 length, bytes calldata rest) public {
        bytes memory payload = abi.encodePacked(uint8(2), uint64(1), outcome, address(dapp), length, rest);
        vm.prank(address(b.inbox));
        b.outbox.sendSystem(A, payload);
        relay(B);
        bool isAnswer = outcome >= EXECUTED && outcome <= EXPIRED && length <= rest.length;
        assertEq(dapp.count(), isAnswer ? 1 : 0);
        if (isAnswer) assertEq(dapp.answer(), keccak256(rest[:length]));
        assertEq(outcomesIn(vm.getRecordedLogs()), isAnswer ? bytes(hex"01") : bytes(hex"02"));
    }
}
