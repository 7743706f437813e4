// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {FLAG_SYSTEM} from "./Types.sol";
import {Guarded} from "./Guarded.sol";
import {IStakeTables} from "./Interfaces.sol";
import {FLAG_ANSWER, FLAG_ASK, FLAG_KEEP, FLAG_RECEIPT, IOutbox} from "./app/IOutbox.sol";

/// @title Outbox: where cross-chain messages leave this chain
/// @notice Keeps a count and a hash chain per destination ([OUT-1]), and asks each message for what it costs to carry.
contract Outbox is Guarded, IOutbox {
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
    /// seconds, and the one with which the stream began.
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
    /// @notice No price is ever more than so many times the one with which the stream began, nor less than that part of it. Gas
    /// seldom leaves this range for long. A thief of the administrator's key can't close the way home within it, and who fills
    /// the stream still pays: the surcharge for what waits makes up for most of what is missing.
    uint256 public constant PRICE_TIMES_MAX = 10;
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
    /// @notice Fees that the validators of a chain have earned here in an epoch of theirs, all together, in wei.
    mapping(uint64 destination => mapping(uint64 epoch => uint256)) public feesEarned;
    /// @notice What a validator of a chain has been paid of them.
    mapping(uint64 destination => mapping(uint64 epoch => mapping(address bridgeKey => uint256))) public feesPaid;
    /// @notice The chains that are connected.
    uint64[] public destinations;
    /// @notice The epoch of this chain in which another one was connected: its validators certify the first entries that go
    /// there.
    mapping(uint64 destination => uint64 epoch) public firstEpoch;
    /// @notice The newest epoch of this chain whose stake table another one is known to have; the first one to begin with.
    mapping(uint64 destination => uint64 epoch) public confirmedEpoch;
    /// @notice The Inbox of another chain, once it has confirmed a stake table: what validators sign is bound to it.
    mapping(uint64 destination => address inbox) public inboxAt;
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
    event PriceSet(uint64 indexed destination, uint56 weiPerGas, uint32 messageGas);
    event BundleLimitsSet(uint64 indexed destination, uint64 gasMax, uint32 entriesMax, uint32 payloadBytesMax);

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
        return (1, 1);
    }

    /// @notice Opens the way to a chain, once the Inbox accepts what comes from there: receipts must find back.
    function connect(uint64 destination) external {
        if (msg.sender != inbox) revert OnlyInbox(msg.sender);
        if (streams[destination].isConnected) return;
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
        if (msg.sender != inbox) revert OnlyInbox(msg.sender);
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
    /// ceiling and a floor for good (`PRICE_TIMES_MAX`). So the first price should be that of an ordinary day.
    /// @param weiPerGas wei of this chain for a unit of gas there or here, whichever is dearer: a message that fails costs gas on
    /// both chains, and its sender chooses how much. 0 where gas is free
    /// @param messageGas gas of a message apart from its own and its bytes, as `messageGasFor` says; a slip that is below all that
    /// it ever says is refused, because it could not be mended later
    function setPrice(uint64 destination, uint56 weiPerGas, uint32 messageGas) external onlyAdmin {
        Stream storage s = streams[destination];
        if (!s.isConnected) revert UnknownDestination(destination);
        if (messageGas < LONE_GAS) revert PriceOutside(messageGas, LONE_GAS, type(uint32).max);
        PriceBound storage first = priceBounds[destination];
        if (s.count == 0 || s.messageGas == 0) {
            (first.weiPerGas, first.messageGas) = (weiPerGas, messageGas);
        } else {
            uint256 earliest = first.setAt + PRICE_SECONDS_MIN;
            if (block.timestamp < earliest) revert PriceSetTooRecently(earliest);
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
        if (msg.sender != inbox) revert OnlyInbox(msg.sender);
        if (payload.length > SYSTEM_PAYLOAD_BYTES_MAX) revert PayloadTooLong(payload.length, SYSTEM_PAYLOAD_BYTES_MAX);
        return _appendSystem(destination, payload, _hash(payload));
    }

    /// @notice Takes up fees that a receipt says were earned, at most what was paid for messages to that chain: a chain
    /// whose validators lie can't reach the fees of others.
    /// @param epoch of that chain, whose validators share them
    function creditFees(uint64 destination, uint64 epoch, uint256 amount) external {
        if (msg.sender != inbox) revert OnlyInbox(msg.sender);
        Stream storage s = streams[destination];
        uint96 held = s.held;
        if (amount > held) amount = held;
        unchecked {
            s.held = held - uint96(amount);
        }
        feesEarned[destination][epoch] += amount;
    }

    /// @notice Pays a validator of another chain its share of the fees of an epoch, by stake, to the account of its bridge key;
    /// anybody may call.
    /// @param epoch of that chain; former ones too
    /// @param validator its place in the stake table that the Inbox has for that epoch, from 0 on
    function payFees(uint64 destination, uint64 epoch, uint256 validator) external {
        (address bridgeKey, uint256 stake, uint256 total) =
            IStakeTables(inbox).validatorAt(destination, epoch, validator);
        uint256 share = feesEarned[destination][epoch] * stake / total;
        uint256 due = share - feesPaid[destination][epoch][bridgeKey];
        if (due == 0) revert NothingDue(bridgeKey);
        feesPaid[destination][epoch][bridgeKey] = share;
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
        Stream storage s = streams[destination];
        unchecked {
            index = uint64(s.count) + 1; // the count has 48 bits
        }
        bytes32 entryHash = keccak256(
            abi.encode(source, destination, index, msg.sender, recipient, gasLimit, flags, deadline, fee, payloadHash)
        );
        bytes32 acc = keccak256(abi.encodePacked(s.acc, entryHash));
        s.count = uint48(index);
        s.acc = acc;
        emit Sent(destination, index, msg.sender, recipient, gasLimit, flags, deadline, fee, payload, acc);
    }

    function _markPaused(uint64 destination, bool mark) internal override {
        streams[destination].isMarkedPaused = mark;
    }
}
