// SPDX-License-Identifier: Apache-2.0
// solhint-disable-next-line compiler-version
pragma solidity >=0.8.20;

import {IGatewayBridge} from "../IGatewayBridge.sol";
import {EXECUTED, EXPIRED, FAILED, IMessageReceiver, IReceiptReceiver} from "../IMessageReceiver.sol";
import {FLAG_ANSWER, FLAG_ASK, FLAG_KEEP, FLAG_RECEIPT, FLAG_REFUND, IOutbox} from "../IOutbox.sol";

/// @title The Outbox and the Inbox of one chain of a `MockBridge`; for unit tests only
/// @notice Flags, limits, gas, deadlines and fees work as on the bridge. There are no validators, and any account may
/// call anything. Receipts take no index of the reverse stream here.
contract MockChain is IOutbox, IGatewayBridge {
    struct Entry {
        address sender;
        uint64 deadline;
        uint32 gasLimit;
        address recipient;
        uint8 flags;
        bytes payload;
    }

    /// @dev `keptUntil` is zero unless `retry` may run the message.
    struct Result {
        uint8 outcome;
        uint64 keptUntil;
        bytes answer;
    }

    uint256 private constant MESSAGE_GAS = 550_000;
    uint256 private constant BYTE_GAS = 100;
    uint256 private constant RECEIPT_GAS = 300_000;
    uint256 private constant REASON_BYTES_MAX = 256;
    uint256 private constant ANSWER_BYTES_MAX = 1024;

    /// @inheritdoc IGatewayBridge
    uint64 public source;
    /// @notice The other chain.
    MockChain public remote;
    /// @notice The price of messages; with 0 they are free.
    uint256 public weiPerGas;
    /// @notice How many messages have left this chain.
    uint64 public sentCount;
    /// @notice How many messages have arrived here.
    uint64 public deliveredCount;
    /// @notice Whether a local sender reverted when it was given its message's outcome. `retryAnswer` delivers that outcome
    /// again.
    mapping(uint64 index => bool) public isAnswerKept;
    uint64 private answeredCount;
    bool private paused;
    mapping(uint64 index => Entry) private entries;
    mapping(uint64 index => Result) private results;

    error IsPaused();
    error NotKept(uint64 index);
    error DeadlinePassed(uint256 deadline);
    error InsufficientGas(uint256 needed, uint256 left);
    error CannotBeCalled(address recipient);
    error NoReasonGiven();
    error AnswerTooLong(uint256 bytesGiven, uint256 bytesMax);

    constructor(uint64 id, uint256 weiPerGas_) {
        (source, weiPerGas) = (id, weiPerGas_);
    }

    /// @notice Sets the other chain. `MockBridge` calls this during its construction.
    function connect(MockChain remote_) external {
        remote = remote_;
    }

    /// @notice Pauses or resumes sending from this chain, and deliveries and retries on it.
    function setPaused(bool paused_) external {
        paused = paused_;
    }

    /// @inheritdoc IOutbox
    function send(
        uint64 destination,
        address recipient,
        uint32 gasLimit,
        uint8 flags,
        uint64 deadline,
        bytes calldata payload
    ) external payable returns (uint64) {
        _check(gasLimit, flags, deadline, payload.length);
        if (flags & (FLAG_ANSWER | FLAG_ASK) != 0) flags |= FLAG_ANSWER | FLAG_RECEIPT;
        uint64 index = ++sentCount;
        entries[index] = Entry(msg.sender, deadline, gasLimit, recipient, flags, payload);
        _take(quote(destination, gasLimit, flags, payload.length));
        return index;
    }

    /// @notice Executes the other chain's next message on this chain.
    /// @return false if no message is waiting or this chain is paused
    function deliverNext() external returns (bool) {
        if (paused || deliveredCount == remote.sentCount()) return false;
        uint64 index = ++deliveredCount;
        Entry memory e = remote.entryAt(index);
        Result storage result = results[index];
        if (_isLate(e)) {
            result.outcome = EXPIRED;
            return true;
        }
        (bool ok, bytes memory answer) = _execute(index, e);
        (result.outcome, result.answer) = (ok ? EXECUTED : FAILED, answer);
        if (!ok && e.flags == FLAG_KEEP) result.keptUntil = uint64(block.timestamp + 30 days);
        return true;
    }

    /// @notice Processes the outcome of this chain's next delivered message, and calls its sender if the flags request that.
    /// @return false if no outcome is waiting or this chain is paused
    function answerNext() external returns (bool) {
        if (paused || answeredCount == remote.deliveredCount()) return false;
        uint64 index = ++answeredCount;
        Entry storage e = entries[index];
        (uint8 outcome,) = remote.outcomeOf(index);
        uint8 wanted = outcome == EXECUTED ? FLAG_ANSWER : FLAG_RECEIPT | FLAG_REFUND;
        if (e.flags & wanted == 0 || e.sender.code.length == 0) return true;
        bytes memory data = _receiptCall(index);
        _requireGas(RECEIPT_GAS);
        (bool ok,) = e.sender.call{gas: RECEIPT_GAS}(data);
        isAnswerKept[index] = !ok;
        return true;
    }

    /// @notice Runs a failed `FLAG_KEEP` message of the other chain again, with all gas; reverts as its recipient does.
    function retry(uint64 index) external {
        if (block.timestamp > results[index].keptUntil) revert NotKept(index);
        Entry memory e = remote.entryAt(index);
        if (_isLate(e)) revert DeadlinePassed(e.deadline);
        if (paused) revert IsPaused();
        results[index] = Result(EXECUTED, 0, "");
        _callOrRevert(e.recipient, _messageCall(index, e));
    }

    /// @notice Delivers a kept outcome to its sender again, with all gas; reverts if the sender does.
    function retryAnswer(uint64 index) external {
        if (!isAnswerKept[index]) revert NotKept(index);
        delete isAnswerKept[index];
        _callOrRevert(entries[index].sender, _receiptCall(index));
    }

    /// @notice A message that has left this chain; the first has index 1.
    function entryAt(uint64 index) external view returns (Entry memory) {
        return entries[index];
    }

    /// @notice Returns the outcome on this chain of a message from the other chain.
    /// @return outcome 0 until it is delivered; then `EXECUTED`, `FAILED` or `EXPIRED`
    /// @return answer the return data, or the revert reason
    function outcomeOf(uint64 index) external view returns (uint8 outcome, bytes memory answer) {
        return (results[index].outcome, results[index].answer);
    }

    /// @inheritdoc IOutbox
    function inbox() external view returns (address) {
        return address(this);
    }

    /// @inheritdoc IGatewayBridge
    function isPaused(uint64) external view returns (bool) {
        return paused;
    }

    /// @inheritdoc IGatewayBridge
    function tableEnd(uint64 chain) external view returns (uint64) {
        return chain == remote.source() ? type(uint64).max : 0;
    }

    /// @notice Reverts only for an unknown chain, because the mock never makes an entry void.
    function checkStanding(uint64 chain, bytes32) external view {
        if (chain != remote.source()) revert UnknownDestination(chain);
    }

    /// @inheritdoc IOutbox
    function quote(uint64 destination, uint256 gasLimit, uint8 flags, uint256 payloadBytes)
        public
        view
        returns (uint256 fee)
    {
        if (destination != remote.source()) revert UnknownDestination(destination);
        if (flags & (FLAG_ANSWER | FLAG_ASK) != 0) payloadBytes += ANSWER_BYTES_MAX;
        return (MESSAGE_GAS + gasLimit + payloadBytes * BYTE_GAS) * weiPerGas;
    }

    function _take(uint256 fee) private {
        if (msg.value < fee) revert FeeTooLow(msg.value, fee);
        if (msg.value == fee) return;
        (bool ok,) = msg.sender.call{value: msg.value - fee}("");
        if (!ok) revert ChangeRefused(msg.sender);
    }

    function _execute(uint64 index, Entry memory e) private returns (bool ok, bytes memory answer) {
        if (e.recipient.code.length == 0 || e.recipient == address(this)) {
            return (false, abi.encodeWithSelector(CannotBeCalled.selector, e.recipient));
        }
        bool isQuery = e.flags & FLAG_ASK != 0;
        bytes memory data = isQuery ? e.payload : _messageCall(index, e);
        _requireGas(e.gasLimit);
        if (isQuery) (ok, answer) = e.recipient.staticcall{gas: e.gasLimit}(data);
        else (ok, answer) = e.recipient.call{gas: e.gasLimit}(data);
        if (ok && isQuery && answer.length > ANSWER_BYTES_MAX) {
            return (false, abi.encodeWithSelector(AnswerTooLong.selector, answer.length, ANSWER_BYTES_MAX));
        }
        if (!ok && answer.length == 0) return (false, abi.encodeWithSelector(NoReasonGiven.selector));
        uint256 bytesMax = ok ? ANSWER_BYTES_MAX : REASON_BYTES_MAX;
        assembly ("memory-safe") {
            if gt(mload(answer), bytesMax) { mstore(answer, bytesMax) }
        }
    }

    function _callOrRevert(address to, bytes memory data) private {
        if (to.code.length == 0) revert CannotBeCalled(to);
        (bool ok, bytes memory reason) = to.call(data);
        assembly ("memory-safe") {
            if iszero(ok) { revert(add(reason, 32), mload(reason)) }
        }
    }

    /// As on the bridge, calls end with a hash that identifies their entry.
    function _messageCall(uint64 index, Entry memory e) private view returns (bytes memory) {
        bytes memory data =
            abi.encodeCall(IMessageReceiver.onMessageDelivered, (remote.source(), index, e.sender, e.payload));
        return abi.encodePacked(data, keccak256(data));
    }

    function _receiptCall(uint64 index) private view returns (bytes memory) {
        (uint8 outcome, bytes memory answer) = remote.outcomeOf(index);
        bytes memory data = abi.encodeCall(
            IReceiptReceiver.onReceipt, (remote.source(), index, outcome, answer, entries[index].payload)
        );
        return abi.encodePacked(data, keccak256(data));
    }

    function _check(uint256 gasLimit, uint8 flags, uint256 deadline, uint256 payloadBytes) private view {
        if (payloadBytes > 8192) revert PayloadTooLong(payloadBytes, 8192);
        if (gasLimit < 10_000 || gasLimit > 2_000_000) revert GasLimitOutside(gasLimit, 10_000, 2_000_000);
        uint256 latest = block.timestamp + 366 days;
        if (deadline != 0 && (deadline < block.timestamp || deadline > latest)) {
            revert DeadlineOutside(deadline, block.timestamp, latest);
        }
        if (flags > FLAG_KEEP) revert FlagsNotAllowed(flags);
        if (paused) revert IsPaused();
    }

    function _isLate(Entry memory e) private view returns (bool) {
        return e.deadline != 0 && block.timestamp > e.deadline;
    }

    /// Reverts unless the callee can get its whole gas limit. Otherwise gas estimation could settle on too little gas for it.
    function _requireGas(uint256 gasLimit) private view {
        uint256 needed = gasLimit + gasLimit / 62 + 40_000;
        if (gasleft() < needed) revert InsufficientGas(needed, gasleft());
    }
}
