// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IOutbox} from "../app/IOutbox.sol";
import {MallardApp} from "../app/MallardApp.sol";

/// @title Keys that a contract shares with an etcd cluster: the example of docs/operate/ETCD.md
contract SharedKeys is MallardApp {
    /// @dev etcd uses none, and the Outbox wants some.
    uint32 private constant GAS = 10_000;

    uint64 public immutable cluster;
    address public immutable owner = msg.sender;

    /// @notice A key has changed in the cluster.
    event Changed(bytes key, bytes value, bool isDeleted);
    /// @notice What became of a `put`.
    event Written(uint64 index, uint8 outcome);

    error OnlyOwner(address caller);

    /// @dev A cluster has no accounts: its id is its address.
    constructor(IOutbox outbox_, uint64 cluster_) MallardApp(outbox_) {
        cluster = cluster_;
        _setPeer(cluster_, address(uint160(cluster_)));
    }

    /// @notice Writes a key in the cluster. What is paid beyond the fee comes back.
    function put(bytes calldata key, bytes calldata value) external payable callerPays {
        if (msg.sender != owner) revert OnlyOwner(msg.sender);
        _send(cluster, abi.encode(key, value, false), GAS, 0);
    }

    function _onMessage(uint64, uint64, bytes calldata payload) internal override returns (bytes memory) {
        (bytes memory key, bytes memory value, bool isDeleted) = abi.decode(payload, (bytes, bytes, bool));
        emit Changed(key, value, isDeleted);
        return "";
    }

    function _onOutcome(uint64, uint64 index, uint8 outcome, bytes calldata, bytes calldata) internal override {
        emit Written(index, outcome);
    }
}
