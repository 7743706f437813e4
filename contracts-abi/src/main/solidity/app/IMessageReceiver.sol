// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.20;

// What became of a message.

uint8 constant EXECUTED = 1;
uint8 constant FAILED = 2;
uint8 constant EXPIRED = 3;

/// @title What takes messages from another chain
interface IMessageReceiver {
    /// @notice Called by the Inbox, with the gas limit that the sender chose and without coins. If it reverts, the
    /// message has failed: nothing stops, and it is not tried again unless its sender has it kept (`FLAG_KEEP`).
    /// @dev Any account can call this: trust only the Inbox, and only senders that you know on that chain. A receiver
    /// may return something for a sender that wants an answer: up to 1,024 bytes, as they are. The name makes its
    /// selector, 00884f96, the first that a contract compares.
    /// @param source chain that the message left
    /// @param index its number in the stream from there: messages come in this order, each once. One that was kept
    /// comes whenever somebody runs it again
    /// @param sender who sent it there
    /// @param payload what was sent
    function onMessageDelivered(uint64 source, uint64 index, address sender, bytes calldata payload) external;
}

/// @title What is told what became of a message that it sent ([DLV-4])
interface IReceiptReceiver {
    /// @notice Called by the Inbox of the chain that sent, with 300,000 of gas and without coins. If it reverts, the
    /// answer is kept, and anybody may bring it again with more gas (`retry` of the Inbox).
    /// @dev Any account can call this: trust only the Inbox. A Byzantine chain can forge outcomes, answers and
    /// payloads: give nothing back for what you did not send there, and nothing twice.
    /// @param destination chain that the message went to
    /// @param index its number in the stream to there
    /// @param outcome 1 for executed, 2 for failed, 3 for expired; 1 only if the sender wants an answer
    /// @param answer what the recipient has returned, up to 1,024 bytes; if it failed the first 256 bytes of why
    /// @param payload what was sent
    function onReceipt(uint64 destination, uint64 index, uint8 outcome, bytes calldata answer, bytes calldata payload)
        external;
}
