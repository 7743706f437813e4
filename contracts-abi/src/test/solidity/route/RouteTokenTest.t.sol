// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC7802} from "@openzeppelin/contracts/interfaces/draft-IERC7802.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {RouteToken} from "mallard/route/RouteToken.sol";
import {Shipped} from "../Shipped.sol";

/// The test stands for the route. Forge's own implementation of EIP-712 computes the digests.
contract RouteTokenTest is Shipped {
    uint256 private constant KEY = 0xa11ce;
    address private constant SPENDER = address(0xb0b);
    uint256 private constant DEADLINE = 1000;
    uint256 private constant CURVE_ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141;

    RouteToken private token;
    address private holder = vm.addr(KEY);

    function setUp() public {
        token = RouteToken(deployShipped("RouteToken", abi.encode("Routed", "RT", 6)));
    }

    /* solhint-disable quotes */
    function signPermit(uint256 nonce) private view returns (uint8 v, bytes32 r, bytes32 s) {
        string memory types = '{"primaryType":"Permit","types":{"EIP712Domain":[{"name":"name","type":"string"},'
            '{"name":"version","type":"string"},{"name":"chainId","type":"uint256"},{"name":"verifyingContract","type":"address"}],'
            '"Permit":[{"name":"owner","type":"address"},{"name":"spender","type":"address"},{"name":"value","type":"uint256"},'
            '{"name":"nonce","type":"uint256"},{"name":"deadline","type":"uint256"}]},';
        string memory domain = string.concat('"domain":{"name":"Routed","version":"1","chainId":', vm.toString(block.chainid));
        domain = string.concat(domain, ',"verifyingContract":"', vm.toString(address(token)), '"},');
        string memory message = string.concat('"message":{"owner":"', vm.toString(holder), '","spender":"', vm.toString(SPENDER));
        message = string.concat(message, '","value":5,"deadline":1000,"nonce":', vm.toString(nonce), "}}");
        return vm.sign(KEY, vm.eip712HashTypedData(string.concat(types, domain, message)));
    }
    /* solhint-enable quotes */

    function test_aPermitApprovesOnce() public {
        vm.warp(DEADLINE);
        for (uint256 nonce = 0; nonce < 2; nonce++) {
            (uint8 v, bytes32 r, bytes32 s) = signPermit(nonce);
            token.permit(holder, SPENDER, 5, DEADLINE, v, r, s);
            assertEq(token.allowance(holder, SPENDER), 5);
            assertEq(token.nonces(holder), nonce + 1);
            vm.expectPartialRevert(RouteToken.ERC2612InvalidSigner.selector);
            token.permit(holder, SPENDER, 5, DEADLINE, v, r, s);
        }
    }

    function test_aPermitHoldsOnlyForItsTermsChainAndTime() public {
        (uint8 v, bytes32 r, bytes32 s) = signPermit(0);
        vm.expectPartialRevert(RouteToken.ERC2612InvalidSigner.selector);
        token.permit(holder, SPENDER, 6, DEADLINE, v, r, s);
        vm.expectPartialRevert(ECDSA.ECDSAInvalidSignatureS.selector);
        token.permit(holder, SPENDER, 5, DEADLINE, 55 - v, r, bytes32(CURVE_ORDER - uint256(s)));
        vm.expectRevert(ECDSA.ECDSAInvalidSignature.selector);
        token.permit(address(0), SPENDER, 5, DEADLINE, 0, 0, 0);
        vm.chainId(7);
        vm.expectPartialRevert(RouteToken.ERC2612InvalidSigner.selector);
        token.permit(holder, SPENDER, 5, DEADLINE, v, r, s);
        vm.warp(DEADLINE + 1);
        vm.expectPartialRevert(RouteToken.ERC2612ExpiredSignature.selector);
        token.permit(holder, SPENDER, 5, DEADLINE, v, r, s);
    }

    function test_onlyTheRouteMintsAndBurns() public {
        assertEq(abi.encode(token.name(), token.symbol(), token.decimals()), abi.encode("Routed", "RT", 6));
        assertTrue(token.supportsInterface(type(IERC7802).interfaceId));
        token.crosschainMint(holder, 5);
        token.crosschainBurn(holder, 2);
        assertEq(token.totalSupply(), 3);
        vm.startPrank(holder);
        vm.expectPartialRevert(RouteToken.OnlyRoute.selector);
        token.crosschainMint(holder, 1);
        vm.expectPartialRevert(RouteToken.OnlyRoute.selector);
        token.crosschainBurn(holder, 1);
    }
}
