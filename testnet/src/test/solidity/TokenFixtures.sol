// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @notice Balances that anybody may mint; transfers return nothing, as USDT's do.
abstract contract Balances {
    mapping(address holder => uint256) public balanceOf;
    mapping(address holder => mapping(address spender => uint256)) public allowance;

    error Refused();

    function mint(address to, uint256 amount) external {
        balanceOf[to] += amount;
    }

    function transfer(address to, uint256 amount) external {
        balanceOf[msg.sender] -= amount;
        balanceOf[to] += amount;
    }

    function transferFrom(address from, address to, uint256 amount) external {
        allowance[from][msg.sender] -= amount;
        balanceOf[from] -= amount;
        balanceOf[to] += amount;
    }
}

/// @notice Like USDT: an allowance changes only from or to zero.
contract Tether is Balances {
    string public name = "Tether USD";
    string public symbol = "USDT";
    uint8 public decimals = 6;

    function approve(address spender, uint256 amount) external {
        if (amount != 0 && allowance[msg.sender][spender] != 0) revert Refused();
        allowance[msg.sender][spender] = amount;
    }
}

/// @notice Like UNI: an allowance has 96 bits.
contract Uni is Balances {
    string public name = "Uniswap";
    string public symbol = "UNI";
    uint8 public decimals = 18;

    function approve(address spender, uint256 amount) external returns (bool) {
        if (amount > type(uint96).max) revert Refused();
        allowance[msg.sender][spender] = amount;
        return true;
    }
}

/// @notice Like MKR: name and symbol are bytes32.
contract Maker is Balances {
    bytes32 public name = "Maker";
    bytes32 public symbol = "MKR";
    uint8 public decimals = 18;
}

/// @notice Has no metadata, refuses unknown calls with an invalid opcode, and an approval by returning false.
contract Ancient is Balances {
    function approve(address spender, uint256 amount) external returns (bool isAccepted) {
        isAccepted = amount == 0 || allowance[msg.sender][spender] == 0;
        if (isAccepted) allowance[msg.sender][spender] = amount;
    }

    fallback() external {
        assembly {
            invalid()
        }
    }
}

/// @notice A smart account, or an EIP-7702 delegate, that makes calls for whoever pays the gas.
contract SmartAccount {
    error CallFailed(bytes reason);

    receive() external payable {}

    function execute(address[] calldata to, uint256[] calldata value, bytes[] calldata data) external {
        for (uint256 i = 0; i < to.length; i++) {
            (bool ok, bytes memory reason) = to[i].call{value: value[i]}(data[i]);
            if (!ok) revert CallFailed(reason);
        }
    }
}

/// @notice Like stETH: a balance is a share of a total, which changes without any transfer.
contract Staked {
    string public name = "Staked Ether";
    string public symbol = "stETH";
    uint8 public decimals = 18;
    uint256 public totalSupply;
    uint256 private totalShares = 1;
    mapping(address holder => uint256) public sharesOf;

    constructor() {
        sharesOf[msg.sender] = 1;
    }

    function rebase(uint256 total) external {
        totalSupply = total;
    }

    function balanceOf(address holder) external view returns (uint256) {
        return sharesOf[holder] * totalSupply / totalShares;
    }
}
