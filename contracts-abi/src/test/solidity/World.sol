// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Vm} from "forge-std/Vm.sol";
import {BridgedToken} from "mallard/BridgedToken.sol";
import {Inbox} from "mallard/Inbox.sol";
import {Outbox} from "mallard/Outbox.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {Streams} from "mallard/Streams.sol";
import {TokenBridge} from "mallard/TokenBridge.sol";
import {Certificate, Entry, FLAG_SYSTEM} from "mallard/Types.sol";
import {TestToken} from "mallard/testing/TestToken.sol";
import {SortedKeys} from "./SortedKeys.sol";

/// @title Two simulated chains in one EVM, and the validators who certify what crosses
abstract contract World is SortedKeys {
    struct Side {
        uint64 id;
        Outbox outbox;
        Inbox inbox;
        StakeRegistry registry;
        TokenBridge bridge;
        TestToken token;
        // What stands here for the other chain's token and coin.
        BridgedToken otherToken;
        BridgedToken otherCoin;
    }

    uint64 internal constant A = 1001;
    uint64 internal constant B = 1002;
    uint64 internal constant EPOCH = 1;
    uint256 internal constant ALL = type(uint256).max;
    uint32 internal constant GAS = 400_000;
    /// @dev A plain account: nobody else may deliver.
    address internal constant SUBMITTER = address(0xfee);

    Side internal a;
    Side internal b;
    address internal guardian = makeAddr("guardian");
    /// @dev Has bonded for all validators.
    address internal owner = makeAddr("owner");
    // Those of the first epoch, on both chains.
    uint256[] internal keys;
    address[] internal validators;
    uint96[] internal stakes;
    uint256 internal faulty;

    mapping(uint64 source => Entry[]) private sent;
    mapping(uint64 source => bytes32[]) private accs;
    mapping(uint64 source => uint64) internal sequences;
    /// @dev In which epoch the next entries of a stream are certified: another one behind each stake table in it.
    mapping(uint64 source => uint64) internal epochs;

    function setUp() public virtual {
        vm.warp(1_700_000_000);
        stakes = stakesOfAll();
        keys = sortedKeys(stakes.length);
        uint256 total;
        for (uint256 i = 0; i < stakes.length; i++) {
            validators.push(vm.addr(keys[i]));
            total += stakes[i];
        }
        faulty = (total - 1) / 3;
        deployChain(a, A);
        deployChain(b, B);
        connect(a, b);
        connect(b, a);
        vm.recordLogs();
    }

    /// @dev The same on both chains.
    function stakesOfAll() internal virtual returns (uint96[] memory all) {
        all = new uint96[](4);
        (all[0], all[1], all[2], all[3]) = (40 ether, 30 ether, 20 ether, 10 ether);
    }

    function deployChain(Side storage c, uint64 id) internal {
        vm.chainId(id);
        c.id = id;
        c.outbox = Outbox(deployShipped("Outbox", abi.encode(guardian)));
        c.inbox = deployInbox(c.outbox);
        beginFirstEpoch(c);
        bytes memory args = abi.encode(c.outbox, c.inbox, guardian);
        c.bridge = TokenBridge(deployShipped("TokenBridge", args));
        c.token = TestToken(deployShipped("TestToken", abi.encode("Token", "T")));
        if (!isVersion2()) return;
        c.outbox.setBridge(address(c.bridge));
        c.outbox.setNoticeSeconds(noticeSeconds());
    }

    function beginFirstEpoch(Side storage c) private {
        bytes memory args = abi.encode(c.outbox, address(0), 1, 700, 1 days, 15 days, 30 days, 3 days);
        c.registry = StakeRegistry(deployShipped("StakeRegistry", args));
        c.outbox.setWriters(address(c.inbox), address(c.registry));
        if (isVersion2()) setRules(c.registry);
        uint256 total;
        for (uint256 i = 0; i < keys.length; i++) {
            join(c, keys[i], stakes[i]);
            total += stakes[i];
        }
        c.registry.activate(keys.length, total);
        epochs[c.id] = EPOCH;
    }

    /// @dev No cap on new stake, and the lowest floor.
    function setRules(StakeRegistry registry) internal virtual {
        registry.setRules(1, 0, false);
    }

    /// @dev Without that, the first price can be set freely.
    function bindsBridges() internal pure virtual returns (bool) {
        return true;
    }

    function noticeSeconds() internal pure virtual returns (uint64) {
        return 30 days;
    }

    function join(Side storage c, uint256 key, uint256 stake) internal {
        bytes memory proof = proofOf(c.registry, owner, key);
        hoax(owner, owner.balance + stake);
        c.registry.register{value: stake}(vm.addr(key), "", proof);
    }

    /// @dev As soon as it may, with all nodes awake.
    function endEpoch(Side storage c) internal {
        pass(1 days);
        StakeRegistry.Validator[] memory all = c.registry.candidates();
        for (uint256 i = 0; i < all.length; i++) {
            vm.prank(all[i].bridgeKey);
            c.registry.awake();
        }
        c.registry.endEpoch();
    }

    function deployInbox(Outbox outbox) internal returns (Inbox) {
        return Inbox(deployShipped("Inbox", abi.encode(outbox, guardian)));
    }

    function openStream(Side storage here, Side storage there) internal {
        if (isVersion2()) here.outbox.open(there.id, address(there.outbox), address(there.inbox));
        here.inbox.addSource(there.id, there.registry.tableUpdate(EPOCH));
        here.outbox.setPrice(there.id, 0, 550_000);
    }

    function connect(Side storage here, Side storage there) internal {
        openStream(here, there);
        if (bindsBridges()) here.bridge.bindPeer(there.id, address(there.bridge));
        here.bridge.registerHome(address(here.token));
        here.bridge.registerHome(address(0));
        here.otherToken =
            BridgedToken(here.bridge.registerWrapped(there.id, address(there.token), "Other token", "OT", 18));
        here.otherCoin = BridgedToken(here.bridge.registerWrapped(there.id, address(0), "Other coin", "OC", 18));
    }

    /// @dev The time, and a step in it; the compiler takes block.timestamp for constant within a call.
    function time() internal view returns (uint256) {
        return vm.getBlockTimestamp();
    }

    function pass(uint256 seconds_) internal {
        vm.warp(time() + seconds_);
    }

    /// @dev Takes up what the Outboxes have emitted since the last time.
    function collect() internal {
        Vm.Log[] memory logs = vm.getRecordedLogs();
        for (uint256 i = 0; i < logs.length; i++) {
            if (logs[i].topics[0] != Streams.Sent.selector) continue;
            uint64 source = logs[i].emitter == address(a.outbox) ? A : B;
            (Entry memory e, bytes32 acc) = entryIn(logs[i]);
            assertEq(e.index, sent[source].length + 1, "indexes are contiguous");
            sent[source].push(e);
            accs[source].push(acc);
        }
    }

    /// @dev Returns the entry of a `Sent` event, and the stream's accumulator after it.
    function entryIn(Vm.Log memory sentLog) internal pure returns (Entry memory e, bytes32 acc) {
        e.index = uint64(uint256(sentLog.topics[2]));
        e.sender = address(uint160(uint256(sentLog.topics[3])));
        (e.recipient, e.gasLimit, e.flags, e.deadline, e.fee, e.payload, acc) =
            abi.decode(sentLog.data, (address, uint32, uint8, uint64, uint96, bytes, bytes32));
    }

    function hashOf(uint64 source, uint64 to, Entry memory e) internal pure returns (bytes32) {
        bytes32 payload = keccak256(e.payload);
        bytes memory head = abi.encode(source, to, e.index, e.sender, e.recipient);
        return keccak256(bytes.concat(head, abi.encode(e.gasLimit, e.flags, e.deadline, e.fee, payload)));
    }

    /// @dev All entries from one index to another, both inclusive.
    function entriesOf(uint64 source, uint256 first, uint256 last) internal returns (Entry[] memory entries) {
        collect();
        entries = new Entry[](last + 1 - first);
        for (uint256 i = first; i <= last; i++) entries[i - first] = sent[source][i - 1];
    }

    function sentCount(uint64 source) internal returns (uint256) {
        collect();
        return sent[source].length;
    }

    function accOf(uint64 source, uint256 count) internal view returns (bytes32) {
        return accs[source][count - 1];
    }

    /// @dev The hashes of entries behind a count, up to another.
    function hashes(uint64 source, uint256 count, uint256 last) internal returns (bytes32[] memory all) {
        Entry[] memory entries = entriesOf(source, count + 1, last);
        uint64 to = source == A ? B : A;
        all = new bytes32[](entries.length);
        for (uint256 i = 0; i < all.length; i++) all[i] = hashOf(source, to, entries[i]);
    }

    /// @dev A certificate by the validators in a mask, for everything up to a count.
    function certify(uint64 source, uint256 count, uint256 mask) internal returns (Certificate memory) {
        return certifyAcc(source, count, accOf(source, count), mask);
    }

    function certifyAcc(uint64 source, uint256 count, bytes32 acc, uint256 mask)
        internal
        returns (Certificate memory c)
    {
        c.epoch = epochs[source];
        c.sequence = ++sequences[source];
        c.header = keccak256(abi.encode("header", c.sequence));
        bytes32 digest = inboxFor(source).attestationDigest(source, c.epoch, c.sequence, uint64(count), acc, c.header);
        (c.signers, c.signatures) = sign(secretsOf(source, c.epoch), digest, mask);
    }

    /// @dev Certifies entries as the next ones that an Inbox accepts from a source, whether or not the source has sent them.
    function certifyNext(uint64 source, uint64 to, Entry[] memory entries, uint256[] memory signers)
        internal
        view
        returns (Certificate memory c)
    {
        Inbox inbox = sideOf(to).inbox;
        bytes32 acc;
        (, c.sequence, c.epoch, acc) = inbox.stream(source);
        for (uint256 i = 0; i < entries.length; i++) acc = keccak256(abi.encodePacked(acc, hashOf(source, to, entries[i])));
        bytes32 digest = inbox.attestationDigest(source, c.epoch, ++c.sequence, entries[entries.length - 1].index, acc, 0);
        (c.signers, c.signatures) = sign(signers, digest, ALL);
    }

    /// @dev The keys of those who validate a chain in an epoch, as its own StakeRegistry says.
    function secretsOf(uint64 source, uint64 epoch) internal view returns (uint256[] memory secrets) {
        (StakeRegistry.Validator[] memory all,,) = sideOf(source).registry.table(epoch);
        secrets = new uint256[](all.length);
        for (uint256 i = 0; i < all.length; i++) secrets[i] = secretOf[all[i].bridgeKey];
    }

    function sign(bytes32 digest, uint256 mask) internal view returns (bytes memory, bytes memory) {
        return sign(keys, digest, mask);
    }

    function sign(uint256[] memory secrets, bytes32 digest, uint256 mask)
        internal
        pure
        returns (bytes memory signers, bytes memory signatures)
    {
        signers = new bytes((secrets.length + 3) / 4);
        for (uint256 i = 0; i < secrets.length; i++) {
            if (mask & (1 << i) == 0) continue;
            (uint8 v, bytes32 r, bytes32 s) = vm.sign(secrets[i], digest);
            setCode(signers, i, v - 25);
            signatures = abi.encodePacked(signatures, r, s);
        }
    }

    /// @dev A validator's two bits: 0 for none, 2 and 3 for a signature with v of 27 and 28.
    function setCode(bytes memory signers, uint256 i, uint8 code) internal pure {
        uint256 shift = 6 - 2 * (i % 4);
        signers[i / 4] = bytes1((uint8(signers[i / 4]) & ~uint8(3 << shift)) | uint8(code << shift));
    }

    function sideOf(uint64 chain) internal view virtual returns (Side storage) {
        return chain == A ? a : b;
    }

    function inboxFor(uint64 source) internal view returns (Inbox) {
        return source == A ? b.inbox : a.inbox;
    }

    /// @dev Delivers what a source has sent and its destination has not accepted.
    function relay(uint64 source) internal {
        uint256 last = sentCount(source);
        while (relaySome(source, last, ALL) < last) {}
    }

    /// @dev One delivery, up to an entry or the first stake table before it, certified by those in a mask.
    /// @return end the last entry that was delivered
    function relaySome(uint64 source, uint256 last, uint256 mask) internal returns (uint256 end) {
        collect();
        (uint64 count,,,) = inboxFor(source).stream(source);
        if (last == count) return last;
        renewIfEnded(source);
        end = count + 1;
        while (end < last && !isTable(sent[source][end - 1])) end++;
        submit(source, entriesOf(source, count + 1, end), certify(source, end, mask));
        Entry storage e = sent[source][end - 1];
        uint64 next = epochs[source] + 1;
        StakeRegistry registry = sideOf(source).registry;
        if (!isTable(e) || registry.epoch() < next) return end;
        if (keccak256(e.payload) == keccak256(registry.tableUpdate(next))) epochs[source] = next;
    }

    /// @dev Nobody believes a source's last known validators any more: the destination's name the present ones ([EPOCH-8]). Their
    /// table must be one that counts, and not the one that ended.
    function renewIfEnded(uint64 source) internal {
        if (time() <= inboxFor(source).tableEnd(source)) return;
        outwaitNotice(source);
        Side storage from = sideOf(source);
        beforeReplacement(from);
        (,, uint64 believed,) = inboxFor(source).stream(source);
        (, uint64 startedAt) = from.registry.epochs(from.registry.epoch());
        if (believed == from.registry.epoch() || time() > startedAt + 29 days) endEpoch(from);
        epochs[source] = from.registry.epoch();
        inboxFor(source).renewTable(source, from.registry.tableUpdate(epochs[source]));
    }

    /// @dev For a test whose source may be unable to end an epoch by then.
    function beforeReplacement(Side storage from) internal virtual {}

    /// @dev The destination announces that it will replace a source's validators, and the notice passes.
    function outwaitNotice(uint64 source) internal {
        Outbox outbox = source == A ? b.outbox : a.outbox;
        if (!isVersion2()) return;
        outbox.announceReplacement(source);
        (, uint256 readyAt) = outbox.replacementOf(source);
        if (readyAt > time()) vm.warp(readyAt);
    }

    function isTable(Entry storage e) internal view returns (bool) {
        return e.flags & FLAG_SYSTEM != 0 && e.payload.length != 0 && e.payload[0] == 0x03;
    }

    function submit(uint64 source, Entry[] memory entries, Certificate memory c) internal {
        Inbox inbox = inboxFor(source);
        vm.prank(SUBMITTER, SUBMITTER);
        inbox.deliver(source, entries, c);
    }

    function retry(uint64 source, Entry memory refund) internal {
        Inbox inbox = inboxFor(source);
        vm.prank(SUBMITTER, SUBMITTER);
        inbox.retry(source, refund);
    }

    /// @dev Delivers both ways until nothing is left.
    function settle() internal {
        for (uint256 i = 0; i < 4; i++) {
            relay(A);
            relay(B);
        }
    }

    /// @dev The bytes of outcomes in the last `Delivered` of these logs.
    function outcomesIn(Vm.Log[] memory logs) internal pure returns (bytes memory outcomes) {
        for (uint256 i = 0; i < logs.length; i++) {
            if (logs[i].topics[0] != Inbox.Delivered.selector) continue;
            (,,,,, outcomes) = abi.decode(logs[i].data, (uint64, uint64, uint64, bytes32, address, bytes));
        }
    }
}
