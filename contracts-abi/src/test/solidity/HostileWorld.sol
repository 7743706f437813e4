// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Evidence} from "mallard/Evidence.sol";
import {Inbox} from "mallard/Inbox.sol";
import {Certificate, Entry, FLAG_SYSTEM} from "mallard/Types.sol";
import {TokenWorld} from "./TokenWorld.sol";

/// @title Alice has locked 1000 tokens on A and holds them wrapped on B; administrators and validators may be hostile
abstract contract HostileWorld is TokenWorld {
    uint256 internal constant LOCKED = 1000 ether;
    uint256 internal constant THIEF_KEY = 0xbad;

    address internal thief = vm.addr(THIEF_KEY);
    /// @dev The last forgery, as `report` takes it.
    Evidence.Attestation internal lie;
    bytes internal lieSignatures;
    /// @dev Hashes of all forged entries, in order.
    bytes32[] internal forged;

    function setUp() public virtual override {
        super.setUp();
        secretOf[thief] = THIEF_KEY;
        transfer(a, alice, address(a.token), alice, LOCKED);
    }

    function sendHome(uint256 amount) internal {
        transfer(b, alice, address(b.otherToken), alice, amount);
    }

    /// @dev Every payout of A's token on A waits a week.
    function throttle() internal {
        a.bridge.setLimit(address(a.token), B, 1, 1);
    }

    /// @dev Sixteen days pass, in which both chains end an epoch and the streams run.
    function live() internal {
        pass(14 days);
        endEpoch(a);
        endEpoch(b);
        settle();
    }

    function thiefTable(uint64 epoch, uint256 end) internal view returns (bytes memory) {
        return abi.encodePacked(uint8(3), epoch, uint64(end), uint192(0), uint96(1), thief);
    }

    /// @dev A transfer of A's token from B, which B never sent.
    function theft(uint256 amount) internal view returns (Entry memory) {
        bytes memory payload = abi.encodePacked(A, a.token, amount, thief, thief);
        return Entry(0, address(b.bridge), address(a.bridge), 300_000, 0, 0, 0, payload);
    }

    function system(bytes memory payload) internal pure returns (Entry memory) {
        return Entry(0, address(0), address(0), 0, FLAG_SYSTEM, 0, 0, payload);
    }

    function hashOf(uint64 source, Entry memory e) internal pure returns (bytes32) {
        return hashOf(source, source == A ? B : A, e);
    }

    /// @dev All validators that the destination trusts certify an entry as the next one.
    function forge(uint64 source, Entry memory e) internal returns (bytes32 hash) {
        (uint64 count, uint64 sequence, uint64 epoch, bytes32 acc) = inboxFor(source).stream(source);
        e.index = count + 1;
        hash = hashOf(source, e);
        forged.push(hash);
        acc = keccak256(abi.encodePacked(acc, hash));
        lie = Evidence.Attestation(source == A ? B : A, epoch, sequence + 1, e.index, acc, 0);
        Entry[] memory entries = new Entry[](1);
        entries[0] = e;
        submit(source, entries, signLie(source));
    }

    function signLie(uint64 source) private returns (Certificate memory c) {
        Inbox inbox = inboxFor(source);
        bytes32 digest = inbox.attestationDigest(source, lie.epoch, lie.sequence, lie.count, lie.acc, 0);
        (address[] memory believed,,,) = inbox.stakeTable(source, lie.epoch);
        uint256[] memory secrets = new uint256[](believed.length);
        delete lieSignatures;
        for (uint256 i = 0; i < secrets.length; i++) {
            secrets[i] = secretOf[believed[i]];
            lieSignatures = bytes.concat(lieSignatures, signShort(secrets[i], digest));
        }
        (c.epoch, c.sequence) = (lie.epoch, lie.sequence);
        (c.signers, c.signatures) = sign(secrets, digest, ALL);
    }

    function entryAt(uint64 source, uint256 index) internal returns (Entry memory) {
        return entriesOf(source, index, index)[0];
    }

    /// @dev Proves that a chain has sent an entry, for a claim there.
    function claim(uint64 source, bytes32 cause, uint64 index) internal {
        Entry memory e = entryAt(source, index);
        bytes32 accBefore = prove(source, index);
        Inbox inbox = sideOf(source).inbox;
        vm.prank(SUBMITTER, SUBMITTER);
        inbox.claim(source == A ? B : A, cause, e, accBefore);
    }

    function prove(uint64 source, uint64 index) internal returns (bytes32 accBefore) {
        uint64 to = source == A ? B : A;
        uint256 last = sentCount(source);
        sideOf(source).registry.noteAcc(to);
        sideOf(source).registry.noteFormerAcc(to, index, accOf(source, index), hashes(source, index, last));
        return index == 1 ? bytes32(0) : accOf(source, index - 1);
    }

    function lastIndex(uint64 source) internal returns (uint64) {
        return uint64(sentCount(source));
    }

    function lastHash(uint64 source) internal returns (bytes32) {
        return hashOf(source, entryAt(source, lastIndex(source)));
    }

    function escrow() internal view returns (uint256) {
        return a.bridge.escrowed(address(a.token), B);
    }

    function refused(bytes4 selector) internal {
        vm.expectPartialRevert(selector);
    }
}
