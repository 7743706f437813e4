// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Test} from "forge-std/Test.sol";

/// @title The base of every invariant suite: a campaign fails if one of its actions or outcomes never occurred
/// @notice Forge resets the EVM between runs, so the counts are kept in the environment of its process, under the suite's
/// code hash. A suite must therefore have one invariant function, and take its runs and depth from foundry.toml or from
/// `FOUNDRY_INVARIANT_RUNS` and `FOUNDRY_INVARIANT_DEPTH`. `forge test -vv` prints in how many runs each name occurred.
abstract contract Campaign is Test {
    uint256 internal actionCount;
    uint256 private nesting;
    mapping(string name => bool) private hasOccurred;
    mapping(uint256 key => address) private addresses;

    /// @dev Marks a function that the fuzzer calls. An action that another one calls is part of that one.
    modifier action() {
        if (nesting++ == 0) beforeAction();
        _;
        if (--nesting == 0) {
            actionCount++;
            afterAction();
        }
    }

    /// @dev The names of all actions and outcomes that must occur, separated by commas.
    function required() internal pure virtual returns (string memory);

    // solhint-disable no-empty-blocks
    function beforeAction() internal virtual {}

    function afterAction() internal virtual {}

    /// @dev The suite's own checks at the end of each run.
    function afterRun() internal virtual {}
    // solhint-enable no-empty-blocks

    /// @dev Lets the fuzzer call an action, in proportion to its weight.
    function addAction(bytes4 selector, uint256 weight) internal {
        if (targetContracts().length == 0) targetContract(address(this));
        bytes4[] memory selectors = new bytes4[](weight);
        for (uint256 i = 0; i < weight; i++) selectors[i] = selector;
        targetSelector(FuzzSelector(address(this), selectors));
    }

    /// @dev Records that an action took effect, or that an outcome occurred. A call that reverts records nothing.
    function record(string memory name) internal {
        hasOccurred[name] = true;
    }

    function recordIf(bool condition, string memory name) internal {
        if (condition) record(name);
    }

    /// @dev `vm.addr`, which is slow, for the keys that a suite uses in every action.
    function addressOf(uint256 key) internal view returns (address) {
        return addresses[key] == address(0) ? vm.addr(key) : addresses[key];
    }

    function cacheAddress(uint256 key) internal {
        addresses[key] = vm.addr(key);
    }

    function afterInvariant() public {
        // Forge also calls this for the shorter sequences that it tries while it shrinks a failure.
        bool isFullRun = actionCount == setting("depth");
        afterRun();
        if (!isFullRun) return;
        bool isLastRun = add("runs", 1) >= setting("runs");
        string[] memory names = vm.split(required(), ",");
        string memory missing = "";
        for (uint256 i = 0; i < names.length; i++) {
            uint256 runs = add(names[i], hasOccurred[names[i]] ? 1 : 0);
            if (isLastRun) emit log_named_uint(names[i], runs);
            if (runs == 0) missing = string.concat(missing, " [", names[i], "]");
        }
        if (isLastRun && bytes(missing).length != 0) revert(string.concat("never occurred:", missing));
    }

    function setting(string memory name) internal view returns (uint256) {
        uint256 configured = vm.parseTomlUint(vm.readFile("foundry.toml"), string.concat(".profile.default.invariant.", name));
        return vm.envOr(string.concat("FOUNDRY_INVARIANT_", vm.toUppercase(name)), configured);
    }

    function add(string memory name, uint256 amount) private returns (uint256 sum) {
        string memory key = string.concat("MALLARD_CAMPAIGN_", vm.toString(keccak256(abi.encode(address(this).codehash, name))));
        sum = vm.envOr(key, uint256(0)) + amount;
        vm.setEnv(key, vm.toString(sum));
    }
}
