// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Epochs} from "mallard/Epochs.sol";
import {Evidence} from "mallard/Evidence.sol";
import {Inbox} from "mallard/Inbox.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {ValidatorList} from "mallard/ValidatorList.sol";
import {World} from "./World.sol";

/// [CERT-3] [EPOCH-7] Whoever signs what its chain never sent loses its bond, and nobody else does.
contract SlashingTest is World {
    bytes32 private constant LIE = keccak256("never sent");
    address private reporter = makeAddr("reporter");
    StakeRegistry private registry;
    uint256 private newcomer;

    /// @dev The second epoch of A, with 50, 40, 30, 20 and 10 at stake. B has confirmed it, and entries 2 to 5 wait for it.
    function setUp() public override {
        super.setUp();
        registry = a.registry;
        newcomer = uint256(keccak256("newcomer"));
        secretOf[vm.addr(newcomer)] = newcomer;
        join(a, newcomer, 50 ether);
        endEpoch(a);
        settle();
        for (uint256 i = 0; i < 4; i++) a.outbox.send(B, address(1), GAS, 0, 0, "");
        collect();
    }

    function attest(uint64 count, bytes32 acc) private pure returns (Evidence.Attestation memory) {
        return Evidence.Attestation({destination: B, epoch: 2, sequence: 1, count: count, acc: acc, header: 0});
    }

    function sign(uint256 key, Evidence.Attestation memory t) private view returns (bytes memory) {
        return sign(key, t, b.inbox, A);
    }

    function sign(uint256 key, Evidence.Attestation memory t, Inbox inbox, uint64 source)
        private
        view
        returns (bytes memory)
    {
        return signShort(key, inbox.attestationDigest(source, t.epoch, t.sequence, t.count, t.acc, t.header));
    }

    function report(Evidence.Attestation memory t, bytes memory signatures) private {
        vm.prank(reporter);
        registry.report(t, signatures);
    }

    function refuse(Evidence.Attestation memory t, bytes memory signatures, bytes memory reason) private {
        vm.expectRevert(reason);
        report(t, signatures);
    }

    function noLie(uint64 count) private pure returns (bytes memory) {
        return abi.encodeWithSelector(Evidence.NoLie.selector, B, count);
    }

    /// @dev A lie that needs no further proof.
    function lie(uint256 key) private {
        report(attest(99, LIE), sign(key, attest(99, LIE)));
    }

    function refuseLie(uint256 key) private {
        refuse(attest(99, LIE), sign(key, attest(99, LIE)), abi.encodeWithSelector(StakeRegistry.NothingToSlash.selector));
    }

    function bondOf(address bridgeKey) private view returns (uint256 stake) {
        (, stake) = registry.links(bridgeKey);
    }

    function isListed(address bridgeKey) private view returns (bool) {
        (address next,) = registry.links(bridgeKey);
        return next != address(0);
    }

    // --- what is a lie ---

    function test_anotherAccumulatorIsALie() public {
        bytes memory signature = sign(keys[0], attest(5, LIE));
        refuse(attest(5, LIE), signature, noLie(5));
        registry.noteAcc(B);
        a.outbox.send(B, address(1), GAS, 0, 0, "");
        report(attest(5, LIE), signature);
        assertEq(bondOf(validators[0]), 0);
    }

    /// The stream has gone on: hashes of entries lead back, in as many steps as it takes.
    function test_formerAccumulatorsAreShownByHashes() public {
        bytes memory signature = sign(keys[0], attest(2, LIE));
        registry.noteAcc(B);
        registry.noteFormerAcc(B, 4, accOf(A, 4), hashes(A, 4, 5));
        registry.noteFormerAcc(B, 2, accOf(A, 2), hashes(A, 2, 4));
        report(attest(2, LIE), signature);
        assertEq(bondOf(validators[0]), 0);
    }

    function test_nobodyMakesUpAnAccumulator() public {
        registry.noteAcc(B);
        bytes32[] memory right = hashes(A, 3, 5);
        bytes memory reason = abi.encodeWithSelector(Evidence.WrongEntryHashes.selector);
        (bytes32 acc, bytes32 other) = (accOf(A, 3), accOf(A, 2));
        vm.expectRevert(reason);
        registry.noteFormerAcc(B, 3, other, right);
        vm.expectRevert(reason);
        registry.noteFormerAcc(B, 2, acc, right);
        vm.expectRevert(reason);
        registry.noteFormerAcc(B, 3, other, new bytes32[](0));
        registry.noteFormerAcc(B, 3, acc, right);
    }

    /// Nobody waits until the stream gets there.
    function test_countThatIsNotReachedIsALie() public {
        report(attest(6, LIE), sign(keys[0], attest(6, LIE)));
        assertEq(bondOf(validators[0]), 0);
    }

    /// Who certifies a bundle with the highest number there is would stop the stream for ever.
    function test_moreBundlesThanEntriesAreALie() public {
        Evidence.Attestation memory t = attest(5, accOf(A, 5));
        t.sequence = 5;
        refuse(t, sign(keys[0], t), noLie(5));
        t.sequence = 6;
        report(t, sign(keys[0], t));
        assertEq(bondOf(validators[0]), 0);
    }

    /// All that an honest node ever signs: what was sent, in any epoch, with any number and header. At the present count, at
    /// former ones, and at the end of an epoch.
    function testFuzz_whatWasSentIsNoLie(uint64 count, uint64 epoch, uint64 sequence, bytes32 header) public {
        count = uint64(bound(count, 1, 5));
        sequence = uint64(bound(sequence, 1, count));
        registry.noteAcc(B);
        if (count < 5) registry.noteFormerAcc(B, count, accOf(A, count), hashes(A, count, 5));
        Evidence.Attestation memory t = Evidence.Attestation(B, epoch, sequence, count, accOf(A, count), header);
        refuse(t, sign(keys[0], t), noLie(count));
    }

    /// The same keys serve other chains, in both directions, and other bridges between the same two.
    function test_whatIsSignedElsewhereCountsElsewhere() public {
        Evidence.Attestation memory t = attest(99, LIE);
        bytes memory reason = abi.encodeWithSelector(StakeRegistry.NothingToSlash.selector);
        refuse(t, sign(keys[0], t, b.inbox, 7), reason);
        refuse(t, sign(keys[0], t, a.inbox, A), reason);
        vm.chainId(B);
        Inbox other = deployInbox(b.outbox);
        refuse(t, sign(keys[0], t, other, A), reason);
        vm.prank(address(a.inbox));
        a.outbox.confirm(B, 2, address(other));
        refuse(t, sign(keys[0], t, other, A), reason);
        join(a, uint256(keccak256("third")), 50 ether);
        endEpoch(a);
        vm.prank(address(a.inbox));
        a.outbox.confirm(B, 3, address(other));
        refuse(t, sign(keys[0], t, other, A), reason);
        t.destination = 7;
        refuse(t, sign(keys[0], t), reason);
    }

    // --- what it costs ---

    /// The bond is lost, but for a small part that the reporter gets. The key is out of the list, and never comes back.
    function test_bondIsLostAndTheKeyWithIt() public {
        uint256 held = address(registry).balance;
        lie(keys[0]);
        assertEq(reporter.balance, 2 ether);
        assertEq(address(registry).balance, held - 2 ether);
        assertFalse(isListed(validators[0]));
        bytes memory proof = proofOf(registry, owner, keys[0]);
        hoax(owner, 1 ether);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.AlreadyRegistered.selector, validators[0]));
        registry.register{value: 1 ether}(validators[0], "", proof);
        bytes memory reason = abi.encodeWithSelector(ValidatorList.OnlyOwner.selector, validators[0], owner);
        vm.startPrank(owner);
        vm.expectRevert(reason);
        registry.addStake{value: 1 ether}(validators[0]);
        vm.expectRevert(reason);
        registry.withdraw(validators[0]);
        vm.stopPrank();
        refuseLie(keys[0]);
    }

    /// A certificate condemns all who signed it, also if one of them was reported before. No bond is lost twice.
    function test_allSignersOfACertificateLose() public {
        // The stake stays for a whole period of 30 days, which raises the floor.
        for (uint256 i = 0; i < 4; i++) {
            pass(14 days);
            endEpoch(a);
        }
        Evidence.Attestation memory t = attest(99, LIE);
        lie(keys[1]);
        bytes memory signatures = sign(newcomer, t);
        for (uint256 i = 0; i < 3; i++) signatures = abi.encodePacked(signatures, sign(keys[i], t));
        report(t, abi.encodePacked(signatures, signatures));
        assertEq(reporter.balance, 140 ether / 20);
        for (uint256 i = 0; i < 4; i++) assertEq(isListed(validators[i]), i == 3);
        vm.expectRevert(abi.encodeWithSignature("BelowStakeFloor(uint256,uint256)", 10 ether, 37.5 ether));
        registry.endEpoch();
        hoax(owner);
        registry.addStake{value: 27.5 ether}(validators[3]);
        endEpoch(a);
        (StakeRegistry.Validator[] memory v,,) = registry.table(7);
        assertEq(v.length, 1);
    }

    /// Whoever has left answers until its bond is free.
    function test_whoHasLeftAnswersUntilItsBondIsFree() public {
        vm.prank(owner);
        registry.resign(validators[0]);
        endEpoch(a);
        settle();
        pass(3 days - 1);
        uint256 before = vm.snapshotState();
        lie(keys[0]);
        assertEq(reporter.balance, 2 ether);
        vm.revertToState(before);
        pass(1);
        refuseLie(keys[0]);
        vm.prank(owner);
        registry.withdraw(validators[0]);
    }

    /// A bond answers for all keys that it had. Once a former one is free nobody has to guard it any more, and who takes it up
    /// answers for itself.
    function test_bondAnswersForFormerKeys() public {
        replaceKey(keys[0], 21);
        replaceKey(21, 22);
        uint256 replaced = vm.snapshotState();
        lie(keys[0]);
        assertEq(reporter.balance, 2 ether);
        assertFalse(isListed(vm.addr(22)));
        assertEq(registry.ownerOf(validators[0]), registry.ownerOf(vm.addr(22)), "nobody's");
        refuseLie(22);
        vm.revertToState(replaced);
        endEpoch(a);
        settle();
        pass(3 days);
        refuseLie(keys[0]);
        vm.prank(owner);
        registry.withdraw(validators[0]);
        join(a, keys[0], 1 ether);
        lie(keys[0]);
        assertEq(bondOf(vm.addr(22)), 40 ether);
        assertEq(reporter.balance, 0.05 ether);
    }

    function replaceKey(uint256 oldKey, uint256 key) private {
        bytes memory proof = proofOf(registry, owner, key);
        vm.prank(vm.addr(key));
        registry.awake();
        vm.prank(owner);
        registry.replaceKey(vm.addr(oldKey), vm.addr(key), proof);
    }

    // --- the epoch's end ---

    /// [EPOCH-1] Liars are out of the stake table at once, whatever its age, and their stake holds up nobody: here two thirds,
    /// one of them under another key.
    function test_slashingEndsAnEpochSooner() public {
        uint256 earliest = time() + 1 days;
        replaceKey(keys[0], 21);
        lie(keys[0]);
        lie(newcomer);
        registry.endEpoch();
        (StakeRegistry.Validator[] memory v,,) = registry.table(3);
        assertEq(v.length, 3);
        for (uint256 i = 0; i < 3; i++) assertEq(v[i].bridgeKey, validators[i + 1]);
        vm.expectRevert(abi.encodeWithSelector(Epochs.EpochTooYoung.selector, earliest));
        registry.endEpoch();
        settle();
        assertEq(a.outbox.confirmedEpoch(B), 3);
    }

    /// Nobody makes all chains pay for new tables with dust that lies.
    function test_dustThatLiesEndsNoEpoch() public {
        uint256 dust = uint256(keccak256("dust"));
        secretOf[vm.addr(dust)] = dust;
        join(a, dust, 1);
        join(a, uint256(keccak256("more")), 50 ether);
        endEpoch(a);
        vm.prank(owner);
        registry.resign(validators[0]);
        lie(dust);
        vm.expectRevert(abi.encodeWithSelector(Epochs.EpochTooYoung.selector, time() + 1 days));
        registry.endEpoch();
    }
}

/// A whole certificate of 67 out of 100 validators fits a transaction.
contract SlashingGasTest is World {
    function stakesOfAll() internal pure override returns (uint96[] memory all) {
        all = new uint96[](100);
        for (uint256 i = 0; i < all.length; i++) all[i] = 1 ether;
    }

    /// forge-config: default.isolate = true
    function test_gasOfACertificateThatLies() public {
        vm.prank(address(a.registry));
        a.outbox.announce(2, "");
        vm.prank(address(a.inbox));
        a.outbox.confirm(B, 2, address(b.inbox));
        bytes32 digest = b.inbox.attestationDigest(A, 1, 1, 99, 0, 0);
        bytes memory signatures;
        for (uint256 i = 0; i < 67; i++) signatures = abi.encodePacked(signatures, signShort(keys[i], digest));
        a.registry.report(Evidence.Attestation(B, 1, 1, 99, 0, 0), signatures);
        uint256 gas = vm.lastCallGas().gasTotalUsed;
        emit log_named_uint("gas of slashing 67 of 100 validators", gas);
        assertLt(gas, 1 << 23);
        assertEq(a.registry.candidates().length, 33);
    }

    receive() external payable {}
}
