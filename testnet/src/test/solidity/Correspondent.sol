// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title The part of the Outbox that a sender needs
interface ISender {
    function send(uint64 destination, address recipient, uint32 gas, uint8 flags, uint64 deadline, bytes calldata payload)
        external
        payable
        returns (uint64 index);
}

/// @title Sends any message, and logs every call that it receives
/// @notice It keeps no state and checks no caller, so its logs also show a call that should not have happened.
contract Correspondent {
    event Received(uint64 indexed index, address indexed sender, bytes payload);
    event Reported(uint64 indexed index, uint8 indexed outcome, bytes answer, bytes payload);

    error EmptyMessage();

    /// @notice Accepts the change of a fee.
    receive() external payable {}

    /// @notice Sends a message without a deadline.
    function send(ISender outbox, uint64 destination, address recipient, uint8 flags, bytes calldata payload)
        external
        payable
        returns (uint64 index)
    {
        // Solhint mistakes this call for the `send` of an address.
        // solhint-disable-next-line check-send-result
        return outbox.send{value: msg.value}(destination, recipient, 100_000, flags, 0, payload);
    }

    /// @notice Accepts every message that is not empty, and returns an answer.
    function onMessageDelivered(uint64, uint64 index, address sender, bytes calldata payload)
        external
        returns (bytes32 answer)
    {
        if (payload.length == 0) revert EmptyMessage();
        emit Received(index, sender, payload);
        return keccak256(payload);
    }

    /// @notice Logs the outcome of a message that this contract sent.
    function onReceipt(uint64, uint64 index, uint8 outcome, bytes calldata answer, bytes calldata payload) external {
        emit Reported(index, outcome, answer, payload);
    }
}
