// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Epochs} from "mallard/Epochs.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {ValidatorList} from "mallard/ValidatorList.sol";
import {RegistryWorld} from "./RegistryWorld.sol";

/// [EPOCH-1] [EPOCH-2] [EPOCH-5] Who is in the next stake table, when an epoch ends, and when a bond is free.
contract EpochTest is RegistryWorld {
    address private first;
    address private second;
    address private third;
    address private fourth;

    function setUp() public override {
        super.setUp();
        begin();
    }

    /// @dev Four validators with 20, 30, 30 and 20.
    function begin() private {
        (first, second) = (register(1, 20 ether), register(2, 30 ether));
        (third, fourth) = (register(3, 30 ether), register(4, 20 ether));
        activate();
    }

    function refuseWithdrawal(address bridgeKey, uint256 freeAt) private {
        assertEq(registry.bondFreeAt(bridgeKey), freeAt);
        vm.prank(owner);
        vm.expectRevert(abi.encodeWithSelector(StakeRegistry.BondNotFree.selector, freeAt));
        registry.withdraw(bridgeKey);
    }

    /// @dev When the bonds are free of those who leave in the first epoch, if a chain never hears of the second one.
    function endOfFirst() private view returns (uint256) {
        (, uint64 startedAt) = registry.epochs(1);
        return startedAt + TABLE_SECONDS + EVIDENCE_SECONDS;
    }

    function withdraw(address bridgeKey, uint256 bond) private {
        uint256 before = owner.balance;
        vm.prank(owner);
        registry.withdraw(bridgeKey);
        assertEq(owner.balance, before + bond);
        assertEq(registry.ownerOf(bridgeKey), address(0));
    }

    function leave(address bridgeKey) private {
        vm.prank(owner);
        registry.resign(bridgeKey);
    }

    function addStake(address bridgeKey, uint256 stake) private {
        vm.prank(owner);
        registry.addStake{value: stake}(bridgeKey);
    }

    function refuseEnd(bytes memory reason) private {
        vm.expectRevert(reason);
        registry.endEpoch();
    }

    // --- who is in the next table ---

    /// Whatever happens in an epoch counts from the next one on.
    function test_nextTableHasWhoCameAndNotWhoLeft() public {
        address newcomer = register(5, 7 ether);
        leave(second);
        addStake(third, 5 ether);
        assertEq(stakeOf(newcomer), 0);
        assertEq(stakeOf(second), 30 ether);
        assertEq(stakeOf(third), 30 ether);
        endEpoch();
        assertEq(registry.epoch(), 2);
        assertEq(stakeOf(newcomer), 7 ether);
        assertEq(stakeOf(second), 0);
        assertEq(stakeOf(third), 35 ether);
        (StakeRegistry.Validator[] memory v, uint256 u, uint256 r) = registry.table(2);
        assertEq(v.length, 4);
        for (uint256 i = 1; i < 4; i++) assertTrue(v[i].bridgeKey > v[i - 1].bridgeKey);
        assertEq(u, uint256(82 ether - 1) / 3);
        assertEq(r, u);
        (v, u,) = registry.table(1);
        assertEq(v.length, 4);
        assertEq(u, uint256(100 ether - 1) / 3, "former tables stay");
    }

    /// However keys come and go, the list has each once, in order.
    function testFuzz_listStaysInOrder(uint256 seed) public {
        bool[20] memory isIn;
        (isIn[0], isIn[1], isIn[2], isIn[3]) = (true, true, true, true);
        uint256 count = 4;
        for (uint256 i = 0; i < 40; i++) {
            seed = uint256(keccak256(abi.encode(seed)));
            uint256 who = seed % 20;
            address key = vm.addr(who + 1);
            if (isIn[who]) {
                leave(key);
                count--;
            } else if (registry.ownerOf(key) == address(0)) {
                register(who + 1, 1 ether);
                count++;
            } else {
                addStake(key, 0);
                count++;
            }
            isIn[who] = !isIn[who];
        }
        StakeRegistry.Validator[] memory all = registry.candidates();
        assertEq(all.length, count);
        for (uint256 i = 0; i < 20; i++) {
            (address next,) = registry.links(vm.addr(i + 1));
            assertEq(next != address(0), isIn[i]);
        }
        for (uint256 i = 1; i < count; i++) assertTrue(all[i].bridgeKey > all[i - 1].bridgeKey);
    }

    /// [EPOCH-2] A fifth of the stake ends epochs whenever it may, and all others' nodes are silent: it never gets what
    /// they have, however long that lasts.
    function test_aFifthSilencesNobody() public {
        addStake(first, 10 ether);
        uint256 needed = 110 ether - uint256(110 ether - 1) / 3;
        for (uint256 day = 1; day < 100; day++) {
            pass(1 days);
            wake(first);
            if (day == 31) needed = 55 ether + 1; // all others are silent
            refuseEnd(abi.encodeWithSelector(Epochs.NotEnoughAwake.selector, 30 ether, needed));
        }
        wake(second);
        wake(third);
        registry.endEpoch();
        assertEq(stakeOf(second), 30 ether);
        assertEq(stakeOf(fourth), 0, "few enough were silent for too long");
    }

    /// Who sleeps stays for a month, and comes back as soon as it is awake.
    function test_whoSleepsStaysForAMonth() public {
        for (uint256 i = 0; i < 10; i++) {
            addStake(first, 20 ether);
            pass(3 days);
            wakeAllBut(fourth);
            registry.endEpoch();
            assertEq(stakeOf(fourth), 20 ether);
        }
        pass(1 days);
        wakeAllBut(fourth);
        registry.endEpoch();
        assertEq(stakeOf(fourth), 0);
        endEpoch();
        assertEq(stakeOf(fourth), 20 ether);
    }

    function wakeAllBut(address sleeper) private {
        StakeRegistry.Validator[] memory all = registry.candidates();
        for (uint256 i = 0; i < all.length; i++) if (all[i].bridgeKey != sleeper) wake(all[i].bridgeKey);
    }

    /// [EPOCH-2] Stake whose node sleeps gets nobody in, and keeps no epoch from ending: neither that of a newcomer, nor
    /// what a member adds.
    function test_sleepingStakeHoldsNothingUp() public {
        address stranger = register(5, 400 ether);
        addStake(first, 400 ether);
        addStake(second, 10 ether);
        wake(stranger);
        wake(first);
        pass(1 days + 1);
        wake(second);
        wake(third);
        wake(fourth);
        registry.endEpoch();
        assertEq(stakeOf(stranger), 0);
        assertEq(stakeOf(first), 20 ether);
        endEpoch();
        assertEq(stakeOf(stranger), 400 ether);
        assertEq(stakeOf(first), 420 ether);
    }

    /// [EPOCH-2] A stake table that could stop a stream never leaves: those awake have all that a certificate needs.
    function testFuzz_enoughAreAwake(uint256 mask) public {
        address[4] memory all = [first, second, third, fourth];
        pass(EPOCH_SECONDS_MAX);
        uint256 awake = 0;
        for (uint256 i = 0; i < 4; i++) {
            if (mask & (1 << i) == 0) continue;
            wake(all[i]);
            awake += stakeOf(all[i]);
        }
        uint256 needed = 100 ether - uint256(100 ether - 1) / 3;
        if (awake < needed) refuseEnd(abi.encodeWithSelector(Epochs.NotEnoughAwake.selector, awake, needed));
        else registry.endEpoch();
    }

    /// [EPOCH-2] Three of four change their keys, and the new ones' nodes sleep. They are members as before: the one who is awake
    /// gets nothing by it, however long that lasts, and one who sleeps stays.
    function test_newKeysThatSleepAreMembersStill() public {
        replaceKey(second, 12);
        uint256 one = vm.snapshotState();
        replaceKey(third, 13);
        replaceKey(fourth, 14);
        uint256 needed = 100 ether - uint256(100 ether - 1) / 3;
        for (uint256 i = 0; i < 20; i++) {
            pass(2 days);
            wake(first);
            if (i == 15) needed = 50 ether + 1; // all others are silent
            refuseEnd(abi.encodeWithSelector(Epochs.NotEnoughAwake.selector, 20 ether, needed));
        }
        vm.revertToState(one);
        replaceKey(vm.addr(12), 15);
        pass(2 days);
        wakeAllBut(vm.addr(15));
        registry.endEpoch();
        assertEq(stakeOf(vm.addr(15)), 30 ether);
    }

    function replaceKey(address oldKey, uint256 key) private {
        bytes memory proof = proofOf(registry, owner, key);
        wake(vm.addr(key));
        vm.prank(owner);
        registry.replaceKey(oldKey, vm.addr(key), proof);
    }

    /// If most leave at once, those who stay don't have everything at once: others come first, or much time passes.
    function test_mostLeaveOnlyAsOthersComeOrLate() public {
        leave(second);
        leave(third);
        pass(EPOCH_SECONDS_MIN);
        wakeAll();
        uint256 needed = 100 ether - uint256(100 ether - 1) / 3;
        refuseEnd(abi.encodeWithSelector(Epochs.NotEnoughAwake.selector, 40 ether, needed));
        uint256 left = vm.snapshotState();
        register(5, 30 ether);
        endEpoch();
        assertEq(stakeOf(vm.addr(5)), 30 ether);
        vm.revertToState(left);
        pass(EPOCH_SECONDS_MAX - EPOCH_SECONDS_MIN);
        wakeAll();
        registry.endEpoch();
        assertEq(stakeOf(first), 20 ether);
        assertEq(stakeOf(second), 0);
    }

    /// Nobody is left to certify the end of the last table.
    function test_theLastOnesStayUntilOthersCome() public {
        leave(first);
        leave(second);
        leave(third);
        leave(fourth);
        pass(EPOCH_SECONDS_MAX);
        refuseEnd(abi.encodeWithSelector(Epochs.NoStake.selector));
        register(5, 25 ether);
        endEpoch();
        assertEq(registry.candidates().length, 1, "a whole set may change at once");
    }

    /// Most of the stake comes, or grows, just before the epoch ends: it counts once others have had time to answer.
    function test_newStakeWaits() public {
        addStake(second, 10 ether);
        pass(EPOCH_SECONDS_MIN);
        address rich = register(5, 300 ether);
        addStake(first, 300 ether);
        wakeAll();
        registry.endEpoch();
        assertEq(stakeOf(rich), 0);
        assertEq(stakeOf(first), 20 ether);
        endEpoch();
        assertEq(stakeOf(rich), 300 ether);
        assertEq(stakeOf(first), 320 ether);
    }

    // --- when an epoch ends ---

    /// [EPOCH-1] A whale that comes, goes and grows with every block makes one table in an epoch's least time, and its
    /// stake is bound.
    function test_whaleThatTogglesMakesNoTables() public {
        (uint256 earliest, uint256 latest) = (time() + EPOCH_SECONDS_MIN, time() + EPOCH_SECONDS_MAX);
        for (uint256 key = 10; key < 20; key++) {
            address whale = register(key, 50 ether);
            wake(whale);
            refuseEnd(abi.encodeWithSelector(Epochs.EpochTooYoung.selector, earliest));
            leave(whale);
            refuseWithdrawal(whale, endOfFirst());
            pass(12);
        }
        vm.warp(earliest);
        wakeAll();
        refuseEnd(abi.encodeWithSelector(Epochs.NothingChanged.selector, latest));
    }

    /// [EPOCH-1] Nor does dust that comes and changes its key each time.
    function test_dustMakesNoTables() public {
        uint256 latest = time() + EPOCH_SECONDS_MAX;
        address dust = register(5, 1);
        pass(EPOCH_SECONDS_MIN);
        wakeAll();
        refuseEnd(abi.encodeWithSelector(Epochs.NothingChanged.selector, latest));
        replaceKey(dust, 6);
        refuseEnd(abi.encodeWithSelector(Epochs.NothingChanged.selector, latest));
        replaceKey(first, 7);
        registry.endEpoch();
        assertEq(stakeOf(vm.addr(6)), 1);
    }

    /// [EPOCH-1] A twentieth of the stake is a change; without one an epoch lasts until it is old.
    function test_smallChangesWait() public {
        uint256 latest = time() + EPOCH_SECONDS_MAX;
        addStake(first, 5 ether - 1);
        pass(EPOCH_SECONDS_MIN);
        wakeAll();
        refuseEnd(abi.encodeWithSelector(Epochs.NothingChanged.selector, latest));
        uint256 young = vm.snapshotState();
        addStake(first, 1);
        pass(EPOCH_SECONDS_MIN);
        wakeAll();
        registry.endEpoch();
        vm.revertToState(young);
        vm.warp(latest);
        wakeAll();
        registry.endEpoch();
        assertEq(stakeOf(first), 25 ether - 1);
    }

    // --- places ---

    /// [EPOCH-2] Once all places are taken the stronger ones have them. Whoever pushes others out is bound as they are:
    /// nobody does it with stake that is borrowed for one transaction.
    function test_fullListTakesTheStronger() public {
        deploy(1, 4);
        begin();
        bytes memory proof = proofOf(registry, owner, 5);
        vm.prank(owner);
        vm.expectRevert(abi.encodeWithSelector(StakeRegistry.BondTooLow.selector, 20 ether, 20 ether + 1));
        registry.register{value: 20 ether}(vm.addr(5), "", proof);
        address strong = register(5, 20 ether + 1);
        (address weakest, address other) = first < fourth ? (first, fourth) : (fourth, first);
        refuseWithdrawal(weakest, endOfFirst());
        leave(strong);
        refuseWithdrawal(strong, endOfFirst());
        register(6, 1);
        endEpoch();
        assertEq(stakeOf(weakest), 0);
        assertEq(stakeOf(other), 20 ether);
        assertEq(stakeOf(vm.addr(6)), 1);
    }

    /// Whoever is pushed out has time to answer, with its old bond and some more.
    function test_whoIsPushedOutMayAnswer() public {
        deploy(1, 4);
        begin();
        pass(EPOCH_SECONDS_MIN);
        address strong = register(5, 20 ether + 1);
        (address weakest, address other) = first < fourth ? (first, fourth) : (fourth, first);
        addStake(other, 10 ether);
        vm.prank(owner);
        vm.expectRevert(abi.encodeWithSelector(StakeRegistry.BondTooLow.selector, 20 ether + 1, 20 ether + 2));
        registry.addStake{value: 1}(weakest);
        addStake(weakest, 2);
        (address next,) = registry.links(strong);
        assertEq(next, address(0));
        endEpoch();
        assertEq(stakeOf(weakest), 20 ether + 2);
        assertEq(stakeOf(strong), 0);
    }

    /// [EPOCH-2] 700 bonds of a wei, and as many chains as there can be: the table still fits one transaction.
    /// forge-config: default.isolate = true
    function test_dustFillsNoTransaction() public {
        for (uint64 chain = 1; chain <= 31; chain++) outbox.connect(chain);
        for (uint256 key = 5; key <= 700; key++) register(key, 1);
        for (uint256 i = 0; i < 2; i++) {
            addStake(first, 20 ether);
            pass(1 days);
            wakeAll();
            registry.endEpoch();
            uint256 gas = vm.lastCallGas().gasTotalUsed;
            emit log_named_uint("gas of an epoch's end with 700 validators and 31 other chains", gas);
            assertLt(gas, 1 << 24);
        }
        assertEq(stakeOf(vm.addr(700)), 1);
    }

    /// [EPOCH-2] The same under the default cap, whose two allowances are both stored again at the epoch's end.
    /// forge-config: default.isolate = true
    function test_dustFillsNoTransactionWhileBothAllowancesAreInUse() public {
        deploy(1, 700);
        registry.setRules(1, 7 days, false);
        begin();
        for (uint64 chain = 1; chain <= 31; chain++) outbox.connect(chain);
        for (uint256 key = 5; key <= 700; key++) register(key, 1);
        leave(vm.addr(700));
        addStake(first, 5 ether);
        endEpoch();

        addStake(vm.addr(700), 1); // its bond of one wei returns
        addStake(first, 6 ether);
        pass(1 days);
        wakeAll();
        registry.endEpoch();
        uint256 gas = vm.lastCallGas().gasTotalUsed;
        emit log_named_uint("gas of that epoch's end under the cap", gas);
        assertLt(gas, 1 << 24);
        assertEq(stakeOf(vm.addr(700)), 2);
    }

    /// forge-config: default.isolate = true
    function test_gasOfAnEpochsEnd() public {
        outbox.connect(5);
        for (uint256 key = 5; key <= 100; key++) register(key, 1 ether);
        pass(1 days);
        wakeAll();
        registry.endEpoch();
        uint256 gas = vm.lastCallGas().gasTotalUsed;
        emit log_named_uint("gas of an epoch's end with 100 validators and one other chain", gas);
        assertLt(gas, 1_600_000);
    }

    // --- bonds ---

    /// [EPOCH-5] A bond is free a time for evidence after every chain has taken up a table without its key. No chain speaks for
    /// another, nor of what it was never told.
    function test_bondIsFreeOnceNobodyBelievesItsKey() public {
        outbox.connect(5);
        outbox.connect(6);
        leave(second);
        refuseWithdrawal(second, endOfFirst());
        confirm(5, 2);
        confirm(6, 2);
        endEpoch();
        outbox.connect(7);
        refuseWithdrawal(second, endOfFirst());
        confirm(5, 2);
        confirm(5, 1);
        confirm(5, 2);
        confirm(7, 2);
        confirm(6, 1);
        confirm(6, 3);
        refuseWithdrawal(second, endOfFirst());
        pass(1 days);
        confirm(6, 2);
        uint256 freeAt = time() + EVIDENCE_SECONDS;
        refuseWithdrawal(second, freeAt);
        addStake(first, 100 ether);
        endEpoch();
        vm.warp(freeAt - 1);
        refuseWithdrawal(second, freeAt);
        vm.warp(freeAt);
        withdraw(second, 30 ether);
    }

    /// A chain that has taken up a later table believes no former one, whether it confirmed each or not.
    function test_laterConfirmationStandsForFormerOnes() public {
        outbox.connect(5);
        leave(second);
        endEpoch();
        addStake(first, 20 ether);
        endEpoch();
        confirm(5, 3);
        refuseWithdrawal(second, time() + EVIDENCE_SECONDS);
        assertEq(outbox.firstEpoch(5), 1);
        assertEq(outbox.confirmedEpoch(5), 3);
    }

    /// [EPOCH-5] A chain that died keeps nobody's bond: it stopped believing the last table that it knew.
    function test_chainThatNeverConfirmsKeepsNoBonds() public {
        outbox.connect(5);
        leave(second);
        endEpoch();
        vm.warp(endOfFirst() - 1);
        refuseWithdrawal(second, endOfFirst());
        pass(1);
        withdraw(second, 30 ether);
    }

    // --- keys ---

    /// A new key has the old one's stake from the next epoch on. Until then the old one validates, and the bond answers for
    /// it: it is not free sooner for having changed its key.
    function test_keyIsReplacedFromTheNextEpochOn() public {
        address newKey = vm.addr(9);
        bytes memory proof = proofOf(registry, owner, 9);
        vm.prank(owner);
        vm.expectRevert(abi.encodeWithSelector(StakeRegistry.Asleep.selector, newKey));
        registry.replaceKey(second, newKey, proof);
        wake(newKey);
        vm.prank(owner);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.WrongKeyProof.selector, newKey));
        registry.replaceKey(second, newKey, "");
        vm.startPrank(owner);
        registry.replaceKey(second, newKey, proof);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.NotListed.selector, second));
        registry.resign(second);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.NotListed.selector, second));
        registry.addStake{value: 1 ether}(second);
        vm.stopPrank();
        assertTrue(registry.isActive(second));
        uint256 replaced = vm.snapshotState();
        leave(newKey);
        refuseWithdrawal(newKey, endOfFirst());
        vm.revertToState(replaced);
        endEpoch();
        assertFalse(registry.isActive(second));
        assertEq(stakeOf(newKey), 30 ether);
        (StakeRegistry.Validator[] memory v,,) = registry.table(2);
        for (uint256 i = 0; i < 4; i++) assertEq(v[i].endpoint, "host:1");
        refuseWithdrawal(second, time() + EVIDENCE_SECONDS);
        pass(EVIDENCE_SECONDS);
        withdraw(second, 0);
        leave(newKey);
        endEpoch();
        pass(EVIDENCE_SECONDS);
        withdraw(newKey, 30 ether);
    }
}
