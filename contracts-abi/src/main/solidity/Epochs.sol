// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {EcdsaCertificates} from "./EcdsaCertificates.sol";
import {Evidence} from "./Evidence.sol";
import {ModuleStake} from "./ModuleStake.sol";
import {StakeLimits} from "./StakeLimits.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {StakeTable} from "./Types.sol";

/// @title When an epoch ends, and which validator set follows ([EPOCH-1], [EPOCH-2])
abstract contract Epochs is ModuleStake, EcdsaCertificates, Evidence, StakeLimits {
    struct Epoch {
        address table;
        uint64 startedAt;
    }

    /// @param awakeAt when it last showed that it runs, in seconds
    /// @param bondedAt when stake was last bonded for it, or more was noted than before, in seconds
    /// @param inherited stake that the key had which it replaced, in the table of the epoch `inheritedIn`
    struct Node {
        uint48 awakeAt;
        uint48 bondedAt;
        uint48 inheritedIn;
        uint96 inherited;
    }

    /// @dev A stake table that might follow.
    /// @param awake stake of those in it who are awake
    /// @param total stake of all in it, and of those who are left out after a long silence
    /// @param silent stake of those who are left out
    /// @param kept stake that it has in common with the present one
    struct Next {
        uint256[] rows;
        uint256 awake;
        uint256 total;
        uint256 silent;
        uint256 kept;
    }

    /// @notice How long registration is closed, and then open at the least, before the first epoch.
    uint256 public constant CLOSED_SECONDS = 1 hours;
    /// @notice How long a node counts as awake after it has called `awake`.
    uint256 public constant AWAKE_SECONDS = 1 days;
    /// @notice How long a member whose node sleeps stays in the stake table. No table counts longer.
    uint256 public constant SILENT_SECONDS = 30 days;
    /// @notice An epoch ends early only if one part in so many of the stake comes, goes or changes its key.
    uint256 public constant CHANGE_PARTS = 20;

    // The released ABI fixes these names.
    // solhint-disable immutable-vars-naming
    /// @notice Who activates the first epoch.
    address public immutable admin;
    /// @notice How long an epoch lasts at the least: every other chain pays for a new stake table. So long new stake
    /// waits too, so that others can answer it.
    uint64 public immutable epochSecondsMin;
    /// @notice After this time an epoch may end though little has changed, or though most have left and nobody came.
    uint64 public immutable epochSecondsMax;
    /// @notice How long a stake table counts, here and on all other chains ([EPOCH-5]). A week's pause and some days of
    /// backlog may stand between two of them: an epoch may last half of it. With a staking module, this and the time
    /// for evidence are together shorter than its unbonding, which can't be asked here.
    uint64 public immutable tableSeconds;
    // solhint-enable immutable-vars-naming

    /// @notice The epoch in force; 0 before activation.
    uint64 public epoch;
    /// @notice When registration opens again, in seconds, if the first epoch has not begun before; 0 if it was never
    /// closed.
    uint64 public closedUntil;
    /// @notice Stake in the present table whose bonds are lost.
    uint96 public slashed;
    /// @notice Where the stake table of an epoch is stored, and when the epoch began, in seconds.
    mapping(uint64 epoch => Epoch) public epochs;
    /// @notice What is known of a bridge key's node.
    mapping(address bridgeKey => Node) public nodes;
    /// @notice The first epoch that is without a key which has left; 0 if it left before there was any.
    mapping(address bridgeKey => uint64) public leftFrom;
    /// @dev With a staking module: what was noted before the last rise, which others still have time to answer.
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

    /// Reverts unless the deployer calls, before the first epoch.
    function _requireSetUp() private view {
        if (msg.sender != admin) revert OnlyAdmin(msg.sender);
        if (epoch != 0) revert AlreadyActive(epoch);
    }

    // --- the first epoch ---

    /// @notice Sets the limits of `StakeLimits`, before the first epoch.
    /// @param stakeFloor_ 0 for half of the first epoch's stake
    function setRules(uint96 stakeFloor_, uint64 growthSeconds_, bool needsAdmission_) external {
        _requireSetUp();
        (stakeFloor, growthSeconds, needsAdmission) = (stakeFloor_, growthSeconds_, needsAdmission_);
        emit RulesSet(stakeFloor_, growthSeconds_, needsAdmission_);
    }

    /// @notice Whether registration can be closed now: nobody's bond is held for more than half of the time.
    function canClose() public view returns (bool) {
        return epoch == 0 && block.timestamp >= closedUntil + CLOSED_SECONDS;
    }

    /// @notice Closes registration for an hour, so that the administrator can look at who has registered and activate:
    /// otherwise somebody who registers or leaves just before each activation could keep it off for ever.
    function closeRegistration() external {
        _requireSetUp();
        if (!canClose()) revert ClosedTooRecently(closedUntil + CLOSED_SECONDS);
        closedUntil = uint64(block.timestamp + CLOSED_SECONDS);
        emit RegistrationClosed(closedUntil);
    }

    /// @notice Leaves somebody out of the first epoch, who may withdraw at any time, or come back for a later one
    /// (`addStake`). Otherwise a stranger with most of the stake who comes just before registration closes had his
    /// epoch, or kept off any.
    function leaveOut(address bridgeKey) external {
        _requireSetUp();
        _leave(bridgeKey);
    }

    /// @notice Begins the first epoch with all who registered and were not left out.
    /// @param validators how many the administrator has looked at; who comes just before the call is not taken in
    /// unseen
    /// @param stakes wei that they have bonded together
    function activate(uint256 validators, uint256 stakes) external {
        _requireSetUp();
        uint256[] memory rows = _rows();
        uint256 total = _sum(rows);
        if (rows.length != validators || total != stakes) revert OthersRegistered(rows.length, total);
        // A candidate whose stake in a module is gone was not shown either.
        for (address key = links[address(0)].next; needsAdmission && key != END;) {
            address next = links[key].next;
            if (_stakeOf(key) == 0) _leave(key);
            key = next;
        }
        _begin(rows);
    }

    // --- epochs ---

    /// @notice Ends the epoch if it is old enough and enough has changed, and tells all connected chains who validates
    /// from here on. Anybody may call. It need not be old if so much stake was slashed.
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
            // More than a third leaves only as others come: not all of a sudden is everything in the hands of a few.
            next.total = Math.max(next.total, present - slashed);
        }
        uint256 others = next.total - next.silent;
        uint256 needed = Math.max(others - _third(others), next.total - Math.saturatingSub(next.total, 1) / 2);
        if (next.awake < needed) revert NotEnoughAwake(next.awake, needed);
        _begin(next.rows);
    }

    /// Who would be in the next stake table. New stake counts once others have had time to answer it. Who sleeps keeps
    /// what it had, so that nobody can call others asleep, and gets no more, so that nobody keeps an epoch from ending
    /// with stake that sleeps. After a long silence it is left out, by others who are more than half of all: had most
    /// nodes been silent, the few others would hold everything.
    /// @param before rows of the present table
    function _choose(uint256[] memory before) private view returns (Next memory next) {
        uint256[] memory rows = new uint256[](listed);
        uint256 length = 0;
        uint256 place = 0;
        // Stakes have 96 bits, so no sum overflows. The checks would push the largest set past one transaction.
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

    /// Whether others had time to answer stake.
    function _isSettled(uint256 bondedAt) internal view returns (bool) {
        return block.timestamp >= bondedAt + epochSecondsMin;
    }

    function _isAwake(Node memory node) internal view returns (bool) {
        return block.timestamp <= node.awakeAt + AWAKE_SECONDS;
    }

    /// Before the first epoch nobody had to say anything.
    function _isSilent(Node memory node) private view returns (bool) {
        return block.timestamp > Math.max(node.awakeAt, epochs[1].startedAt) + SILENT_SECONDS;
    }

    /// Fixes the next stake table, by the BFT fault model: less than a third may fail or lie.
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

    /// The most that is less than a third.
    function _third(uint256 total) private pure returns (uint256) {
        return total == 0 ? 0 : (total - 1) / 3;
    }

    /// @notice Whether a bridge key belongs to the epoch in force.
    function isActive(address bridgeKey) external view returns (bool) {
        return _presentStakeOf(bridgeKey) != 0;
    }

    /// What a bond has in the present stake table, there perhaps with a key that it had before.
    function _presentStakeBehind(address bridgeKey) internal view returns (uint96) {
        Node storage node = nodes[bridgeKey];
        return node.inheritedIn == epoch ? node.inherited : uint96(_presentStakeOf(bridgeKey));
    }

    /// What a key has in the present stake table; 0 if it is not there.
    function _presentStakeOf(address bridgeKey) private view returns (uint256) {
        uint256[] memory rows = _readTable(epochs[epoch].table).rows;
        for (uint256 i = 0; i < rows.length; i++) if (address(uint160(rows[i])) == bridgeKey) return rows[i] >> 160;
        return 0;
    }

    /// @notice The stake table of an epoch, with its fault model. Endpoints are those of today, and empty for who has
    /// withdrawn.
    function table(uint64 epoch_) external view returns (Validator[] memory validators, uint256 u, uint256 r) {
        StakeTable memory t = _tableOf(epoch_);
        return (_describe(t.rows), t.u, t.r);
    }

    /// @notice The stake table of an epoch as other chains take it up (`Inbox.addSource`).
    function tableUpdate(uint64 epoch_) external view returns (bytes memory) {
        return SystemPayload.encodeTable(_tableOf(epoch_));
    }

    function _tableOf(uint64 epoch_) private view returns (StakeTable memory) {
        if (epoch_ == 0 || epoch_ > epoch) revert UnknownEpoch(epoch_);
        return _readTable(epochs[epoch_].table);
    }

    /// Before the first epoch the owner loses its admission, however it leaves: the deployer no longer sees it.
    function _leave(address bridgeKey) internal {
        _remove(bridgeKey);
        if (epoch != 0) leftFrom[bridgeKey] = epoch + 1;
        else delete isAdmitted[ownerOf[bridgeKey]];
        emit Left(bridgeKey);
    }
}
