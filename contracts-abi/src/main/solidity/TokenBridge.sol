// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20Errors} from "@openzeppelin/contracts/interfaces/draft-IERC6093.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {BridgedToken} from "./BridgedToken.sol";
import {Guarded} from "./Guarded.sol";
import {Inbox} from "./Inbox.sol";
import {Outbox} from "./Outbox.sol";
import {Limit, RateLimit} from "./RateLimit.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {TokenDirectory} from "./TokenDirectory.sol";
import {TokenPayouts} from "./TokenPayouts.sol";
import {Transfer, TransferPayload} from "./TransferPayload.sol";
import {EXECUTED, IMessageReceiver, IReceiptReceiver} from "./app/IMessageReceiver.sol";
import {FLAG_RECEIPT, IOutboxErrors} from "./app/IOutbox.sol";
import {ITokenBridge} from "./app/ITokenBridge.sol";
import {ITokenReceiver} from "./app/ITokenReceiver.sol";

/// @title Moves tokens between chains: lock or burn here, release or mint there
/// @notice Total supply over both chains is conserved as long as the Inbox delivers only what was sent. The Inbox's
/// administrator can make it trust a validator set of the administrator's own only after a notice (`Notices`). A token crosses
/// only between its home and one other chain at a time, so a chain that lies can harm its own tokens and what was sent
/// to it, nothing else.
/// @dev The errors of the Outbox and of tokens are its own, so that wallets can read what `send` is refused with.
contract TokenBridge is TokenPayouts, IMessageReceiver, IReceiptReceiver, IOutboxErrors, IERC20Errors {
    using SafeERC20 for IERC20;
    using RateLimit for Limit;

    /// @notice Gas that an arrival takes at most, whatever becomes of it, apart from what strangers' code takes. It is given
    /// as much, unless `setArrivalGas` says more.
    uint32 public constant ARRIVAL_GAS = 150_000;
    /// @notice Most that it can be given: enough where new storage costs five times as much.
    uint32 public constant ARRIVAL_GAS_MAX = 600_000;
    /// @notice Least gas for a call.
    uint32 public constant CALL_GAS_MIN = 20_000;
    /// @notice Highest gas for a call: with the arrival it is what an entry may have. Less where arrivals get more.
    uint32 public constant CALL_GAS_MAX = 1_850_000;

    /// @notice Home tokens held for what a chain has minted: it can never get more back.
    mapping(address token => mapping(uint64 chain => uint256)) public escrowed;

    event TransferSent(
        uint64 indexed destination,
        uint64 indexed index,
        address indexed sender,
        address token,
        address recipient,
        uint256 amount
    );
    /// @notice A token or coin of this chain came home. A bridged token that is minted has no event of ours: its own
    /// `Transfer` from the zero address says the amount, and the Inbox's `Delivered` that follows says for which entry.
    event TransferReleased(
        uint64 indexed source, uint64 indexed index, address indexed recipient, address token, uint256 amount
    );
    event TransferRefunded(
        uint64 indexed destination, uint64 indexed index, address indexed refundTo, address token, uint256 amount
    );
    event ArrivalGasSet(uint64 indexed destination, uint32 gasLimit);

    error UnknownPeer(uint64 chain);
    error NothingSent();
    error ValueTooLow(uint256 given, uint256 amount, uint256 fee);
    error OnlyInbox(address caller);
    error NotFromPeer(uint64 source, address sender);
    error EscrowExceeded(address token, uint64 chain, uint256 asked, uint256 held);
    error CallNotTaken(address recipient);
    error CallCannotWait();
    error RefundToMissing(address caller);
    /// @notice A forged copy of this very transfer has failed already, so the other chain would skip it. Change the amount.
    error AlreadyAnswered(uint64 index);
    /// @notice The Outbox's refusal of a cancellation: it does not name this bridge (`setBridge`).
    error OnlyBridge(address caller);
    /// @notice Nothing could come back from that chain: the Inbox no longer trusts its validators.
    error RemoteSetExpired(uint64 chain, uint256 end);
    /// @notice That chain may accept nothing from here: the last validator set that it has confirmed has expired.
    error OwnSetExpired(uint64 chain, uint256 end);
    /// @notice The administrator of either chain has announced that it will replace the other one's validators.
    error ReplacementPending(uint64 chain);

    constructor(Outbox outbox_, address inbox_, address guardian) Guarded(guardian) TokenDirectory(outbox_, inbox_) {}

    /// @inheritdoc ITokenBridge
    function quote(uint64 destination, uint32 callGas, uint256 dataBytes) public view returns (uint256 fee) {
        uint256 payloadBytes = TransferPayload.lengthWith(callGas != 0, dataBytes);
        return outbox.quote(destination, uint256(arrivalGas(destination)) + callGas, FLAG_RECEIPT, payloadBytes);
    }

    /// @notice Gas that each transfer to a chain is given for its arrival; its sender pays for it.
    function arrivalGas(uint64 destination) public view returns (uint32) {
        return ARRIVAL_GAS + peerOf[destination].moreGas;
    }

    /// @notice Sets it: chains change what storage costs, and this code can't follow them. With too little,
    /// arrivals fail and are refunded.
    function setArrivalGas(uint64 destination, uint32 gasLimit) external onlyAdmin {
        if (gasLimit < ARRIVAL_GAS || gasLimit > ARRIVAL_GAS_MAX) {
            revert GasLimitOutside(gasLimit, ARRIVAL_GAS, ARRIVAL_GAS_MAX);
        }
        peerOf[destination].moreGas = gasLimit - ARRIVAL_GAS;
        emit ArrivalGasSet(destination, gasLimit);
    }

    /// @inheritdoc ITokenBridge
    function send(
        address token,
        uint64 destination,
        address recipient,
        uint256 amount,
        uint64 deadline,
        uint32 callGas,
        bytes calldata data,
        address refundTo
    ) external payable returns (uint64 index) {
        if (sending != 0) revert Reentered();
        sending = 1;
        (address bridge, bool paused,) = _readPeer(destination);
        if (bridge == address(0)) revert UnknownPeer(destination);
        // Beyond the guardian's pause, tokens can return to their origin chain.
        if (paused && (locals[chain][token].isKnown || _isPausedByGuardian(destination))) revert IsPaused();
        if ((callGas != 0 || data.length != 0) && (callGas < CALL_GAS_MIN || callGas > CALL_GAS_MAX)) {
            revert GasLimitOutside(callGas, CALL_GAS_MIN, CALL_GAS_MAX);
        }
        Transfer memory t = Transfer(0, address(0), amount, _checkRefundTo(refundTo), recipient);
        uint256 fee = quote(destination, callGas, data.length);
        uint256 over = _findChange(token == NATIVE ? amount : 0, fee);
        _take(t, token, destination, bridge, callGas != 0);
        bytes memory payload = TransferPayload.encode(t, callGas == 0 ? address(0) : msg.sender, data);
        uint32 gasLimit = arrivalGas(destination) + callGas;
        index = outbox.send{value: fee}(destination, bridge, gasLimit, FLAG_RECEIPT, deadline, payload);
        _record(destination, index, payload);
        emit TransferSent(destination, index, msg.sender, token, t.recipient, t.amount);
        sending = 0;
        // Who can't take coins could not be refunded: that shows here, even if nothing is over.
        if (over != 0 || token == NATIVE) _pay(NATIVE, t.refundTo, over);
    }

    /// @inheritdoc IMessageReceiver
    /// @dev A transfer with a call is all or nothing: one that would have to wait fails and is refunded.
    function onMessageDelivered(uint64 source, uint64 index, address sender, bytes calldata payload) external {
        if (msg.sender != inbox) revert OnlyInbox(msg.sender);
        (address bridge, bool paused, bool isAnyLimited) = _readPeer(source);
        // Where no bridge is bound, nobody is believed: not even who says to be address zero.
        if (sender != bridge || bridge == address(0)) revert NotFromPeer(source, sender);
        (uint64 homeChain, address homeToken, uint256 amount, address recipient) = TransferPayload.read(payload);
        (address token, uint256 readyAt) = _admit(source, isAnyLimited, homeChain, homeToken, amount);
        bool isCall = TransferPayload.hasCall(payload) && _isCalled(recipient, homeChain, token, payload);
        _checkRecipient(recipient, isCall);
        if (paused || readyAt > block.timestamp) {
            if (isCall) revert CallCannotWait();
            _delay(source, index, Release(token, uint64(readyAt), recipient, source, amount));
            // Who refuses even no coins would refuse what waits, and then they could not go back any more. Tokens are not tried:
            // some refuse transfers of nothing, and would never come home.
            if (token == NATIVE) _pay(NATIVE, recipient, 0);
            return;
        }
        if (homeChain != chain) {
            _mint(token, recipient, amount);
        } else {
            _pay(token, recipient, amount);
            emit TransferReleased(source, index, recipient, token, amount);
        }
        if (isCall) _call(recipient, token, amount, source, payload);
    }

    /// @inheritdoc IReceiptReceiver
    function onReceipt(uint64 destination, uint64 index, uint8, bytes calldata, bytes calldata payload) external {
        if (msg.sender != inbox) revert OnlyInbox(msg.sender);
        // The released ABI leaves it unnamed. Transfers ask only for failures, so a success answers a forged message.
        (,, uint8 outcome) = abi.decode(msg.data[4:], (uint64, uint64, uint8));
        if (outcome == EXECUTED) return;
        Transfer memory t = TransferPayload.decode(payload);
        // Refunds take room of the limit too: receipts are only as honest as the chain that they come from.
        (address bridge, bool paused, bool isAnyLimited) = _readPeer(destination);
        if (bridge == address(0)) revert UnknownPeer(destination);
        bytes32 refund = SystemPayload.refundOf(index, payload);
        if (origins[destination][refund] != Origin.Sent) {
            origins[destination][refund] = Origin.Forged;
            return;
        }
        if (isRefunded[destination][refund]) return;
        (address token, uint256 readyAt) = _admit(destination, isAnyLimited, t.homeChain, t.homeToken, t.amount);
        if (paused || readyAt > block.timestamp || !_tryRefund(destination, refund, token, t)) {
            uint256 id = _delay(destination, index, Release(token, uint64(readyAt), t.refundTo, destination, t.amount));
            refunds[id] = refund;
        } else {
            emit TransferRefunded(destination, index, t.refundTo, token, t.amount);
        }
    }

    /// Records the refund before it pays, because the recipient or the token could release a queued copy of it meanwhile.
    function _tryRefund(uint64 other, bytes32 refund, address token, Transfer memory t) private returns (bool isPaid) {
        isRefunded[other][refund] = true;
        isPaid = _tryPay(token, t.refundTo, t.amount);
        if (!isPaid) isRefunded[other][refund] = false;
    }

    function _record(uint64 destination, uint64 index, bytes memory payload) private {
        bytes32 refund = SystemPayload.refundOf(index, payload);
        if (origins[destination][refund] == Origin.Forged) revert AlreadyAnswered(index);
        origins[destination][refund] = Origin.Sent;
    }

    /// Gas was given: for the recipient's code, or, without data, for a token that is at home here and dear to move. Else a plain
    /// account is a mistake, such as a contract that is not there on this chain.
    function _isCalled(address recipient, uint64 homeChain, address token, bytes calldata payload)
        private
        view
        returns (bool)
    {
        (, bytes calldata data) = TransferPayload.callOf(payload);
        return data.length != 0 || recipient.code.length != 0 || homeChain != chain || token == NATIVE;
    }

    /// A recipient that gives no reason of its own has no code, or no such function, or another answer, or too little gas.
    function _call(address recipient, address token, uint256 amount, uint64 source, bytes calldata payload) private {
        (address from, bytes calldata data) = TransferPayload.callOf(payload);
        (bool ok, bytes memory answer) =
            recipient.call(abi.encodeCall(ITokenReceiver.onTokenReceived, (token, amount, source, from, data)));
        if (!ok && answer.length != 0) LowLevelCall.bubbleRevert(answer);
        if (!ok || bytes32(answer) != ITokenReceiver.onTokenReceived.selector) revert CallNotTaken(recipient);
    }

    /// @notice Forgets a payment that waits, because it was forged: that is what the wait is for. Tokens of this chain are in
    /// escrow again, for those who hold what stands for them. If it was genuine, its sender can claim it (`Claims`). For the
    /// administrator; permissionless once the payment is void.
    function cancel(uint256 id) external {
        bool isVoid = _isVoid(id);
        if (!isVoid && msg.sender != admin) revert OnlyAdmin(msg.sender);
        if (delayed[id].amount == 0) revert NotDelayed(id);
        if (!isVoid) _disturb(delayed[id].chain);
        _cancel(id);
    }

    /// @notice As `cancel`, for the payments from a chain that still wait among a range of ids, both inclusive.
    function cancelRange(uint64 other, uint256 first, uint256 last) external onlyAdmin {
        _disturb(other);
        for (uint256 id = first; id <= last; id++) {
            if (delayed[id].chain == other && delayed[id].amount != 0) _cancel(id);
        }
    }

    function _cancel(uint256 id) private {
        Release memory waiting = delayed[id];
        (bytes32 cause, bytes32 refund) = (causeOf[id], refunds[id]);
        _forget(id);
        if (locals[chain][waiting.token].isKnown) escrowed[waiting.token][waiting.chain] += waiting.amount;
        emit DelayedCancelled(id, waiting.recipient, waiting.token, waiting.amount);
        outbox.noteCancelled(waiting.chain, cause, refund);
    }

    /// @notice Makes the next deposit towards a chain ask again whether it may be taken. The Outbox calls it with an announcement.
    function recheck(uint64 other) external {
        peerOf[other].checkedUntil = 0;
    }

    /// Refuses a deposit that could never arrive or come back, or only by an administrator's grace. The answer stands until
    /// either chain's set expires, a day at most, or until `recheck`.
    function _checkWayBack(uint64 other) private {
        Peer storage peer = peerOf[other];
        if (block.timestamp < uint256(peer.checkedUntil) * 1 hours) return;
        uint256 end = Inbox(inbox).tableEnd(other);
        if (block.timestamp > end) revert RemoteSetExpired(other, end);
        if (outbox.isUnderNotice(other)) revert ReplacementPending(other);
        uint256 ownEnd = outbox.confirmedSetExpiry(other);
        if (block.timestamp > ownEnd) revert OwnSetExpired(other, ownEnd);
        peer.checkedUntil = uint24(Math.min(Math.min(end, ownEnd), block.timestamp + 1 days) / 1 hours);
    }

    /// Finds what stands here for a token that another chain brings, which must be its home unless this one is; takes the
    /// amount out of escrow and into the rate limit.
    /// @param isAnyLimited whether any token that comes from the other chain is under a limit here
    /// @return token its address here
    /// @return readyAt when it may be paid, in seconds
    function _admit(uint64 other, bool isAnyLimited, uint64 homeChain, address homeToken, uint256 amount)
        private
        returns (address token, uint256 readyAt)
    {
        if (homeChain == chain) {
            token = homeToken;
            if (!locals[chain][token].isKnown) revert UnknownToken(token);
            _takeEscrow(token, other, amount);
        } else if (homeChain == other) {
            token = _addressOf(address(this), homeChain, homeToken);
            if (token.code.length == 0) revert UnknownToken(homeToken);
        } else {
            revert NotBetweenHomeAndHere(homeChain, other);
        }
        if (isAnyLimited) readyAt = limits[token][other].take(amount);
    }

    /// Whoever sends may have it back, whatever it is. But a contract would keep what is its users', so it must say whose it is;
    /// a wallet with code that a user's own transaction begins at is the user's (EIP-7702).
    function _checkRefundTo(address refundTo) private view returns (address) {
        if (refundTo == address(0)) {
            if (msg.sender != tx.origin && msg.sender.code.length != 0) revert RefundToMissing(msg.sender);
            return msg.sender;
        }
        if (refundTo != msg.sender) _checkRecipient(refundTo, false);
        return refundTo;
    }

    function _findChange(uint256 coins, uint256 fee) private view returns (uint256 over) {
        if (msg.value < fee || msg.value - fee < coins) revert ValueTooLow(msg.value, coins, fee);
        return msg.value - fee - coins;
    }

    /// Locks what is at home here, and burns what goes home. Says in the transfer what it was.
    function _take(Transfer memory t, address token, uint64 destination, address bridge, bool isCalled) private {
        (t.homeChain, t.homeToken) = homeOf(token);
        bool isHome_ = t.homeChain == chain;
        if (!isHome_ && t.homeChain != destination) revert NotBetweenHomeAndHere(t.homeChain, destination);
        address tokenThere = isHome_ ? _addressOf(bridge, chain, token) : t.homeToken;
        if (t.recipient == bridge || (t.recipient == tokenThere && !isCalled)) revert RecipientNotAllowed(t.recipient);
        _checkRecipient(t.recipient, isCalled);
        if (isHome_) {
            _checkWayBack(destination);
            t.amount = _lock(token, t.amount);
            escrowed[token][destination] += t.amount;
        } else {
            BridgedToken(token).burn(msg.sender, t.amount);
        }
        if (t.amount == 0) revert NothingSent();
    }

    /// Takes home tokens in; counts what has really come.
    function _lock(address token, uint256 amount) private returns (uint256 locked) {
        if (!locals[chain][token].isKnown) revert UnknownToken(token);
        if (token == NATIVE) return amount;
        uint256 before = IERC20(token).balanceOf(address(this));
        IERC20(token).safeTransferFrom(msg.sender, address(this), amount);
        return IERC20(token).balanceOf(address(this)) - before;
    }

    function _takeEscrow(address token, uint64 from, uint256 amount) private {
        uint256 held = escrowed[token][from];
        if (held < amount) revert EscrowExceeded(token, from, amount, held);
        escrowed[token][from] = held - amount;
    }
}
