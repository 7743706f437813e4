// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Epochs} from "./Epochs.sol";
import {Evidence} from "./Evidence.sol";
import {IStakeModule} from "./Interfaces.sol";
import {ModuleStake} from "./ModuleStake.sol";
import {Outbox} from "./Outbox.sol";

/// @title Who validates here, with what stake, key and address
/// @notice Whoever bonds is in the stake table of one of the next epochs, if its node is awake; whoever leaves is in it
/// until the epoch ends. Anybody may end an epoch ([EPOCH-1]); who is in the next table follows from the chain, not
/// from who calls ([EPOCH-2]). Whoever signs what this chain never sent loses its bond ([EPOCH-7]). Where the chain has
/// a staking module, stake counts from there and nobody bonds here. What the module says is noted when a node says that
/// it is awake, and when others find less: no transaction could ask it about all.
contract StakeRegistry is Epochs {
    /// @notice Who reports a lie gets one part in so many of the bond that is lost by it. Nobody gets the rest, so it
    /// doesn't pay to report oneself.
    uint256 public constant REWARD_PARTS = 20;

    /// @notice Least bond, in wei: what it costs a stranger to take one of the places.
    uint96 public immutable bondMin;
    /// @notice Places. Once all are taken, a newcomer must bond more than the weakest, who then leaves.
    uint64 public immutable validatorsMax;
    /// @notice How long a bond is still kept once no other chain believes its key any more.
    uint64 public immutable evidenceSeconds;

    event Registered(address indexed owner, address indexed bridgeKey, uint96 stake, string endpoint);
    event StakeAdded(address indexed bridgeKey, uint96 stake);
    event KeyReplaced(address indexed oldKey, address indexed newKey);
    event Withdrawn(address indexed bridgeKey, uint96 stake);
    event Slashed(address indexed bridgeKey, uint256 stake);

    error BadLimits();
    error BondTooLow(uint256 given, uint256 min);
    error StakeTooLarge(uint256 stakes);
    error NothingLost();
    error Asleep(address bridgeKey);
    error BondNotFree(uint256 freeAt);
    error NothingToSlash();
    error RegistrationIsClosed(uint256 until);
    error TooManyValidators(uint256 max);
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
    ) Evidence(outbox_) ModuleStake(stakeModule_) Epochs(epochSecondsMin_, epochSecondsMax_, tableSeconds_) {
        bool arePlaces = validatorsMax_ != 0 && validatorsMax_ <= VALIDATORS_MAX;
        bool areTimes = epochSecondsMin_ != 0 && epochSecondsMin_ <= epochSecondsMax_ && evidenceSeconds_ != 0;
        bool isTable = epochSecondsMax_ <= tableSeconds_ / 2 && tableSeconds_ <= SILENT_SECONDS;
        if (!arePlaces || !areTimes || !isTable) revert BadLimits();
        bondMin = bondMin_;
        validatorsMax = validatorsMax_;
        evidenceSeconds = evidenceSeconds_;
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
        if (epoch == 0) isAdmitted[msg.sender] = true;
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
        _leave(bridgeKey);
    }

    /// @notice Forgets who has left, and pays back its bond, once that is free.
    function withdraw(address bridgeKey) external onlyOwner(bridgeKey) {
        uint256 freeAt = bondFreeAt(bridgeKey);
        if (block.timestamp < freeAt) revert BondNotFree(freeAt);
        uint96 stake = _forget(bridgeKey);
        delete leftFrom[bridgeKey];
        delete nodes[bridgeKey].inherited;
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

    /// @notice Whether the bond behind a bridge key was slashed.
    function isSlashed(address bridgeKey) external view returns (bool) {
        return ownerOf[_holderOf(bridgeKey)] == END;
    }

    /// @notice Grants or revokes an owner's admission, where joining needs it; for the Outbox's administrator. It removes
    /// no validator.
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

    /// Gives a key its new stake, and puts it in the list if it is not there. This is the only way in for stake, so admission
    /// and the allowances are checked here. A bond that left in this epoch has missed no table, and returns freely.
    function _bond(address bridgeKey, uint96 stake) private {
        bool isListed = _isListed(bridgeKey);
        if (isListed && _isElsewhere()) return _note(bridgeKey, stake);
        uint64 from = leftFrom[bridgeKey];
        uint256 added = isListed || from != 0 ? msg.value : stake;
        uint256 returning = isListed || from > epoch ? 0 : stake - added;
        uint256 least = isListed ? 0 : listed == validatorsMax ? Math.max(bondMin, _makeRoom(stake)) : bondMin;
        if (epoch == 0) isAdmitted[msg.sender] = true;
        if (needsAdmission && added + returning != 0 && !isAdmitted[msg.sender]) revert NotAdmitted(msg.sender);
        _takeRoom(NEW_STAKE, added, least);
        _takeRoom(RETURNING_STAKE, returning, least);
        if (isListed) {
            links[bridgeKey].stake = stake;
        } else {
            _insert(bridgeKey, stake);
            delete settled[bridgeKey];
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
}
