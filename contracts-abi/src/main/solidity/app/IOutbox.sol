// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.20;

// What the sender of a message wants: `flags` of `send`, added up.

// The sender's chain learns the outcome, and the sender is told of a failure or an expiry ([DLV-4]).
uint8 constant FLAG_RECEIPT = 0x01;
// The sender is told of a failure or an expiry, and of nothing else: the cheapest way to get back what was sent.
uint8 constant FLAG_REFUND = 0x02;
// The sender is told what became of it, whatever it is, with what the recipient has returned. Includes `FLAG_RECEIPT`.
uint8 constant FLAG_ANSWER = 0x04;
// The recipient is only asked: it can change nothing, and what it returns comes back. Includes `FLAG_ANSWER`.
uint8 constant FLAG_ASK = 0x08;
// If it fails it is kept, and anybody may run it again. Alone, because the others give back what was sent.
uint8 constant FLAG_KEEP = 0x10;

/// @title Why the Outbox refuses a message; whoever sends through another contract meets the same
interface IOutboxErrors {
    error PayloadTooLong(uint256 bytesGiven, uint256 bytesMax);
    error GasLimitOutside(uint256 given, uint256 min, uint256 max);
    error DeadlineOutside(uint256 given, uint256 min, uint256 max);
    error FlagsNotAllowed(uint8 flags);
    error FeeTooLow(uint256 given, uint256 needed);
    error ChangeRefused(address sender);
    error UnknownDestination(uint64 destination);
    error NoPrice(uint64 destination);
    /// @notice More waits for that chain than it can soon execute: try again later.
    error BacklogTooLarge(uint256 gasWaiting, uint256 gasMax);
}

/// @title Where messages leave a chain; most contracts use it through `MallardApp`
interface IOutbox is IOutboxErrors {
    /// @notice Delivers messages and answers on this chain; receivers must trust only its calls.
    function inbox() external view returns (address);

    /// @notice What a message costs now, in wei. A contract that asks and sends in one transaction pays exactly that;
    /// who sends later may add some, and gets back what is over.
    /// @param gasLimit as for `send`
    /// @param flags as for `send`: answers cost something too
    /// @param payloadBytes length of the payload
    function quote(uint64 destination, uint256 gasLimit, uint8 flags, uint256 payloadBytes)
        external
        view
        returns (uint256 fee);

    /// @notice Sends a message for the fee that `quote` names. The Inbox there calls `onMessageDelivered` of the
    /// recipient (`IMessageReceiver`). What is over of the coins goes back to the caller, and to nobody else: a
    /// contract that takes no coins pays exactly the fee, or is refused with `ChangeRefused`; one that sends for its
    /// users hands them their change.
    /// @param destination chain id of where it goes
    /// @param recipient contract that is called there
    /// @param gasLimit gas that it gets, no more and no less: 10,000 to 2,000,000. If that is too little the message
    /// fails
    /// @param flags 0 to hear nothing, or `FLAG_RECEIPT`, `FLAG_REFUND`, `FLAG_ANSWER`, `FLAG_ASK`: then the caller is
    /// told what became of it (`IReceiptReceiver`). Or `FLAG_KEEP`
    /// @param deadline latest block time of execution, in seconds since 1970; 0 for none
    /// @param payload up to 8,192 bytes for the recipient; with `FLAG_ASK` the call itself, as `abi.encodeCall` makes
    /// it
    /// @return index the message's number in the stream to that chain
    function send(
        uint64 destination,
        address recipient,
        uint32 gasLimit,
        uint8 flags,
        uint64 deadline,
        bytes calldata payload
    ) external payable returns (uint64 index);
}
