// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Claims} from "./Claims.sol";
import {IAccumulators} from "./Interfaces.sol";
import {FLAG_SYSTEM} from "./Types.sol";
import {IOutbox} from "./app/IOutbox.sol";

/// @title The Outbox's streams: a count and a hash chain for each destination ([OUT-1])
abstract contract Streams is Claims, IOutbox {
    /// @dev The state of the stream to one chain. It is packed into two slots, because every send reads and writes them.
    /// @param isMarked set while there may be a pause, a notice or a full backlog. While it is clear, a send skips those
    /// checks
    /// @param segmentUnits how far the newest segment of the `Backlog` is filled
    struct Stream {
        uint48 count;
        bool isMarked;
        uint16 segmentUnits;
        uint56 weiPerGas;
        uint32 messageGas;
        uint96 held;
        bytes32 acc;
    }

    // The released ABI fixes this name.
    // solhint-disable immutable-vars-naming
    /// @notice The id of this chain, which is the source of all outgoing entries.
    uint64 public immutable source;
    // solhint-enable immutable-vars-naming
    /// @notice The Inbox, which delivers incoming messages and sends their receipts. It is set once.
    address public inbox;
    /// @notice The StakeRegistry, which announces this chain's validator sets to other chains. It is set once.
    address public registry;
    mapping(uint64 destination => Stream) internal streams;
    mapping(uint64 destination => bool) internal isConnected;

    event Sent(
        uint64 indexed destination,
        uint64 indexed index,
        address indexed sender,
        address recipient,
        uint32 gasLimit,
        uint8 flags,
        uint64 deadline,
        uint96 fee,
        bytes payload,
        bytes32 acc
    );
    event WritersSet(address inbox, address registry);

    error OnlyInbox(address caller);
    error WritersAlreadySet(address inbox, address registry);

    constructor() {
        source = uint64(block.chainid);
    }

    /// @notice Sets the Inbox and the StakeRegistry, which write system entries. This is possible only once.
    function setWriters(address inbox_, address registry_) external onlyAdmin {
        if (inbox != address(0)) revert WritersAlreadySet(inbox, registry);
        (inbox, registry) = (inbox_, registry_);
        emit WritersSet(inbox_, registry_);
    }

    /// @notice Returns a stream's entry count and accumulator.
    function stream(uint64 destination) external view returns (uint64 count, bytes32 acc) {
        Stream storage s = streams[destination];
        return (s.count, s.acc);
    }

    function _appendSystem(uint64 destination, bytes calldata payload, bytes32 payloadHash) internal returns (uint64) {
        return _append(destination, address(0), 0, FLAG_SYSTEM, 0, 0, payload, payloadHash);
    }

    function _append(
        uint64 destination,
        address recipient,
        uint32 gasLimit,
        uint8 flags,
        uint64 deadline,
        uint96 fee,
        bytes calldata payload,
        bytes32 payloadHash
    ) internal returns (uint64 index) {
        bytes32 acc;
        (index, acc) = _extend(destination, recipient, gasLimit, flags, deadline, fee, payloadHash);
        emit Sent(destination, index, msg.sender, recipient, gasLimit, flags, deadline, fee, payload, acc);
    }

    function _tell(uint64 destination, bytes memory payload) internal override {
        _tell(destination, FLAG_SYSTEM, payload);
    }

    function _tell(uint64 destination, uint8 flags, bytes memory payload) internal {
        (uint64 index, bytes32 acc) = _extend(destination, address(0), 0, flags, 0, 0, keccak256(payload));
        emit Sent(destination, index, msg.sender, address(0), 0, flags, 0, 0, payload, acc);
    }

    function _extend(
        uint64 destination,
        address recipient,
        uint32 gasLimit,
        uint8 flags,
        uint64 deadline,
        uint96 fee,
        bytes32 payloadHash
    ) private returns (uint64 index, bytes32 acc) {
        Stream storage s = streams[destination];
        unchecked {
            index = uint64(s.count) + 1; // the count has 48 bits
        }
        bytes32 entryHash = keccak256(
            abi.encode(source, destination, index, msg.sender, recipient, gasLimit, flags, deadline, fee, payloadHash)
        );
        acc = keccak256(abi.encodePacked(s.acc, entryHash));
        s.count = uint48(index);
        s.acc = acc;
    }

    function _isConnected(uint64 destination) internal view override returns (bool) {
        return isConnected[destination];
    }

    function _requireInbox() internal view override {
        if (msg.sender != inbox) revert OnlyInbox(msg.sender);
    }

    function _inbox() internal view override returns (address) {
        return inbox;
    }

    function _source() internal view override returns (uint64) {
        return source;
    }

    function _notedAcc(uint64 destination, uint64 count) internal view override returns (bytes32) {
        return IAccumulators(registry).accAt(destination, count);
    }
}
