// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Streams} from "./Streams.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {FLAG_SYSTEM} from "./Types.sol";
import {FLAG_RECEIPT} from "./app/IOutbox.sol";

/// @title How much gas waits in a stream, whatever its messages have paid ([OUT-6])
/// @notice A stream is counted in segments of `CALM_GAS`. A segment waits until a receipt covers its last message. Filling the
/// stream restarts the notices on both chains, because holders may be unable to leave.
abstract contract Backlog is Streams {
    /// @dev How many segments of a stream are complete, and how many of those are known to be executed.
    struct Segments {
        uint64 complete;
        uint64 executed;
    }

    /// @notice Gas that may wait unexecuted at the usual fee; each time as much again adds one more fee as a surcharge.
    uint256 public constant CALM_GAS = 3_000_000_000;
    /// @notice Gas that may wait unexecuted: little enough that a new validator set behind it arrives before the former one
    /// expires, even after a pause of the Inbox ([EPOCH-5]). Exits under a notice may fill as much again. Receipts and
    /// validator sets always pass.
    uint256 public constant BACKLOG_GAS_MAX = 8 * CALM_GAS;
    /// @dev The unit of `Stream.segmentUnits`, in gas. A message is rounded up to whole units.
    uint256 private constant UNIT_GAS = 50_000;

    mapping(uint64 destination => Segments) private segments;
    mapping(uint64 destination => mapping(uint256 segment => uint64 index)) private lastIndexOf;

    /// @notice Notes that a stream's entries up to an index were executed; for the Inbox.
    function noteExecuted(uint64 destination, uint256 index) external {
        _requireInbox();
        Segments storage counted = segments[destination];
        uint64 executed = counted.executed;
        while (executed < counted.complete && lastIndexOf[destination][executed] <= index) executed++;
        if (executed == counted.executed) return;
        counted.executed = executed;
        _refreshMark(destination);
    }

    /// @notice The gas of a stream's complete segments that are not known to be executed.
    function backlog(uint64 destination) public view returns (uint256 gas) {
        Segments storage counted = segments[destination];
        return (counted.complete - counted.executed) * CALM_GAS;
    }

    /// Counts the message that was just appended.
    /// @param isReceiptDue whether the destination will report it without being asked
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
        // Every version of the Inbox ignores a confirmation of epoch 0, and answers the flag.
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
