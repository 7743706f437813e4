// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

// IssuerTokens.java compiles this file too, so it imports only OpenZeppelin's contracts.
import {AccessControl} from "@openzeppelin/contracts/access/AccessControl.sol";
import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Bridgeable} from "@openzeppelin/contracts/token/ERC20/extensions/draft-ERC20Bridgeable.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title OpenZeppelin's ERC-7802 token, with bridges that its owner names
contract Erc7802Token is ERC20Bridgeable, Ownable {
    uint8 private immutable DECIMALS;
    mapping(address bridge => bool) public isBridge;

    error NotABridge(address caller);

    constructor(uint8 decimals_) ERC20("Bridgeable", "BRG") Ownable(msg.sender) {
        DECIMALS = decimals_;
    }

    function setBridge(address bridge, bool isAllowed) external onlyOwner {
        isBridge[bridge] = isAllowed;
    }

    function decimals() public view override returns (uint8) {
        return DECIMALS;
    }

    function _checkTokenBridge(address caller) internal view override {
        if (!isBridge[caller]) revert NotABridge(caller);
    }
}

/// @title OpenZeppelin's ERC-7802 token, whose bridges hold a role
contract Erc7802RoleToken is ERC20Bridgeable, AccessControl {
    constructor() ERC20("Bridgeable", "BRG") {
        _grantRole(DEFAULT_ADMIN_ROLE, msg.sender);
    }

    function supportsInterface(bytes4 id) public view override(ERC20Bridgeable, AccessControl) returns (bool) {
        return super.supportsInterface(id);
    }

    function _checkTokenBridge(address caller) internal view override {
        _checkRole(keccak256("TOKEN_BRIDGE_ROLE"), caller);
    }
}

/// @title Our own model of xERC20 (ERC-7281), not its reference implementation
/// @notice Each bridge has a minting and a burning limit, which refill over a day. Burning restores no minting limit, and
/// burning another account's tokens spends an allowance.
contract XErc20Model is ERC20, Ownable {
    /// @dev Four slots, as in the reference implementation, so that a mint costs about as much gas.
    struct Limit {
        uint256 timestamp;
        uint256 perSecond;
        uint256 max;
        uint256 current;
    }

    uint8 private immutable DECIMALS;
    mapping(address bridge => Limit) private minting;
    mapping(address bridge => Limit) private burning;

    // solhint-disable-next-line
    error IXERC20_NotHighEnoughLimits();

    constructor(uint8 decimals_) ERC20("Crosschain", "XT") Ownable(msg.sender) {
        DECIMALS = decimals_;
    }

    function setLimits(address bridge, uint256 mintingLimit, uint256 burningLimit) external onlyOwner {
        _change(minting[bridge], mintingLimit);
        _change(burning[bridge], burningLimit);
    }

    function mint(address to, uint256 amount) external {
        _use(minting[msg.sender], amount);
        _mint(to, amount);
    }

    function burn(address from, uint256 amount) external {
        if (msg.sender != from) _spendAllowance(from, msg.sender, amount);
        _use(burning[msg.sender], amount);
        _burn(from, amount);
    }

    function mintingMaxLimitOf(address bridge) external view returns (uint256) {
        return minting[bridge].max;
    }

    function burningMaxLimitOf(address bridge) external view returns (uint256) {
        return burning[bridge].max;
    }

    function mintingCurrentLimitOf(address bridge) external view returns (uint256) {
        return _current(minting[bridge]);
    }

    function burningCurrentLimitOf(address bridge) external view returns (uint256) {
        return _current(burning[bridge]);
    }

    function decimals() public view override returns (uint8) {
        return DECIMALS;
    }

    /// The current limit moves by as much as the maximum.
    function _change(Limit storage limit, uint256 max) private {
        limit.current = Math.saturatingSub(_current(limit) + max, limit.max);
        (limit.timestamp, limit.perSecond, limit.max) = (block.timestamp, max / 1 days, max);
    }

    function _use(Limit storage limit, uint256 amount) private {
        uint256 current = _current(limit);
        if (amount > current) revert IXERC20_NotHighEnoughLimits();
        (limit.timestamp, limit.current) = (block.timestamp, current - amount);
    }

    function _current(Limit storage limit) private view returns (uint256) {
        uint256 elapsed = block.timestamp - limit.timestamp;
        return elapsed >= 1 days ? limit.max : Math.min(limit.max, limit.current + elapsed * limit.perSecond);
    }
}
