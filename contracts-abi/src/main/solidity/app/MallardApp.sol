// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.20;

import {IMessageReceiver, IReceiptReceiver} from "./IMessageReceiver.sol";
import {FLAG_ANSWER, FLAG_ASK, FLAG_KEEP, IOutbox, IOutboxErrors} from "./IOutbox.sol";

/// @title A contract that speaks with its peers on other chains
/// @notice Inherit from it and deploy on each chain. Tell each contract who its peers are (`_setPeer`), send (`_send`)
/// and ask (`_ask`), and write what shall happen then: `_onMessage` on the other chain, `_onOutcome` and `_onAnswer`
/// back here.
/// @dev It trusts only the Inbox and its peers, and takes each outcome once, only for what it has sent.
abstract contract MallardApp is IMessageReceiver, IReceiptReceiver, IOutboxErrors {
    uint256 private constant ANSWER_BYTES_MAX = 1024; // more the Inbox cuts off

    /// @notice Where messages leave this chain.
    IOutbox public immutable outbox;
    /// @notice Who brings messages and answers here.
    address public immutable inbox;
    /// @notice The contract on another chain that is trusted, and that messages go to.
    mapping(uint64 chain => address peer) public peers;
    /// @dev The hash of each message in flight; its last bit says whether it is a query. A Byzantine chain
    /// can forge outcomes, but neither for what was never sent nor with another payload.
    mapping(uint64 chain => mapping(uint64 index => uint256 note)) private notes;

    event PeerSet(uint64 indexed chain, address peer);

    error OnlyInbox(address caller);
    error NoPeer(uint64 chain);
    error NotFromPeer(uint64 chain, address sender);
    error NothingUnderWay(uint64 chain, uint64 index);
    error AnswerTooLong(uint256 bytesGiven, uint256 bytesMax);

    /// @param outbox_ Mallard's Outbox on this chain
    constructor(IOutbox outbox_) {
        address inbox_ = outbox_.inbox();
        if (inbox_ == address(0)) revert OnlyInbox(inbox_);
        (outbox, inbox) = (outbox_, inbox_);
    }

    /// @notice For functions that send: whoever calls pays the fee with the call, and gets back what is over. The
    /// contract's own coins stay where they are.
    /// @dev Once in a call: two such functions in one, or a multicall, would count the same coins twice. Coins that come in
    /// while the function runs count as change too: where others can deposit some, call no untrusted code in it, such as
    /// a token's. Without this modifier the contract pays, as it must where it sends from `_onMessage`.
    modifier callerPays() {
        uint256 own = address(this).balance - msg.value;
        _;
        uint256 left = address(this).balance;
        if (left < own) revert FeeTooLow(msg.value, msg.value + own - left);
        if (left > own) {
            (bool ok,) = msg.sender.call{value: left - own}("");
            if (!ok) revert ChangeRefused(msg.sender);
        }
    }

    /// @notice Names the contract on another chain, or nobody any more with the zero address. Whoever can call what
    /// calls this decides which peer is trusted: protect it.
    function _setPeer(uint64 chain, address peer) internal {
        peers[chain] = peer;
        emit PeerSet(chain, peer);
    }

    /// @notice Sends a message to the peer on another chain, whose `_onMessage` is called. What became of it comes back
    /// to `_onOutcome` here.
    /// @param payload up to 8,192 bytes
    /// @param gas that the peer gets for it: 10,000 to 2,000,000. If that is too little, the message fails
    /// @param deadline latest time of arrival, in seconds since 1970; 0 for none
    /// @return index the message's number: `CHAIN-OTHERCHAIN-INDEX` is its name everywhere
    function _send(uint64 chain, bytes memory payload, uint32 gas, uint64 deadline) internal returns (uint64 index) {
        index = _dispatch(chain, _peerOn(chain), payload, gas, deadline, FLAG_ANSWER);
        notes[chain][index] = uint256(keccak256(payload)) & ~uint256(1);
    }

    /// @notice As `_send`, but nothing comes back. If it fails it is kept, and anybody may run it again: `retry` of the
    /// Inbox there. So the peer must not mind what order messages come in.
    function _sendKept(uint64 chain, bytes memory payload, uint32 gas, uint64 deadline)
        internal
        returns (uint64 index)
    {
        return _dispatch(chain, _peerOn(chain), payload, gas, deadline, FLAG_KEEP);
    }

    /// @notice Asks any contract on another chain. What it says comes back to `_onAnswer` here, as it was when the
    /// question got there.
    /// @param target who is asked; its function can change nothing
    /// @param call the function and its arguments, as `abi.encodeCall` makes them
    /// @param gas that it gets
    /// @return index the question's number
    function _ask(uint64 chain, address target, bytes memory call, uint32 gas) internal returns (uint64 index) {
        index = _dispatch(chain, target, call, gas, 0, FLAG_ASK);
        notes[chain][index] = uint256(keccak256(call)) | 1;
    }

    /// @notice What `_send`, `_ask` or `_sendKept` costs now with these arguments, at most, in wei.
    function _quote(uint64 chain, bytes memory payload, uint32 gas) internal view returns (uint256 fee) {
        return outbox.quote(chain, gas, FLAG_ANSWER, payload.length);
    }

    /// @notice A message from the peer on another chain has arrived. If this reverts the message has failed, and the
    /// peer is told.
    /// @dev It gets the gas that the peer gave, and no coins.
    /// @param index its number in the stream from there
    /// @return answer for the peer, up to 1,024 bytes; with more the message has failed
    function _onMessage(uint64 chain, uint64 index, bytes calldata payload)
        internal
        virtual
        returns (bytes memory answer);

    /// @notice What became of a message is known: give back here what it had taken, if it was not executed.
    /// @dev It gets 300,000 of gas. If it reverts, anybody can bring the outcome again with more: `retry` of the Inbox
    /// here.
    /// @param index as `_send` has returned it
    /// @param outcome `EXECUTED`, `FAILED` or `EXPIRED`
    /// @param answer what the peer's `_onMessage` has returned; if it failed the first 256 bytes of why
    /// @param payload what was sent
    function _onOutcome(uint64 chain, uint64 index, uint8 outcome, bytes calldata answer, bytes calldata payload)
        internal
        virtual;

    /// @notice A question has been answered: for contracts that ask. It gets what `_onOutcome` gets, for a question:
    /// the answer is what the function has returned, for `abi.decode`, and the payload the call. The outcome is
    /// `FAILED` if there is no answer.
    function _onAnswer(
        uint64, // chain
        uint64, // index
        uint8, // outcome
        bytes calldata, // answer
        bytes calldata // call
    ) internal virtual {}

    /// @notice Whether a message has left and its outcome is not known here.
    function isUnderWay(uint64 chain, uint64 index) public view returns (bool) {
        return notes[chain][index] != 0;
    }

    /// @inheritdoc IMessageReceiver
    function onMessageDelivered(uint64 source, uint64 index, address sender, bytes calldata payload) external {
        if (msg.sender != inbox) revert OnlyInbox(msg.sender);
        if (sender != _peerOn(source)) revert NotFromPeer(source, sender);
        bytes memory answer = _onMessage(source, index, payload);
        if (answer.length > ANSWER_BYTES_MAX) revert AnswerTooLong(answer.length, ANSWER_BYTES_MAX);
        assembly ("memory-safe") {
            return(add(answer, 32), mload(answer))
        }
    }

    /// @inheritdoc IReceiptReceiver
    function onReceipt(uint64 destination, uint64 index, uint8 outcome, bytes calldata answer, bytes calldata payload)
        external
    {
        if (msg.sender != inbox) revert OnlyInbox(msg.sender);
        uint256 note = notes[destination][index];
        if (note == 0 || (note ^ uint256(keccak256(payload))) > 1) revert NothingUnderWay(destination, index);
        delete notes[destination][index];
        if (note & 1 == 0) {
            _onOutcome(destination, index, outcome, answer, payload);
        } else {
            _onAnswer(destination, index, outcome, answer, payload);
        }
    }

    function _dispatch(uint64 chain, address to, bytes memory payload, uint32 gas, uint64 deadline, uint8 flags)
        private
        returns (uint64 index)
    {
        uint256 fee = outbox.quote(chain, gas, flags, payload.length);
        if (fee > address(this).balance) revert FeeTooLow(address(this).balance, fee);
        return outbox.send{value: fee}(chain, to, gas, flags, deadline, payload);
    }

    /// Without a peer no sender is trusted: a Byzantine chain can send as address zero.
    function _peerOn(uint64 chain) private view returns (address peer) {
        peer = peers[chain];
        if (peer == address(0)) revert NoPeer(chain);
    }
}
