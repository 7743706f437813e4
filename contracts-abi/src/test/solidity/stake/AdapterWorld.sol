// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Evidence} from "mallard/Evidence.sol";
import {Signing} from "mallard/Signing.sol";
import {ISfc} from "mallard/stake/ISfc.sol";
import {StakeAdapter} from "mallard/stake/StakeAdapter.sol";
import {TestValidatorList} from "mallard/testing/TestValidatorList.sol";
import {RegistryWorld} from "../RegistryWorld.sol";

/// @title A StakeRegistry whose stake comes from one of the shipped adapters
abstract contract AdapterWorld is RegistryWorld {
    address internal constant SFC = 0xFC00FACE00000000000000000000000000000000;
    uint256 internal constant WEIGHT = 1 ether;
    uint64 private constant OTHER = 7;

    StakeAdapter internal adapter;

    function setUp() public virtual override {
        vm.warp(1_700_000_000);
    }

    /// @dev The address that `install` gives the registry: the adapter and the Outbox are created before it.
    function nextRegistry() internal view returns (address) {
        return vm.computeCreateAddress(address(this), vm.getNonce(address(this)) + 2);
    }

    /// @dev Deploys an adapter and its registry, with the default minimum stake.
    function install(string memory name, bytes memory arguments) internal {
        adapter = StakeAdapter(deployShipped(name, arguments));
        stakeModule = adapter;
        deploy(1 ether, 700);
        assertEq(adapter.registry(), address(registry));
        outbox.connect(OTHER);
    }

    function installList(address[] memory validators) internal returns (TestValidatorList list) {
        list = TestValidatorList(deployShipped("TestValidatorList", ""));
        list.setValidators(validators);
        install("QbftContractStake", abi.encode(nextRegistry(), list));
    }

    // --- validators ---

    /// @dev The consensus key of the validator at an index of `someValidators`. Bridge keys are small numbers.
    function consensusKey(uint256 index) internal pure returns (uint256) {
        return 1000 + index;
    }

    function someValidators(uint256 count) internal pure returns (address[] memory validators) {
        validators = new address[](count);
        for (uint256 i = 0; i < count; i++) validators[i] = vm.addr(consensusKey(i));
    }

    /// @dev Signs the EIP-712 data without the adapter's help, as an offline signer does.
    function signFor(uint256 key, bytes32 domain, address validator, address owner_, uint64 issuedAt)
        internal
        pure
        returns (bytes memory)
    {
        bytes32 type_ = keccak256("Authorization(address validator,address owner,uint64 issuedAt)");
        bytes32 message = keccak256(abi.encode(type_, validator, owner_, issuedAt));
        return signShort(key, keccak256(abi.encodePacked(hex"1901", domain, message)));
    }

    function domainOf(uint256 chain, address registry_) internal pure returns (bytes32) {
        bytes32 type_ = keccak256("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)");
        return keccak256(abi.encode(type_, keccak256("Mallard"), keccak256("1"), chain, registry_));
    }

    function authorization(uint256 key, address owner_, uint64 issuedAt) internal view returns (bytes memory) {
        return signFor(key, domainOf(block.chainid, address(registry)), vm.addr(key), owner_, issuedAt);
    }

    function registration(address validator, uint256 key) internal view returns (bytes memory) {
        bytes memory proof = proofOf(registry, adapter.accountOf(validator), key);
        return abi.encodeCall(registry.register, (vm.addr(key), "host:1", proof));
    }

    function replacement(address validator, uint256 oldKey, uint256 newKey) internal view returns (bytes memory) {
        bytes memory proof = proofOf(registry, adapter.accountOf(validator), newKey);
        return abi.encodeCall(registry.replaceKey, (vm.addr(oldKey), vm.addr(newKey), proof));
    }

    function execute(address by, address validator, bytes memory data) internal {
        vm.prank(by);
        adapter.execute(validator, data);
    }

    /// @dev The validator authorizes `owner` by a direct call, because the recordings hold no private keys.
    function join(address validator, uint256 key) internal {
        uint64 issuedAt = uint64(time());
        vm.prank(validator);
        adapter.authorize(validator, owner, issuedAt, "");
        execute(owner, validator, registration(validator, key));
    }

    /// @dev Begins the first epoch. The validator at index i has the bridge key i + 1.
    function beginWith(address[] memory validators) internal {
        for (uint256 i = 0; i < validators.length; i++) join(validators[i], i + 1);
        activate();
    }

    function noted(uint256 key) internal view returns (uint256 stake) {
        (, stake) = registry.links(vm.addr(key));
    }

    /// @dev The call data of a report that a bridge key attested to messages that this chain never sent.
    function evidenceAgainst(uint256 key) internal returns (bytes memory) {
        confirm(OTHER, registry.epoch());
        bytes32 domain = Signing.domainOf(OTHER, outbox.inboxAt(OTHER));
        bytes32 digest = Signing.attestationDigest(domain, outbox.source(), OTHER, 1, 1, 99, 0, 0);
        return abi.encodeCall(registry.report, (Evidence.Attestation(OTHER, 1, 1, 99, 0, 0), signShort(key, digest)));
    }

    function tryReport(uint256 key) internal returns (bool ok) {
        (ok,) = address(registry).call(evidenceAgainst(key));
    }

    // --- recordings ---

    function recording(string memory name) internal view returns (string memory) {
        return vm.readFile(string.concat("src/test/recorded/", name, ".json"));
    }

    /// @dev Answers the calls that a recording lists under `phase` with their recorded results.
    function replay(string memory json, string memory phase) internal {
        vm.clearMockedCalls();
        for (uint256 i = 0;; i++) {
            string memory call = string.concat(".", phase, "[", vm.toString(i), "]");
            if (!vm.keyExistsJson(json, call)) return;
            vm.mockCall(
                vm.parseJsonAddress(json, string.concat(call, ".to")),
                vm.parseJsonBytes(json, string.concat(call, ".data")),
                vm.parseJsonBytes(json, string.concat(call, ".result"))
            );
        }
    }

    /// @dev The recording has no calls of `getRedirection`, so the test answers them: no account is redirected.
    function replaySfc(string memory phase) internal {
        replay(recording("sonic-sfc"), phase);
        vm.mockCall(SFC, abi.encodeWithSelector(ISfc.getRedirection.selector), abi.encode(0));
    }

    /// @dev Checks that exactly the validators other than `absent` have a QBFT weight in the adapter.
    function assertWeights(address[] memory validators, address absent) internal view {
        uint256 total = 0;
        for (uint256 i = 0; i < validators.length; i++) {
            uint256 weight = validators[i] == absent ? 0 : WEIGHT;
            assertEq(adapter.weightOf(validators[i]), weight);
            total += weight;
        }
        assertEq(adapter.totalStake(), total);
        assertEq(adapter.weightOf(address(0xdead)), 0);
        assertEq(adapter.weightOf(address(0)), 0);
    }

    /// @dev The same for the present validator set, with the bridge keys of `beginWith`.
    function assertTable(address[] memory validators, address absent) internal view {
        for (uint256 i = 0; i < validators.length; i++) {
            assertEq(stakeOf(vm.addr(i + 1)), validators[i] == absent ? 0 : WEIGHT);
        }
    }
}
