// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Fees} from "./Fees.sol";
import {Guarded} from "./Guarded.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {FLAG_SYSTEM} from "./Types.sol";
import {FLAG_ANSWER, FLAG_ASK, FLAG_KEEP, FLAG_RECEIPT, IOutbox} from "./app/IOutbox.sol";

/// @title Outbox: where cross-chain messages leave this chain
/// @notice Keeps a count and a hash chain per destination ([OUT-1]), and asks each message for what it costs to carry.
contract Outbox is Fees {
    /// @dev A stake table of this chain that others are told of: how many have yet to take it up, when the last one did, and
    /// when it expires.
    struct Announcement {
        uint64 missing;
        uint64 confirmedAt;
        uint64 end;
    }

    /// @dev The newest validator set of this chain that another chain is known to have, and its expiry, in one slot.
    struct Confirmed {
        uint64 epoch;
        uint64 end;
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
    /// @notice Longest payload that the Inbox sends: an answer echoes what was sent.
    uint256 public constant SYSTEM_PAYLOAD_BYTES_MAX = 16384;
    /// @notice Lowest gas limit of an entry: with less, nothing that can be called does anything.
    uint256 public constant GAS_LIMIT_MIN = 10_000;
    /// @notice Highest gas limit of an entry.
    uint256 public constant GAS_LIMIT_MAX = 2_000_000;
    /// @notice A deadline further away is a mistake: one in milliseconds, for example.
    uint256 public constant DEADLINE_SECONDS_MAX = 366 days;

    /// @notice Chains that can be connected: all are told of a new stake table in one transaction.
    uint256 public constant DESTINATIONS_MAX = 31;

    /// @notice The chains that are connected.
    uint64[] public destinations;
    /// @notice The epoch of this chain in which another one was connected: its validators certify the first entries that go
    /// there.
    mapping(uint64 destination => uint64 epoch) public firstEpoch;
    mapping(uint64 destination => Confirmed) private confirmed;
    /// @notice The Inbox of another chain, as `open` named it or else once it has confirmed a validator set: what validators
    /// sign is bound to it.
    mapping(uint64 destination => address inbox) public inboxAt;
    /// @notice The Outbox of another chain. Unless it is zero, attestations in both directions name their source's Outbox.
    mapping(uint64 destination => address outbox) public outboxAt;
    uint64 private announcedEpoch;
    mapping(uint64 epoch => Announcement) private announcements;
    mapping(uint64 destination => BundleLimits) private bundleLimits;

    event Connected(uint64 indexed destination);
    event Opened(uint64 indexed chain, address outbox, address inbox);
    event BundleLimitsSet(uint64 indexed destination, uint64 gasMax, uint32 entriesMax, uint32 payloadBytesMax);

    error CannotOpen(uint64 chain);
    error BundleLimitsFixed(uint64 destination);
    error BundleLimitOutside(uint256 given, uint256 max);
    error OnlyRegistry(address caller);
    error TooManyDestinations(uint256 max);

    constructor(address guardian) Guarded(guardian) {}

    /// @notice Lowers the bundle limits of a stream, so that every bundle fits one transaction on its destination ([OUT-3]). Only
    /// before the stream is connected: from then on it may have entries, and all validators must cut them alike.
    /// @dev The selectors of this function and of `limits` sort last, so the dispatcher spends no gas on them for a message.
    function setBundleLimits(uint64 destination, uint64 gasMax, uint32 entriesMax, uint32 payloadBytesMax)
        external
        onlyAdmin
    {
        if (isConnected[destination]) revert BundleLimitsFixed(destination);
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
        isFixed = isConnected[destination];
        if (set.gasMax == 0) return (BUNDLE_GAS_MAX, BUNDLE_ENTRIES_MAX, BUNDLE_PAYLOAD_BYTES_MAX, isFixed);
        return (set.gasMax, set.entriesMax, set.payloadBytesMax, isFixed);
    }

    /// @notice The version of this Outbox and the contracts deployed with it. Programs refuse a higher `major` than they know;
    /// a higher `minor` only adds. A deployment without this function is version 1.0.
    function VERSION() external pure returns (uint16 major, uint16 minor) {
        return (2, 2);
    }

    /// @notice Begins the stream to a chain and names the contracts there, once, before `Inbox.addSource`. From now on
    /// `firstEpoch` is fixed, and a false attestation is slashable.
    /// @param outbox_ zero if that chain knows only the attestations of version 1
    function open(uint64 chain, address outbox_, address inbox_) external onlyAdmin {
        if (isConnected[chain] || chain == source || inbox_ == address(0)) revert CannotOpen(chain);
        (outboxAt[chain], inboxAt[chain]) = (outbox_, inbox_);
        _connect(chain);
        emit Opened(chain, outbox_, inbox_);
    }

    /// @notice Begins the stream to a chain that the Inbox accepts, if `open` has not: receipts must find back.
    function connect(uint64 destination) external {
        _requireInbox();
        if (!isConnected[destination]) _connect(destination);
    }

    function _connect(uint64 destination) private {
        if (destinations.length == DESTINATIONS_MAX) revert TooManyDestinations(DESTINATIONS_MAX);
        destinations.push(destination);
        firstEpoch[destination] = announcedEpoch;
        confirmed[destination] = Confirmed(announcedEpoch, announcements[announcedEpoch].end);
        isConnected[destination] = true;
        emit Connected(destination);
    }

    /// @notice Tells every connected chain who validates this one from here on ([EPOCH-1]).
    /// @param table system payload that names them
    function announce(uint64 epoch, bytes calldata table) external {
        if (msg.sender != registry) revert OnlyRegistry(msg.sender);
        uint256 count = destinations.length;
        bytes32 tableHash = _hash(table);
        uint64 end = SystemPayload.endOfTable(table);
        for (uint256 i = 0; i < count; i++) {
            _appendSystem(destinations[i], table, tableHash);
            // A chain that was connected before the first epoch starts with that epoch's set, and never confirms it.
            if (epoch == 1) confirmed[destinations[i]].end = end;
        }
        announcedEpoch = epoch;
        announcements[epoch] = Announcement(uint64(count), uint64(block.timestamp), end);
    }

    /// @notice Takes note that a chain has taken up the stake table of an epoch, and believes no former one any more. Only
    /// those count that were told of it, and each once: no chain speaks for another.
    /// @param by the Inbox there
    function confirm(uint64 destination, uint64 epoch, address by) external {
        _requireInbox();
        uint64 last = confirmed[destination].epoch;
        if (epoch <= last || epoch > announcedEpoch) return;
        confirmed[destination] = Confirmed(epoch, announcements[epoch].end);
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

    /// @notice The newest epoch of this chain whose stake table another one is known to have; the first one to begin with.
    function confirmedEpoch(uint64 destination) external view returns (uint64 epoch) {
        return confirmed[destination].epoch;
    }

    /// @notice Returns when the newest validator set of this chain that a destination is known to have expires, in seconds;
    /// 0 if it is not connected, or before the first epoch.
    function confirmedSetExpiry(uint64 destination) external view returns (uint256) {
        return confirmed[destination].end;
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
        if (s.isMarked && isPaused(destination)) revert IsPaused();
        (uint256 gas, uint96 fee, uint256 needed) = _quote(destination, s, gasLimit, flags, payload.length);
        if (msg.value < needed) revert FeeTooLow(msg.value, needed);
        s.held += fee;
        index = _append(destination, recipient, gasLimit, flags, deadline, fee, payload, _hash(payload));
        _count(destination, s, gas, fee != 0 || flags & FLAG_RECEIPT != 0);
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

    /// Without a copy that stays in memory.
    function _hash(bytes calldata payload) private pure returns (bytes32 hash) {
        assembly ("memory-safe") {
            let m := mload(0x40)
            calldatacopy(m, payload.offset, payload.length)
            hash := keccak256(m, payload.length)
        }
    }

    function _isAnyConnected() internal view override returns (bool) {
        return destinations.length != 0;
    }
}
