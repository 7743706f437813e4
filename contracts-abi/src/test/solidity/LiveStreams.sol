// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Vm} from "forge-std/Vm.sol";
import {Claims} from "mallard/Claims.sol";
import {Inbox} from "mallard/Inbox.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {Streams} from "mallard/Streams.sol";
import {Certificate, Entry} from "mallard/Types.sol";
import {TokenWorld} from "./TokenWorld.sol";

/// @title Honest validators, who end epochs and relay whenever the contracts let them
/// @notice Unlike `World`, they never renew a set, they deliver only so much gas a day, and they follow claims and ignore
/// streams to a third chain.
abstract contract LiveStreams is TokenWorld {
    struct Claim {
        uint64 here;
        uint64 chain;
        bytes32 cause;
    }

    struct Logged {
        Entry entry;
        bytes32 hash;
        bytes32 acc;
    }

    /// @dev Less than docs/reference/SECURITY.md requires, because the sets here last 30 days and not 14.
    uint256 private constant GAS_A_DAY = 15_000_000_000;

    mapping(uint64 source => mapping(uint64 index => Logged)) internal logged;
    /// @dev The gas of the entries that stand for many messages each. All others count as free.
    mapping(uint64 source => mapping(uint64 index => uint256)) internal weightOf;
    /// @dev Until when the destination is busy with what it has been given.
    mapping(uint64 source => uint256) private busyUntil;
    /// @dev Whether the source's validators have signed a forgery, behind which no true entry is accepted.
    mapping(uint64 source => bool) internal isDiverged;
    mapping(uint64 source => mapping(bytes32 subject => uint64 index)) private indexOf;
    Claim[] private openClaims;
    /// @dev Claims that succeeded.
    uint256 internal claimed;
    /// @dev Whether an administrator has replaced a set. Until then every genuine delivery must succeed.
    bool internal isReplaced;

    function other(uint64 chain) internal pure returns (uint64) {
        return chain == A ? B : A;
    }

    function countOf(uint64 source) internal view returns (uint64 count) {
        (count,) = sideOf(source).outbox.stream(other(source));
    }

    /// @dev Forge also records the logs of calls that reverted. Later entries overwrite those, and counts come from the Outbox.
    function readLogs() internal {
        Vm.Log[] memory logs = vm.getRecordedLogs();
        for (uint256 i = 0; i < logs.length; i++) {
            bytes32[] memory topics = logs[i].topics;
            uint64 here = logs[i].emitter == address(a.outbox) ? A : B;
            if (topics[0] == Claims.ClaimOpened.selector) {
                openClaims.push(Claim(here, uint64(uint256(topics[1])), topics[2]));
            } else if (topics[0] == Streams.Sent.selector && uint256(topics[1]) == other(here)) {
                keepEntry(here, logs[i]);
            }
        }
    }

    function keepEntry(uint64 source, Vm.Log memory sentLog) private {
        (Entry memory e, bytes32 acc) = entryIn(sentLog);
        bytes32 hash = hashOf(source, other(source), e);
        logged[source][e.index] = Logged(e, hash, acc);
        indexOf[source][hash] = e.index;
        indexOf[source][keccak256(abi.encode(e.index, keccak256(e.payload)))] = e.index;
    }

    /// @dev The hashes of a stream's entries after one count, up to another.
    function hashesAfter(uint64 source, uint64 count, uint64 last) internal view returns (bytes32[] memory all) {
        all = new bytes32[](last - count);
        for (uint64 i = count; i < last; i++) all[i - count] = logged[source][i + 1].hash;
    }

    /// @dev Delivers one entry as the next of its stream, signed by all the given keys.
    function tryDeliver(uint64 source, uint64 to, Entry memory e, uint256[] memory signers) internal returns (bool) {
        Entry[] memory entries = new Entry[](1);
        entries[0] = e;
        return tryDeliver(source, to, entries, signers);
    }

    function tryDeliver(uint64 source, uint64 to, Entry[] memory entries, uint256[] memory signers) internal returns (bool) {
        Certificate memory c = certifyNext(source, to, entries, signers);
        return tryAs(SUBMITTER, address(sideOf(to).inbox), abi.encodeCall(Inbox.deliver, (source, entries, c)));
    }

    function tryAs(address caller, address target, bytes memory data) internal returns (bool ok) {
        vm.prank(caller, caller);
        (ok,) = target.call(data);
    }

    /// @dev Delivers what waits in one direction, as far as the gas of the past day reaches. Validators stop serving a bridge
    /// once its administrator has taken it.
    function carry(uint64 source) internal {
        readLogs();
        Inbox inbox = inboxFor(source);
        if (isReplaced || isDiverged[source] || inbox.isPaused(source)) return;
        (uint64 count,,,) = inbox.stream(source);
        if (busyUntil[source] < time() - 1 days) busyUntil[source] = time() - 1 days;
        uint64 end = count;
        for (uint64 last = countOf(source); end < last && busyUntil[source] <= time(); end++) {
            busyUntil[source] += weightOf[source][end + 1] * 1 days / GAS_A_DAY;
        }
        while (count < end) count += uint64(carrySome(source, end - count).length);
    }

    /// @dev Delivers the next entries of a stream at once: at most so many, and none after a validator set.
    function carrySome(uint64 source, uint256 most) internal returns (Entry[] memory entries) {
        (uint64 count,,,) = inboxFor(source).stream(source);
        uint64 last = countOf(source);
        uint64 end = count;
        while (end < last && end - count < most) if (isTable(logged[source][++end].entry)) break;
        entries = new Entry[](end - count);
        for (uint64 i = 0; i < entries.length; i++) entries[i] = logged[source][count + 1 + i].entry;
        assertTrue(tryDeliver(source, other(source), entries, trustedKeys(source)), "stream is live");
    }

    /// @dev The keys of the source's validators whom the destination trusts now.
    function trustedKeys(uint64 source) internal view returns (uint256[] memory) {
        (,, uint64 epoch,) = inboxFor(source).stream(source);
        return secretsOf(source, epoch);
    }

    function endEpochIfDue(Side storage here) internal {
        (, uint64 startedAt) = here.registry.epochs(here.registry.epoch());
        if (time() < startedAt + 15 days) return;
        StakeRegistry.Validator[] memory all = here.registry.candidates();
        for (uint256 i = 0; i < all.length; i++) {
            vm.prank(all[i].bridgeKey);
            here.registry.awake();
        }
        here.registry.endEpoch();
    }

    /// @dev Tries each open claim with the genuine entry that it names.
    function claimAll() internal {
        readLogs();
        for (uint256 i = openClaims.length; i > 0; i--) {
            Claim memory c = openClaims[i - 1];
            uint64 index = indexOf[c.here][sideOf(c.here).outbox.claims(c.chain, c.cause)];
            if (index != 0 && !tryClaim(c, index)) continue;
            openClaims[i - 1] = openClaims[openClaims.length - 1];
            openClaims.pop();
        }
    }

    /// @dev Stops trying the claims that are still open: after a rewind, those that forgers opened are void.
    function forgetClaims() internal {
        delete openClaims;
    }

    function tryClaim(Claim memory c, uint64 index) private returns (bool ok) {
        readLogs();
        Side storage here = sideOf(c.here);
        Logged storage proven = logged[c.here][index];
        here.registry.noteAcc(other(c.here));
        here.registry.noteFormerAcc(other(c.here), index, proven.acc, hashesAfter(c.here, index, countOf(c.here)));
        bytes memory data = abi.encodeCall(Inbox.claim, (c.chain, c.cause, proven.entry, logged[c.here][index - 1].acc));
        ok = tryAs(SUBMITTER, address(here.inbox), data);
        if (ok) claimed++;
    }
}
