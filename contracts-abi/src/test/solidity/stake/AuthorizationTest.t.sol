// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ModuleStake} from "mallard/ModuleStake.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {ValidatorList} from "mallard/ValidatorList.sol";
import {StakeAdapter} from "mallard/stake/StakeAdapter.sol";
import {ValidatorAccount} from "mallard/stake/ValidatorAccount.sol";
import {TestValidatorList} from "mallard/testing/TestValidatorList.sol";
import {AdapterWorld} from "./AdapterWorld.sol";

/// How a validator's key names an owner, and what that owner can do in the registry.
contract AuthorizationTest is AdapterWorld {
    /// @dev Four validators have the bridge keys 1 to 4. The fifth, under test, has not joined.
    uint256 private constant KEY = 1004;
    TestValidatorList private list;
    address private validator = vm.addr(KEY);
    address private successor = makeAddr("successor");
    address private account;
    uint64 private start;

    function setUp() public override {
        super.setUp();
        list = installList(someValidators(5));
        beginWith(someValidators(4));
        account = adapter.accountOf(validator);
        start = uint64(time());
    }

    function authorize(address owner_, uint64 issuedAt) private {
        adapter.authorize(validator, owner_, issuedAt, authorization(KEY, owner_, issuedAt));
    }

    function enter() private {
        authorize(owner, start);
        execute(owner, validator, registration(validator, 5));
    }

    function refuseSignature(address validator_, bytes memory signature) private {
        vm.expectRevert(abi.encodeWithSelector(StakeAdapter.WrongAuthorization.selector, validator_));
        adapter.authorize(validator_, owner, start, signature);
    }

    function refuseAuthorization(address owner_, uint64 issuedAt, bytes4 selector, uint256 argument) private {
        bytes memory signature = authorization(KEY, owner_, issuedAt);
        vm.expectRevert(abi.encodeWithSelector(selector, argument));
        adapter.authorize(validator, owner_, issuedAt, signature);
    }

    function refuseCall(address by, bytes memory data, bytes memory reason) private {
        vm.expectRevert(reason);
        execute(by, validator, data);
    }

    function refuseCaller(address by) private {
        bytes memory reason = abi.encodeWithSelector(StakeAdapter.NotAuthorized.selector, validator, by);
        refuseCall(by, abi.encodeCall(registry.resign, (vm.addr(5))), reason);
    }

    // --- signatures ---

    function test_authorizationSignedElsewhereLetsTheOwnerJoin() public {
        assertEq(account.code.length, 0);
        assertEq(adapter.stakeOf(account), 0);
        vm.expectEmit(address(adapter));
        emit StakeAdapter.Authorized(validator, owner, start);
        enter();
        assertEq(adapter.validatorOf(account), validator);
        assertEq(registry.ownerOf(vm.addr(5)), account);
        endEpoch();
        assertEq(stakeOf(vm.addr(5)), WEIGHT);
    }

    function test_authorizationIsBoundToChainAndRegistry() public {
        bytes32 otherChain = domainOf(block.chainid + 1, address(registry));
        refuseSignature(validator, signFor(KEY, otherChain, validator, owner, start));
        refuseSignature(validator, signFor(KEY, domainOf(block.chainid, address(adapter)), validator, owner, start));
        bytes memory signature = authorization(KEY, owner, start);
        uint256 snapshot = vm.snapshotState();
        installList(someValidators(5));
        refuseSignature(validator, signature);
        vm.revertToState(snapshot);
        vm.chainId(block.chainid + 1);
        refuseSignature(validator, signature);
    }

    function test_authorizationIsBoundToValidatorOwnerAndTime() public {
        bytes32 domain = domainOf(block.chainid, address(registry));
        address other = vm.addr(consensusKey(5));
        refuseSignature(other, authorization(KEY, owner, start));
        refuseSignature(validator, signFor(KEY, domain, other, owner, start));
        refuseSignature(validator, signFor(consensusKey(0), domain, validator, owner, start));
        refuseSignature(validator, authorization(KEY, successor, start));
        refuseSignature(validator, authorization(KEY, owner, start - 1));
    }

    /// A malformed signature recovers to the zero address, which must not pass for the zero validator's.
    function test_malformedSignatureAuthorizesNoValidator() public {
        bytes[3] memory malformed = [bytes(""), new bytes(64), bytes.concat(authorization(KEY, owner, start), hex"1b")];
        for (uint256 i = 0; i < malformed.length; i++) {
            refuseSignature(address(0), malformed[i]);
            refuseSignature(validator, malformed[i]);
        }
    }

    function test_replayedAndOlderAuthorizationsAreRefused() public {
        bytes4 superseded = StakeAdapter.AuthorizationSuperseded.selector;
        refuseAuthorization(owner, 0, superseded, 0);
        authorize(owner, start);
        refuseAuthorization(owner, start, superseded, start);
        refuseAuthorization(successor, start, superseded, start);
        authorize(successor, start + 2);
        refuseAuthorization(owner, start, superseded, start + 2);
        refuseAuthorization(owner, start + 1, superseded, start + 2);
    }

    function test_authorizationIsAtMostADayAhead() public {
        bytes4 fromFuture = StakeAdapter.AuthorizationFromFuture.selector;
        refuseAuthorization(owner, type(uint64).max, fromFuture, type(uint64).max);
        refuseAuthorization(owner, start + 1 days + 1, fromFuture, start + 1 days + 1);
        authorize(owner, start + 1 days);
        pass(1);
        authorize(successor, start + 1 days + 1);
    }

    /// The test contract is the validator here.
    function test_contractValidatorAuthorizesByADirectCall() public {
        address[] memory validators = someValidators(5);
        validators[4] = address(this);
        list.setValidators(validators);
        vm.prank(owner, address(this));
        refuseSignature(address(this), "");
        adapter.authorize(address(this), owner, start, "");
        execute(owner, address(this), registration(address(this), 5));
        assertEq(noted(5), WEIGHT);
    }

    // --- owners ---

    function test_onlyTheCurrentOwnerActs() public {
        refuseCaller(owner);
        enter();
        refuseCaller(successor);
        refuseCaller(validator);
        authorize(successor, start + 1);
        refuseCaller(owner);
        execute(successor, validator, abi.encodeCall(registry.resign, (vm.addr(5))));
    }

    function test_ownerCannotNameItsSuccessor() public {
        authorize(owner, start);
        vm.prank(owner);
        vm.expectRevert(abi.encodeWithSelector(StakeAdapter.WrongAuthorization.selector, validator));
        adapter.authorize(validator, successor, start + 1, "");
    }

    /// Revocation ends the owner's control. The bridge key stays until another owner replaces it or resigns.
    function test_revocationEndsTheOwnersControl() public {
        enter();
        authorize(address(0), start + 1);
        refuseCaller(owner);
        refuseAuthorization(owner, start, StakeAdapter.AuthorizationSuperseded.selector, start + 1);
        endEpoch();
        assertEq(stakeOf(vm.addr(5)), WEIGHT);
        authorize(successor, start + 2);
        execute(successor, validator, abi.encodeCall(registry.resign, (vm.addr(5))));
        endEpoch();
        assertEq(stakeOf(vm.addr(5)), 0);
    }

    function test_onlyTheAccountHasStake() public {
        authorize(owner, start);
        assertEq(adapter.stakeOf(account), WEIGHT);
        address[2] memory others = [validator, owner];
        for (uint256 i = 0; i < others.length; i++) {
            assertEq(adapter.stakeOf(others[i]), 0);
            bytes memory proof = proofOf(registry, others[i], 5);
            vm.prank(others[i]);
            vm.expectRevert(abi.encodeWithSelector(StakeRegistry.BondTooLow.selector, 0, 1 ether));
            registry.register(vm.addr(5), "", proof);
        }
    }

    function test_oneBridgeKeyAtATimeAcrossOwners() public {
        enter();
        authorize(successor, start + 1);
        assertEq(adapter.accountOf(validator), account);
        bytes memory reason = abi.encodeWithSelector(ValidatorList.AlreadyRegistered.selector, vm.addr(5));
        refuseCall(successor, registration(validator, 6), reason);
        wake(vm.addr(6));
        execute(successor, validator, replacement(validator, 5, 6));
        authorize(owner, start + 2);
        reason = abi.encodeWithSelector(ValidatorList.NotListed.selector, vm.addr(5));
        refuseCall(owner, abi.encodeCall(registry.addStake, (vm.addr(5))), reason);
        endEpoch();
        assertEq(stakeOf(vm.addr(5)), 0);
        assertEq(stakeOf(vm.addr(6)), WEIGHT);
    }

    /// [EPOCH-7]
    function test_tombstoneSurvivesANewOwner() public {
        enter();
        endEpoch();
        assertTrue(tryReport(5));
        pass(365 days);
        authorize(successor, uint64(time()));
        refuseCall(successor, registration(validator, 6), abi.encodeWithSelector(ModuleStake.Barred.selector, account));
        bytes memory reason = abi.encodeWithSelector(ValidatorList.OnlyOwner.selector, vm.addr(5), account);
        refuseCall(successor, abi.encodeCall(registry.withdraw, (vm.addr(5))), reason);
        refuseCall(successor, abi.encodeCall(registry.addStake, (vm.addr(5))), reason);
        endEpoch();
        assertEq(stakeOf(vm.addr(5)), 0);
    }

    /// [EPOCH-7]
    function test_formerOwnersKeyTombstonesTheValidator() public {
        enter();
        endEpoch();
        authorize(successor, start + 1);
        wake(vm.addr(6));
        execute(successor, validator, replacement(validator, 5, 6));
        assertTrue(tryReport(5));
        refuseCall(successor, registration(validator, 7), abi.encodeWithSelector(ModuleStake.Barred.selector, account));
        endEpoch();
        assertEq(stakeOf(vm.addr(6)), 0);
    }

    // --- accounts ---

    /// The same owner controls the validator of bridge key 1, but through another account.
    function test_registryErrorsBubbleUp() public {
        authorize(owner, start);
        bytes memory reason = abi.encodeWithSelector(ValidatorList.OnlyOwner.selector, vm.addr(1), account);
        refuseCall(owner, abi.encodeCall(registry.resign, (vm.addr(1))), reason);
        list.setValidators(someValidators(4));
        reason = abi.encodeWithSelector(StakeRegistry.BondTooLow.selector, 0, 1 ether);
        refuseCall(owner, registration(validator, 5), reason);
    }

    function test_onlyTheAdapterUsesAnAccount() public {
        enter();
        bytes memory data = abi.encodeCall(registry.resign, (vm.addr(5)));
        address[3] memory callers = [owner, validator, address(registry)];
        for (uint256 i = 0; i < callers.length; i++) {
            vm.prank(callers[i]);
            vm.expectRevert(abi.encodeWithSelector(ValidatorAccount.OnlyAdapter.selector, callers[i]));
            ValidatorAccount(account).forward(address(registry), data);
        }
    }
}
