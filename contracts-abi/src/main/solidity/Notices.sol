// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Guarded} from "./Guarded.sol";
import {IPeers} from "./Interfaces.sol";
import {SystemPayload} from "./SystemPayload.sol";

/// @title The notice that holders get before the administrator replaces a remote validator set ([EPOCH-8])
/// @notice Only undisturbed time counts. Whatever could keep a holder from leaving, on either chain, restarts it: a
/// pause, a cancelled payout, a move of the price range, a full stream. From an announcement until it is used or withdrawn,
/// both chains take no deposits.
abstract contract Notices is Guarded {
    /// @dev Times are in seconds; `announcedAt` is 0 while no replacement is announced here.
    /// @param isAnnouncedThere whether the other chain has announced that it will replace this one's validators
    /// @param disturbancesUntil how far the disturbances that were sent have used up their rate (`_later`)
    /// @param entriesUntil the same for announcements, cancellations and the entries that claims send
    struct Notice {
        uint64 announcedAt;
        uint64 disturbedUntil;
        bool isAnnouncedThere;
        uint40 disturbancesUntil;
        uint40 entriesUntil;
    }

    /// @notice The default notice. The longest exit takes 23 days: a rate limit and a full stream in each direction.
    uint64 public constant NOTICE_SECONDS = 30 days;
    /// @notice How long a replacement may be made once its notice has passed. Then the announcement lapses.
    uint64 public constant REPLACEMENT_SECONDS = 14 days;
    /// @dev Governance entries pay no fee and pass a full stream, so their rate is bounded: one every ten seconds, of which
    /// a day's worth may leave at once. A flood would otherwise hold up exits, receipts and validator sets.
    uint256 private constant ENTRY_SECONDS = 10;
    uint256 private constant BURST_SECONDS = 1 days;

    /// @notice The TokenBridge whose pauses and cancellations count; set once.
    address public bridge;
    /// @notice The notice of this deployment.
    uint64 public noticeSeconds = NOTICE_SECONDS;
    mapping(uint64 chain => Notice) private notices;

    event BridgeSet(address bridge);
    event NoticeSet(uint64 noticeSeconds);
    event ReplacementAnnounced(uint64 indexed chain);
    event ReplacementWithdrawn(uint64 indexed chain);
    event NoticeRestarted(uint64 indexed chain);
    /// @notice The other chain has announced that it will replace this one's validators, or that announcement has ended.
    event RemoteNoticeChanged(uint64 indexed chain, bool isAnnounced);

    error BridgeNotAllowed(address bridge);
    error NoticeIsFixed();
    error NotConnected(uint64 chain);
    error AlreadyAnnounced(uint64 chain);
    error NotAnnounced(uint64 chain);
    error NoticeRuns(uint256 readyAt);
    error NoticeLapsed(uint256 lapsedAt);
    error TooManyEntries(uint256 earliest);

    /// @notice Names the TokenBridge, once, before any chain is connected: other chains refund on its word. Another one
    /// can neither prolong a pause nor cancel a payout.
    function setBridge(address bridge_) external onlyAdmin {
        if (bridge != address(0) || _isAnyConnected() || bridge_.code.length == 0) revert BridgeNotAllowed(bridge_);
        bridge = bridge_;
        emit BridgeSet(bridge_);
    }

    /// @notice Sets the notice, before any chain is connected. A shorter one is for test networks.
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

    /// @notice Takes an announcement back; for the administrator, and permissionless once it has lapsed.
    function withdrawReplacement(uint64 chain) external {
        if (msg.sender != admin && !_isLapsed(chain)) revert OnlyAdmin(msg.sender);
        if (notices[chain].announcedAt == 0) revert NotAnnounced(chain);
        emit ReplacementWithdrawn(chain);
        _setAnnounced(chain, false);
    }

    /// @notice Whether a replacement is announced here or, as far as this chain has heard, on the other chain.
    function isUnderNotice(uint64 chain) public view returns (bool) {
        Notice storage notice = notices[chain];
        return notice.announcedAt != 0 || notice.isAnnouncedThere;
    }

    /// @notice When a replacement was announced, and when it may be made if nothing disturbs; zeros if there is none.
    function replacementOf(uint64 chain) public view returns (uint256 announcedAt, uint256 readyAt) {
        announcedAt = notices[chain].announcedAt;
        if (announcedAt != 0) readyAt = Math.max(announcedAt, _quietSince(chain)) + noticeSeconds;
    }

    /// @notice Uses up a notice that has passed; for the Inbox.
    function endNotice(uint64 chain) external {
        _requireInbox();
        (uint256 announcedAt, uint256 readyAt) = replacementOf(chain);
        if (announcedAt == 0) revert NotAnnounced(chain);
        if (block.timestamp < readyAt) revert NoticeRuns(readyAt);
        if (block.timestamp > readyAt + REPLACEMENT_SECONDS) revert NoticeLapsed(readyAt + REPLACEMENT_SECONDS);
        _setAnnounced(chain, false);
    }

    /// @notice Notes that the other chain's announcement has begun or ended; for the Inbox.
    /// @dev It restarts the notice here, because it changes what an exit costs there.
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

    /// @notice Restarts the notices here and on the other chain; for the Inbox and the TokenBridge.
    /// @return isNoted false for any other caller, and then nothing happens
    function noteDisturbance(uint64 chain) external returns (bool isNoted) {
        return (msg.sender == _inbox() || msg.sender == bridge) && _disturb(chain);
    }

    /// @notice Restarts the notice here, because the other chain has reported a disturbance; for the Inbox.
    /// @dev It may be a pause, whose end is not reported.
    function receiveDisturbance(uint64 chain) external {
        _requireInbox();
        _restart(chain, block.timestamp + Math.min(PAUSE_SECONDS_MAX, noticeSeconds));
    }

    function _disturb(uint64 chain) internal override returns (bool) {
        if (!_isConnected(chain)) return true;
        _restart(chain, block.timestamp);
        Notice storage notice = notices[chain];
        // At the limit, another one has left in the last seconds, and stands for this one too.
        if (notice.disturbancesUntil < block.timestamp + BURST_SECONDS) {
            notice.disturbancesUntil = _later(notice.disturbancesUntil);
            _tell(chain, abi.encodePacked(SystemPayload.DISTURBANCE));
        }
        return true;
    }

    /// Sends a governance entry within the rate. Using up most of the rate is a disturbance, because a holder's claim needs it.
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

    /// Adds the time that one entry uses.
    function _later(uint256 until) private view returns (uint40) {
        return uint40(Math.max(until, block.timestamp) + ENTRY_SECONDS);
    }

    /// When the last disturbance ends or ended, in seconds.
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
