// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Streams} from "./Streams.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {FLAG_SYSTEM} from "./Types.sol";
import {FLAG_RECEIPT} from "./app/IOutbox.sol";

/// @title Bounds the unexecuted gas in a stream, regardless of the fees that its messages have paid ([OUT-6])
/// @notice The gas of a stream's messages is counted in segments of `CALM_GAS`. A complete segment is outstanding until a
/// receipt covers its last message. Filling the stream restarts the notices on both chains, because holders may be unable to
/// exit.
abstract contract Backlog is Streams {
    /// @dev How many segments of a stream are complete, and how many of those are known to be executed.
    struct Segments {
        uint64 complete;
        uint64 executed;
    }

    /// @notice The unexecuted gas below which messages pay the normal fee. Each multiple of it adds the fee once more as a
    /// surcharge.
    uint256 public constant CALM_GAS = 3_000_000_000;
    /// @notice The backlog, in gas, at which messages are refused. It is small enough that a new validator set queued behind
    /// it arrives before the previous set expires, even after a pause of the Inbox ([EPOCH-5]). Exits during a notice may
    /// fill the stream to twice this limit. Receipts and validator sets are never refused.
    uint256 public constant BACKLOG_GAS_MAX = 8 * CALM_GAS;
    /// @dev The unit of `Stream.segmentUnits`, in gas. A message is rounded up to whole units.
    uint256 private constant UNIT_GAS = 50_000;

    mapping(uint64 destination => Segments) private segments;
    mapping(uint64 destination => mapping(uint256 segment => uint64 index)) private lastIndexOf;

    /// @notice Records that the destination has executed a stream's entries up to an index. Only the Inbox may call.
    function noteExecuted(uint64 destination, uint256 index) external {
        _requireInbox();
        Segments storage counted = segments[destination];
        uint64 executed = counted.executed;
        while (executed < counted.complete && lastIndexOf[destination][executed] <= index) executed++;
        if (executed == counted.executed) return;
        counted.executed = executed;
        _refreshMark(destination);
    }

    /// @notice Returns the gas of a stream's complete segments that are not known to be executed.
    function backlog(uint64 destination) public view returns (uint256 gas) {
        Segments storage counted = segments[destination];
        return (counted.complete - counted.executed) * CALM_GAS;
    }

    /// Adds the gas of the message that was just appended to the backlog.
    /// @param isReceiptDue whether the message itself causes a receipt, so that no separate request for one is needed
    function _count(uint64 destination, Stream storage s, uint256 gas, bool isReceiptDue) internal {
        uint256 units;
        unchecked {
            units = s.segmentUnits + (gas + UNIT_GAS - 1) / UNIT_GAS;
        }
        s.segmentUnits = uint16(units % (CALM_GAS / UNIT_GAS));
        if (units < CALM_GAS / UNIT_GAS) return;
        for (; units >= CALM_GAS / UNIT_GAS; units -= CALM_GAS / UNIT_GAS) {
            lastIndexOf[destination][segments[destination].complete++] = s.count;
        }
        // Request a receipt. Every version of the Inbox ignores a confirmation of epoch 0, but honours its receipt flag.
        if (!isReceiptDue) _tell(destination, FLAG_SYSTEM | FLAG_RECEIPT, SystemPayload.encodeConfirmation(0));
        if (backlog(destination) < BACKLOG_GAS_MAX) return;
        s.isMarked = true;
        _disturb(destination);
    }

    function _refreshMark(uint64 destination) internal override {
        streams[destination].isMarked =
            isPaused(destination) || isUnderNotice(destination) || backlog(destination) >= BACKLOG_GAS_MAX;
    }

    function _markPaused(uint64 destination, bool) internal override {
        _refreshMark(destination);
    }
}
