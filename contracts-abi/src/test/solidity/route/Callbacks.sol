// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Erc7802Token} from "./IssuerTokens.sol";

/// @title A test that runs its own code inside a token's transfer or a native payment. It refuses them by reverting
interface IPaymentHook {
    function onPayment(address to) external;
}

/// @title A token that calls the test after each transfer, mint and burn, as ERC-777 calls a holder
contract HookToken is Erc7802Token {
    constructor(uint8 decimals_) Erc7802Token(decimals_) {}

    function mint(address to, uint256 amount) external onlyOwner {
        _mint(to, amount);
    }

    function _update(address from, address to, uint256 amount) internal override {
        super._update(from, to, amount);
        IPaymentHook(owner()).onPayment(to);
    }
}

/// @title An account that calls the test when it is paid, and makes any call for it. It has no storage, so `vm.etch` copies it
contract HookAccount {
    IPaymentHook private immutable HOOK = IPaymentHook(msg.sender);

    receive() external payable {
        HOOK.onPayment(address(this));
    }

    function execute(address target, uint256 value, bytes calldata data) external payable returns (bytes memory) {
        return Address.functionCallWithValue(target, data, value);
    }
}
