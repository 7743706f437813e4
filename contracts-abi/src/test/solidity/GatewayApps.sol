// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ERC7786Recipient} from "@openzeppelin/contracts/crosschain/ERC7786Recipient.sol";
import {IERC7786GatewaySource} from "@openzeppelin/contracts/interfaces/draft-IERC7786.sol";
import {IGateway} from "mallard/app/IGateway.sol";

/// @dev Sends for any caller, without a fee or attributes, as a cross-chain token does.
contract PublicSender {
    IGateway private immutable GATEWAY;

    constructor(IGateway gateway) {
        GATEWAY = gateway;
    }

    function post(bytes calldata recipient) external returns (bytes32) {
        return IERC7786GatewaySource(address(GATEWAY)).sendMessage(recipient, "hello", new bytes[](0));
    }
}

/// @dev OpenZeppelin's recipient, which records what it gets or misbehaves.
contract Recipient is ERC7786Recipient {
    enum Mode {
        Accept,
        Refuse,
        BurnGas,
        LongReason,
        WrongValue,
        NoValue,
        Reenter
    }

    Mode private mode;
    bytes private reentry;
    uint256 public count;
    bytes32 public lastId;
    bytes32 public lastMessage;

    error Refused();

    function setMode(Mode mode_) external {
        mode = mode_;
    }

    function setReentry(bytes calldata call) external {
        (mode, reentry) = (Mode.Reenter, call);
    }

    function _processMessage(address gateway, bytes32 id, bytes calldata sender, bytes calldata payload)
        internal
        override
    {
        (lastId, lastMessage) = (id, keccak256(abi.encode(sender, payload)));
        count++;
        Mode chosen = mode;
        if (chosen == Mode.Refuse) revert Refused();
        if (chosen == Mode.Reenter) {
            (bool ok,) = gateway.call(reentry);
            require(!ok, "entered");
        }
        assembly {
            switch chosen
            case 2 { invalid() }
            case 3 { revert(0, 200000) }
            case 4 { return(0x60, 32) }
            case 5 { stop() }
        }
    }

    function _isAuthorizedGateway(address, bytes calldata) internal pure override returns (bool) {
        return true;
    }
}

/// @dev Refuses if it starts with less gas than the payload's first word, less what its dispatcher takes.
contract GasMeter {
    function receiveMessage(bytes32, bytes calldata, bytes calldata payload) external view returns (bytes4) {
        require(gasleft() + 1500 > uint256(bytes32(payload)), "too little gas");
        return this.receiveMessage.selector;
    }
}
