// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {ISfc} from "mallard/stake/ISfc.sol";
import {SonicStake} from "mallard/stake/SonicStake.sol";
import {AdapterWorld} from "./AdapterWorld.sol";

/// SonicStake on the responses of a real SFC.
contract SonicStakeTest is AdapterWorld {
    uint256 private constant STAKE = 5_000_000 ether;
    uint256 private constant DELEGATED = 2_000_000 ether;
    address[] private validators;

    function setUp() public override {
        super.setUp();
        validators = vm.parseJsonAddressArray(recording("sonic-sfc"), ".validators");
        replaySfc("before");
        install("SonicStake", abi.encode(nextRegistry()));
        beginWith(validators);
    }

    function answerForFirst(bytes memory answer) private {
        vm.mockCall(SFC, abi.encodeCall(ISfc.getValidator, (1)), answer);
    }

    function test_recordedStakeIsRead() public view {
        for (uint256 i = 0; i < 4; i++) {
            assertEq(adapter.weightOf(validators[i]), STAKE);
            assertEq(adapter.stakeOf(adapter.accountOf(validators[i])), STAKE);
            assertEq(stakeOf(vm.addr(i + 1)), STAKE);
        }
        assertEq(adapter.weightOf(address(0xdead)), 0);
        assertEq(adapter.totalStake(), 4 * STAKE);
        assertEq(adapter.unbondingSeconds(), 7 days);
    }

    function test_recordedDelegationAndWithdrawalAreRead() public {
        replaySfc("after");
        assertEq(adapter.weightOf(validators[0]), STAKE + DELEGATED);
        assertEq(adapter.weightOf(validators[1]), STAKE);
        assertEq(adapter.weightOf(validators[2]), 0, "its remaining token does not count");
        assertEq(adapter.weightOf(validators[3]), STAKE);
        assertEq(adapter.totalStake(), 3 * STAKE + DELEGATED);
        assertEq(adapter.unbondingSeconds(), 7 days);
    }

    function test_registryFollowsIntoTheNextEpoch() public {
        pass(EPOCH_SECONDS_MIN);
        replaySfc("after");
        registry.noteLosses(0);
        wakeAll();
        assertEq(stakeOf(vm.addr(1)), STAKE, "the present epoch is unchanged");
        assertEq(stakeOf(vm.addr(3)), STAKE, "the present epoch is unchanged");
        endEpoch();
        assertEq(stakeOf(vm.addr(1)), STAKE + DELEGATED);
        assertEq(stakeOf(vm.addr(2)), STAKE);
        assertEq(stakeOf(vm.addr(3)), 0);
        assertEq(stakeOf(vm.addr(4)), STAKE);
    }

    /// The SFC's status bits mean withdrawn, offline and double-signed.
    function test_inactiveValidatorHasNoWeight() public {
        uint8[3] memory statuses = [1, 8, 128];
        for (uint256 i = 0; i < statuses.length; i++) {
            answerForFirst(abi.encode(statuses[i], STAKE, validators[0], 0, 0, 0, 0));
            assertEq(adapter.weightOf(validators[0]), 0);
        }
    }

    function test_aCompromisedKeyHasNoWeight() public {
        vm.mockCall(SFC, abi.encodeCall(ISfc.getRedirection, (validators[0])), abi.encode(owner));
        assertEq(adapter.weightOf(validators[0]), 0);
        assertEq(adapter.weightOf(validators[1]), STAKE);
        wake(vm.addr(9));
        execute(owner, validators[0], replacement(validators[0], 1, 9));
        endEpoch();
        assertEq(stakeOf(vm.addr(1)) + stakeOf(vm.addr(9)), 0, "neither its bridge key nor a new one validates");
        assertEq(stakeOf(vm.addr(2)), STAKE);
    }

    /// Fantom's order: status, deactivatedTime, deactivatedEpoch, receivedStake, createdEpoch, createdTime, auth.
    function test_anotherFieldOrderIsNotTakenForStake() public {
        answerForFirst(abi.encode(0, 1_700_000_000, 9, STAKE, 1, 1_600_000_000, validators[0]));
        vm.expectRevert(abi.encodeWithSelector(SonicStake.UnknownLayout.selector, validators[0]));
        adapter.weightOf(validators[0]);
        wake(vm.addr(1));
        assertEq(noted(1), STAKE, "the last known stake stays");
        vm.expectRevert(StakeRegistry.NothingLost.selector);
        registry.noteLosses(0);
    }

    function test_anotherValidatorsRecordIsNotTakenForStake() public {
        answerForFirst(abi.encode(0, STAKE, validators[1], 0, 0, 0, 0));
        vm.expectRevert(abi.encodeWithSelector(SonicStake.UnknownLayout.selector, validators[0]));
        adapter.weightOf(validators[0]);
    }

    function test_shortOrMissingAnswerReverts() public {
        answerForFirst(abi.encode(0, STAKE));
        vm.expectRevert();
        adapter.weightOf(validators[0]);
        vm.clearMockedCalls();
        vm.etch(SFC, "");
        vm.expectRevert();
        adapter.weightOf(validators[0]);
    }
}
