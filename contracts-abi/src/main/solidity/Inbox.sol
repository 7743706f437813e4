// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {EntryData} from "./EntryData.sol";
import {Guarded} from "./Guarded.sol";
import {IsolatedCall} from "./IsolatedCall.sol";
import {Outbox} from "./Outbox.sol";
import {RemoteSets} from "./RemoteSets.sol";
import {Replacements} from "./Replacements.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {Certificate, Entry, FLAG_SYSTEM, StakeTable} from "./Types.sol";
import {EXECUTED, EXPIRED, FAILED, IMessageReceiver, IReceiptReceiver} from "./app/IMessageReceiver.sol";
import {FLAG_ANSWER, FLAG_ASK, FLAG_KEEP, FLAG_RECEIPT, FLAG_REFUND} from "./app/IOutbox.sol";

/// @title Inbox: where certified messages of other chains are executed, in order ([DLV-1])
/// @notice Whoever submits them is trusted with nothing.
contract Inbox is Replacements {
    using EntryData for Entry;
    using EntryData for Entry[];

    /// @notice Gas given to an application that is told what became of its message.
    uint256 public constant RECEIPT_GAS = 300_000;
    /// @notice Gas that `retry` must have, as much as any sender may give: who gave less could use a message up without
    /// effect, where a recipient goes on though a call of its own has run out of gas.
    uint256 public constant RETRY_GAS = 2_000_000;
    /// @notice How long a message can run again. What validators have forged is over soon after them.
    uint256 public constant KEPT_SECONDS = 30 days;
    /// @notice Bytes that are kept of why a call failed.
    uint256 public constant REASON_BYTES_MAX = 256;
    /// @notice Bytes of an answer; the Outbox asks senders to pay for as many.
    uint256 public constant ANSWER_BYTES_MAX = 1024;

    /// @param outcomes a byte for each entry from `firstIndex` on: 1 executed, 2 failed, 3 expired
    event Delivered(
        uint64 indexed source,
        uint64 firstIndex,
        uint64 count,
        uint64 sequence,
        bytes32 acc,
        address submitter,
        bytes outcomes
    );
    /// @param reason the first 256 bytes of why: an error of the recipient's or of ours
    event EntryFailed(uint64 indexed source, uint64 indexed index, bytes reason);
    event ReceiptReceived(uint64 indexed destination, uint64 firstIndex, bytes outcomes, uint256 fees);
    /// @notice The sender of a message was told what became of it.
    /// @param answer what the recipient has returned; if it failed the first 256 bytes of why
    /// @param handled false if the sender did not take it: anybody may `retry`. A plain account has nobody to tell
    /// @param entry number of the entry that brought the answer: what `retry` takes
    event AnswerReceived(
        uint64 indexed destination, uint64 indexed index, uint8 outcome, bytes answer, bool handled, uint64 entry
    );
    /// @notice A message that had failed was run again, and is executed.
    event Retried(uint64 indexed source, uint64 indexed index);

    /// @notice Others certify what follows this entry.
    error EpochEnds(uint64 index);
    error AlreadyDelivered(uint64 count);
    error Gap(uint64 expected, uint64 found);
    error WrongSequence(uint64 last, uint64 found);
    error OnlyPlainAccount(address caller);
    error NotKept(bytes32 entry);
    error DeadlinePassed(uint256 deadline);
    error NoEntries();
    /// @notice Why an entry failed that called nobody: there is no code at its recipient, or it is the bridge itself.
    error CannotBeCalled(address recipient);
    /// @notice Stands for the reason of a call that gave none: its gas ran out, or its code says nothing.
    error NoReasonGiven();
    /// @notice Why a question failed: its answer would not fit.
    error AnswerTooLong(uint256 bytesGiven, uint256 bytesMax);
    error UnknownSystemEntry();
    /// @notice Why a message failed whose payout the destination's administrator has cancelled.
    error PayoutCancelled();

    constructor(Outbox outbox_, address guardian) Guarded(guardian) RemoteSets(outbox_) {}

    /// @dev At the top of a transaction, where no code of anybody's stands around the call: a recipient's lock, or how deep
    /// the calls already are, would decide over messages. So nothing can be entered twice either. An account with code
    /// may have been called back (EIP-7702).
    modifier onlyPlainAccount() {
        if (msg.sender != tx.origin || msg.sender.code.length != 0) revert OnlyPlainAccount(msg.sender);
        _;
    }

    /// @notice What has been accepted of a source's stream.
    function stream(uint64 source) external view returns (uint64 count, uint64 sequence, uint64 epoch, bytes32 acc) {
        Source storage s = sources[source];
        return (s.count, s.sequence, _epochOf(s.table), s.acc);
    }

    /// @notice Accepts certified entries in index order and executes each in isolation ([DLV-1]). Their fees go to this
    /// chain's validators: most to the one that delivers, and the rest by stake.
    /// @param entries a contiguous run; what was accepted before is skipped ([DLV-3])
    function deliver(uint64 source, Entry[] calldata entries, Certificate calldata certificate)
        external
        onlyPlainAccount
    {
        entries = _some(entries);
        (bytes32[] memory hashes, uint64 count, bytes32 acc, uint256 voidUntil) = _accept(source, entries, certificate);
        phase = DELIVERING;
        (bytes memory outcomes, uint128 fees, bool isAsked) = _executeAll(source, entries, hashes, voidUntil);
        phase = IDLE;
        uint64 first;
        unchecked {
            first = count - uint64(outcomes.length) + 1;
        }
        emit Delivered(source, first, count, certificate.sequence, acc, msg.sender, outcomes);
        if (isAsked) outbox.sendReceipt(source, msg.sender, SystemPayload.encodeOutcomes(first, outcomes, fees));
    }

    /// @notice Runs again what has failed, with at least `RETRY_GAS`; anybody may call. Once it succeeds it is over. Order is
    /// lost here: a message may run long after younger ones, whenever somebody likes.
    /// @param entry as it was delivered: a message that its sender wants kept, for `KEPT_SECONDS`, while its deadline lasts
    /// and no pause is on; or an answer that its application did not take
    function retry(uint64 source, Entry calldata entry) external onlyPlainAccount {
        bytes32 id = keccak256(abi.encode(source, entry));
        if (block.timestamp > kept[id]) revert NotKept(id);
        delete kept[id];
        bytes32 hash = entry.hashOf(source, destination);
        checkStanding(source, hash);
        if (entry.flags & FLAG_SYSTEM != 0) {
            (uint64 index, uint8 outcome, address sender, bytes calldata answer, bytes calldata sent) =
                SystemPayload.decodeAnswer(entry.payload);
            _call(source, sender, entry.index, _receiptCall(source, index, outcome, answer, sent, hash));
            emit AnswerReceived(source, index, outcome, answer, true, entry.index);
        } else {
            if (entry.deadline != 0 && block.timestamp > entry.deadline) revert DeadlinePassed(entry.deadline);
            if (isPaused(source)) revert IsPaused();
            bytes memory data =
                abi.encodeCall(IMessageReceiver.onMessageDelivered, (source, entry.index, entry.sender, entry.payload));
            _call(source, entry.recipient, entry.index, abi.encodePacked(data, hash));
            emit Retried(source, entry.index);
        }
    }

    /// @notice Settles a claim for a cancelled payout (`Outbox.claims`, [DLV-6]); permissionless. A transfer is refunded
    /// as one that failed, which takes `RETRY_GAS`.
    /// @param cause as `ClaimOpened` says
    /// @param entry as it was sent from here to that chain; the StakeRegistry must have noted the accumulator at its index
    /// @param accBefore the accumulator before it
    function claim(uint64 chain, bytes32 cause, Entry calldata entry, bytes32 accBefore) external onlyPlainAccount {
        checkStanding(chain, cause);
        if (!outbox.settleClaim(chain, cause, entry, accBefore)) return;
        bytes memory reason = abi.encodeWithSelector(PayoutCancelled.selector);
        _call(chain, entry.sender, entry.index, _receiptCall(chain, entry.index, FAILED, reason, entry.payload, cause));
    }

    /// Calls with at least `RETRY_GAS`, and fails as the call does.
    /// The TokenBridge is not called while the source's validator set is expired. Forged entries become void only after a notice
    /// without any pause, so forgers could otherwise store failed transfers and claims, and have them paid during that notice.
    function _call(uint64 source, address to, uint64 index, bytes memory data) private {
        if (to.code.length == 0) revert CannotBeCalled(to);
        uint256 end = _endOf(sources[source].table);
        if (block.timestamp > end && to == outbox.bridge()) revert TableEnded(end);
        IsolatedCall.requireGas(RETRY_GAS, index);
        if (!LowLevelCall.callNoReturn(to, data)) LowLevelCall.bubbleRevert();
    }

    /// Every call of an application ends with the hash of the entry that caused it.
    function _receiptCall(uint64 source, uint64 index, uint8 outcome, bytes memory answer, bytes calldata sent, bytes32 cause)
        private
        pure
        returns (bytes memory)
    {
        return abi.encodePacked(abi.encodeCall(IReceiptReceiver.onReceipt, (source, index, outcome, answer, sent)), cause);
    }

    /// Entries, if there are any. A function, so that the compiler keeps where they are instead of reading it again for each one.
    function _some(Entry[] calldata entries) private pure returns (Entry[] calldata) {
        if (entries.length != 0) return entries;
        revert NoEntries();
    }

    /// Continues the stream's hash chain with the entries that are new ([OUT-1]), requires a certificate for where it ends,
    /// and takes it up.
    /// @return hashes of the entries that are new
    function _accept(uint64 source, Entry[] calldata entries, Certificate calldata c)
        private
        returns (bytes32[] memory hashes, uint64 count, bytes32 acc, uint256 voidUntil)
    {
        Source storage stored = sources[source];
        Source memory s = stored;
        if (s.table == address(0)) revert UnknownSource(source);
        if (s.isMarkedPaused) {
            if (isPaused(source)) revert IsPaused();
            _checkWound(source);
            voidUntil = recoveryOf[source].voidUntil;
        }
        (hashes, count, acc) = _extend(source, s.count, s.acc, entries);
        uint64 sequence = c.sequence;
        if (sequence > type(uint40).max || sequence <= s.sequence) revert WrongSequence(s.sequence, sequence);
        _verify(s.table, attestationDigest(source, c.epoch, sequence, count, acc, c.header), c);
        (stored.count, stored.sequence, stored.acc) = (uint48(count), uint40(sequence), acc);
    }

    function _extend(uint64 source, uint64 last, bytes32 acc, Entry[] calldata entries)
        private
        view
        returns (bytes32[] memory hashes, uint64, bytes32)
    {
        unchecked {
            uint256 count = last;
            uint256 first = entries.get(0).indexOf();
            uint256 skip = first <= count ? count + 1 - first : 0;
            if (skip >= entries.length) revert AlreadyDelivered(last);
            hashes = new bytes32[](entries.length - skip);
            uint64 to = destination;
            for (uint256 i = skip; i < entries.length; i++) {
                Entry calldata e = entries.get(i);
                if (e.indexOf() != ++count) revert Gap(uint64(count), uint64(e.indexOf()));
                bytes32 hash = e.hashOf(source, to);
                assembly ("memory-safe") {
                    mstore(add(add(hashes, 32), shl(5, sub(i, skip))), hash)
                }
                acc = EntryData.extend(acc, hash);
            }
            return (hashes, uint64(count), acc);
        }
    }

    /// @return outcomes of the entries that are new
    /// @return fees that they carry
    /// @return isAsked whether the source is told the outcomes: somebody asked, or there are fees
    function _executeAll(uint64 source, Entry[] calldata entries, bytes32[] memory hashes, uint256 voidUntil)
        private
        returns (bytes memory outcomes, uint128 fees, bool isAsked)
    {
        unchecked {
            outcomes = new bytes(hashes.length);
            uint256 skip = entries.length - hashes.length;
            uint256 flags = 0;
            for (uint256 i = 0; i < hashes.length; i++) {
                Entry calldata e = entries.get(skip + i);
                bytes32 hash;
                assembly ("memory-safe") {
                    hash := mload(add(add(hashes, 32), shl(5, i)))
                }
                uint256 outcome = e.indexOf() > voidUntil ? 0 : _formerOutcome(source, e, hash);
                if (outcome == 0) {
                    outcome = _execute(source, e, hash);
                    fees += uint128(e.feeOf());
                    flags |= e.flagsOf();
                } else {
                    // The source's backlog waits for a receipt of this entry too ([OUT-6]).
                    flags |= FLAG_RECEIPT;
                }
                assembly ("memory-safe") {
                    mstore8(add(add(outcomes, 32), i), outcome)
                }
            }
            return (outcomes, fees, fees != 0 || flags & FLAG_RECEIPT != 0);
        }
    }

    function _execute(uint64 source, Entry calldata e, bytes32 hash) private returns (uint8) {
        uint256 flags = e.flagsOf();
        if (flags & FLAG_SYSTEM != 0) return _executeSystem(source, e, hash);
        (address sender, address to, uint256 gasLimit, uint256 deadline) = e.callOf();
        if (deadline != 0 && block.timestamp > deadline) {
            if (flags & (FLAG_RECEIPT | FLAG_REFUND) != 0) _answer(source, e, EXPIRED, "");
            return EXPIRED;
        }
        // Not the bridge itself: nobody's message speaks for it.
        if (to.code.length == 0 || to == address(this) || to == address(outbox)) {
            return _fail(source, e, abi.encodeWithSelector(CannotBeCalled.selector, to));
        }
        bool ok;
        if (flags & FLAG_ASK == 0) {
            bytes4 selector = IMessageReceiver.onMessageDelivered.selector;
            ok = IsolatedCall.tryCall(to, gasLimit, selector, source, e.indexOf(), uint160(sender), e.payloadOf(), hash);
        } else {
            ok = IsolatedCall.tryRead(to, gasLimit, e.indexOf(), e.payloadOf());
        }
        if (!ok) {
            bytes memory reason = IsolatedCall.returned(REASON_BYTES_MAX);
            return _fail(source, e, reason.length == 0 ? abi.encodeWithSelector(NoReasonGiven.selector) : reason);
        }
        if (flags & FLAG_ANSWER != 0) return _answerExecuted(source, e);
        return EXECUTED;
    }

    /// Half of a value is none: a question whose answer is too long has failed. What else is returned may be cut.
    function _answerExecuted(uint64 source, Entry calldata e) private returns (uint8) {
        uint256 size = IsolatedCall.returnedBytes();
        if (size > ANSWER_BYTES_MAX && e.flagsOf() & FLAG_ASK != 0) {
            return _fail(source, e, abi.encodeWithSelector(AnswerTooLong.selector, size, ANSWER_BYTES_MAX));
        }
        _answer(source, e, EXECUTED, IsolatedCall.returned(ANSWER_BYTES_MAX));
        return EXECUTED;
    }

    function _fail(uint64 source, Entry calldata e, bytes memory reason) private returns (uint8) {
        uint256 flags = e.flagsOf();
        if (flags & FLAG_KEEP != 0) kept[keccak256(abi.encode(source, e))] = block.timestamp + KEPT_SECONDS;
        if (flags & (FLAG_RECEIPT | FLAG_REFUND) != 0) _answer(source, e, FAILED, reason);
        return _refuse(source, e, reason);
    }

    function _refuse(uint64 source, Entry calldata e, bytes memory reason) private returns (uint8) {
        emit EntryFailed(source, e.index, reason);
        return FAILED;
    }

    /// Tells the sender what became of its message ([DLV-4]).
    function _answer(uint64 source, Entry calldata e, uint8 outcome, bytes memory answer) private {
        if (outcome != EXECUTED) isRefunded[_messageOf(source, e)] = true;
        outbox.sendSystem(source, SystemPayload.encodeAnswer(e.index, outcome, e.sender, answer, e.payload));
    }

    /// Takes up what the other chain's contracts report ([DLV-4], [EPOCH-1]); what this one can't read harms nobody.
    function _executeSystem(uint64 source, Entry calldata e, bytes32 hash) private returns (uint8) {
        bytes calldata payload = e.payloadOf();
        uint8 kind = SystemPayload.kindOf(payload);
        if (kind == SystemPayload.OUTCOMES) {
            (uint64 first, bytes calldata outcomes, uint128 fees) = SystemPayload.decodeOutcomes(payload);
            if (fees > 0) _credit(source, fees, e.recipient);
            outbox.noteExecuted(source, first + outcomes.length - 1);
            emit ReceiptReceived(source, first, outcomes, fees);
            return EXECUTED;
        }
        if (kind == SystemPayload.ANSWER) {
            _tellSender(source, e, hash);
            return EXECUTED;
        }
        if (kind == SystemPayload.TABLE) return _endEpoch(source, e);
        if (kind == SystemPayload.CONFIRMATION) {
            outbox.confirm(source, SystemPayload.decodeConfirmation(payload), e.sender);
            return EXECUTED;
        }
        if (kind == SystemPayload.DISTURBANCE) {
            outbox.receiveDisturbance(source);
            return EXECUTED;
        }
        if (kind == SystemPayload.NOTICE) {
            outbox.receiveNotice(source, payload[1] != 0);
            return EXECUTED;
        }
        if (kind == SystemPayload.CANCELLATION) {
            outbox.receiveCancellation(source, hash, SystemPayload.decodeCancellation(payload));
            return EXECUTED;
        }
        return _refuse(source, e, abi.encodeWithSelector(UnknownSystemEntry.selector));
    }

    /// Only a validator earns by submitting: any account can copy a pending delivery. Receipts of version 1 name no submitter.
    function _credit(uint64 source, uint256 fees, address submitter) private {
        address table = sources[source].table;
        if (submitter == address(0)) return outbox.creditFees(source, _epochOf(table), fees);
        outbox.creditDelivery(source, _epochOf(table), fees, _hasKey(table, submitter) ? submitter : address(0));
    }

    /// The validators who certified this entry have named the next ones, and certify nothing behind it ([EPOCH-1]).
    function _endEpoch(uint64 source, Entry calldata e) private returns (uint8) {
        StakeTable memory next = SystemPayload.decodeTable(e.payload);
        // They, or later ones, were named meanwhile ([EPOCH-8]).
        uint256 last = _epochOf(sources[source].table);
        if (next.epoch <= last && next.epoch != 0) return EXECUTED;
        if (e.index != sources[source].count) revert EpochEnds(e.index);
        if (next.epoch != last + 1 || !_takeUp(source, next)) {
            return _refuse(source, e, abi.encodeWithSelector(UnsoundTable.selector));
        }
        outbox.sendSystem(source, SystemPayload.encodeConfirmation(next.epoch));
        return EXECUTED;
    }

    function _tellSender(uint64 source, Entry calldata e, bytes32 hash) private {
        (uint64 index, uint8 outcome, address sender, bytes calldata answer, bytes calldata sent) =
            SystemPayload.decodeAnswer(e.payload);
        // The Outbox believes the Inbox, and has sent nothing itself: a chain that lies may name it.
        bool handled = sender.code.length == 0
            || (sender != address(outbox)
                && IsolatedCall.tryCall(sender, RECEIPT_GAS, index, _receiptCall(source, index, outcome, answer, sent, hash)));
        if (!handled) {
            // Only what becomes of a message that was sent: a chain that lies must not put answers by for later ones.
            (uint64 sentCount,) = outbox.stream(source);
            if (index <= sentCount) kept[keccak256(abi.encode(source, e))] = type(uint256).max;
        }
        emit AnswerReceived(source, index, outcome, answer, handled, e.index);
    }
}
