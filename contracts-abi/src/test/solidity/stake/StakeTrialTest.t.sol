// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IStakeSource} from "mallard/stake/IStakeSource.sol";
import {QbftHeaderStake} from "mallard/stake/QbftHeaderStake.sol";
import {StakeAdapter} from "mallard/stake/StakeAdapter.sol";
import {StakeTrial} from "mallard/stake/StakeTrial.sol";
import {TestValidatorList} from "mallard/testing/TestValidatorList.sol";
import {AdapterWorld} from "./AdapterWorld.sol";

/// A module that uses the given amount of gas before it answers.
contract SlowModule {
    function burn(uint256 gas) external view returns (uint256) {
        uint256 start = gasleft();
        while (start - gasleft() < gas) continue;
        return 1;
    }
}

/// The simulated query with which `deploy` tests a stake source.
contract StakeTrialTest is AdapterWorld {
    address private constant MODULE = address(0x5151);
    bytes private total = abi.encodeCall(IStakeSource.totalStake, ());

    /// @dev Returns or reverts with what an `eth_call` of the creation would.
    function trial(bytes memory creationCode, address module, bytes memory query) external returns (uint256) {
        bytes memory code = bytes.concat(shippedCode("StakeTrial"), abi.encode(creationCode, module, query));
        address created;
        assembly ("memory-safe") {
            created := create(0, add(code, 32), mload(code))
            if iszero(created) {
                let reason := mload(0x40)
                returndatacopy(reason, 0, returndatasize())
                revert(reason, returndatasize())
            }
        }
        assertEq(created.code.length, 32);
        return abi.decode(created.code, (uint256));
    }

    function expectSilence() private {
        vm.expectRevert(abi.encodeWithSelector(StakeTrial.ModuleSilent.selector, 190_000));
    }

    function test_deployedModuleAnswers() public {
        installList(someValidators(4));
        assertEq(this.trial("", address(adapter), total), 4 * WEIGHT);
        assertEq(this.trial("", address(adapter), abi.encodeCall(adapter.stakeOf, (owner))), 0);
    }

    function test_adapterIsCreatedAndAnswers() public {
        replaySfc("before");
        address validator = vm.parseJsonAddress(recording("sonic-sfc"), ".validators[0]");
        bytes memory code = bytes.concat(shippedCode("SonicStake"), abi.encode(address(1)));
        assertEq(this.trial(code, address(0), abi.encodeCall(StakeAdapter.weightOf, (validator))), 5_000_000 ether);
    }

    /// The trial's margin makes its limit lower than the 76 validators of QbftContractStakeGasTest.
    /// forge-config: default.isolate = true
    function test_longestValidatorContractListThatPasses() public {
        TestValidatorList list = TestValidatorList(deployShipped("TestValidatorList", ""));
        bytes memory code = bytes.concat(shippedCode("QbftContractStake"), abi.encode(address(1), list));
        bytes memory query = abi.encodeCall(StakeAdapter.weightOf, (address(0xdead)));
        list.setValidators(someValidators(73));
        assertEq(this.trial(code, address(0), query), 0);
        list.setValidators(someValidators(74));
        expectSilence();
        this.trial(code, address(0), query);
    }

    function test_moduleWithoutCodeIsSilent() public {
        expectSilence();
        this.trial("", MODULE, total);
    }

    function test_adapterForAnotherChainIsSilent() public {
        bytes memory code = bytes.concat(shippedCode("SonicStake"), abi.encode(address(1)));
        expectSilence();
        this.trial(code, address(0), total);
    }

    function test_answerOfAnotherLengthIsSilence() public {
        uint8[4] memory lengths = [0, 31, 33, 64];
        for (uint256 i = 0; i < lengths.length; i++) {
            vm.mockCall(MODULE, total, new bytes(lengths[i]));
            expectSilence();
            this.trial("", MODULE, total);
        }
    }

    /// A reason of 32 bytes must not pass for an answer.
    function test_modulesErrorBubblesUp() public {
        bytes memory reason = abi.encode(keccak256("reason"));
        vm.etch(MODULE, hex"00");
        vm.mockCallRevert(MODULE, total, reason);
        vm.expectRevert(reason);
        this.trial("", MODULE, total);
    }

    function test_constructorsErrorBubblesUp() public {
        bytes memory code = bytes.concat(shippedCode("QbftHeaderStake"), abi.encode(address(1), new bytes[](0)));
        vm.expectRevert(abi.encodeWithSelector(QbftHeaderStake.TooFewHeaders.selector, 0, 1));
        this.trial(code, address(0), total);
    }

    function test_moduleThatRunsOutOfGasIsSilent() public {
        address module = address(new SlowModule());
        assertEq(this.trial("", module, abi.encodeCall(SlowModule.burn, (188_000))), 1);
        expectSilence();
        this.trial("", module, abi.encodeCall(SlowModule.burn, (190_000)));
    }
}
