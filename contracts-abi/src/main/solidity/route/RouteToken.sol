// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {IERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Permit.sol";
import {ERC20Bridgeable} from "@openzeppelin/contracts/token/ERC20/extensions/draft-ERC20Bridgeable.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";

/// @title The token that a route creates for an issuer who has none on a chain
/// @notice It follows ERC-7802 and ERC-2612. Only its route can mint and burn.
/// @dev OpenZeppelin's `ERC20Permit` needs Cancun, and this token also runs on older chains.
contract RouteToken is ERC20Bridgeable, IERC20Permit {
    bytes32 private constant DOMAIN_TYPE =
        keccak256("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)");
    bytes32 private constant PERMIT_TYPE =
        keccak256("Permit(address owner,address spender,uint256 value,uint256 nonce,uint256 deadline)");

    /// @dev The first route mints and burns without a storage read. Its code does neither once it has a successor.
    address private immutable CREATOR;
    uint8 private immutable DECIMALS;

    /// @inheritdoc IERC20Permit
    mapping(address owner => uint256) public nonces;
    /// @notice The contract that has created this token, or its newest successor.
    address public route;

    event RouteSet(address route);

    error OnlyRoute(address caller);
    error ERC2612ExpiredSignature(uint256 deadline);
    error ERC2612InvalidSigner(address signer, address owner);

    constructor(string memory name_, string memory symbol_, uint8 decimals_) ERC20(name_, symbol_) {
        (CREATOR, route, DECIMALS) = (msg.sender, msg.sender, decimals_);
    }

    /// @notice Passes the right to mint and burn to the route's successor. Only the route may call.
    function setRoute(address successor) external {
        if (msg.sender != route) revert OnlyRoute(msg.sender);
        route = successor;
        emit RouteSet(successor);
    }

    /// @inheritdoc IERC20Permit
    function permit(address owner, address spender, uint256 value, uint256 deadline, uint8 v, bytes32 r, bytes32 s)
        external
    {
        if (block.timestamp > deadline) revert ERC2612ExpiredSignature(deadline);
        bytes32 terms = keccak256(abi.encode(PERMIT_TYPE, owner, spender, value, nonces[owner]++, deadline));
        address signer = ECDSA.recover(keccak256(abi.encodePacked("\x19\x01", DOMAIN_SEPARATOR(), terms)), v, r, s);
        if (signer != owner) revert ERC2612InvalidSigner(signer, owner);
        _approve(owner, spender, value);
    }

    /// @inheritdoc IERC20Permit
    // solhint-disable-next-line func-name-mixedcase
    function DOMAIN_SEPARATOR() public view returns (bytes32) {
        return keccak256(abi.encode(DOMAIN_TYPE, keccak256(bytes(name())), keccak256("1"), block.chainid, address(this)));
    }

    function decimals() public view override returns (uint8) {
        return DECIMALS;
    }

    function _checkTokenBridge(address caller) internal view override {
        if (caller != CREATOR && caller != route) revert OnlyRoute(caller);
    }
}
