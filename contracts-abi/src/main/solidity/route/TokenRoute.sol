// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20Errors} from "@openzeppelin/contracts/interfaces/draft-IERC6093.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Outbox} from "../Outbox.sol";
import {TransferPayload} from "../TransferPayload.sol";
import {IMessageReceiver, IReceiptReceiver} from "../app/IMessageReceiver.sol";
import {FLAG_RECEIPT} from "../app/IOutbox.sol";
import {RouteCustody} from "./RouteCustody.sol";
import {RouteLinks} from "./RouteLinks.sol";
import {RouteSuccession} from "./RouteSuccession.sol";

/// @title Moves one issuer's token directly between any two of its chains
/// @notice Each transfer is paid on its destination or rejected there, permanently, and only a rejection causes a refund.
/// @dev A transfer's payload is a `TransferPayload` that names the source and the token there. A rejection's payload is
/// the transfer's index (8 bytes), amount (32), refund address (20) and recipient (20). Amounts are in the source's unit.
contract TokenRoute is RouteSuccession, IMessageReceiver, IReceiptReceiver, IERC20Errors {
    using SafeCast for uint256;

    uint256 private constant REJECTION_BYTES = 80;
    /// @dev Where the amount and the two accounts begin in a transfer's payload.
    uint256 private constant TERMS_OFFSET = 28;

    /// @dev Set during `send`, which measures a deposit by this contract's balance.
    uint256 private transient sending;

    event TransferSent(
        uint64 indexed destination,
        uint64 indexed index,
        address indexed sender,
        address token,
        address recipient,
        uint256 amount
    );
    /// @notice A transfer was paid on arrival. The amount is in this chain's unit, as in all events.
    event TransferReleased(
        uint64 indexed source, uint64 indexed index, address indexed recipient, address token, uint256 amount
    );
    event TransferDelayed(uint64 indexed source, uint64 indexed index, uint256 id, uint256 readyAt);
    /// @notice Any account can reject a transfer that was never sent, so only `transfer` identifies it.
    /// @param message the index of the message that reports the rejection to the source
    event TransferRejected(uint64 indexed source, uint64 indexed index, bytes32 indexed transfer, uint64 message);
    event TransferRefunded(
        uint64 indexed destination, uint64 indexed index, address indexed refundTo, address token, uint256 amount
    );
    event RefundDelayed(uint64 indexed destination, uint64 indexed index, uint256 id, uint256 readyAt);

    error Reentered();
    error NothingSent();
    error ValueTooLow(uint256 given, uint256 amount, uint256 fee);
    error RecipientNotAllowed(address recipient);
    error RefundToMissing(address caller);
    error OnlyInbox(address caller);
    error OnlyRoute(address caller);
    error NotFromPeer(uint64 source, address sender);
    error MalformedTransfer(uint256 payloadBytes);
    error NotDelivered(uint64 index);
    error AlreadyPaid(bytes32 transfer);
    error AlreadyRejected(bytes32 transfer);
    error NotRefundable(bytes32 transfer);

    /// @param predecessor_ the contract whose token this one will take over; zero for a new route
    constructor(Outbox outbox_, address issuer_, address guardian_, address verifier_, Custody memory custody, address predecessor_)
        RouteCustody(custody)
        RouteLinks(outbox_, custody.mode == Mode.Lock)
        RouteSuccession(predecessor_, custody.mode == Mode.Erc7802 && custody.token == NATIVE)
    {
        if (decimals > DECIMALS_MAX) revert BadToken(token);
        _setRoles(issuer_, guardian_, verifier_);
    }

    /// @notice Returns the fee of a transfer, in wei.
    function quote(uint64 destination) public view returns (uint256 fee) {
        return outbox.quote(destination, _link(destination).gas, FLAG_RECEIPT, TransferPayload.HEAD_BYTES);
    }

    /// @notice Returns the fee of `reject`, in wei.
    function quoteRejection(uint64 source) public view returns (uint256 fee) {
        return outbox.quote(source, 2 * _link(source).gas, FLAG_RECEIPT, REJECTION_BYTES);
    }

    /// @notice Returns the key of a transfer in `records`, which is the same on both of its chains.
    /// @param amount in the source's unit
    function transferId(
        uint64 source,
        uint64 destination,
        uint64 index,
        uint256 amount,
        address refundTo,
        address recipient
    ) public pure returns (bytes32) {
        return keccak256(abi.encodePacked(source, destination, index, amount, refundTo, recipient));
    }

    /// @notice Sends tokens to another chain. The call carries the fee, and the amount if the token is the native token.
    /// `Lock`, `XErc20` and `FiatToken` need an ERC-20 approval.
    /// @param amount in this chain's unit. A remainder that the destination cannot represent is not taken
    /// @param deadline the latest time of arrival, in seconds; 0 for none
    /// @param refundTo the account that gets the unused value now, and the tokens if the transfer is rejected
    /// @return index the message's number in the stream to that chain
    function send(uint64 destination, address recipient, uint256 amount, uint64 deadline, address refundTo)
        external
        payable
        returns (uint64 index)
    {
        if (sending != 0) revert Reentered();
        sending = 1;
        amount = _checkTransfer(destination, recipient, amount, refundTo);
        uint256 fee = quote(destination);
        uint256 change = _change(token == NATIVE ? amount : 0, fee);
        _take(amount);
        index = _post(destination, fee, deadline, abi.encodePacked(chain, token, amount, refundTo, recipient));
        recordOf[transferId(chain, destination, index, amount, refundTo, recipient)].state = State.Sent;
        emit TransferSent(destination, index, msg.sender, token, recipient, amount);
        sending = 0;
        // An account that refuses even an empty payment could not be refunded in the native token.
        if (change != 0 || token == NATIVE) _payNative(refundTo, change);
    }

    /// @notice Records that a failed, expired or cancelled transfer will never be paid here, and tells its source to refund
    /// it. Any EOA may call, with the fee of `quoteRejection`, and may repeat the call if the refund was cancelled.
    /// @dev The Inbox counts a bundle before it executes it, so a contract could reject a later transfer of that bundle.
    /// @param amount in the source's unit
    function reject(uint64 source, uint64 index, uint256 amount, address refundTo, address recipient) external payable {
        // solhint-disable-next-line avoid-tx-origin
        if (msg.sender != tx.origin) revert OnlyPlainAccount(msg.sender);
        (uint64 count,,,) = inbox.stream(source);
        if (index > count) revert NotDelivered(index);
        bytes32 transfer = transferId(source, chain, index, amount, refundTo, recipient);
        if (recordOf[transfer].state == State.Paid) revert AlreadyPaid(transfer);
        _requireNoneWaits(recordOf[transfer].payout);
        recordOf[transfer].state = State.Rejected;
        uint256 fee = quoteRejection(source);
        uint256 change = _change(0, fee);
        uint64 message = _post(source, fee, 0, abi.encodePacked(index, amount, refundTo, recipient));
        emit TransferRejected(source, index, transfer, message);
        if (change != 0) _payNative(msg.sender, change);
    }

    /// @inheritdoc IMessageReceiver
    /// @dev Forgers can store failed entries in the Inbox and retry them later, when their validator set has expired.
    function onMessageDelivered(uint64 source, uint64 index, address sender, bytes calldata payload) external {
        if (msg.sender != address(inbox)) revert OnlyInbox(msg.sender);
        Link storage link_ = linkWith[source];
        if (sender != link_.peer || sender == address(0)) revert NotFromPeer(source, sender);
        if (link_.stage < Stage.Used) _useFirst(source, link_);
        _checkRemoteSet(source);
        if (payload.length == TransferPayload.HEAD_BYTES) {
            _arrive(source, link_, index, payload[TERMS_OFFSET:]);
        } else if (payload.length == REJECTION_BYTES) {
            _refund(source, index, uint64(bytes8(payload)), payload[8:]);
        } else {
            revert MalformedTransfer(payload.length);
        }
    }

    /// @inheritdoc IReceiptReceiver
    /// @dev A reported failure justifies no refund: forgers can let one copy of a transfer fail, and have another paid.
    // solhint-disable-next-line no-empty-blocks
    function onReceipt(uint64, uint64, uint8, bytes calldata, bytes calldata) external {}

    /// @notice Pays a refund in a separate call frame, so that a refusal can be caught. Only this contract may call.
    function payRefund(bytes32 transfer, address to, uint256 amount) external {
        if (msg.sender != address(this)) revert OnlyRoute(msg.sender);
        _settle(transfer, to, amount);
    }

    function _arrive(uint64 source, Link storage link_, uint64 index, bytes calldata terms) private {
        (uint256 sent, address refundTo, address recipient) = _decode(terms);
        bytes32 transfer = transferId(source, chain, index, sent, refundTo, recipient);
        // Before a rewind, a forged copy of this transfer may have been paid, or have caused its rejection.
        Record storage record = recordOf[transfer];
        (State state, uint64 id) = (record.state, record.payout);
        if (state == State.Paid) return;
        if (state == State.Rejected) revert AlreadyRejected(transfer);
        _requireNoneWaits(id);
        _checkRecipient(recipient);
        uint128 amount = (sent * _unit(decimals) / _unit(link_.decimals)).toUint128();
        if (amount == 0) revert NothingSent();
        uint256 readyAt = _admit(source, amount);
        if (readyAt <= block.timestamp && !link_.isPaused) {
            emit TransferReleased(source, index, recipient, token, amount);
            return _settle(transfer, recipient, amount);
        }
        (id, readyAt) = _delay(source, index, transfer, recipient, amount, readyAt);
        emit TransferDelayed(source, index, id, readyAt);
        // A recipient that refuses even an empty payment would never take the payout, so the transfer fails now.
        if (token == NATIVE) _payNative(recipient, 0);
    }

    function _refund(uint64 destination, uint64 entryIndex, uint64 index, bytes calldata terms) private {
        (uint256 amount, address refundTo, address recipient) = _decode(terms);
        bytes32 transfer = transferId(chain, destination, index, amount, refundTo, recipient);
        if (recordOf[transfer].state != State.Sent) revert NotRefundable(transfer);
        _requireNoneWaits(recordOf[transfer].payout);
        uint256 readyAt = _admit(destination, amount);
        if (readyAt <= block.timestamp && !linkWith[destination].isPaused && _tryRefund(transfer, refundTo, amount)) {
            emit TransferRefunded(destination, index, refundTo, token, amount);
            return;
        }
        uint64 id;
        (id, readyAt) = _delay(destination, entryIndex, transfer, refundTo, amount.toUint128(), readyAt);
        emit RefundDelayed(destination, index, id, readyAt);
    }

    /// Half of the gas is kept, so that the refund can wait even if the token or the recipient uses up all that it gets.
    function _tryRefund(bytes32 transfer, address to, uint256 amount) private returns (bool isPaid) {
        try this.payRefund{gas: gasleft() / 2}(transfer, to, amount) {
            return true;
        } catch {
            return false;
        }
    }

    /// Returns the amount without the remainder that the destination cannot represent.
    function _checkTransfer(uint64 destination, address recipient, uint256 amount, address refundTo)
        private
        returns (uint128 sent)
    {
        Link storage link_ = _link(destination);
        if (recipient == address(0) || recipient == link_.peer) revert RecipientNotAllowed(recipient);
        if (refundTo == address(0)) revert RefundToMissing(msg.sender);
        _checkRecipient(refundTo);
        if (decimals > link_.decimals) amount -= amount % _unit(decimals - link_.decimals);
        if (amount == 0) revert NothingSent();
        sent = amount.toUint128();
        _checkWay(destination, link_, sent);
    }

    /// Tokens that these accounts get would be lost.
    function _checkRecipient(address to) private view {
        if (to == address(0) || to == address(this) || to == token || to == address(inbox) || to == address(outbox)) {
            revert RecipientNotAllowed(to);
        }
    }

    function _change(uint256 amount, uint256 fee) private view returns (uint256) {
        if (msg.value < amount + fee) revert ValueTooLow(msg.value, amount, fee);
        return msg.value - amount - fee;
    }

    function _post(uint64 other, uint256 fee, uint64 deadline, bytes memory payload) private returns (uint64 index) {
        Link storage link_ = linkWith[other];
        uint32 gas = payload.length == REJECTION_BYTES ? 2 * link_.gas : link_.gas;
        // solhint-disable-next-line check-send-result
        return outbox.send{value: fee}(other, link_.peer, gas, FLAG_RECEIPT, deadline, payload);
    }

    /// Cannot overflow, because no token of a route has more than `DECIMALS_MAX` decimals.
    function _unit(uint256 digits) private pure returns (uint256) {
        unchecked {
            return 10 ** digits;
        }
    }

    function _decode(bytes calldata terms) private pure returns (uint256 amount, address refundTo, address recipient) {
        return (uint256(bytes32(terms)), address(bytes20(terms[32:])), address(bytes20(terms[52:])));
    }
}
