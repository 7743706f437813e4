// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {CosmosStaking} from "mallard/CosmosStaking.sol";
import {Epochs} from "mallard/Epochs.sol";
import {Evidence} from "mallard/Evidence.sol";
import {ModuleStake} from "mallard/ModuleStake.sol";
import {Signing} from "mallard/Signing.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {ValidatorList} from "mallard/ValidatorList.sol";
import {FakeStaking} from "./FakeStaking.sol";
import {RegistryWorld} from "./RegistryWorld.sol";

/// Stake counts from where it is: a staking module holds it, here a fake one, and nobody bonds.
contract ModuleStakeTest is RegistryWorld {
    uint64 private constant OTHER = 7;
    uint8 private constant UNBONDING = 2;
    uint8 private constant BONDED = 3;
    FakeStaking private staking = FakeStaking(address(0x800));
    address private first;
    address private second;
    address private third;

    /// @dev Three validators with 40, 30 and 30.
    function setUp() public override {
        vm.etch(address(staking), type(FakeStaking).runtimeCode);
        stakeModule = CosmosStaking(deployShipped("CosmosStaking", ""));
        super.setUp();
        outbox.connect(OTHER);
        (first, second, third) = (enter(1, 40 ether), enter(2, 30 ether), enter(3, 30 ether));
        activate();
    }

    /// @dev The account that operates the validator with this bridge key.
    function operator(uint256 key) private pure returns (address) {
        return vm.addr(1000 + key);
    }

    function stake(uint256 key, uint256 tokens) private {
        staking.set(operator(key), tokens, BONDED, false);
    }

    function enter(uint256 key, uint256 tokens) private returns (address) {
        stake(key, tokens);
        return enter(key);
    }

    function enter(uint256 key) private returns (address bridgeKey) {
        bytes memory proof = proofOf(registry, operator(key), key);
        vm.prank(operator(key));
        registry.register(vm.addr(key), "host:1", proof);
        return vm.addr(key);
    }

    function refuse(uint256 key, address by, bytes memory reason) private {
        bytes memory proof = proofOf(registry, by, key);
        vm.prank(by);
        vm.expectRevert(reason);
        registry.register(vm.addr(key), "host:1", proof);
    }

    function noted(address bridgeKey) private view returns (uint256 wei_) {
        (, wei_) = registry.links(bridgeKey);
    }

    function refuseEnd(bytes memory reason) private {
        vm.expectRevert(reason);
        registry.endEpoch();
    }

    function test_bondedStakeCountsOnce() public {
        assertEq(stakeOf(first), 40 ether);
        assertEq(stakeOf(third), 30 ether);
        refuse(4, operator(1), abi.encodeWithSelector(ValidatorList.AlreadyRegistered.selector, first));
        vm.startPrank(operator(1));
        registry.resign(first);
        vm.stopPrank();
        refuse(4, operator(1), abi.encodeWithSelector(ValidatorList.AlreadyRegistered.selector, first));
    }

    function test_noCoinsAreTaken() public {
        stake(4, 5 ether);
        vm.deal(operator(4), 1);
        bytes memory proof = proofOf(registry, operator(4), 4);
        vm.startPrank(operator(4));
        bytes memory reason = abi.encodeWithSelector(ModuleStake.CoinsNotTaken.selector, 1);
        vm.expectRevert(reason);
        registry.register{value: 1}(vm.addr(4), "", proof);
        registry.register(vm.addr(4), "", proof);
        vm.expectRevert(reason);
        registry.addStake{value: 1}(vm.addr(4));
        vm.stopPrank();
    }

    function test_whoHasNothingBondedDoesNotRegister() public {
        bytes memory reason = abi.encodeWithSelector(StakeRegistry.BondTooLow.selector, 0, 1);
        refuse(4, operator(4), reason);
        staking.set(operator(4), 50 ether, BONDED, true);
        refuse(4, operator(4), reason);
        staking.set(operator(4), 50 ether, UNBONDING, false);
        refuse(4, operator(4), reason);
    }

    /// Nobody moves stake just before the first epoch, so that it counts twice.
    function test_lossesAreNotedWhileRegistrationIsClosed() public {
        deploy(1, 700);
        enter(1, 40 ether);
        registry.closeRegistration();
        stake(1, 4 ether);
        registry.noteLosses(0);
        vm.expectRevert(abi.encodeWithSelector(Epochs.OthersRegistered.selector, 1, 4 ether));
        registry.activate(1, 40 ether);
        activate();
        assertEq(stakeOf(first), 4 ether);
    }

    /// What is jailed or unbonding counts nothing, once its own node or anybody else has the registry look.
    function test_jailedStakeCountsNothing() public {
        staking.set(operator(1), 40 ether, BONDED, true);
        staking.set(operator(2), 30 ether, UNBONDING, false);
        wake(first);
        registry.noteLosses(0);
        assertEq(noted(first), 0);
        assertEq(noted(second), 0);
        vm.expectRevert(StakeRegistry.NothingLost.selector);
        registry.noteLosses(0);
        pass(EPOCH_SECONDS_MAX);
        wakeAll();
        registry.endEpoch();
        (StakeRegistry.Validator[] memory v,,) = registry.table(2);
        assertEq(v.length, 1);
        assertEq(v[0].bridgeKey, third);
    }

    /// Who has more all of a sudden gains nothing by it in that epoch, nor before others had time to answer.
    function test_whaleGainsNothingInTheEpochInWhichItComes() public {
        address newcomer = enter(4, 10 ether);
        pass(EPOCH_SECONDS_MIN);
        wakeAll();
        stake(1, 4000 ether);
        stake(4, 9000 ether);
        registry.endEpoch();
        assertEq(stakeOf(first), 40 ether);
        assertEq(stakeOf(newcomer), 10 ether);
        wake(first);
        wake(newcomer);
        assertEq(noted(first), 4000 ether);
        pass(EPOCH_SECONDS_MIN - 1);
        enter(5, 20 ether);
        pass(1);
        stake(2, 60 ether);
        wakeAll();
        registry.endEpoch();
        assertEq(stakeOf(first), 4000 ether, "others had time");
        assertEq(stakeOf(second), 30 ether);
    }

    /// Whoever delegates a little to a validator every day doesn't keep it from growing.
    function test_smallDelegationsDontPutOffALargeOne() public {
        pass(EPOCH_SECONDS_MIN);
        stake(1, 80 ether);
        wake(first);
        for (uint256 i = 1; i <= 4; i++) {
            pass(EPOCH_SECONDS_MIN / 4);
            stake(1, 80 ether + i);
            wakeAll();
        }
        registry.endEpoch();
        assertEq(stakeOf(first), 80 ether);
    }

    /// Who is jailed for minutes keeps its place, also if somebody has just delegated a trifle to it.
    function test_shortJailCostsNoPlace() public {
        pass(EPOCH_SECONDS_MAX);
        stake(1, 45 ether);
        wakeAll();
        staking.set(operator(1), 45 ether, BONDED, true);
        registry.noteLosses(0);
        assertEq(noted(first), 0);
        stake(1, 45 ether);
        wake(first);
        assertEq(noted(first), 40 ether, "no more than it had");
        registry.endEpoch();
        assertEq(stakeOf(first), 40 ether);
    }

    /// Stake that goes from one validator to another counts where it is, as soon as anybody looks.
    function test_movedStakeDoesNotCountTwice() public {
        pass(EPOCH_SECONDS_MIN);
        stake(1, 10 ether);
        stake(2, 60 ether);
        wake(second);
        registry.noteLosses(0);
        endEpoch();
        assertEq(stakeOf(first), 10 ether);
        assertEq(stakeOf(second), 60 ether);
    }

    /// Nodes don't pay for losses that change little.
    function test_smallLossesAreNotWorthATransaction() public {
        stake(1, 38 ether);
        vm.expectRevert(StakeRegistry.NothingLost.selector);
        registry.noteLosses(0);
        stake(1, 38 ether - 1);
        registry.noteLosses(0);
        assertEq(noted(first), 38 ether - 1);
    }

    /// Chains answer few questions in a transaction: who stands behind in the list is looked at by another one.
    function test_lossesAreNotedInParts() public {
        for (uint256 key = 4; key <= 17; key++) enter(key, 1 ether);
        ValidatorList.Validator[] memory all = registry.candidates();
        address last = all[16].bridgeKey;
        staking.set(registry.ownerOf(last), 0, BONDED, false);
        vm.expectRevert(StakeRegistry.NothingLost.selector);
        registry.noteLosses(0);
        vm.expectRevert(StakeRegistry.NothingLost.selector);
        registry.noteLosses(17);
        registry.noteLosses(16);
        assertEq(noted(last), 0);
    }

    /// Nobody keeps off the first epoch by moving stake while registration is closed.
    function test_stakeThatMovesDoesNotKeepTheFirstEpochOff() public {
        deploy(1, 700);
        enter(1);
        enter(2);
        registry.closeRegistration();
        stake(1, 1 ether);
        wake(first);
        vm.prank(owner);
        vm.expectRevert(abi.encodeWithSelector(StakeRegistry.RegistrationIsClosed.selector, time() + 1 hours));
        registry.noteLosses(0);
        registry.activate(2, 70 ether);
        wake(first);
        assertEq(noted(first), 1 ether);
    }

    // --- keys ---

    function test_keyIsReplacedWithItsStake() public {
        wake(vm.addr(9));
        bytes memory proof = proofOf(registry, operator(1), 9);
        vm.startPrank(operator(1));
        registry.replaceKey(first, vm.addr(9), proof);
        vm.expectRevert(abi.encodeWithSelector(ValidatorList.NotListed.selector, first));
        registry.addStake(first);
        vm.stopPrank();
        refuse(5, operator(1), abi.encodeWithSelector(ValidatorList.AlreadyRegistered.selector, vm.addr(9)));
        endEpoch();
        assertEq(stakeOf(first), 0);
        assertEq(stakeOf(vm.addr(9)), 40 ether);
    }

    /// Nothing is paid back, for nothing was paid in.
    function test_whoHasLeftComesBackOrIsForgotten() public {
        vm.prank(operator(1));
        registry.resign(first);
        vm.prank(operator(1));
        registry.addStake(first);
        vm.prank(operator(1));
        registry.resign(first);
        enter(4, 50 ether);
        endEpoch();
        vm.warp(registry.bondFreeAt(first));
        vm.prank(operator(1));
        registry.withdraw(first);
        assertEq(registry.ownerOf(first), address(0));
        assertEq(operator(1).balance, 0);
        bytes memory proof = proofOf(registry, operator(1), 8);
        vm.prank(operator(1));
        registry.register(vm.addr(8), "", proof);
        assertEq(noted(vm.addr(8)), 40 ether);
    }

    // --- lies ---

    /// @dev Another chain has taken up the first table, so that what is signed for it can be told.
    function report(uint256 key, bytes memory refusal) private {
        confirm(OTHER, 1);
        bytes32 domain = Signing.domainOf(OTHER, outbox.inboxAt(OTHER));
        bytes32 digest = Signing.attestationDigest(domain, outbox.source(), OTHER, 1, 1, 99, 0, 0);
        if (refusal.length != 0) vm.expectRevert(refusal);
        registry.report(Evidence.Attestation(OTHER, 1, 1, 99, 0, 0), signShort(key, digest));
    }

    /// [EPOCH-7] The module keeps the stake of who has lied, and it never counts here again, with no other key either.
    function test_lieBarsForGood() public {
        report(1, "");
        assertEq(registry.ownerOf(first), registry.keyOf(operator(1)));
        refuse(5, operator(1), abi.encodeWithSelector(ModuleStake.Barred.selector, operator(1)));
        report(1, abi.encodeWithSelector(StakeRegistry.NothingToSlash.selector));
        wakeAll();
        registry.endEpoch();
        assertEq(stakeOf(first), 0, "at once");
        assertEq(stakeOf(second), 30 ether);
    }

    /// Also who is jailed, or has changed its key since.
    function test_lieBarsWhoCountsNothingNow() public {
        staking.set(operator(1), 40 ether, BONDED, true);
        wake(vm.addr(9));
        bytes memory proof = proofOf(registry, operator(1), 9);
        vm.prank(operator(1));
        registry.replaceKey(first, vm.addr(9), proof);
        registry.noteLosses(0);
        report(1, "");
        stake(1, 40 ether);
        refuse(5, operator(1), abi.encodeWithSelector(ModuleStake.Barred.selector, operator(1)));
        report(9, abi.encodeWithSelector(StakeRegistry.NothingToSlash.selector));
    }

    // --- a module that fails ---

    /// What it said last goes on to count, and all others come, stay and grow.
    function test_moduleThatFailsForOneStopsNobody() public {
        pass(EPOCH_SECONDS_MIN);
        staking.fail(operator(1));
        staking.spoil(operator(2), hex"01");
        stake(3, 50 ether);
        wakeAll();
        vm.expectRevert(StakeRegistry.NothingLost.selector);
        registry.noteLosses(0);
        address newcomer = enter(4, 20 ether);
        staking.fail(operator(5));
        refuse(5, operator(5), abi.encodeWithSelector(StakeRegistry.BondTooLow.selector, 0, 1));
        endEpoch();
        assertEq(stakeOf(first), 40 ether);
        assertEq(stakeOf(second), 30 ether);
        assertEq(stakeOf(third), 50 ether);
        assertEq(stakeOf(newcomer), 20 ether);
    }

    /// Another version's answer, or another contract's, is not taken for stake.
    function test_otherAnswersAreNotMisread() public {
        bytes memory right = abi.encode(staking.validator(operator(1)));
        staking.spoil(operator(1), right);
        assertEq(stakeModule.stakeOf(operator(1)), 40 ether);
        bytes[4] memory wrong = [bytes(hex"01"), new bytes(32), new bytes(1000), right];
        wrong[3][63] = 0x80; // a field more
        for (uint256 i = 0; i < wrong.length; i++) {
            staking.spoil(operator(1), wrong[i]);
            vm.expectRevert(abi.encodeWithSelector(CosmosStaking.NoAnswer.selector, operator(1)));
            stakeModule.stakeOf(operator(1));
        }
        vm.etch(address(staking), "");
        vm.expectRevert(abi.encodeWithSelector(CosmosStaking.NoAnswer.selector, operator(1)));
        stakeModule.stakeOf(operator(1));
    }

    /// Whoever calls can't make the module look silent, or drop somebody, by too little gas.
    function test_gasDecidesNothing() public {
        stake(1, 1 ether);
        for (uint256 gas = 20_000; gas < 400_000; gas += 5_000) {
            uint256 before = vm.snapshotState();
            vm.prank(first);
            (bool ok,) = address(registry).call{gas: gas}(abi.encodeCall(registry.awake, ()));
            assertEq(noted(first), ok ? 1 ether : 40 ether);
            vm.revertToState(before);
        }
    }

    /// However much there is of a coin, all stakes fit a table.
    function test_hugeStakesFitATable() public {
        for (uint256 key = 4; key <= 9; key++) enter(key, type(uint256).max);
        endEpoch();
        assertEq(stakeOf(vm.addr(4)), type(uint96).max / 700);
    }
}
