// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {IQbftValidators} from "mallard/stake/IQbftValidators.sol";
import {TestValidatorList} from "mallard/testing/TestValidatorList.sol";
import {AdapterWorld} from "./AdapterWorld.sol";

/// QbftContractStake on the responses of a validator contract on GoQuorum.
contract QbftContractStakeTest is AdapterWorld {
    address private constant LIST = address(0x8888);
    address[] private validators;
    address private votedOut;

    function setUp() public override {
        super.setUp();
        string memory json = recording("goquorum-contract");
        validators = vm.parseJsonAddressArray(json, ".validators");
        votedOut = vm.parseJsonAddress(json, ".votedOut");
        replay(json, "before");
        install("QbftContractStake", abi.encode(nextRegistry(), LIST));
        beginWith(validators);
    }

    function test_recordedListsGiveEqualWeights() public {
        assertWeights(validators, address(0));
        assertEq(adapter.unbondingSeconds(), 0);
        replay(recording("goquorum-contract"), "after");
        assertWeights(validators, votedOut);
    }

    function test_registryFollowsIntoTheNextEpoch() public {
        replay(recording("goquorum-contract"), "after");
        registry.noteLosses(0);
        assertTable(validators, address(0));
        endEpoch();
        assertTable(validators, votedOut);
    }

    function test_validatorThatIsVotedInAgainReturns() public {
        test_registryFollowsIntoTheNextEpoch();
        replay(recording("goquorum-contract"), "before");
        for (uint256 key = 1; key <= 4; key++) wake(vm.addr(key));
        endEpoch();
        assertTable(validators, address(0));
    }

    function test_failingContractChangesNoStake() public {
        vm.mockCallRevert(LIST, abi.encodeCall(IQbftValidators.getValidators, ()), "");
        wakeAll();
        vm.expectRevert(StakeRegistry.NothingLost.selector);
        registry.noteLosses(0);
        for (uint256 key = 1; key <= 4; key++) assertEq(noted(key), WEIGHT);
    }
}

/// The longest list for which QbftContractStake answers within the registry's 200,000 gas, as docs/reference/LIMITS.md states it.
contract QbftContractStakeGasTest is AdapterWorld {
    uint256 private constant VALIDATORS_MAX = 76;
    TestValidatorList private list;

    function setUp() public override {
        super.setUp();
        list = installList(someValidators(1));
        beginWith(someValidators(1));
    }

    /// A heartbeat in its own transaction finds all storage cold. An absent validator makes the adapter scan the whole
    /// list, and its stake drops to 0 only if the adapter answers.
    /// forge-config: default.isolate = true
    function test_longListIsReadWithinTheRegistrysGas() public {
        assertTrue(answersWith(VALIDATORS_MAX));
        assertFalse(answersWith(VALIDATORS_MAX + 1));
    }

    function answersWith(uint256 count) private returns (bool answers) {
        uint256 snapshot = vm.snapshotState();
        address[] memory others = new address[](count);
        for (uint256 i = 0; i < count; i++) others[i] = address(uint160(i + 1));
        list.setValidators(others);
        wake(vm.addr(1));
        answers = noted(1) == 0;
        vm.revertToState(snapshot);
    }
}
