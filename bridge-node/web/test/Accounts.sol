// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

// Stand-ins that behave and log as the originals do. They check no signatures, and need no constructor.

struct Call {
    address to;
    uint256 value;
    bytes data;
}

/// As USDT: six decimals, no return values, and an allowance changes only from or to zero.
contract StrictToken {
    mapping(address owner => uint256) public balanceOf;
    mapping(address owner => mapping(address spender => uint256)) public allowance;

    event Approval(address indexed owner, address indexed spender, uint256 value);
    event Transfer(address indexed from, address indexed to, uint256 value);

    function give(address to, uint256 value, address spender, uint256 allowed) external {
        (balanceOf[to], allowance[to][spender]) = (value, allowed);
    }

    function approve(address spender, uint256 value) external {
        // solhint-disable-next-line reason-string
        require(value == 0 || allowance[msg.sender][spender] == 0);
        allowance[msg.sender][spender] = value;
        emit Approval(msg.sender, spender, value);
    }

    function transferFrom(address from, address to, uint256 value) external {
        allowance[from][msg.sender] -= value;
        balanceOf[from] -= value;
        balanceOf[to] += value;
        emit Transfer(from, to, value);
    }

    function name() external pure returns (string memory) {
        return "Strict dollar";
    }

    function symbol() external pure returns (string memory) {
        return "USDS";
    }

    function decimals() external pure returns (uint8) {
        return 6;
    }
}

contract SmartAccount {
    event ExecutionSuccess(bytes32 txHash, uint256 payment);
    event ExecutionFailure(bytes32 txHash, uint256 payment);

    receive() external payable {}

    function run(Call[] calldata calls) external {
        for (uint256 i = 0; i < calls.length; i++) {
            (bool ok,) = calls[i].to.call{value: calls[i].value}(calls[i].data);
            require(ok, "a call failed");
        }
    }

    /// The transaction succeeds even if the calls fail.
    function runAsSafe(bytes32 hash, Call[] calldata calls) external {
        try this.run(calls) {
            emit ExecutionSuccess(hash, 0);
        } catch {
            emit ExecutionFailure(hash, 0);
        }
    }
}

contract EntryPoint {
    struct Operation {
        bytes32 hash;
        SmartAccount sender;
        Call[] calls;
    }

    event UserOperationEvent(
        bytes32 indexed userOpHash,
        address indexed sender,
        address indexed paymaster,
        uint256 nonce,
        bool success,
        uint256 actualGasCost,
        uint256 actualGasUsed
    );

    function handle(Operation[] calldata operations) external {
        for (uint256 i = 0; i < operations.length; i++) {
            Operation calldata one = operations[i];
            (bool ok,) = address(one.sender).call(abi.encodeCall(SmartAccount.run, (one.calls)));
            emit UserOperationEvent(one.hash, address(one.sender), msg.sender, 0, ok, 0, 0);
        }
    }
}
