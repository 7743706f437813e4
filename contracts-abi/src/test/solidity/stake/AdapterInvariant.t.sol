// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {TestValidatorList} from "mallard/testing/TestValidatorList.sol";
import {Campaign} from "../Campaign.sol";
import {AdapterWorld} from "./AdapterWorld.sol";

/// However validators change owners and keys, misbehave, and are voted out and in, none has two bridge keys at once,
/// and a tombstoned one never gets stake again. The test keeps its own record of which validator each key belongs to.
contract AdapterInvariant is Campaign, AdapterWorld {
    /// @dev The validators that act. Five more stay as they are, so that epochs can end.
    uint256 private constant ACTORS = 3;
    uint256 private constant VALIDATORS = 8;
    /// @dev The actors share the bridge keys from `FIRST_KEY` on, and may reuse each other's.
    uint256 private constant FIRST_KEY = 101;
    uint256 private constant KEYS = 8;

    TestValidatorList private list;
    mapping(address bridgeKey => address validator) private validatorOf;
    mapping(address validator => uint256 key) private newestKey;
    mapping(address validator => address) private ownerOf;
    mapping(address validator => bool) private isVotedOut;
    mapping(address validator => bool) private isTombstoned;
    uint64 private issuedAt;

    function setUp() public override {
        super.setUp();
        for (uint8 i = 0; i < KEYS; i++) cacheAddress(anyKey(i));
        for (uint256 i = 0; i < ACTORS; i++) cacheAddress(consensusKey(i));
        address[] memory validators = someValidators(VALIDATORS);
        list = installList(validators);
        for (uint256 i = 0; i < VALIDATORS; i++) {
            uint256 key = i < ACTORS ? FIRST_KEY + i : i;
            ownerOf[validators[i]] = owner;
            // The last actor has no key yet.
            if (i == ACTORS - 1) continue;
            join(validators[i], key);
            bind(validators[i], key);
        }
        activate();
        issuedAt = uint64(time());
        setOwner(uint8(ACTORS - 1), 1);

        addAction(this.authorize.selector, 1);
        addAction(this.registerKey.selector, 2);
        addAction(this.replaceKey.selector, 2);
        addAction(this.resign.selector, 2);
        addAction(this.withdraw.selector, 1);
        addAction(this.addStake.selector, 1);
        addAction(this.report.selector, 1);
        addAction(this.vote.selector, 1);
        addAction(this.wait.selector, 2);
        addAction(this.registerDirectly.selector, 1);
    }

    function required() internal pure override returns (string memory) {
        return "authorize,register,replace a key,resign,withdraw,add stake,tombstone,vote out,end an epoch,"
            "direct registration refused";
    }

    function actor(uint8 who) private view returns (address) {
        return addressOf(consensusKey(who % ACTORS));
    }

    function anyKey(uint8 which) private pure returns (uint256) {
        return FIRST_KEY + which % KEYS;
    }

    /// Half of the time the actor's newest key, so that many calls succeed.
    function likelyKey(uint8 who, uint8 which) private view returns (uint256) {
        uint256 newest = newestKey[actor(who)];
        return which % 2 == 0 && newest != 0 ? newest : anyKey(which / 2);
    }

    function bind(address validator, uint256 key) private {
        validatorOf[addressOf(key)] = validator;
        newestKey[validator] = key;
    }

    function tryExecute(uint8 who, bytes memory data) private returns (bool ok) {
        address validator = actor(who);
        if (ownerOf[validator] == address(0)) return false;
        vm.prank(ownerOf[validator]);
        (ok,) = address(adapter).call(abi.encodeCall(adapter.execute, (validator, data)));
    }

    function authorize(uint8 who, uint8 to) public action {
        setOwner(who, to);
        record("authorize");
    }

    /// Owner 0 is a revocation.
    function setOwner(uint8 who, uint8 to) private {
        address next = address(uint160(to % 8) * 0x1000);
        issuedAt++;
        adapter.authorize(actor(who), next, issuedAt, authorization(consensusKey(who % ACTORS), next, issuedAt));
        ownerOf[actor(who)] = next;
    }

    function registerKey(uint8 who, uint8 which) public action {
        if (!tryExecute(who, registration(actor(who), anyKey(which)))) return;
        bind(actor(who), anyKey(which));
        record("register");
    }

    /// The validator or its owner calls the registry without the account.
    function registerDirectly(uint8 who, uint8 which, bool isOwner) public action {
        address caller = isOwner ? ownerOf[actor(who)] : actor(who);
        bytes memory proof = proofOf(registry, caller, anyKey(which));
        bytes memory data = abi.encodeCall(registry.register, (addressOf(anyKey(which)), "", proof));
        vm.prank(caller);
        (bool ok,) = address(registry).call(data);
        if (ok) bind(actor(who), anyKey(which));
        else record("direct registration refused");
    }

    function replaceKey(uint8 who, uint8 which, uint8 to) public action {
        wake(addressOf(anyKey(to)));
        if (!tryExecute(who, replacement(actor(who), likelyKey(who, which), anyKey(to)))) return;
        bind(actor(who), anyKey(to));
        record("replace a key");
    }

    function resign(uint8 who, uint8 which) public action {
        recordIf(tryExecute(who, abi.encodeCall(registry.resign, (addressOf(likelyKey(who, which))))), "resign");
    }

    /// Tries the actors and keys in turn, until one can be withdrawn.
    function withdraw(uint8 who, uint8 which) public action {
        for (uint8 i = 0; i < KEYS * ACTORS; i++) {
            bytes memory data = abi.encodeCall(registry.withdraw, (addressOf(anyKey(which / 2 + i))));
            if (tryExecute(who / 2 + i / uint8(KEYS), data)) return record("withdraw");
        }
    }

    function addStake(uint8 who, uint8 which) public action {
        recordIf(tryExecute(who, abi.encodeCall(registry.addStake, (addressOf(likelyKey(who, which))))), "add stake");
    }

    /// A key that is a candidate, or in a set that has not expired, cannot escape a report.
    function report(uint8 which) public action {
        address key = addressOf(anyKey(which));
        (, uint256 startedAt) = registry.epochs(registry.epoch());
        bool isLiable = isListed(key) || (registry.isActive(key) && time() <= startedAt + TABLE_SECONDS);
        if (tryReport(anyKey(which))) {
            isTombstoned[validatorOf[key]] = true;
            record("tombstone");
        }
        if (isLiable) assertTrue(isTombstoned[validatorOf[key]], "a report was refused");
    }

    function vote(uint8 who, bool isOut) public action {
        isVotedOut[actor(who)] = isOut;
        address[] memory validators = someValidators(VALIDATORS);
        // A validator that never joins the bridge takes the seat.
        for (uint256 i = 0; i < ACTORS; i++) if (isVotedOut[validators[i]]) validators[i] = address(uint160(i + 1));
        list.setValidators(validators);
        recordIf(isOut, "vote out");
    }

    /// A set never changes, so it is checked when its epoch begins, while its keys still belong to the same validators.
    function wait(uint8 dayCount, uint8 choice) public action {
        pass(uint256(dayCount) % 60 * 1 days);
        wakeAll();
        for (uint8 i = 0; i < KEYS; i++) wake(addressOf(anyKey(i)));
        if (choice % 4 == 0) return;
        (bool ok,) = address(registry).call(abi.encodeCall(registry.endEpoch, ()));
        if (!ok) return;
        record("end an epoch");
        (StakeRegistry.Validator[] memory members,,) = registry.table(registry.epoch());
        check(members);
        for (uint256 i = 0; i < members.length; i++) {
            assertFalse(isVotedOut[validatorOf[members[i].bridgeKey]], "a voted-out validator is in the set");
        }
    }

    function isListed(address bridgeKey) private view returns (bool) {
        (address next,) = registry.links(bridgeKey);
        return next != address(0);
    }

    function check(StakeRegistry.Validator[] memory members) private view {
        for (uint256 i = 0; i < members.length; i++) {
            address validator = validatorOf[members[i].bridgeKey];
            assertEq(members[i].stake, WEIGHT);
            assertFalse(isTombstoned[validator], "a tombstoned validator has stake");
            for (uint256 j = 0; j < i; j++) {
                assertTrue(validatorOf[members[j].bridgeKey] != validator, "a validator has two keys");
            }
        }
    }

    function invariant_oneKeyForEachValidatorAndNoneAfterATombstone() public view {
        check(registry.candidates());
    }
}
