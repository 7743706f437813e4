// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {EcdsaCertificates} from "./EcdsaCertificates.sol";
import {Evidence} from "./Evidence.sol";
import {ModuleStake} from "./ModuleStake.sol";
import {StakeLimits} from "./StakeLimits.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {StakeTable} from "./Types.sol";

/// @title Decides when an epoch ends, and selects the next validator set ([EPOCH-1], [EPOCH-2])
abstract contract Epochs is ModuleStake, EcdsaCertificates, Evidence, StakeLimits {
    struct Epoch {
        address table;
        uint64 startedAt;
    }

    /// @dev The state of a bridge key. A validator is "awake" if it has called `awake` (a heartbeat) within `AWAKE_SECONDS`,
    /// and "silent" if it has sent no heartbeat for `SILENT_SECONDS`.
    /// @param awakeAt the time of the last heartbeat, in seconds
    /// @param bondedAt when stake was last bonded for the key, or an increase in the staking module was recorded, in seconds
    /// @param inherited the stake that this key's predecessor had in the validator set of the epoch `inheritedIn`
    struct Node {
        uint48 awakeAt;
        uint48 bondedAt;
        uint48 inheritedIn;
        uint96 inherited;
    }

    /// @dev A proposed next validator set, with the sums that decide whether the epoch may end.
    /// @param awake the stake of its members that have a recent heartbeat
    /// @param total the stake of all its members, plus `silent`
    /// @param silent the stake of the validators that are excluded because their heartbeats stopped
    /// @param kept the stake that it has in common with the current set
    struct Next {
        uint256[] rows;
        uint256 awake;
        uint256 total;
        uint256 silent;
        uint256 kept;
    }

    /// @notice How long `closeRegistration` closes registration, and the minimum time that it then stays open.
    uint256 public constant CLOSED_SECONDS = 1 hours;
    /// @notice How long a heartbeat (a call of `awake`) remains valid.
    uint256 public constant AWAKE_SECONDS = 1 days;
    /// @notice How long a validator stays in the set without a heartbeat. No trusting period may be longer.
    uint256 public constant SILENT_SECONDS = 30 days;
    /// @notice An epoch can end before `epochSecondsMax` only if the stake that joins plus the stake that leaves is at least
    /// 1/`CHANGE_PARTS` of the current total. A key replacement counts as both.
    uint256 public constant CHANGE_PARTS = 20;

    // The released ABI fixes these names.
    // solhint-disable immutable-vars-naming
    /// @notice The deployer, which sets the stake rules and activates the first epoch.
    address public immutable admin;
    /// @notice The minimum length of an epoch, because every connected chain pays gas for each new validator set. New stake
    /// also waits this long before it counts, so that the other validators can respond, for example by adding stake.
    uint64 public immutable epochSecondsMin;
    /// @notice The age from which an epoch may end even if little stake has changed, or if most stake has left without being
    /// replaced.
    uint64 public immutable epochSecondsMax;
    /// @notice The trusting period of a validator set, on this chain and on all others ([EPOCH-5]). An epoch may last only
    /// half of it, because a week's pause and some days of backlog can delay the next set. With a staking module, this
    /// period plus the evidence period must be shorter than the module's unbonding period, which this contract cannot query.
    uint64 public immutable tableSeconds;
    // solhint-enable immutable-vars-naming

    /// @notice The current epoch; 0 before activation.
    uint64 public epoch;
    /// @notice When registration reopens, in seconds, unless the first epoch begins earlier; 0 if it was never closed.
    uint64 public closedUntil;
    /// @notice The stake in the current validator set that has been slashed.
    uint96 public slashed;
    /// @notice The address at which an epoch's validator set is stored, and when the epoch began, in seconds.
    mapping(uint64 epoch => Epoch) public epochs;
    /// @notice A bridge key's last heartbeat, last stake increase and inherited stake.
    mapping(address bridgeKey => Node) public nodes;
    /// @notice The first epoch whose validator set excludes a key that has left; 0 if the key left before the first epoch.
    mapping(address bridgeKey => uint64) public leftFrom;
    /// @dev With a staking module: the stake that was recorded before the key's latest increase. It counts until that
    /// increase has waited for `epochSecondsMin`.
    mapping(address bridgeKey => uint96) internal settled;

    event Left(address indexed bridgeKey);
    event RegistrationClosed(uint256 until);
    event Activated(uint64 epoch, uint256 validators, uint256 total, uint256 u, uint256 r);

    error NoStake();
    error OnlyAdmin(address caller);
    error AlreadyActive(uint64 epoch);
    error OthersRegistered(uint256 validators, uint256 stakes);
    error ClosedTooRecently(uint256 earliest);
    error UnknownEpoch(uint64 epoch);
    error EpochTooYoung(uint256 earliest);
    error NothingChanged(uint256 earliest);
    error NotEnoughAwake(uint256 awake, uint256 needed);

    constructor(uint64 epochSecondsMin_, uint64 epochSecondsMax_, uint64 tableSeconds_) {
        admin = msg.sender;
        epochSecondsMin = epochSecondsMin_;
        epochSecondsMax = epochSecondsMax_;
        tableSeconds = tableSeconds_;
    }

    /// Reverts unless the caller is the deployer and the first epoch has not begun.
    function _requireSetUp() private view {
        if (msg.sender != admin) revert OnlyAdmin(msg.sender);
        if (epoch != 0) revert AlreadyActive(epoch);
    }

    // --- the first epoch ---

    /// @notice Sets the parameters of `StakeLimits`. Only the deployer may call, before the first epoch.
    /// @param stakeFloor_ the minimum total stake of an epoch; 0 selects half of the first epoch's stake
    function setRules(uint96 stakeFloor_, uint64 growthSeconds_, bool needsAdmission_) external {
        _requireSetUp();
        (stakeFloor, growthSeconds, needsAdmission) = (stakeFloor_, growthSeconds_, needsAdmission_);
        emit RulesSet(stakeFloor_, growthSeconds_, needsAdmission_);
    }

    /// @notice Returns whether registration can be closed now. It must stay open as long as it was closed, so that the
    /// deployer cannot lock candidates' bonds for more than half of the time.
    function canClose() public view returns (bool) {
        return epoch == 0 && block.timestamp >= closedUntil + CLOSED_SECONDS;
    }

    /// @notice Closes registration for an hour, so that the deployer can review the candidates and activate the first epoch.
    /// Otherwise an attacker could block activation indefinitely, by registering or leaving just before each attempt.
    function closeRegistration() external {
        _requireSetUp();
        if (!canClose()) revert ClosedTooRecently(closedUntil + CLOSED_SECONDS);
        closedUntil = uint64(block.timestamp + CLOSED_SECONDS);
        emit RegistrationClosed(closedUntil);
    }

    /// @notice Excludes a candidate from the first epoch. Its owner may withdraw the bond at any time, or rejoin for a later
    /// epoch with `addStake`. Without this, a third party that bonds most of the stake just before registration closes would
    /// either control the first epoch or prevent it.
    function leaveOut(address bridgeKey) external {
        _requireSetUp();
        _leave(bridgeKey);
    }

    /// @notice Begins the first epoch with all candidates that have registered and were not excluded.
    /// @param validators the number of candidates that the deployer has reviewed. The call reverts on a mismatch, so that a
    /// candidate that registers just before it is not included without review
    /// @param stakes the total stake of those candidates, in wei
    function activate(uint256 validators, uint256 stakes) external {
        _requireSetUp();
        uint256[] memory rows = _rows();
        uint256 total = _sum(rows);
        if (rows.length != validators || total != stakes) revert OthersRegistered(rows.length, total);
        // The deployer has not reviewed candidates whose stake in the module is zero, so they lose their admission.
        for (address key = links[address(0)].next; needsAdmission && key != END;) {
            address next = links[key].next;
            if (_stakeOf(key) == 0) _leave(key);
            key = next;
        }
        _begin(rows);
    }

    // --- epochs ---

    /// @notice Ends the epoch if it is old enough and enough stake has changed, and announces the next validator set to all
    /// connected chains. Any account may call. The minimum age is waived once 1/`CHANGE_PARTS` of the stake is slashed.
    function endEpoch() external {
        if (epoch == 0) revert UnknownEpoch(0);
        uint256 startedAt = epochs[epoch].startedAt;
        uint256[] memory before = _readTable(epochs[epoch].table).rows;
        uint256 present = _sum(before);
        if (block.timestamp < startedAt + epochSecondsMin && slashed * CHANGE_PARTS < present) {
            revert EpochTooYoung(startedAt + epochSecondsMin);
        }
        Next memory next = _choose(before);
        uint256 latest = startedAt + epochSecondsMax;
        if (block.timestamp < latest) {
            uint256 change = present + _sum(next.rows) - 2 * next.kept;
            if (change * CHANGE_PARTS < present) revert NothingChanged(latest);
            // Measure the thresholds against the current unslashed stake too. More than 1/3 of it can then leave only if new
            // stake replaces it, so a mass exit cannot suddenly leave the bridge to a few validators.
            next.total = Math.max(next.total, present - slashed);
        }
        // Validators with a recent heartbeat must hold over 2/3 of the total without the silent stake, and over 1/2 with it.
        uint256 others = next.total - next.silent;
        uint256 needed = Math.max(others - _third(others), next.total - Math.saturatingSub(next.total, 1) / 2);
        if (next.awake < needed) revert NotEnoughAwake(next.awake, needed);
        _begin(next.rows);
    }

    /// Selects the next validator set. New stake counts only after `epochSecondsMin`, so that other validators can respond.
    /// A validator without a recent heartbeat keeps its current stake, so that a caller cannot remove it by ending the epoch
    /// while it is offline. It gains no stake, so that an attacker cannot block the end of an epoch by bonding offline
    /// stake. After `SILENT_SECONDS` it is excluded, but `endEpoch` then requires heartbeats from over half of all stake:
    /// otherwise an outage of most nodes would hand the whole set to the few that remain.
    /// @param before the rows of the current validator set
    function _choose(uint256[] memory before) private view returns (Next memory next) {
        uint256[] memory rows = new uint256[](listed);
        uint256 length = 0;
        uint256 place = 0;
        // Stakes have 96 bits, so no sum overflows. With overflow checks, the largest set would not fit one transaction.
        unchecked {
            for (address key = links[address(0)].next; key != END; key = links[key].next) {
                while (place < before.length && address(uint160(before[place])) < key) place++;
                bool isPresent = place < before.length && address(uint160(before[place])) == key;
                uint256 had = isPresent ? before[place] >> 160 : 0;
                Node memory node = nodes[key];
                uint256 stake = _stakeOf(key);
                uint256 keeps = Math.min(stake, node.inheritedIn == epoch ? node.inherited : had);
                bool isAwake = _isAwake(node);
                if (!isAwake) stake = keeps;
                else if (!_isSettled(node.bondedAt)) stake = Math.max(keeps, Math.min(stake, settled[key]));
                if (isAwake) next.awake += stake;
                else if (_isSilent(node)) (stake, next.silent) = (0, next.silent + keeps);
                next.total += Math.max(stake, keeps);
                next.kept += Math.min(stake, had);
                if (stake != 0) rows[length++] = (stake << 160) | uint160(key);
            }
        }
        _cut(rows, length);
        next.rows = rows;
    }

    /// Returns whether stake that was added at `bondedAt` has waited long enough to count. The delay gives the other
    /// validators time to respond to it.
    function _isSettled(uint256 bondedAt) internal view returns (bool) {
        return block.timestamp >= bondedAt + epochSecondsMin;
    }

    function _isAwake(Node memory node) internal view returns (bool) {
        return block.timestamp <= node.awakeAt + AWAKE_SECONDS;
    }

    /// Returns whether a validator has sent no heartbeat for `SILENT_SECONDS`. The time counts from the start of the first
    /// epoch at the earliest, because no heartbeat was required before it.
    function _isSilent(Node memory node) private view returns (bool) {
        return block.timestamp > Math.max(node.awakeAt, epochs[1].startedAt) + SILENT_SECONDS;
    }

    /// Starts the next epoch, and stores and announces its validator set. The set uses the BFT fault model: less than 1/3 of
    /// the stake may be offline or Byzantine.
    function _begin(uint256[] memory rows) private {
        if (rows.length == 0) revert NoStake();
        uint256 total = _sum(rows);
        _beginWith(total);
        uint96 faulty = uint96(_third(total));
        epoch++;
        slashed = 0;
        StakeTable memory next = StakeTable(epoch, uint64(block.timestamp + tableSeconds), faulty, faulty, rows);
        address stored = _storeTable(next);
        assert(stored != address(0));
        epochs[epoch] = Epoch(stored, uint64(block.timestamp));
        emit Activated(epoch, rows.length, total, faulty, faulty);
        outbox.announce(epoch, SystemPayload.encodeTable(next));
    }

    function _sum(uint256[] memory rows) private pure returns (uint256 stakes) {
        for (uint256 i = 0; i < rows.length; i++) stakes += rows[i] >> 160;
    }

    /// Returns the largest amount that is strictly less than 1/3 of `total`, or 0 if `total` is 0.
    function _third(uint256 total) private pure returns (uint256) {
        return total == 0 ? 0 : (total - 1) / 3;
    }

    /// @notice Returns whether a bridge key is in the current validator set.
    function isActive(address bridgeKey) external view returns (bool) {
        return _presentStakeOf(bridgeKey) != 0;
    }

    /// Returns the stake that a key's bond has in the current validator set, which may still list it under a replaced key.
    function _presentStakeBehind(address bridgeKey) internal view returns (uint96) {
        Node storage node = nodes[bridgeKey];
        return node.inheritedIn == epoch ? node.inherited : uint96(_presentStakeOf(bridgeKey));
    }

    /// Returns a key's stake in the current validator set, or 0 if the key is not a member.
    function _presentStakeOf(address bridgeKey) private view returns (uint256) {
        uint256[] memory rows = _readTable(epochs[epoch].table).rows;
        for (uint256 i = 0; i < rows.length; i++) if (address(uint160(rows[i])) == bridgeKey) return rows[i] >> 160;
        return 0;
    }

    /// @notice Returns the validator set of an epoch, with its fault thresholds `u` and `r`. The endpoints are the current
    /// ones, and are empty for validators that have withdrawn.
    function table(uint64 epoch_) external view returns (Validator[] memory validators, uint256 u, uint256 r) {
        StakeTable memory t = _tableOf(epoch_);
        return (_describe(t.rows), t.u, t.r);
    }

    /// @notice Returns the validator set of an epoch in the encoding that `Inbox.addSource` takes on other chains.
    function tableUpdate(uint64 epoch_) external view returns (bytes memory) {
        return SystemPayload.encodeTable(_tableOf(epoch_));
    }

    function _tableOf(uint64 epoch_) private view returns (StakeTable memory) {
        if (epoch_ == 0 || epoch_ > epoch) revert UnknownEpoch(epoch_);
        return _readTable(epochs[epoch_].table);
    }

    /// Removes a key from the candidates. Before the first epoch its owner also loses its admission, whatever the reason for
    /// leaving, because the owner is no longer among the candidates that the deployer reviews.
    function _leave(address bridgeKey) internal {
        _remove(bridgeKey);
        if (epoch != 0) leftFrom[bridgeKey] = epoch + 1;
        else delete isAdmitted[ownerOf[bridgeKey]];
        emit Left(bridgeKey);
    }
}
