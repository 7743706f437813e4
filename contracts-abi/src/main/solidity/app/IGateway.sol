// SPDX-License-Identifier: Apache-2.0
// solhint-disable-next-line compiler-version
pragma solidity >=0.8.20;

/// @title Mallard's ERC-7786 gateway, as applications and their users call it
/// @notice `MessageSent`, `UnsupportedAttribute`, `supportsAttribute` and `sendMessage` are defined by ERC-7786. An envelope
/// is the sender's 20 bytes, the recipient's 20 bytes and the payload.
interface IGateway {
    /// @param sendId zero if the fee is paid and the message is in the Outbox; otherwise the id under which it waits for `pay`
    event MessageSent(
        bytes32 indexed sendId, bytes sender, bytes recipient, bytes payload, uint256 value, bytes[] attributes
    );
    /// @notice A message waits for its fee. The fields are the arguments of `pay`.
    event PaymentDue(bytes32 indexed sendId, uint64 destination, uint32 gas, bytes envelope);
    /// @notice A message was added to the Outbox. Its message id is `SOURCE-destination-index`, where SOURCE is this chain's
    /// id.
    event MessageDispatched(
        bytes32 indexed sendId, uint64 indexed destination, uint64 indexed index, address payer, uint256 fee
    );
    /// @notice The recipient has accepted a message, at its delivery or in a retry.
    event MessageReceived(uint64 indexed source, uint64 indexed index, bytes32 receiveId);
    /// @notice A message is stored for `retry`, which takes these fields.
    /// @param gateway the entry's sender on the source chain
    /// @param entryHash zero on version 1 contracts
    /// @param reason the first 256 bytes of the revert data
    event MessageFailed(
        uint64 indexed source,
        uint64 indexed index,
        bytes32 receiveId,
        address gateway,
        bytes32 entryHash,
        bytes envelope,
        bytes reason
    );
    event Deposited(address indexed account, address indexed app, uint256 amount);
    event Withdrawn(address indexed account, address indexed app, uint256 amount);

    error UnsupportedAttribute(bytes4 selector);
    error InvalidAttribute(bytes attribute);
    /// @notice The recipient is not the canonical ERC-7930 address of a nonzero account on an EVM chain.
    error InvalidRecipient(bytes recipient);
    /// @notice The gateway carries no native tokens, and `sendMessage` takes no fee.
    error ValueNotSupported();
    error NotLinked(uint64 chain);
    /// @notice The Inbox no longer trusts the destination's validator set. That chain may have halted, and the gateway has
    /// no refunds.
    error RemoteSetExpired(uint64 chain, uint256 end);
    /// @notice The newest validator set of this chain that the destination has confirmed has expired, so the destination may
    /// be unable to accept the message.
    error OwnSetExpired(uint64 chain, uint256 end);
    error NotUnpaid(bytes32 sendId);
    error NotFailed(bytes32 receiveId);
    /// @notice The failure reason of a message whose recipient did not return the selector of `receiveMessage`.
    error MessageNotAccepted(address recipient);
    error NoCredit(address account, address app);

    /// @notice Sends a message. Its fee comes from the caller's own credit, or else from the credit that the
    /// transaction's signer has for the caller. Without either, the message waits for `pay`, indefinitely.
    /// @param recipient an ERC-7930 address on a linked chain
    /// @param payload up to 8,152 bytes
    /// @param attributes each at most once. `minGasLimit(uint256)`: 10,000 to 1,700,000 gas for the recipient instead of
    /// 300,000. `allowExpiredSet()`: send even if either chain's validator set has expired
    /// @return sendId zero if the message has left
    function sendMessage(bytes calldata recipient, bytes calldata payload, bytes[] calldata attributes)
        external
        payable
        returns (bytes32 sendId);

    /// @notice Pays the fee of a waiting message, and sends the message. Any account may call. Excess value is returned.
    /// @return index the message's number in the stream
    function pay(bytes32 sendId, uint64 destination, uint32 gas, bytes calldata envelope)
        external
        payable
        returns (uint64 index);

    /// @notice Adds to the caller's credit for the messages that `app` sends in transactions that the caller signs. This
    /// credit pays for at most one message per block. With its own address as `app`, the caller prepays all messages that it
    /// sends itself.
    function deposit(address app) external payable;

    /// @notice Pays the caller its whole credit for an application.
    function withdraw(address app) external;

    /// @notice Runs a failed message again; any externally owned account may call, with 2.2 million gas or more. It
    /// reverts if the recipient does, while the Inbox is paused or being rewound, and if the entry is void.
    function retry(uint64 source, uint64 index, bytes32 entryHash, bytes calldata envelope) external;

    /// @notice Whether `sendMessage` takes an attribute.
    function supportsAttribute(bytes4 selector) external view returns (bool);

    /// @notice Returns the current fee of a message, in wei.
    /// @param gas the gas for the recipient, which is 300,000 for a message without attributes
    function quote(uint64 destination, uint256 gas, uint256 payloadBytes) external view returns (uint256 fee);

    /// @notice An account's credit for an application, in wei.
    function credit(address account, address app) external view returns (uint256);

    /// @notice Whether a message waits for `pay`.
    function isUnpaid(bytes32 sendId) external view returns (bool);

    /// @notice Whether a message is stored for `retry`.
    function isFailed(bytes32 receiveId) external view returns (bool);

    /// @notice The gateway on another chain; zero until it is linked, and then permanent.
    function links(uint64 chain) external view returns (address);
}
