// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {BridgedToken} from "./BridgedToken.sol";
import {Inbox} from "./Inbox.sol";
import {TokenDirectory} from "./TokenDirectory.sol";
import {ITokenBridge} from "./app/ITokenBridge.sol";

/// @title How a TokenBridge pays, and what it owes: what had to wait, and refunds that were refused
/// @notice A debt stands until it is paid. Anybody may have it paid to whom it is owed; the one it is owed to, and nobody
/// else, may have it paid elsewhere: that is the way out where a token or an account refuses the payment for good. It never
/// goes back to who sent it, for then whoever can make a payment fail could take it from its recipient.
abstract contract TokenPayouts is TokenDirectory {
    using SafeERC20 for IERC20;

    /// @dev How this bridge came to know of a transfer. One that is `Forged` was answered without having been sent.
    enum Origin {
        Unknown,
        Sent,
        Forged
    }

    struct Release {
        address token;
        uint64 readyAt;
        address recipient;
        uint64 chain;
        uint256 amount;
    }

    /// @notice Least gas with which anybody else than the recipient may have a payment released.
    uint256 public constant RELEASE_GAS = 200_000;

    /// @inheritdoc ITokenBridge
    mapping(uint256 id => Release) public delayed;
    /// @notice How many payments have ever waited; the last one's id.
    uint256 public delayedCount;
    /// @notice The hash of the entry that a waiting payment came by ([OUT-1]).
    mapping(uint256 id => bytes32) public causeOf;
    /// @dev Of waiting refunds: `SystemPayload.refundOf` their transfers.
    mapping(uint256 id => bytes32) internal refunds;
    /// @notice Refunds that were paid, by `SystemPayload.refundOf`: none is paid twice, whatever the other chain says.
    mapping(uint64 chain => mapping(bytes32 refund => bool)) public isRefunded;
    /// @dev By `SystemPayload.refundOf`. Only a transfer that was sent is refunded: the other chain answers forged ones too.
    mapping(uint64 chain => mapping(bytes32 refund => Origin)) internal origins;
    /// @dev Set during `send`, which measures a deposit by this contract's balance. A payout in between would falsify that.
    uint256 internal transient sending;

    event TransferDelayed(uint64 indexed source, uint64 indexed index, uint256 id, uint256 readyAt);
    event DelayedReleased(uint256 indexed id, address indexed recipient, address token, uint256 amount);
    event DelayedCancelled(uint256 indexed id, address indexed recipient, address token, uint256 amount);

    error Reentered();
    error NotDelayed(uint256 id);
    error NotReady(uint256 id, uint256 readyAt);
    /// @notice Its entry was rewound after a forgery, the rewind is not finished, or it repeats a refund.
    error PayoutVoid(uint256 id);
    error OnlyPlainAccount(address caller);
    error OnlyRecipient(address caller);
    error RecipientNotAllowed(address recipient);
    error PaymentFailed(address to);
    error TooLittleGas(uint256 given, uint256 needed);

    /// @notice Whether this bridge has sent a transfer to another chain.
    /// @param refund `SystemPayload.refundOf` the transfer
    function isSent(uint64 other, bytes32 refund) external view returns (bool) {
        return origins[other][refund] == Origin.Sent;
    }

    /// @inheritdoc ITokenBridge
    function release(uint256 id) external {
        address recipient = delayed[id].recipient;
        if (msg.sender != recipient) {
            if (msg.sender != tx.origin || msg.sender.code.length != 0) revert OnlyPlainAccount(msg.sender);
            if (gasleft() < RELEASE_GAS) revert TooLittleGas(gasleft(), RELEASE_GAS);
        }
        _release(id, recipient);
    }

    /// @inheritdoc ITokenBridge
    function releaseTo(uint256 id, address to) external {
        if (msg.sender != delayed[id].recipient) revert OnlyRecipient(msg.sender);
        _checkRecipient(to, false);
        _release(id, to);
    }

    function _release(uint256 id, address to) private {
        if (sending != 0) revert Reentered();
        Release memory waiting = delayed[id];
        if (waiting.amount == 0) revert NotDelayed(id);
        if (isPaused(waiting.chain)) revert IsPaused();
        if (waiting.readyAt > block.timestamp && limits[waiting.token][waiting.chain].capacity != 0) {
            revert NotReady(id, waiting.readyAt);
        }
        (bool isUnwinding,,,,) = Inbox(inbox).recoveryOf(waiting.chain);
        if (isUnwinding || _isVoid(id)) revert PayoutVoid(id);
        if (refunds[id] != 0) isRefunded[waiting.chain][refunds[id]] = true;
        _forget(id);
        emit DelayedReleased(id, to, waiting.token, waiting.amount);
        _pay(waiting.token, to, waiting.amount);
    }

    function _isVoid(uint256 id) internal view returns (bool) {
        uint64 other = delayed[id].chain;
        return isRefunded[other][refunds[id]] || Inbox(inbox).isVoid(other, causeOf[id]);
    }

    function _forget(uint256 id) internal {
        delete delayed[id];
        delete causeOf[id];
        delete refunds[id];
    }

    /// Only in a call of the Inbox, which ends with the hash of its entry.
    function _delay(uint64 other, uint64 index, Release memory waiting) internal returns (uint256 id) {
        id = ++delayedCount;
        delayed[id] = waiting;
        causeOf[id] = bytes32(msg.data[msg.data.length - 32:]);
        emit TransferDelayed(other, index, id, waiting.readyAt);
    }

    function _pay(address token, address to, uint256 amount) internal {
        if (!_tryPay(token, to, amount)) revert PaymentFailed(to);
    }

    /// Says whether it was taken. What the recipient of coins answers is not copied.
    function _tryPay(address token, address to, uint256 amount) internal returns (bool ok) {
        if (token == NATIVE) {
            assembly ("memory-safe") {
                ok := call(gas(), to, amount, 0, 0, 0, 0)
            }
            return ok;
        }
        (uint64 homeChain,) = homeOf(token);
        if (homeChain == chain) return IERC20(token).trySafeTransfer(to, amount);
        _mint(token, to, amount);
        return true;
    }

    /// Mints tokens that are known to be there: looking for their code once more would cost every arrival something.
    function _mint(address token, address to, uint256 amount) internal {
        bytes4 selector = BridgedToken.mint.selector;
        assembly ("memory-safe") {
            let m := mload(0x40)
            mstore(m, selector)
            mstore(add(m, 4), to)
            mstore(add(m, 36), amount)
            if iszero(call(gas(), token, 0, m, 68, 0, 0)) {
                returndatacopy(m, 0, returndatasize())
                revert(m, returndatasize())
            }
        }
    }

    /// What these addresses are given, nobody ever gets back: the bridge's contracts, and any token that is known here. Only if it
    /// is called as well, a token may get something: it can also be a vault, and whoever has the administrator's key can register
    /// any vault as a token. One expression and one look at storage, because every arrival pays for it.
    function _checkRecipient(address to, bool isCalled) internal view {
        (address inbox_, address outbox_) = (inbox, address(outbox));
        Home storage home = homes[to];
        uint256 isBad;
        assembly ("memory-safe") {
            isBad := mul(iszero(isCalled), sload(home.slot))
            isBad := or(or(iszero(to), isBad), or(eq(to, address()), or(eq(to, inbox_), eq(to, outbox_))))
        }
        if (isBad != 0) revert RecipientNotAllowed(to);
    }
}
