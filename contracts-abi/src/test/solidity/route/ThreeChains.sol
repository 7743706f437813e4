// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Vm} from "forge-std/Vm.sol";
import {Inbox} from "mallard/Inbox.sol";
import {Streams} from "mallard/Streams.sol";
import {SystemPayload} from "mallard/SystemPayload.sol";
import {Certificate, Entry, FLAG_SYSTEM} from "mallard/Types.sol";
import {World} from "../World.sol";

/// @title Three connected chains, whose six streams can each be relayed, forged and rewound
abstract contract ThreeChains is World {
    /// @dev The state of a stream before its first forged entry, and the hashes of all entries that it has accepted since.
    struct Divergence {
        uint64 count;
        uint64 sequence;
        bytes32 acc;
        bytes32[] hashes;
    }

    uint64 internal constant C = 1003;

    Side private third;
    mapping(address outbox => mapping(uint64 to => mapping(uint64 index => Entry))) private sentEntries;
    mapping(uint64 source => mapping(uint64 to => Divergence)) private divergences;
    /// @dev The hashes of the entries that an Outbox has really sent, and that were relayed.
    mapping(bytes32 entryHash => bool) internal isGenuine;

    function setUp() public virtual override {
        super.setUp();
        deployChain(third, C);
        for (uint64 chain = A; chain < C; chain++) {
            openStream(sideOf(chain), third);
            openStream(third, sideOf(chain));
        }
        for (uint256 i = 0; i < 6; i++) {
            (uint64 source, uint64 to) = streamAt(i);
            sideOf(source).outbox.setPrice(to, 1 gwei, 550_000);
        }
    }

    function sideOf(uint64 chain) internal view override returns (Side storage) {
        return chain == C ? third : super.sideOf(chain);
    }

    function noticeSeconds() internal pure override returns (uint64) {
        return 1 minutes;
    }

    /// @dev Maps any number to one of the six streams.
    function streamAt(uint256 seed) internal pure returns (uint64 source, uint64 to) {
        return (A + uint64(seed % 3), A + uint64((seed % 3 + 1 + seed / 3 % 2) % 3));
    }

    /// @dev The inverse of `streamAt`.
    function streamOf(uint64 source, uint64 to) internal pure returns (uint256) {
        return source - A + ((to + 3 - source) % 3 - 1) * 3;
    }

    /// @dev Derives one of several independent choices from the fuzzer's input, which favours a few values.
    function draw(uint256 seed, bytes32 purpose, uint256 count) internal pure returns (uint256) {
        return uint256(keccak256(abi.encode(seed, purpose))) % count;
    }

    /// @dev Stores the entries that were sent since the last call. Forge also records the logs of calls that reverted, but
    /// later entries overwrite those.
    /// @return failure the selector of the last reason for which an entry has failed; zero for none
    function readLogs() internal returns (bytes4 failure) {
        Vm.Log[] memory logs = vm.getRecordedLogs();
        for (uint256 i = 0; i < logs.length; i++) {
            if (logs[i].topics[0] == Inbox.EntryFailed.selector) failure = bytes4(abi.decode(logs[i].data, (bytes)));
            if (logs[i].topics[0] != Streams.Sent.selector) continue;
            (Entry memory e,) = entryIn(logs[i]);
            sentEntries[logs[i].emitter][uint64(uint256(logs[i].topics[1]))][e.index] = e;
        }
    }

    function sentEntry(uint64 source, uint64 to, uint64 index) internal returns (Entry memory) {
        readLogs();
        return sentEntries[address(sideOf(source).outbox)][to][index];
    }

    function sentCount(uint64 source, uint64 to) internal view returns (uint64 count) {
        (count,) = sideOf(source).outbox.stream(to);
    }

    function acceptedCount(uint64 source, uint64 to) internal view returns (uint64 count) {
        (count,,,) = sideOf(to).inbox.stream(source);
    }

    function isDiverged(uint64 source, uint64 to) internal view returns (bool) {
        return divergences[source][to].hashes.length != 0;
    }

    /// @dev Delivers the entries that wait in a stream. After a forgery, the forgers certify them among their own.
    /// @return failure as for `readLogs`
    function relay(uint64 source, uint64 to) internal returns (bytes4 failure) {
        uint64 count = acceptedCount(source, to);
        for (uint64 last = sentCount(source, to); count < last;) {
            Entry[] memory entries = new Entry[](last - count);
            uint256 length = 0;
            while (length < entries.length) {
                Entry memory e = sentEntry(source, to, ++count);
                isGenuine[hashOf(source, to, e)] = true;
                entries[length++] = e;
                if (e.flags & FLAG_SYSTEM != 0 && uint8(e.payload[0]) == SystemPayload.TABLE) break;
            }
            assembly ("memory-safe") {
                mstore(entries, length)
            }
            bytes4 reason = accept(source, to, entries, isDiverged(source, to));
            if (reason != 0) failure = reason;
        }
    }

    /// @dev The source's validators certify an entry as the next of a stream. This sets the entry's index.
    /// @return failure as for `readLogs`
    function forge(uint64 source, uint64 to, Entry memory e) internal returns (bytes4 failure) {
        Divergence storage d = divergences[source][to];
        if (!isDiverged(source, to)) (d.count, d.sequence,, d.acc) = sideOf(to).inbox.stream(source);
        e.index = acceptedCount(source, to) + 1;
        Entry[] memory entries = new Entry[](1);
        entries[0] = e;
        return accept(source, to, entries, true);
    }

    /// @dev Returns the entry by which a destination reports the outcome of a message.
    function answerTo(Entry memory e, uint8 outcome) internal pure returns (Entry memory) {
        bytes memory payload = abi.encodePacked(SystemPayload.ANSWER, e.index, outcome, e.sender, uint16(0), e.payload);
        return Entry(0, address(0), address(0), 0, FLAG_SYSTEM, 0, 0, payload);
    }

    /// @dev The destination's administrator makes all entries since the first forged one void.
    function rewind(uint64 source, uint64 to) internal {
        Divergence storage d = divergences[source][to];
        (bool hasBegun,,,,) = sideOf(to).inbox.recoveryOf(source);
        if (!hasBegun) beginRewind(source, to);
        sideOf(to).inbox.unwind(source, d.acc, d.hashes);
        delete divergences[source][to];
    }

    function beginRewind(uint64 source, uint64 to) internal {
        Divergence storage d = divergences[source][to];
        Side storage here = sideOf(to);
        here.outbox.announceReplacement(source);
        (, uint256 readyAt) = here.outbox.replacementOf(source);
        vm.warp(readyAt);
        here.inbox.reanchor(source, sideOf(source).registry.tableUpdate(EPOCH), d.count, d.sequence);
    }

    /// @return failure the selector of the error; zero if the entry has now executed
    function retryKept(uint64 source, uint64 to, Entry memory e) internal returns (bytes4 failure) {
        address inbox = address(sideOf(to).inbox);
        vm.prank(SUBMITTER, SUBMITTER);
        (bool ok, bytes memory reason) = inbox.call{gas: 3_000_000}(abi.encodeCall(Inbox.retry, (source, e)));
        if (!ok) return reason.length == 0 ? Inbox.NoReasonGiven.selector : bytes4(reason);
    }

    /// @dev Runs right after each delivery, while `vm.lastCallGas` still describes it.
    // solhint-disable-next-line no-empty-blocks
    function afterDelivery() internal virtual {}

    function accept(uint64 source, uint64 to, Entry[] memory entries, bool isForged) private returns (bytes4 failure) {
        for (uint256 i = 0; isForged && i < entries.length; i++) {
            divergences[source][to].hashes.push(hashOf(source, to, entries[i]));
        }
        readLogs();
        // The same validators serve all chains in all epochs.
        Certificate memory certificate = certifyNext(source, to, entries, keys);
        Inbox inbox = sideOf(to).inbox;
        vm.prank(SUBMITTER, SUBMITTER);
        inbox.deliver(source, entries, certificate);
        afterDelivery();
        return readLogs();
    }
}
