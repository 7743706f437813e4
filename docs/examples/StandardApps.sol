// SPDX-License-Identifier: Apache-2.0
// solhint-disable one-contract-per-file
pragma solidity ^0.8.27;

// OpenZeppelin's cross-chain contracts with a name, a first supply and an owner. Nothing here knows of Mallard.

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {BridgeERC7802} from "@openzeppelin/contracts/crosschain/bridges/BridgeERC7802.sol";
import {CrosschainLinked} from "@openzeppelin/contracts/crosschain/CrosschainLinked.sol";
import {IERC7802} from "@openzeppelin/contracts/interfaces/draft-IERC7802.sol";
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Bridgeable} from "@openzeppelin/contracts/token/ERC20/extensions/draft-ERC20Bridgeable.sol";
import {ERC20Crosschain} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Crosschain.sol";
import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import {ERC721Crosschain} from "@openzeppelin/contracts/token/ERC721/extensions/ERC721Crosschain.sol";

/// The deployer names the counterpart on each other chain, once.
abstract contract OwnerLinked is Ownable, CrosschainLinked {
    constructor() Ownable(msg.sender) CrosschainLinked(new Link[](0)) {}

    function link(address gateway, bytes calldata counterpart) external onlyOwner {
        _setLink(gateway, counterpart, false);
    }
}

/// A token that is burnt on one chain and minted on the other.
contract Gold is ERC20Crosschain, OwnerLinked {
    constructor(uint256 supply) ERC20("Gold", "GOLD") {
        _mint(msg.sender, supply);
    }
}

/// An ERC-7802 token, which lets one bridge burn and mint.
contract Silver is ERC20Bridgeable, Ownable {
    address public bridge;

    error OnlyBridge(address caller);

    constructor(uint256 supply) ERC20("Silver", "SILVER") Ownable(msg.sender) {
        _mint(msg.sender, supply);
    }

    function setBridge(address bridge_) external onlyOwner {
        bridge = bridge_;
    }

    function _checkTokenBridge(address caller) internal view override {
        if (caller != bridge) revert OnlyBridge(caller);
    }
}

contract SilverBridge is BridgeERC7802, OwnerLinked {
    constructor(IERC7802 token_) BridgeERC7802(token_) {}
}

/// NFTs that keep their numbers on every chain.
contract Art is ERC721Crosschain, OwnerLinked {
    constructor(uint256 pieces) ERC721("Art", "ART") {
        for (uint256 id = 1; id <= pieces; id++) _mint(msg.sender, id);
    }
}
