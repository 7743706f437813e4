// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Claims} from "./Claims.sol";
import {FLAG_SYSTEM} from "./Types.sol";
import {Guarded} from "./Guarded.sol";
import {IAccumulators, IPeers, IStakeTables} from "./Interfaces.sol";
import {FLAG_ANSWER, FLAG_ASK, FLAG_KEEP, FLAG_RECEIPT, IOutbox} from "./app/IOutbox.sol";

/// @title Outbox: where cross-chain messages leave this chain
/// @notice Keeps a count and a hash chain per destination ([OUT-1]), and asks each message for what it costs to carry.
contract Outbox is Claims, IOutbox {
    /// @dev Two slots, because every send reads and writes them all.
    struct Stream {
        uint48 count;
        bool isMarkedPaused;
        bool isConnected;
        uint56 weiPerGas;
        uint32 messageGas;
        uint96 held;
        bytes32 acc;
    }

    /// @dev What holds the administrator's hand, in a slot of its own: no message reads it. When the price was last set, in
    /// seconds, and the centre of its range: at first the one with which the stream began.
    struct PriceBound {
        uint64 setAt;
        uint56 weiPerGas;
        uint32 messageGas;
    }

    /// @dev A stake table of this chain that others are told of: how many have yet to take it up, and when the last one did.
    struct Announcement {
        uint64 missing;
        uint64 confirmedAt;
    }

    /// @dev Where validators cut a block's entries into bundles ([OUT-3]).
    struct BundleLimits {
        uint64 gasMax;
        uint32 entriesMax;
        uint32 payloadBytesMax;
    }

    /// @dev The bundle limits of protocol version 1: the default, and the most that nodes accept.
    uint64 private constant BUNDLE_GAS_MAX = 8_000_000;
    uint32 private constant BUNDLE_ENTRIES_MAX = 64;
    uint32 private constant BUNDLE_PAYLOAD_BYTES_MAX = 65_536;

    /// @notice Longest payload, bytes.
    uint256 public constant PAYLOAD_BYTES_MAX = 8192;
    /// @notice Longest answer that comes back.
    uint256 public constant ANSWER_BYTES_MAX = 1024;
    /// @notice Longest payload that the Inbox sends: an answer echoes what was sent.
    uint256 public constant SYSTEM_PAYLOAD_BYTES_MAX = 16384;
    /// @notice Lowest gas limit of an entry: with less, nothing that can be called does anything.
    uint256 public constant GAS_LIMIT_MIN = 10_000;
    /// @notice Highest gas limit of an entry.
    uint256 public constant GAS_LIMIT_MAX = 2_000_000;
    /// @notice Gas that a payload byte costs those who carry it: call data at its floor price (EIP-7623), copied and hashed
    /// there, and once more here if the message fails and its payload comes back.
    uint256 public constant BYTE_GAS = 100;
    /// @notice Gas of a message that is delivered alone, of its receipt that comes back alone, and of an application that is
    /// told of a failure; without certificates.
    uint256 public constant LONE_GAS = 550_000;
    /// @notice Gas of a signature in a certificate.
    uint256 public constant SIGNER_GAS = 4_400;
    /// @notice Gas that may wait unexecuted at the usual fee; each time as much again adds one more fee as a surcharge.
    uint256 public constant CALM_GAS = 3_000_000_000;
    /// @notice The highest surcharge, in fees.
    uint256 public constant SURCHARGE_MAX = 7;
    /// @notice Gas that may wait unexecuted at all: no more than a chain executes in some days, because a new stake table waits
    /// behind it, and the former one must not end meanwhile ([EPOCH-5]). Receipts and stake tables always pass.
    uint256 public constant BACKLOG_GAS_MAX = 24 * CALM_GAS;
    /// @notice Once messages have left, a price stands for so long at least.
    uint256 public constant PRICE_SECONDS_MIN = 1 days;
    /// @notice No price is more than so many times the centre of its range, nor less than that part of it. Gas
    /// seldom leaves this range for long. A thief of the administrator's key can't close the way home within it, and who fills
    /// the stream still pays: the surcharge for what waits makes up for most of what is missing.
    uint256 public constant PRICE_TIMES_MAX = 10;
    /// @notice The centre of the price range moves towards the price, at most twofold, after so long without a
    /// disturbance (`Notices`): holders could leave at the former price.
    uint256 public constant PRICE_RANGE_SECONDS = 30 days;
    /// @dev Wei for a unit of gas that a price may always rise to: the first one may have been next to nothing. A message costs
    /// about a thousandth of a coin then.
    uint256 private constant PRICE_SMALL = 1 gwei;
    /// @notice A deadline further away is a mistake: one in milliseconds, for example.
    uint256 public constant DEADLINE_SECONDS_MAX = 366 days;

    /// @notice Chains that can be connected: all are told of a new stake table in one transaction.
    uint256 public constant DESTINATIONS_MAX = 31;

    /// @notice The chain that entries leave.
    uint64 public immutable source;
    /// @notice Who brings messages, and sends receipts; set once.
    address public inbox;
    /// @notice Who tells other chains of this one's validators; set once.
    address public registry;
    mapping(uint64 destination => Stream) private streams;
    /// @notice What `setPrice` is bound to.
    mapping(uint64 destination => PriceBound) public priceBounds;
    /// @notice When the price range was set or last moved, in seconds.
    mapping(uint64 destination => uint256) public priceRangeMovedAt;
    /// @notice Fees that the validators of a chain have earned here in an epoch of theirs and share by stake, in wei.
    mapping(uint64 destination => mapping(uint64 epoch => uint256)) public feesEarned;
    /// @notice What a validator of a chain has been paid of them.
    mapping(uint64 destination => mapping(uint64 epoch => mapping(address bridgeKey => uint256))) public feesPaid;
    /// @notice What a validator has earned beside its share, by delivering, and has not been paid yet.
    mapping(uint64 destination => mapping(uint64 epoch => mapping(address bridgeKey => uint256))) public deliveryFees;
    /// @notice What it has been paid for delivering.
    mapping(uint64 destination => mapping(uint64 epoch => mapping(address bridgeKey => uint256))) public deliveryFeesPaid;
    /// @notice What outsiders' deliveries have left for the next validator that delivers.
    mapping(uint64 destination => uint256) public deliveryFeesWaiting;
    /// @dev `feesPaid` of all together: a replacement may give an epoch other validators, who share only what is left.
    mapping(uint64 destination => mapping(uint64 epoch => uint256)) private sharesPaid;
    /// @notice The chains that are connected.
    uint64[] public destinations;
    /// @notice The epoch of this chain in which another one was connected: its validators certify the first entries that go
    /// there.
    mapping(uint64 destination => uint64 epoch) public firstEpoch;
    /// @notice The newest epoch of this chain whose stake table another one is known to have; the first one to begin with.
    mapping(uint64 destination => uint64 epoch) public confirmedEpoch;
    /// @notice The Inbox of another chain, as `open` named it or else once it has confirmed a stake table: what validators
    /// sign is bound to it.
    mapping(uint64 destination => address inbox) public inboxAt;
    /// @notice The Outbox of another chain. Unless it is zero, attestations in both directions name their source's Outbox.
    mapping(uint64 destination => address outbox) public outboxAt;
    uint64 private announcedEpoch;
    mapping(uint64 epoch => Announcement) private announcements;
    mapping(uint64 destination => BundleLimits) private bundleLimits;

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
    event FeesPaid(uint64 indexed destination, address indexed bridgeKey, uint256 amount);
    event WritersSet(address inbox, address registry);
    event Connected(uint64 indexed destination);
    event Opened(uint64 indexed chain, address outbox, address inbox);
    event PriceSet(uint64 indexed destination, uint56 weiPerGas, uint32 messageGas);
    event BundleLimitsSet(uint64 indexed destination, uint64 gasMax, uint32 entriesMax, uint32 payloadBytesMax);

    error CannotOpen(uint64 chain);
    error BundleLimitsFixed(uint64 destination);
    error BundleLimitOutside(uint256 given, uint256 max);
    error PriceSetTooRecently(uint256 earliest);
    error PriceOutside(uint256 given, uint256 min, uint256 max);
    error OnlyInbox(address caller);
    error OnlyRegistry(address caller);
    error WritersAlreadySet(address inbox, address registry);
    error TooManyDestinations(uint256 max);
    error NothingDue(address bridgeKey);
    error PaymentFailed(address bridgeKey);

    constructor(address guardian) Guarded(guardian) {
        source = uint64(block.chainid);
    }

    /// @notice Names the Inbox and the StakeRegistry, once: they write the entries of the bridge itself.
    function setWriters(address inbox_, address registry_) external onlyAdmin {
        if (inbox != address(0)) revert WritersAlreadySet(inbox, registry);
        (inbox, registry) = (inbox_, registry_);
        emit WritersSet(inbox_, registry_);
    }

    /// @notice Lowers the bundle limits of a stream, so that every bundle fits one transaction on its destination ([OUT-3]). Only
    /// before the stream is connected: from then on it may have entries, and all validators must cut them alike.
    /// @dev The selectors of this function and of `limits` sort last, so the dispatcher spends no gas on them for a message.
    function setBundleLimits(uint64 destination, uint64 gasMax, uint32 entriesMax, uint32 payloadBytesMax)
        external
        onlyAdmin
    {
        if (streams[destination].isConnected) revert BundleLimitsFixed(destination);
        _checkBundleLimit(gasMax, BUNDLE_GAS_MAX);
        _checkBundleLimit(entriesMax, BUNDLE_ENTRIES_MAX);
        _checkBundleLimit(payloadBytesMax, BUNDLE_PAYLOAD_BYTES_MAX);
        bundleLimits[destination] = BundleLimits(gasMax, entriesMax, payloadBytesMax);
        emit BundleLimitsSet(destination, gasMax, entriesMax, payloadBytesMax);
    }

    function _checkBundleLimit(uint256 given, uint256 max) private pure {
        if (given == 0 || given > max) revert BundleLimitOutside(given, max);
    }

    /// @notice The bundle limits of a stream, and whether they are fixed because it is connected.
    function limits(uint64 destination)
        external
        view
        returns (uint64 gasMax, uint32 entriesMax, uint32 payloadBytesMax, bool isFixed)
    {
        BundleLimits storage set = bundleLimits[destination];
        isFixed = streams[destination].isConnected;
        if (set.gasMax == 0) return (BUNDLE_GAS_MAX, BUNDLE_ENTRIES_MAX, BUNDLE_PAYLOAD_BYTES_MAX, isFixed);
        return (set.gasMax, set.entriesMax, set.payloadBytesMax, isFixed);
    }

    /// @notice The version of this Outbox and the contracts deployed with it. Programs refuse a higher `major` than they know;
    /// a higher `minor` only adds. A deployment without this function is version 1.0.
    function VERSION() external pure returns (uint16 major, uint16 minor) {
        return (2, 0);
    }

    /// @notice Begins the stream to a chain and names the contracts there, once, before `Inbox.addSource`. From now on
    /// `firstEpoch` is fixed, and a false attestation is slashable.
    /// @param outbox_ zero if that chain knows only the attestations of version 1
    function open(uint64 chain, address outbox_, address inbox_) external onlyAdmin {
        if (streams[chain].isConnected || chain == source || inbox_ == address(0)) revert CannotOpen(chain);
        (outboxAt[chain], inboxAt[chain]) = (outbox_, inbox_);
        _connect(chain);
        emit Opened(chain, outbox_, inbox_);
    }

    /// @notice Begins the stream to a chain that the Inbox accepts, if `open` has not: receipts must find back.
    function connect(uint64 destination) external {
        _requireInbox();
        if (!streams[destination].isConnected) _connect(destination);
    }

    function _connect(uint64 destination) private {
        if (destinations.length == DESTINATIONS_MAX) revert TooManyDestinations(DESTINATIONS_MAX);
        destinations.push(destination);
        firstEpoch[destination] = announcedEpoch;
        confirmedEpoch[destination] = announcedEpoch;
        streams[destination].isConnected = true;
        emit Connected(destination);
    }

    /// @notice Tells every connected chain who validates this one from here on ([EPOCH-1]).
    /// @param table system payload that names them
    function announce(uint64 epoch, bytes calldata table) external {
        if (msg.sender != registry) revert OnlyRegistry(msg.sender);
        uint256 count = destinations.length;
        bytes32 tableHash = _hash(table);
        for (uint256 i = 0; i < count; i++) _appendSystem(destinations[i], table, tableHash);
        announcedEpoch = epoch;
        announcements[epoch] = Announcement(uint64(count), uint64(block.timestamp));
    }

    /// @notice Takes note that a chain has taken up the stake table of an epoch, and believes no former one any more. Only
    /// those count that were told of it, and each once: no chain speaks for another.
    /// @param by the Inbox there
    function confirm(uint64 destination, uint64 epoch, address by) external {
        _requireInbox();
        uint64 last = confirmedEpoch[destination];
        if (epoch <= last || epoch > announcedEpoch) return;
        confirmedEpoch[destination] = epoch;
        if (inboxAt[destination] == address(0)) inboxAt[destination] = by;
        // A table that it passed over is none that it believes.
        while (last < epoch) {
            Announcement storage announcement = announcements[++last];
            announcement.missing--;
            announcement.confirmedAt = uint64(block.timestamp);
        }
    }

    /// @notice When the last connected chain had taken up the stake table of an epoch, in seconds; 0 as long as one has not.
    function confirmedAt(uint64 epoch) external view returns (uint256) {
        Announcement storage announcement = announcements[epoch];
        return announcement.missing == 0 ? announcement.confirmedAt : 0;
    }

    /// @notice Sets what messages to a chain cost; before that none can be sent there. Whoever holds the administrator's key
    /// must not close the way home with a price that nobody can pay, nor flood it for nothing: once the stream has begun, a
    /// message costs at most twice and at least half as much as the day before, so that everybody sees it coming, and there is a
    /// range (`PRICE_TIMES_MAX`) that moves slowly (`PRICE_RANGE_SECONDS`). It holds once tokens can arrive. So the first price should be that of an ordinary day.
    /// @param weiPerGas wei of this chain for a unit of gas there or here, whichever is dearer: a message that fails costs gas on
    /// both chains, and its sender chooses how much. 0 where gas is free
    /// @param messageGas gas of a message apart from its own and its bytes, as `messageGasFor` says; a slip that is below all that
    /// it ever says is refused, because it could not be mended later
    function setPrice(uint64 destination, uint56 weiPerGas, uint32 messageGas) external onlyAdmin {
        Stream storage s = streams[destination];
        if (!s.isConnected) revert UnknownDestination(destination);
        if (messageGas < LONE_GAS) revert PriceOutside(messageGas, LONE_GAS, type(uint32).max);
        PriceBound storage first = priceBounds[destination];
        if (s.messageGas == 0 || (s.count == 0 && !_isBound(destination))) {
            (first.weiPerGas, first.messageGas) = (weiPerGas, messageGas);
            priceRangeMovedAt[destination] = block.timestamp;
        } else {
            uint256 earliest = first.setAt + PRICE_SECONDS_MIN;
            if (s.count != 0 && block.timestamp < earliest) revert PriceSetTooRecently(earliest);
            _moveRange(destination, weiPerGas, uint256(weiPerGas) * messageGas);
            (uint256 price, uint256 firstPrice, uint256 firstGas) = (s.weiPerGas, first.weiPerGas, first.messageGas);
            _checkPrice(weiPerGas, price, firstPrice, PRICE_SMALL);
            _checkPrice(
                uint256(weiPerGas) * messageGas, price * s.messageGas, firstPrice * firstGas, PRICE_SMALL * firstGas
            );
        }
        first.setAt = uint64(block.timestamp);
        (s.weiPerGas, s.messageGas) = (weiPerGas, messageGas);
        emit PriceSet(destination, weiPerGas, messageGas);
    }

    function _isBound(uint64 destination) private view returns (bool) {
        return bridge != address(0) && IPeers(bridge).peers(destination) != address(0);
    }

    /// Moves the range towards the present price, if it may and the wanted price is outside.
    function _moveRange(uint64 destination, uint256 weiPerGas, uint256 messageWei) private {
        PriceBound storage bound = priceBounds[destination];
        (uint256 centre, uint256 gas) = (bound.weiPerGas, bound.messageGas);
        if (_isInRange(weiPerGas, centre, PRICE_SMALL) && _isInRange(messageWei, centre * gas, PRICE_SMALL * gas)) return;
        if (block.timestamp < Math.max(priceRangeMovedAt[destination], _quietSince(destination)) + PRICE_RANGE_SECONDS) return;
        uint256 highest = 2 * Math.max(centre, PRICE_SMALL / PRICE_TIMES_MAX);
        bound.weiPerGas = uint56(Math.min(Math.max(streams[destination].weiPerGas, centre / 2), highest));
        priceRangeMovedAt[destination] = block.timestamp;
        _disturb(destination);
    }

    function _isInRange(uint256 given, uint256 centre, uint256 small) private pure returns (bool) {
        return given >= centre / PRICE_TIMES_MAX && given <= Math.max(PRICE_TIMES_MAX * centre, small);
    }

    function _checkPrice(uint256 given, uint256 present, uint256 first, uint256 small) private pure {
        uint256 min = Math.max(present / 2, first / PRICE_TIMES_MAX);
        uint256 max = Math.max(Math.min(2 * present, PRICE_TIMES_MAX * first), small);
        if (given < min || given > max) revert PriceOutside(given, min, max);
    }

    /// @notice What `setPrice` needs to know: enough even if every message crosses alone, fails, and is refunded.
    /// @param signers signatures in a certificate of this chain and in one of the other, together
    function messageGasFor(uint256 signers) external pure returns (uint256) {
        return LONE_GAS + signers * SIGNER_GAS;
    }

    /// @inheritdoc IOutbox
    function quote(uint64 destination, uint256 gasLimit, uint8 flags, uint256 payloadBytes)
        external
        view
        returns (uint256 fee)
    {
        (, fee) = _quote(_priced(destination), gasLimit, flags, payloadBytes);
    }

    /// @notice Fees of messages to a chain that are not known to be executed, in wei: what its receipts can credit at most.
    function feesHeld(uint64 destination) external view returns (uint256) {
        return streams[destination].held;
    }

    /// @inheritdoc IOutbox
    function send(
        uint64 destination,
        address recipient,
        uint32 gasLimit,
        uint8 flags,
        uint64 deadline,
        bytes calldata payload
    ) external payable returns (uint64 index) {
        if (payload.length > PAYLOAD_BYTES_MAX) revert PayloadTooLong(payload.length, PAYLOAD_BYTES_MAX);
        if (gasLimit < GAS_LIMIT_MIN || gasLimit > GAS_LIMIT_MAX) {
            revert GasLimitOutside(gasLimit, GAS_LIMIT_MIN, GAS_LIMIT_MAX);
        }
        if (deadline != 0 && (deadline < block.timestamp || deadline > block.timestamp + DEADLINE_SECONDS_MAX)) {
            revert DeadlineOutside(deadline, block.timestamp, block.timestamp + DEADLINE_SECONDS_MAX);
        }
        if (flags > FLAG_KEEP) revert FlagsNotAllowed(flags);
        if (flags & (FLAG_ANSWER | FLAG_ASK) != 0) flags |= FLAG_ANSWER | FLAG_RECEIPT;
        Stream storage s = _priced(destination);
        if (s.isMarkedPaused && isPaused(destination)) revert IsPaused();
        (uint96 fee, uint256 needed) = _quote(s, gasLimit, flags, payload.length);
        if (msg.value < needed) revert FeeTooLow(msg.value, needed);
        s.held += fee;
        index = _append(destination, recipient, gasLimit, flags, deadline, fee, payload, _hash(payload));
        if (msg.value != needed) {
            (bool ok,) = msg.sender.call{value: msg.value - needed}("");
            if (!ok) revert ChangeRefused(msg.sender);
        }
    }

    /// @notice Sends an entry of the Inbox: receipts, and confirmations of stake tables.
    function sendSystem(uint64 destination, bytes calldata payload) external returns (uint64 index) {
        _requireInbox();
        if (payload.length > SYSTEM_PAYLOAD_BYTES_MAX) revert PayloadTooLong(payload.length, SYSTEM_PAYLOAD_BYTES_MAX);
        return _appendSystem(destination, payload, _hash(payload));
    }

    /// @notice Sends the outcomes of a delivery. The entry's recipient is the account that submitted it.
    function sendReceipt(uint64 destination, address submitter, bytes calldata payload) external {
        _requireInbox();
        _append(destination, submitter, 0, FLAG_SYSTEM, 0, 0, payload, _hash(payload));
    }

    /// @notice Takes up fees that a receipt says were earned, at most what was paid for messages to that chain: a chain
    /// whose validators lie can't reach the fees of others.
    /// @param epoch of that chain, whose validators share them
    function creditFees(uint64 destination, uint64 epoch, uint256 amount) external {
        feesEarned[destination][epoch] += _takeHeld(destination, amount);
    }

    /// @notice As `creditFees`, where the receipt names a submitter: only half is shared by stake, and half pays for delivering.
    /// @param bridgeKey of the validator that delivered; zero for an outsider, whose half waits for the next validator
    function creditDelivery(uint64 destination, uint64 epoch, uint256 amount, address bridgeKey) external {
        amount = _takeHeld(destination, amount);
        feesEarned[destination][epoch] += amount - amount / 2;
        uint256 earned = deliveryFeesWaiting[destination] + amount / 2;
        deliveryFeesWaiting[destination] = bridgeKey == address(0) ? earned : 0;
        if (bridgeKey != address(0)) deliveryFees[destination][epoch][bridgeKey] += earned;
    }

    function _takeHeld(uint64 destination, uint256 amount) private returns (uint256 taken) {
        _requireInbox();
        Stream storage s = streams[destination];
        taken = Math.min(amount, s.held);
        s.held -= uint96(taken);
    }

    /// @notice What `payFees` would pay, and to whom.
    function feesDue(uint64 destination, uint64 epoch, uint256 validator)
        external
        view
        returns (address bridgeKey, uint256 due)
    {
        (bridgeKey, due) = _shareDue(destination, epoch, validator);
        due += deliveryFees[destination][epoch][bridgeKey];
    }

    function _shareDue(uint64 destination, uint64 epoch, uint256 validator) private view returns (address, uint256) {
        (address bridgeKey, uint256 stake, uint256 total) =
            IStakeTables(inbox).validatorAt(destination, epoch, validator);
        uint256 earned = feesEarned[destination][epoch];
        uint256 due = Math.saturatingSub(earned * stake / total, feesPaid[destination][epoch][bridgeKey]);
        return (bridgeKey, Math.min(due, earned - sharesPaid[destination][epoch]));
    }

    /// @notice Pays a validator of another chain its share of the fees of an epoch, and those of its deliveries, to the account
    /// of its bridge key; anybody may call.
    /// @param epoch of that chain; former ones too
    /// @param validator its place in the stake table that the Inbox has for that epoch, from 0 on
    function payFees(uint64 destination, uint64 epoch, uint256 validator) external {
        (address bridgeKey, uint256 share) = _shareDue(destination, epoch, validator);
        uint256 due = share + deliveryFees[destination][epoch][bridgeKey];
        if (due == 0) revert NothingDue(bridgeKey);
        feesPaid[destination][epoch][bridgeKey] += share;
        sharesPaid[destination][epoch] += share;
        deliveryFeesPaid[destination][epoch][bridgeKey] += due - share;
        delete deliveryFees[destination][epoch][bridgeKey];
        emit FeesPaid(destination, bridgeKey, due);
        (bool ok,) = bridgeKey.call{value: due}("");
        if (!ok) revert PaymentFailed(bridgeKey);
    }

    /// @notice Count and accumulator of a stream.
    function stream(uint64 destination) external view returns (uint64 count, bytes32 acc) {
        Stream storage s = streams[destination];
        return (s.count, s.acc);
    }

    function _priced(uint64 destination) private view returns (Stream storage s) {
        s = streams[destination];
        if (s.messageGas == 0) {
            if (s.isConnected) revert NoPrice(destination);
            revert UnknownDestination(destination);
        }
    }

    /// @return fee for those who execute the message
    /// @return needed the fee with its surcharge, which nobody gets: filling a stream pays nobody
    function _quote(Stream storage s, uint256 gasLimit, uint8 flags, uint256 payloadBytes)
        private
        view
        returns (uint96 fee, uint256 needed)
    {
        uint256 weiPerGas = s.weiPerGas;
        if (weiPerGas == 0) return (0, 0);
        if (flags & (FLAG_ANSWER | FLAG_ASK) != 0) payloadBytes += ANSWER_BYTES_MAX;
        uint256 base = (s.messageGas + gasLimit + payloadBytes * BYTE_GAS) * weiPerGas;
        uint256 waiting = s.held / weiPerGas;
        if (waiting > BACKLOG_GAS_MAX) revert BacklogTooLarge(waiting, BACKLOG_GAS_MAX);
        uint256 surcharge = waiting / CALM_GAS;
        if (surcharge > SURCHARGE_MAX) surcharge = SURCHARGE_MAX;
        return (uint96(base), base * (1 + surcharge));
    }

    /// Without a copy that stays in memory.
    function _hash(bytes calldata payload) private pure returns (bytes32 hash) {
        assembly ("memory-safe") {
            let m := mload(0x40)
            calldatacopy(m, payload.offset, payload.length)
            hash := keccak256(m, payload.length)
        }
    }

    function _appendSystem(uint64 destination, bytes calldata payload, bytes32 payloadHash) private returns (uint64) {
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
    ) private returns (uint64 index) {
        bytes32 acc;
        (index, acc) = _extend(destination, recipient, gasLimit, flags, deadline, fee, payloadHash);
        emit Sent(destination, index, msg.sender, recipient, gasLimit, flags, deadline, fee, payload, acc);
    }

    function _tell(uint64 destination, bytes memory payload) internal override {
        (uint64 index, bytes32 acc) = _extend(destination, address(0), 0, FLAG_SYSTEM, 0, 0, keccak256(payload));
        emit Sent(destination, index, msg.sender, address(0), 0, FLAG_SYSTEM, 0, 0, payload, acc);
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

    function _markPaused(uint64 destination, bool mark) internal override {
        streams[destination].isMarkedPaused = mark;
    }

    function _isConnected(uint64 destination) internal view override returns (bool) {
        return streams[destination].isConnected;
    }

    function _isAnyConnected() internal view override returns (bool) {
        return destinations.length != 0;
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
