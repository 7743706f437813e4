// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Guarded} from "./Guarded.sol";
import {IPeers} from "./Interfaces.sol";
import {SystemPayload} from "./SystemPayload.sol";

/// @title The notice period that holders get before the administrator replaces a remote validator set ([EPOCH-8])
/// @notice A disturbance on either chain restarts the notice period. A disturbance is an event that could keep a holder from
/// exiting: a pause, a cancelled payout, a move of the price range, a full stream, or a flood of governance entries. Once a
/// replacement is announced, neither chain accepts deposits until it is made or withdrawn.
abstract contract Notices is Guarded {
    /// @dev Times are in seconds. `announcedAt` is 0 while no replacement is announced on this chain.
    /// @param isAnnouncedThere whether the other chain has announced that it will replace this chain's validator set
    /// @param disturbancesUntil the time up to which the disturbance entries sent so far have used their rate limit (`_later`)
    /// @param entriesUntil the corresponding time for announcements, cancellations and the entries that claims send
    struct Notice {
        uint64 announcedAt;
        uint64 disturbedUntil;
        bool isAnnouncedThere;
        uint40 disturbancesUntil;
        uint40 entriesUntil;
    }

    /// @notice The default notice period. The slowest exit takes 23 days: a rate limit, and a full stream in each direction.
    uint64 public constant NOTICE_SECONDS = 30 days;
    /// @notice How long a replacement may be made once its notice has passed. Then the announcement lapses.
    uint64 public constant REPLACEMENT_SECONDS = 14 days;
    /// @dev Governance entries pay no fee and bypass the backlog limit, so they are rate-limited to one every ten seconds,
    /// with a burst of one day's worth. A flood of them would otherwise delay exits, receipts and validator sets.
    uint256 private constant ENTRY_SECONDS = 10;
    uint256 private constant BURST_SECONDS = 1 days;

    /// @notice The TokenBridge whose pauses and cancellations restart the notice period. It is set once.
    address public bridge;
    /// @notice The notice period of this deployment, in seconds.
    uint64 public noticeSeconds = NOTICE_SECONDS;
    mapping(uint64 chain => Notice) private notices;

    event BridgeSet(address bridge);
    event NoticeSet(uint64 noticeSeconds);
    event ReplacementAnnounced(uint64 indexed chain);
    event ReplacementWithdrawn(uint64 indexed chain);
    event NoticeRestarted(uint64 indexed chain);
    /// @notice The other chain has announced that it will replace this chain's validator set, or that announcement has ended.
    event RemoteNoticeChanged(uint64 indexed chain, bool isAnnounced);

    error BridgeNotAllowed(address bridge);
    error NoticeIsFixed();
    error NotConnected(uint64 chain);
    error AlreadyAnnounced(uint64 chain);
    error NotAnnounced(uint64 chain);
    error NoticeRuns(uint256 readyAt);
    error NoticeLapsed(uint256 lapsedAt);
    error TooManyEntries(uint256 earliest);

    /// @notice Sets the TokenBridge. This is possible only once, before any chain is connected, because other chains pay
    /// refunds on the strength of its cancellations. Any other TokenBridge can neither prolong a pause nor cancel a payout.
    function setBridge(address bridge_) external onlyAdmin {
        if (bridge != address(0) || _isAnyConnected() || bridge_.code.length == 0) revert BridgeNotAllowed(bridge_);
        bridge = bridge_;
        emit BridgeSet(bridge_);
    }

    /// @notice Sets the notice period, before any chain is connected. Periods below the default are meant for test networks.
    function setNoticeSeconds(uint64 noticeSeconds_) external onlyAdmin {
        if (_isAnyConnected()) revert NoticeIsFixed();
        noticeSeconds = noticeSeconds_;
        emit NoticeSet(noticeSeconds_);
    }

    /// @notice Warns holders that a chain's validator set will be replaced, and stops deposits on both chains.
    function announceReplacement(uint64 chain) external onlyAdmin {
        if (!_isConnected(chain)) revert NotConnected(chain);
        if (notices[chain].announcedAt != 0 && !_isLapsed(chain)) revert AlreadyAnnounced(chain);
        emit ReplacementAnnounced(chain);
        _setAnnounced(chain, true);
    }

    /// @notice Withdraws an announcement. Only the administrator may call until it has lapsed, and then any account may.
    function withdrawReplacement(uint64 chain) external {
        if (msg.sender != admin && !_isLapsed(chain)) revert OnlyAdmin(msg.sender);
        if (notices[chain].announcedAt == 0) revert NotAnnounced(chain);
        emit ReplacementWithdrawn(chain);
        _setAnnounced(chain, false);
    }

    /// @notice Returns whether a replacement is announced on this chain or, according to its latest report, on the other
    /// chain.
    function isUnderNotice(uint64 chain) public view returns (bool) {
        Notice storage notice = notices[chain];
        return notice.announcedAt != 0 || notice.isAnnouncedThere;
    }

    /// @notice Returns when a replacement was announced, and when it may be made if no further disturbance occurs. Both are
    /// zero if none is announced.
    function replacementOf(uint64 chain) public view returns (uint256 announcedAt, uint256 readyAt) {
        announcedAt = notices[chain].announcedAt;
        if (announcedAt != 0) readyAt = Math.max(announcedAt, _quietSince(chain)) + noticeSeconds;
    }

    /// @notice Consumes an announcement whose notice period has passed, and reverts if there is none. Only the Inbox may call.
    function endNotice(uint64 chain) external {
        _requireInbox();
        (uint256 announcedAt, uint256 readyAt) = replacementOf(chain);
        if (announcedAt == 0) revert NotAnnounced(chain);
        if (block.timestamp < readyAt) revert NoticeRuns(readyAt);
        if (block.timestamp > readyAt + REPLACEMENT_SECONDS) revert NoticeLapsed(readyAt + REPLACEMENT_SECONDS);
        _setAnnounced(chain, false);
    }

    /// @notice Records that the other chain's announcement has begun or ended. Only the Inbox may call.
    /// @dev This restarts the local notice period, because it changes the cost of an exit on the other chain.
    function receiveNotice(uint64 chain, bool isAnnounced) external {
        _requireInbox();
        notices[chain].isAnnouncedThere = isAnnounced;
        emit RemoteNoticeChanged(chain, isAnnounced);
        _restart(chain, block.timestamp);
        _onNoticeChanged(chain);
    }

    function _setAnnounced(uint64 chain, bool isAnnounced) private {
        notices[chain].announcedAt = isAnnounced ? uint64(block.timestamp) : 0;
        _tellLimited(chain, abi.encodePacked(SystemPayload.NOTICE, isAnnounced));
        _onNoticeChanged(chain);
    }

    function _onNoticeChanged(uint64 chain) private {
        _refreshMark(chain);
        if (bridge != address(0)) IPeers(bridge).recheck(chain);
    }

    function _isLapsed(uint64 chain) private view returns (bool) {
        (uint256 announcedAt, uint256 readyAt) = replacementOf(chain);
        return announcedAt != 0 && block.timestamp > readyAt + REPLACEMENT_SECONDS;
    }

    /// @notice Restarts the notice periods on this chain and on the other chain. The Inbox and the TokenBridge call this.
    /// @return isNoted false for any other caller, in which case the call has no effect
    function noteDisturbance(uint64 chain) external returns (bool isNoted) {
        return (msg.sender == _inbox() || msg.sender == bridge) && _disturb(chain);
    }

    /// @notice Restarts the local notice period, because the other chain has reported a disturbance. Only the Inbox may call.
    /// @dev The disturbance may be a pause, whose end is not reported, so it is assumed to last as long as the longest pause
    /// (but no longer than the notice period).
    function receiveDisturbance(uint64 chain) external {
        _requireInbox();
        _restart(chain, block.timestamp + Math.min(PAUSE_SECONDS_MAX, noticeSeconds));
    }

    function _disturb(uint64 chain) internal override returns (bool) {
        if (!_isConnected(chain)) return true;
        _restart(chain, block.timestamp);
        Notice storage notice = notices[chain];
        // If the rate limit is exhausted, a disturbance was sent within the last few seconds, and covers this one too.
        if (notice.disturbancesUntil < block.timestamp + BURST_SECONDS) {
            notice.disturbancesUntil = _later(notice.disturbancesUntil);
            _tell(chain, abi.encodePacked(SystemPayload.DISTURBANCE));
        }
        return true;
    }

    /// Sends a governance entry, or reverts if the rate limit is exhausted. Using more than half of the burst counts as a
    /// disturbance, because holders need the same capacity to settle their claims.
    function _tellLimited(uint64 chain, bytes memory payload) internal {
        uint256 until = notices[chain].entriesUntil;
        if (_isRateUsedUp(chain)) revert TooManyEntries(until - BURST_SECONDS + 1);
        notices[chain].entriesUntil = _later(until);
        if (until > block.timestamp + BURST_SECONDS / 2) _disturb(chain);
        _tell(chain, payload);
    }

    function _isRateUsedUp(uint64 chain) internal view returns (bool) {
        return notices[chain].entriesUntil >= block.timestamp + BURST_SECONDS;
    }

    /// Returns the time up to which a rate limit is used after one more entry.
    function _later(uint256 until) private view returns (uint40) {
        return uint40(Math.max(until, block.timestamp) + ENTRY_SECONDS);
    }

    /// Returns when the latest disturbance ends or ended, in seconds.
    function _quietSince(uint64 chain) internal view returns (uint256 since) {
        since = Math.max(notices[chain].disturbedUntil, pausedUntil(chain));
        since = Math.max(since, Guarded(_inbox()).pausedUntil(chain));
        if (bridge != address(0)) since = Math.max(since, Guarded(bridge).pausedUntil(chain));
    }

    function _restart(uint64 chain, uint256 until) private {
        Notice storage notice = notices[chain];
        notice.disturbedUntil = uint64(Math.max(notice.disturbedUntil, until));
        if (notice.announcedAt != 0) emit NoticeRestarted(chain);
    }

    /// Sends a system entry.
    function _tell(uint64 chain, bytes memory payload) internal virtual;

    /// Sets or clears `Stream.isMarked`.
    function _refreshMark(uint64 chain) internal virtual;

    function _isConnected(uint64 chain) internal view virtual returns (bool);

    function _isAnyConnected() internal view virtual returns (bool);

    function _inbox() internal view virtual returns (address);

    function _requireInbox() internal view virtual;
}
