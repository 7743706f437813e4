// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {EcdsaCertificates} from "./EcdsaCertificates.sol";
import {Evidence} from "./Evidence.sol";
import {IStakeModule} from "./Interfaces.sol";
import {ModuleStake} from "./ModuleStake.sol";
import {Outbox} from "./Outbox.sol";
import {StakeLimits} from "./StakeLimits.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {StakeTable} from "./Types.sol";

/// @title Who validates here, with what stake, key and address
/// @notice Whoever bonds is in the stake table of one of the next epochs, if its node is awake; whoever leaves is in it
/// until the epoch ends. Anybody may end an epoch ([EPOCH-1]); who is in the next table follows from the chain, not
/// from who calls ([EPOCH-2]). Whoever signs what this chain never sent loses its bond ([EPOCH-7]). Where the chain has
/// a staking module, stake counts from there and nobody bonds here. What the module says is noted when a node says that
/// it is awake, and when others find less: no transaction could ask it about all.
contract StakeRegistry is ModuleStake, EcdsaCertificates, Evidence, StakeLimits {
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
    /// @notice Who reports a lie gets one part in so many of the bond that is lost by it. Nobody gets the rest, so it
    /// doesn't pay to report oneself.
    uint256 public constant REWARD_PARTS = 20;

    /// @notice Who activates the first epoch.
    address public immutable admin;
    /// @notice Least bond, in wei: what it costs a stranger to take one of the places.
    uint96 public immutable bondMin;
    /// @notice Places. Once all are taken, a newcomer must bond more than the weakest, who then leaves.
    uint64 public immutable validatorsMax;
    /// @notice How long an epoch lasts at the least: every other chain pays for a new stake table. So long new stake
    /// waits too, so that others can answer it.
    uint64 public immutable epochSecondsMin;
    /// @notice After this time an epoch may end though little has changed, or though most have left and nobody came.
    uint64 public immutable epochSecondsMax;
    /// @notice How long a stake table counts, here and on all other chains ([EPOCH-5]). A week's pause and some days of
    /// backlog may stand between two of them: an epoch may last half of it. With a staking module, this and the time
    /// for evidence are together shorter than its unbonding, which can't be asked here.
    uint64 public immutable tableSeconds;
    /// @notice How long a bond is still kept once no other chain believes its key any more.
    uint64 public immutable evidenceSeconds;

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
    mapping(address bridgeKey => uint96) private settled;

    event Registered(address indexed owner, address indexed bridgeKey, uint96 stake, string endpoint);
    event StakeAdded(address indexed bridgeKey, uint96 stake);
    event KeyReplaced(address indexed oldKey, address indexed newKey);
    event Left(address indexed bridgeKey);
    event Withdrawn(address indexed bridgeKey, uint96 stake);
    event Slashed(address indexed bridgeKey, uint256 stake);
    event RegistrationClosed(uint256 until);
    event Activated(uint64 epoch, uint256 validators, uint256 total, uint256 u, uint256 r);

    error BadLimits();
    error NoStake();
    error BondTooLow(uint256 given, uint256 min);
    error StakeTooLarge(uint256 stakes);
    error NothingLost();
    error OnlyAdmin(address caller);
    error Asleep(address bridgeKey);
    error BondNotFree(uint256 freeAt);
    error NothingToSlash();
    error AlreadyActive(uint64 epoch);
    error OthersRegistered(uint256 validators, uint256 stakes);
    error RegistrationIsClosed(uint256 until);
    error ClosedTooRecently(uint256 earliest);
    error TooManyValidators(uint256 max);
    error UnknownEpoch(uint64 epoch);
    error EpochTooYoung(uint256 earliest);
    error NothingChanged(uint256 earliest);
    error NotEnoughAwake(uint256 awake, uint256 needed);
    error PaymentFailed(address to);

    constructor(
        Outbox outbox_,
        IStakeModule stakeModule_,
        uint96 bondMin_,
        uint64 validatorsMax_,
        uint64 epochSecondsMin_,
        uint64 epochSecondsMax_,
        uint64 tableSeconds_,
        uint64 evidenceSeconds_
    ) Evidence(outbox_) ModuleStake(stakeModule_) {
        bool arePlaces = validatorsMax_ != 0 && validatorsMax_ <= VALIDATORS_MAX;
        bool areTimes = epochSecondsMin_ != 0 && epochSecondsMin_ <= epochSecondsMax_ && evidenceSeconds_ != 0;
        bool isTable = epochSecondsMax_ <= tableSeconds_ / 2 && tableSeconds_ <= SILENT_SECONDS;
        if (!arePlaces || !areTimes || !isTable) revert BadLimits();
        admin = msg.sender;
        bondMin = bondMin_;
        validatorsMax = validatorsMax_;
        epochSecondsMin = epochSecondsMin_;
        epochSecondsMax = epochSecondsMax_;
        tableSeconds = tableSeconds_;
        evidenceSeconds = evidenceSeconds_;
    }

    modifier onlyAdmin() {
        if (msg.sender != admin) revert OnlyAdmin(msg.sender);
        _;
    }

    /// @dev Only the first epoch has to be looked at by somebody before it begins.
    modifier whenOpen() {
        if (_isClosed()) revert RegistrationIsClosed(closedUntil);
        _;
    }

    function _isClosed() private view returns (bool) {
        return epoch == 0 && block.timestamp < closedUntil;
    }

    // --- validators ---

    /// @notice Bonds msg.value as the stake of a bridge key. With a staking module no coins are taken, and the caller
    /// is the operator whose stake there counts.
    /// @dev Anybody's words: who reads endpoints must not fail for one of them.
    /// @param bridgeKey one that never served another registry of this chain: what it signed there may be a lie here
    /// @param keyProof the bridge key's signature of `keyProofDigest`, 64 bytes (EIP-2098)
    function register(address bridgeKey, string calldata endpoint, bytes calldata keyProof) external payable whenOpen {
        uint96 stake = _stakeWith(0);
        _claim(bridgeKey, keyProof);
        _bind(bridgeKey);
        _setEndpoint(bridgeKey, endpoint);
        _bond(bridgeKey, stake);
        emit Registered(msg.sender, bridgeKey, stake, endpoint);
    }

    /// @notice Adds msg.value to a bond, or notes the stake that the module has now. Who has left comes back by it,
    /// also with nothing added.
    function addStake(address bridgeKey) external payable whenOpen onlyOwner(bridgeKey) {
        if (_holderOf(bridgeKey) != bridgeKey) revert NotListed(bridgeKey);
        _bond(bridgeKey, _stakeWith(links[bridgeKey].stake));
        emit StakeAdded(bridgeKey, uint96(msg.value));
    }

    /// @notice Shows that the node of the calling bridge key runs and can pay. It counts for a day, so nodes call again
    /// and again. With a staking module, the stake there is noted by it.
    function awake() external {
        if (_isElsewhere() && _isListed(msg.sender) && !_isClosed()) {
            (bool isKnown, uint256 stake) = _ask(ownerOf[msg.sender], 0);
            if (isKnown) _note(msg.sender, stake);
        }
        nodes[msg.sender].awakeAt = uint48(block.timestamp);
    }

    /// @notice Notes who has less in the staking module than it had, by more than one part in `CHANGE_PARTS`. Anybody
    /// may call; nodes look every hour. Moved stake counts where it is after `epochSecondsMin`, and until somebody
    /// calls also where it was. While registration is closed only the administrator may look: others could keep the first
    /// epoch off by moving stake.
    /// @param place in the list of `candidates`, from 0 on, of the first one to look at; `QUESTIONS_MAX` are
    function noteLosses(uint256 place) external {
        if (_isClosed() && msg.sender != admin) revert RegistrationIsClosed(closedUntil);
        bool isAny = false;
        uint256 end = place + QUESTIONS_MAX;
        address key = links[address(0)].next;
        for (uint256 i = 0; i < end && key != END; i++) {
            if (i >= place) {
                (bool isKnown, uint256 stake) = _ask(ownerOf[key], i - place);
                uint256 noted = links[key].stake;
                if (isKnown && stake + noted / CHANGE_PARTS < noted) {
                    _note(key, stake);
                    isAny = true;
                }
            }
            key = links[key].next;
        }
        if (!isAny) revert NothingLost();
    }

    /// @notice Gives a bond another bridge key, whose node must be awake. Until the next epoch the old one still
    /// validates.
    /// @param keyProof as for `register`, by the new key
    function replaceKey(address oldKey, address newKey, bytes calldata keyProof) external whenOpen onlyOwner(oldKey) {
        if (!_isAwake(nodes[newKey])) revert Asleep(newKey);
        _claim(newKey, keyProof);
        _leave(oldKey);
        _handOver(oldKey, newKey);
        Node storage node = nodes[newKey];
        node.bondedAt = nodes[oldKey].bondedAt;
        node.inheritedIn = uint48(epoch);
        node.inherited = _presentStakeBehind(oldKey);
        settled[newKey] = settled[oldKey];
        if (_isElsewhere()) keyOf[msg.sender] = newKey;
        emit KeyReplaced(oldKey, newKey);
    }

    /// @notice Leaves with the end of the epoch. Who waits for the first one can't do it while registration is closed.
    function resign(address bridgeKey) external whenOpen onlyOwner(bridgeKey) {
        if (epoch == 0) delete isAdmitted[msg.sender];
        _leave(bridgeKey);
    }

    /// @notice Forgets who has left, and pays back its bond, once that is free.
    function withdraw(address bridgeKey) external onlyOwner(bridgeKey) {
        uint256 freeAt = bondFreeAt(bridgeKey);
        if (block.timestamp < freeAt) revert BondNotFree(freeAt);
        uint96 stake = _forget(bridgeKey);
        delete leftFrom[bridgeKey];
        if (keyOf[msg.sender] == bridgeKey) delete keyOf[msg.sender];
        emit Withdrawn(bridgeKey, stake);
        _payCaller(stake);
    }

    /// @notice When the bond of who has left is free, in seconds: a time for evidence after nobody believes its key any
    /// more ([EPOCH-5]). That is once every connected chain has taken up a stake table without it, and for a chain that
    /// never does once the last one with it has ended. The largest number for who has not left. Whoever has bonded is
    /// bound so, also who never validated: otherwise somebody could push others out, or make all chains pay for new
    /// tables, with stake that is gone at once.
    function bondFreeAt(address bridgeKey) public view returns (uint256) {
        if (_isListed(bridgeKey)) return type(uint256).max;
        uint64 from = leftFrom[bridgeKey];
        if (from == 0) return 0;
        uint256 end = epochs[from - 1].startedAt + tableSeconds;
        uint256 confirmedAt = outbox.confirmedAt(from);
        return (confirmedAt == 0 ? end : Math.min(confirmedAt, end)) + evidenceSeconds;
    }

    /// @notice Takes the bonds of all who signed a lie ([EPOCH-7]), and pays the caller a part of them. They are out of
    /// the list at once, and their keys never come back. A bond answers for its former keys too, until each is free.
    /// With a staking module nobody is paid: it keeps the stake, which never counts here again, with no other key
    /// either.
    /// @param attestation what they signed for a chain whose Inbox is known (`Outbox.inboxAt`)
    /// @param signatures 64 bytes each (EIP-2098)
    function report(Attestation calldata attestation, bytes calldata signatures) external {
        address[] memory liars = _liars(attestation, signatures);
        bool isAny = false;
        uint256 lost = 0;
        for (uint256 i = 0; i < liars.length; i++) {
            (bool isFirst, uint256 bond) = _slash(liars[i]);
            isAny = isAny || isFirst;
            lost += bond;
        }
        if (!isAny) revert NothingToSlash();
        _payCaller(lost / REWARD_PARTS);
    }

    /// @return isFirst whether its bond was there, and its operator not barred
    function _slash(address bridgeKey) private returns (bool isFirst, uint256 lost) {
        if (block.timestamp >= bondFreeAt(bridgeKey)) return (false, 0);
        address holder = _holderOf(bridgeKey);
        if (_isListed(holder)) _leave(holder);
        isFirst = ownerOf[holder] != END;
        if (_isElsewhere()) keyOf[ownerOf[holder]] = END;
        lost = _seize(holder) + _seize(bridgeKey);
        if (!isFirst) return (false, 0);
        slashed += _presentStakeBehind(holder);
        emit Slashed(bridgeKey, lost);
    }

    /// @notice Whether the bond behind a bridge key was lost for a lie.
    function isSlashed(address bridgeKey) external view returns (bool) {
        return ownerOf[_holderOf(bridgeKey)] == END;
    }

    /// @notice Lets an owner join where that needs admission, or not any more; for the Outbox's administrator. It removes
    /// nobody.
    function admit(address owner, bool isAdmitted_) external {
        if (msg.sender != outbox.admin()) revert OnlyAdmin(msg.sender);
        isAdmitted[owner] = isAdmitted_;
        emit Admitted(owner, isAdmitted_);
    }

    /// Stake in a module was never paid to this contract.
    function _payCaller(uint256 amount) private {
        if (_isElsewhere()) return;
        (bool ok,) = msg.sender.call{value: amount}("");
        if (!ok) revert PaymentFailed(msg.sender);
    }

    // --- the first epoch ---

    /// @notice Sets the limits of `StakeLimits`, before the first epoch.
    /// @param stakeFloor_ 0 for half of the first epoch's stake
    function setRules(uint96 stakeFloor_, uint64 growthSeconds_, bool needsAdmission_) external onlyAdmin {
        if (epoch != 0) revert AlreadyActive(epoch);
        (stakeFloor, growthSeconds, needsAdmission) = (stakeFloor_, growthSeconds_, needsAdmission_);
        emit RulesSet(stakeFloor_, growthSeconds_, needsAdmission_);
    }

    /// @notice Whether registration can be closed now: nobody's bond is held for more than half of the time.
    function canClose() public view returns (bool) {
        return epoch == 0 && block.timestamp >= closedUntil + CLOSED_SECONDS;
    }

    /// @notice Closes registration for an hour, so that the administrator can look at who has registered and activate:
    /// otherwise somebody who registers or leaves just before each activation could keep it off for ever.
    function closeRegistration() external onlyAdmin {
        if (epoch != 0) revert AlreadyActive(epoch);
        if (!canClose()) revert ClosedTooRecently(closedUntil + CLOSED_SECONDS);
        closedUntil = uint64(block.timestamp + CLOSED_SECONDS);
        emit RegistrationClosed(closedUntil);
    }

    /// @notice Leaves somebody out of the first epoch, who may withdraw at any time, or come back for a later one
    /// (`addStake`). Otherwise a stranger with most of the stake who comes just before registration closes had his
    /// epoch, or kept off any.
    function leaveOut(address bridgeKey) external onlyAdmin {
        if (epoch != 0) revert AlreadyActive(epoch);
        delete isAdmitted[ownerOf[bridgeKey]];
        _leave(bridgeKey);
    }

    /// @notice Begins the first epoch with all who registered and were not left out.
    /// @param validators how many the administrator has looked at; who comes just before the call is not taken in
    /// unseen
    /// @param stakes wei that they have bonded together
    function activate(uint256 validators, uint256 stakes) external onlyAdmin {
        if (epoch != 0) revert AlreadyActive(epoch);
        uint256[] memory rows = _rows();
        uint256 total = _sum(rows);
        if (rows.length != validators || total != stakes) revert OthersRegistered(rows.length, total);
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
        for (address key = links[address(0)].next; key != END; key = links[key].next) {
            while (place < before.length && address(uint160(before[place])) < key) place++;
            uint256 had = place < before.length && address(uint160(before[place])) == key ? before[place] >> 160 : 0;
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
        _cut(rows, length);
        next.rows = rows;
    }

    /// Whether others had time to answer stake.
    function _isSettled(uint256 bondedAt) private view returns (bool) {
        return block.timestamp >= bondedAt + epochSecondsMin;
    }

    function _isAwake(Node memory node) private view returns (bool) {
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
    function _presentStakeBehind(address bridgeKey) private view returns (uint96) {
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

    // --- stake ---

    /// What a key has with all that the caller brings: coins, or what the staking module has for it.
    function _stakeWith(uint256 bonded) private view returns (uint96) {
        uint256 stake = bonded + msg.value;
        if (_isElsewhere()) {
            if (msg.value != 0) revert CoinsNotTaken(msg.value);
            (, stake) = _ask(msg.sender, 0);
            stake = _capped(stake);
        }
        if (stake == 0 || stake < bondMin) revert BondTooLow(stake, bondMin);
        // All bonds together fit a stake table.
        if (address(this).balance > type(uint96).max) revert StakeTooLarge(address(this).balance);
        return uint96(stake);
    }

    /// So much that what all have in a staking module fits a stake table, too.
    function _capped(uint256 stake) private view returns (uint256) {
        return Math.min(stake, type(uint96).max / validatorsMax);
    }

    /// Gives a key its new stake, and puts it in the list if it is not there.
    function _bond(address bridgeKey, uint96 stake) private {
        if (!_isListed(bridgeKey)) {
            uint256 least = listed == validatorsMax ? Math.max(bondMin, _makeRoom(stake)) : bondMin;
            uint256 had = _presentStakeBehind(bridgeKey);
            if (needsAdmission && epoch != 0 && had == 0 && !isAdmitted[msg.sender]) revert NotAdmitted(msg.sender);
            if (epoch == 0) isAdmitted[msg.sender] = true;
            _takeRoom(Math.saturatingSub(stake, had), least);
            _insert(bridgeKey, stake);
            delete settled[bridgeKey];
        } else if (_isElsewhere()) {
            return _note(bridgeKey, stake);
        } else {
            _takeRoom(msg.value, 0);
            links[bridgeKey].stake = stake;
        }
        nodes[bridgeKey].bondedAt = uint48(block.timestamp);
    }

    /// Notes what a staking module has for a key. Less counts at once. More counts once others had time to answer it,
    /// and what was there before goes on to count meanwhile. No further rise is noted in that time: whoever delegates a
    /// little now and then would put off the first for ever. But what it has in the present table comes back at once:
    /// who was jailed for minutes keeps its place.
    function _note(address bridgeKey, uint256 stake) private {
        uint96 before = links[bridgeKey].stake;
        stake = stake < bondMin ? 0 : _capped(stake);
        if (stake > before && _isSettled(nodes[bridgeKey].bondedAt)) {
            settled[bridgeKey] = before;
            nodes[bridgeKey].bondedAt = uint48(block.timestamp);
        } else if (stake > before) {
            stake = Math.max(before, Math.min(stake, _presentStakeBehind(bridgeKey)));
        }
        links[bridgeKey].stake = uint96(stake);
    }

    /// All places are taken: the weakest one goes, if a newcomer is stronger.
    /// @return least what that takes
    function _makeRoom(uint256 stake) private returns (uint256 least) {
        if (epoch == 0) revert TooManyValidators(validatorsMax);
        address weakest = _weakest();
        least = _stakeOf(weakest) + 1;
        if (stake < least) revert BondTooLow(stake, least);
        _leave(weakest);
    }

    function _isBondedHere() internal view override returns (bool) {
        return !_isElsewhere();
    }

    function _leave(address bridgeKey) private {
        _remove(bridgeKey);
        if (epoch != 0) leftFrom[bridgeKey] = epoch + 1;
        emit Left(bridgeKey);
    }
}
