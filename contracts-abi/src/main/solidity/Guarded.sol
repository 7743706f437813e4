// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title Who sets up, and who pauses
/// @notice docs/reference/SECURITY.md says what each can do.
abstract contract Guarded {
    /// @notice Who sets up, once each thing, and hands over the guard.
    address public admin;
    /// @notice Who may pause and resume: nothing is lost meanwhile, things wait.
    address public guardian;

    /// @dev When the last pause of the traffic with a chain began and ends, and until when the administrator has prolonged it,
    /// in seconds.
    struct Pause {
        uint64 start;
        uint64 end;
        uint64 prolongedUntil;
    }

    /// @notice A pause ends by itself after this time.
    uint256 public constant PAUSE_SECONDS_MAX = 7 days;
    /// @notice After a pause this many times its length must pass before the next one: most of the time there is none, even
    /// if one guardian pauses the three contracts of both chains in turn.
    uint256 public constant REST_TIMES = 9;
    /// @notice A shorter pause counts as one of this length, or many short ones would be as good as one that never ends.
    uint256 public constant PAUSE_SECONDS_COUNTED = 1 hours;

    mapping(uint64 chain => Pause) private pauses;

    event GuardianChanged(address guardian);
    event AdminChanged(address admin);
    event Paused(uint64 indexed chain, bool paused);

    error OnlyAdmin(address caller);
    error OnlyGuardian(address caller);
    error IsPaused();
    error PausedTooRecently(uint256 earliest);
    error NotPaused(uint64 chain);
    /// @notice Only payouts can be held for longer, in a TokenBridge that the Outbox names.
    error PauseIsBounded();

    constructor(address guardian_) {
        admin = msg.sender;
        guardian = guardian_;
        emit AdminChanged(msg.sender);
        emit GuardianChanged(guardian_);
    }

    modifier onlyAdmin() {
        if (msg.sender != admin) revert OnlyAdmin(msg.sender);
        _;
    }

    modifier onlyGuardian() {
        if (msg.sender != guardian) revert OnlyGuardian(msg.sender);
        _;
    }

    /// @notice Stops or resumes the traffic with a chain, as far as this contract moves it.
    function setPaused(uint64 chain_, bool paused) external onlyGuardian {
        Pause storage pause = pauses[chain_];
        if (paused) {
            uint256 length = pause.end - pause.start;
            if (length < PAUSE_SECONDS_COUNTED) length = PAUSE_SECONDS_COUNTED;
            uint256 earliest = pause.end + REST_TIMES * length;
            if (block.timestamp < earliest) revert PausedTooRecently(earliest);
            (pause.start, pause.end) = (uint64(block.timestamp), uint64(block.timestamp + _pauseSeconds(chain_)));
            _disturb(chain_);
        } else {
            if (block.timestamp < pause.end) pause.end = uint64(block.timestamp);
            if (block.timestamp < pause.prolongedUntil) pause.prolongedUntil = uint64(block.timestamp);
        }
        _markPaused(chain_, paused);
        emit Paused(chain_, paused);
    }

    /// @notice Holds payouts for as long as a new pause would. A guardian can't: not for ever must one key stop everything.
    /// Nor does it rest longer for what others decided: after weeks of attack nobody could stop the next for half a year.
    function prolongPause(uint64 chain_) external onlyAdmin {
        if (!isPaused(chain_)) revert NotPaused(chain_);
        if (!_holdsPayouts() || !_disturb(chain_)) revert PauseIsBounded();
        pauses[chain_].prolongedUntil = uint64(block.timestamp + PAUSE_SECONDS_MAX);
        emit Paused(chain_, true);
    }

    /// @notice Whether the traffic with a chain is paused here.
    function isPaused(uint64 chain_) public view returns (bool) {
        return block.timestamp < pausedUntil(chain_);
    }

    /// @notice When the last pause of the traffic with a chain ends or ended, in seconds; 0 if there was none.
    function pausedUntil(uint64 chain_) public view returns (uint256) {
        Pause storage pause = pauses[chain_];
        return pause.end > pause.prolongedUntil ? pause.end : pause.prolongedUntil;
    }

    /// Whether the guardian's own, bounded part of a pause is running.
    function _isPausedByGuardian(uint64 chain_) internal view returns (bool) {
        return block.timestamp < pauses[chain_].end;
    }

    /// How long a pause lasts that begins now.
    function _pauseSeconds(uint64) internal view virtual returns (uint256) {
        return PAUSE_SECONDS_MAX;
    }

    function _holdsPayouts() internal pure virtual returns (bool) {
        return false;
    }

    /// Restarts the notices of replacement on both chains, because holders may be unable to leave (`Notices`).
    /// @return isNoted false if this contract has no say in them
    function _disturb(uint64 chain_) internal virtual returns (bool isNoted);

    /// Puts a mark where every message looks anyway: `isPaused` need be asked only where one is. It may outlast the pause.
    function _markPaused(uint64 chain_, bool mark) internal virtual;

    /// @notice Hands the pause switch over.
    function setGuardian(address guardian_) external onlyAdmin {
        guardian = guardian_;
        emit GuardianChanged(guardian_);
    }

    /// @notice Hands the administration over; the zero address ends it.
    function setAdmin(address admin_) external onlyAdmin {
        admin = admin_;
        emit AdminChanged(admin_);
    }
}
