// SPDX-License-Identifier: Apache-2.0
// solhint-disable-next-line compiler-version
pragma solidity >=0.8.20;

import {Erc7930} from "./Erc7930.sol";
import {IGateway} from "./IGateway.sol";
import {IGatewayBridge} from "./IGatewayBridge.sol";
import {IGatewayOutbox} from "./IGatewayOutbox.sol";
import {IMessageReceiver} from "./IMessageReceiver.sol";
import {FLAG_KEEP, IOutbox, IOutboxErrors} from "./IOutbox.sol";

/// @title An ERC-7786 gateway over a Mallard bridge
/// @notice The gateway is an ordinary application of the Outbox and the Inbox, so any account can deploy one. Its
/// administrator can only link the gateway of each other chain, once.
contract Gateway is IGateway, IMessageReceiver, IOutboxErrors {
    /// @dev The fields that, together with the envelope, identify a delivered message.
    struct Arrival {
        uint64 source;
        uint64 index;
        address gateway;
        bytes32 entryHash;
    }

    /// @notice Gas for the recipient of a message without attributes.
    uint32 public constant DEFAULT_GAS = 300_000;
    /// @notice The bounds of `minGasLimit`. The maximum plus the gateway's own gas fits the Outbox's gas limit.
    uint32 public constant GAS_MIN = 10_000;
    uint32 public constant GAS_MAX = 1_700_000;
    /// @notice The Outbox's longest payload, less the two addresses.
    uint256 public constant PAYLOAD_BYTES_MAX = 8152;
    /// @notice The minimum gas for `retry`. With less gas than the sender chose, a caller could consume a message without
    /// effect if its recipient catches the failure of its own calls.
    uint256 public constant RETRY_GAS = 2_000_000;

    bytes4 private constant MIN_GAS_LIMIT = bytes4(keccak256("minGasLimit(uint256)"));
    bytes4 private constant ALLOW_EXPIRED_SET = bytes4(keccak256("allowExpiredSet()"));
    bytes4 private constant RECEIVE_MESSAGE = bytes4(keccak256("receiveMessage(bytes32,bytes,bytes)"));
    uint256 private constant ADDRESSES_BYTES = 40;
    uint256 private constant REASON_BYTES_MAX = 256;
    /// @dev The gateway's own gas on the destination, and the part of it that follows the recipient's call. The sender cannot
    /// see the destination's costs, so it allows 110,020 gas for the slot that stores the message (EIP-8037 and EIP-8038).
    /// Where a slot costs less, the recipient gets the difference.
    uint256 private constant OWN_GAS = 150_000;
    uint256 private constant OWN_BYTE_GAS = 14;
    uint256 private constant RESERVE_GAS = 20_000;
    uint256 private constant RESERVE_BYTE_GAS = 12;

    // solhint-disable immutable-vars-naming
    /// @notice The Outbox through which the gateway sends messages.
    IOutbox public immutable outbox;
    /// @notice The Inbox that delivers messages to the gateway.
    address public immutable inbox;
    /// @notice This chain's id.
    uint64 public immutable chainId;
    /// @notice The account that may call `link`, until it calls `seal`.
    address public immutable admin;
    /// @notice The account that created this contract. If it used CREATE2, the gateway's address proves the creation code,
    /// and therefore the initial storage.
    address public immutable installer;
    // solhint-enable immutable-vars-naming
    bool private immutable KNOWS_OWN_SET;

    /// @notice Whether the administrator has given up its role.
    bool public isSealed;
    /// @inheritdoc IGateway
    mapping(uint64 chain => address gateway) public links;
    /// @inheritdoc IGateway
    mapping(address account => mapping(address app => uint256)) public credit;
    /// @inheritdoc IGateway
    mapping(bytes32 receiveId => bool) public isFailed;
    mapping(address signer => mapping(address app => uint256 blockNumber)) private lastCharged;
    mapping(bytes32 sendId => bytes32 messageHash) private unpaid;
    uint256 private deferredCount;

    event Linked(uint64 indexed chain, address gateway);
    event Sealed();

    error OnlyAdmin(address caller);
    error OnlyGateway(address caller);
    error OnlyInbox(address caller);
    error OnlyPlainAccount(address caller);
    error IsSealed();
    error IsPaused();
    error AlreadyLinked(uint64 chain);
    error UnknownSource(uint64 source);
    error NotFromPeer(uint64 chain, address sender);
    error TooLittleGas(uint256 given, uint256 needed);
    error PaymentFailed(address to);
    error CannotBeCalled(address recipient);
    error NoReasonGiven();

    modifier onlyAdmin() {
        if (msg.sender != admin) revert OnlyAdmin(msg.sender);
        if (isSealed) revert IsSealed();
        _;
    }

    /// @param outbox_ the Outbox of a completed deployment, whose Inbox is already set
    constructor(IOutbox outbox_, address admin_) {
        address inbox_ = outbox_.inbox();
        if (inbox_ == address(0)) revert OnlyInbox(inbox_);
        (outbox, inbox, admin, installer) = (outbox_, inbox_, admin_, msg.sender);
        chainId = IGatewayBridge(address(outbox_)).source();
        // solhint-disable-next-line avoid-low-level-calls
        (KNOWS_OWN_SET,) = address(outbox_).staticcall(abi.encodeCall(IGatewayOutbox.confirmedSetExpiry, (0)));
    }

    /// @notice Links the gateway on a connected chain, permanently. That gateway is trusted to name any sender on its chain.
    function link(uint64 chain, address gateway) external onlyAdmin {
        if (links[chain] != address(0)) revert AlreadyLinked(chain);
        if (gateway == address(0)) revert NotLinked(chain);
        if (IGatewayBridge(inbox).tableEnd(chain) == 0) revert UnknownSource(chain);
        links[chain] = gateway;
        emit Linked(chain, gateway);
    }

    /// @notice Ends the administrator's role: no further chain can be linked.
    function seal() external onlyAdmin {
        isSealed = true;
        emit Sealed();
    }

    /// @inheritdoc IGateway
    function deposit(address app) external payable {
        credit[msg.sender][app] += msg.value;
        emit Deposited(msg.sender, app, msg.value);
    }

    /// @inheritdoc IGateway
    function withdraw(address app) external {
        uint256 amount = credit[msg.sender][app];
        if (amount == 0) revert NoCredit(msg.sender, app);
        delete credit[msg.sender][app];
        emit Withdrawn(msg.sender, app, amount);
        if (!_tryPayCaller(amount)) revert PaymentFailed(msg.sender);
    }

    /// @inheritdoc IGateway
    function sendMessage(bytes calldata recipient, bytes calldata payload, bytes[] calldata attributes)
        external
        payable
        returns (bytes32 sendId)
    {
        if (msg.value != 0) revert ValueNotSupported();
        sendId = _post(recipient, payload, attributes);
        emit MessageSent(sendId, Erc7930.format(chainId, msg.sender), recipient, payload, 0, attributes);
    }

    /// @inheritdoc IGateway
    function pay(bytes32 sendId, uint64 destination, uint32 gas, bytes calldata envelope)
        external
        payable
        returns (uint64 index)
    {
        if (unpaid[sendId] != keccak256(abi.encode(destination, gas, envelope))) revert NotUnpaid(sendId);
        delete unpaid[sendId];
        uint256 fee = quote(destination, gas, envelope.length - ADDRESSES_BYTES);
        if (msg.value < fee) revert FeeTooLow(msg.value, fee);
        index = _dispatch(destination, gas, envelope, fee);
        emit MessageDispatched(sendId, destination, index, msg.sender, fee);
        if (msg.value > fee && !_tryPayCaller(msg.value - fee)) revert ChangeRefused(msg.sender);
    }

    /// @inheritdoc IMessageReceiver
    /// @dev The message is stored before the recipient's call and deleted after a success, so it is not lost however much
    /// gas the recipient uses. A message that arrives before its chain is linked is stored too, and can be retried only if
    /// its sender becomes the linked gateway.
    function onMessageDelivered(uint64 source, uint64 index, address sender, bytes calldata envelope) external {
        if (msg.sender != inbox) revert OnlyInbox(msg.sender);
        bool isLinked = links[source] != address(0);
        if ((isLinked && sender != links[source]) || envelope.length < ADDRESSES_BYTES) {
            revert NotFromPeer(source, sender);
        }
        _receive(Arrival(source, index, sender, _entryHash(envelope.length)), envelope, isLinked);
    }

    /// @inheritdoc IGateway
    /// @dev As in the Inbox, only an externally owned account may call. So no caller's reentrancy lock or call depth can
    /// decide the outcome, and a recipient cannot re-enter while its message is stored.
    function retry(uint64 source, uint64 index, bytes32 entryHash, bytes calldata envelope) external {
        // solhint-disable-next-line avoid-tx-origin
        if (msg.sender != tx.origin || msg.sender.code.length != 0) revert OnlyPlainAccount(msg.sender);
        bytes32 receiveId = _receiveId(Arrival(source, index, _linked(source), entryHash), envelope);
        if (!isFailed[receiveId]) revert NotFailed(receiveId);
        delete isFailed[receiveId];
        if (IGatewayBridge(inbox).isPaused(source)) revert IsPaused();
        if (entryHash != 0) IGatewayBridge(inbox).checkStanding(source, entryHash);
        if (gasleft() < RETRY_GAS) revert TooLittleGas(gasleft(), RETRY_GAS);
        _invoke(receiveId, source, envelope);
        emit MessageReceived(source, index, receiveId);
    }

    /// @notice Calls the recipient in a separate call frame, so that its effects are reverted if it returns a wrong value.
    /// Only this contract may call.
    function invoke(bytes32 receiveId, uint64 source, bytes calldata envelope) external {
        if (msg.sender != address(this)) revert OnlyGateway(msg.sender);
        _invoke(receiveId, source, envelope);
    }

    /// @inheritdoc IGateway
    function isUnpaid(bytes32 sendId) external view returns (bool) {
        return unpaid[sendId] != 0;
    }

    /// @inheritdoc IGateway
    function supportsAttribute(bytes4 selector) external pure returns (bool) {
        return selector == MIN_GAS_LIMIT || selector == ALLOW_EXPIRED_SET;
    }

    /// @inheritdoc IGateway
    function quote(uint64 destination, uint256 gas, uint256 payloadBytes) public view returns (uint256 fee) {
        _linked(destination);
        if (gas < GAS_MIN || gas > GAS_MAX) revert GasLimitOutside(gas, GAS_MIN, GAS_MAX);
        if (payloadBytes > PAYLOAD_BYTES_MAX) revert PayloadTooLong(payloadBytes, PAYLOAD_BYTES_MAX);
        uint256 envelopeBytes = ADDRESSES_BYTES + payloadBytes;
        return outbox.quote(destination, _entryGas(gas, envelopeBytes), FLAG_KEEP, envelopeBytes);
    }

    /// Sends or defers a message. It reverts whenever the Outbox would refuse the message now, even if the message would be
    /// deferred for lack of credit, because the caller may have burnt tokens for it.
    function _post(bytes calldata recipient, bytes calldata payload, bytes[] calldata attributes)
        private
        returns (bytes32 sendId)
    {
        (uint256 gas, bool allowsExpiredSet) = _parse(attributes);
        (uint64 destination, address account) = Erc7930.parse(recipient);
        if (account == address(0)) revert InvalidRecipient(recipient);
        return _post(destination, gas, allowsExpiredSet, abi.encodePacked(msg.sender, account, payload));
    }

    function _post(uint64 destination, uint256 gas, bool allowsExpiredSet, bytes memory envelope)
        private
        returns (bytes32 sendId)
    {
        uint256 fee = quote(destination, gas, envelope.length - ADDRESSES_BYTES);
        if (!allowsExpiredSet) _checkSets(destination);
        address payer = _charge(fee);
        if (payer == address(0)) return _defer(destination, uint32(gas), envelope);
        uint64 index = _dispatch(destination, gas, envelope, fee);
        emit MessageDispatched(0, destination, index, payer, fee);
    }

    /// Reverts if either chain's validator set has expired. The check of this chain's set is skipped on an Outbox before
    /// version 2.2, which does not report that set's expiry.
    function _checkSets(uint64 destination) private view {
        uint256 end = IGatewayBridge(inbox).tableEnd(destination);
        if (block.timestamp > end) revert RemoteSetExpired(destination, end);
        if (!KNOWS_OWN_SET) return;
        end = IGatewayOutbox(address(outbox)).confirmedSetExpiry(destination);
        if (block.timestamp > end) revert OwnSetExpired(destination, end);
    }

    /// Charges a fee to the credit of the caller, or else of the transaction's signer. Returns the payer, or zero if neither
    /// can pay.
    /// @dev Any contract that the signer calls can make a public application send. Charging the signer at most once per
    /// block bounds that loss, much as the transaction's gas limit bounds the gas that such a contract can burn.
    function _charge(uint256 fee) private returns (address payer) {
        payer = msg.sender;
        if (credit[payer][msg.sender] < fee) {
            // solhint-disable-next-line avoid-tx-origin
            payer = tx.origin;
            if (credit[payer][msg.sender] < fee || lastCharged[payer][msg.sender] == block.number) return address(0);
            lastCharged[payer][msg.sender] = block.number;
        }
        credit[payer][msg.sender] -= fee;
    }

    function _defer(uint64 destination, uint32 gas, bytes memory envelope) private returns (bytes32 sendId) {
        if (IGatewayBridge(address(outbox)).isPaused(destination)) revert IsPaused();
        sendId = keccak256(abi.encode(chainId, address(this), ++deferredCount));
        unpaid[sendId] = keccak256(abi.encode(destination, gas, envelope));
        emit PaymentDue(sendId, destination, gas, envelope);
    }

    /// Sends an envelope through the Outbox. `FLAG_KEEP` lets the remote Inbox retry it if the remote gateway itself reverts.
    function _dispatch(uint64 destination, uint256 gas, bytes memory envelope, uint256 fee) private returns (uint64) {
        uint32 entryGas = uint32(_entryGas(gas, envelope.length));
        // solhint-disable-next-line check-send-result
        return outbox.send{value: fee}(destination, links[destination], entryGas, FLAG_KEEP, 0, envelope);
    }

    function _receive(Arrival memory arrival, bytes calldata envelope, bool isLinked) private {
        bytes32 receiveId = _receiveId(arrival, envelope);
        isFailed[receiveId] = true;
        bytes memory reason = isLinked
            ? _tryInvoke(receiveId, arrival.source, envelope)
            : abi.encodeWithSelector(NotLinked.selector, arrival.source);
        if (reason.length == 0) {
            delete isFailed[receiveId];
            emit MessageReceived(arrival.source, arrival.index, receiveId);
        } else {
            emit MessageFailed(
                arrival.source, arrival.index, receiveId, arrival.gateway, arrival.entryHash, envelope, reason
            );
        }
    }

    /// Calls the recipient with all remaining gas, except for a reserve to record the outcome.
    /// @return the failure reason; empty if the recipient accepted the message
    function _tryInvoke(bytes32 receiveId, uint64 source, bytes calldata envelope) private returns (bytes memory) {
        uint256 reserve = RESERVE_GAS + RESERVE_BYTE_GAS * envelope.length;
        try this.invoke{gas: gasleft() - reserve}(receiveId, source, envelope) {
            return "";
        } catch (bytes memory reason) {
            return reason.length == 0 ? abi.encodeWithSelector(NoReasonGiven.selector) : reason;
        }
    }

    function _invoke(bytes32 receiveId, uint64 source, bytes calldata envelope) private {
        address to = address(bytes20(envelope[20:ADDRESSES_BYTES]));
        if (to.code.length == 0) revert CannotBeCalled(to);
        bytes memory from = Erc7930.format(source, address(bytes20(envelope[:20])));
        _call(to, abi.encodeWithSelector(RECEIVE_MESSAGE, receiveId, from, envelope[ADDRESSES_BYTES:]));
    }

    /// Calls the recipient, and reverts unless it accepts. Only one word of the result, or the start of a revert reason, is
    /// copied, because the recipient controls their length.
    function _call(address to, bytes memory data) private {
        bytes32 result;
        // solhint-disable-next-line no-inline-assembly
        assembly ("memory-safe") {
            if iszero(call(gas(), to, 0, add(data, 32), mload(data), 0, 32)) {
                let size := returndatasize()
                if gt(size, REASON_BYTES_MAX) { size := REASON_BYTES_MAX }
                let m := mload(0x40)
                returndatacopy(m, 0, size)
                revert(m, size)
            }
            if gt(returndatasize(), 31) { result := mload(0) }
        }
        if (result != bytes32(RECEIVE_MESSAGE)) revert MessageNotAccepted(to);
    }

    function _tryPayCaller(uint256 amount) private returns (bool ok) {
        // solhint-disable-next-line avoid-low-level-calls
        (ok,) = msg.sender.call{value: amount}("");
    }

    function _linked(uint64 chain) private view returns (address gateway) {
        gateway = links[chain];
        if (gateway == address(0)) revert NotLinked(chain);
    }

    /// Returns the id of a delivered message. It covers the entry's hash, because after a rewind a genuine entry can have
    /// the same index as a forged one.
    function _receiveId(Arrival memory arrival, bytes calldata envelope) private view returns (bytes32) {
        return keccak256(abi.encode(chainId, address(this), arrival, keccak256(envelope)));
    }

    /// Returns the entry hash that the Inbox appends to `onMessageDelivered`, or zero on version 1, which appends none.
    function _entryHash(uint256 envelopeBytes) private pure returns (bytes32) {
        uint256 end = 4 + 32 * (5 + (envelopeBytes + 31) / 32);
        return msg.data.length == end + 32 ? bytes32(msg.data[end:]) : bytes32(0);
    }

    function _parse(bytes[] calldata attributes) private pure returns (uint256 gas, bool allowsExpiredSet) {
        gas = DEFAULT_GAS;
        bool hasGas = false;
        for (uint256 i = 0; i < attributes.length; i++) {
            bytes calldata attribute = attributes[i];
            if (bytes4(attribute) == MIN_GAS_LIMIT) {
                if (hasGas || attribute.length != 36) revert InvalidAttribute(attribute);
                (gas, hasGas) = (uint256(bytes32(attribute[4:])), true);
            } else if (bytes4(attribute) == ALLOW_EXPIRED_SET) {
                if (allowsExpiredSet || attribute.length != 4) revert InvalidAttribute(attribute);
                allowsExpiredSet = true;
            } else {
                revert UnsupportedAttribute(bytes4(attribute));
            }
        }
    }

    /// Returns the gas limit of the Outbox entry. Each of the two calls on the way to the recipient withholds 1/64 (EIP-150).
    /// The first call's share counts towards the reserve, so `gas / 50` covers the second call's, and any excess of the first.
    function _entryGas(uint256 gas, uint256 envelopeBytes) private pure returns (uint256) {
        return gas + gas / 50 + OWN_GAS + OWN_BYTE_GAS * envelopeBytes;
    }
}
