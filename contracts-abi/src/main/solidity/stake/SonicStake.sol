// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ISfc} from "./ISfc.sol";
import {ISfcConstants} from "./ISfcConstants.sol";
import {IStakeSource} from "./IStakeSource.sol";
import {StakeAdapter} from "./StakeAdapter.sol";

/// @title Stake in Sonic's SFC contract
/// @notice A validator is identified by its `auth` account, which holds its self-stake. The SFC binds that account to one
/// consensus key permanently, and never accepts that key for another validator.
contract SonicStake is StakeAdapter {
    ISfc private constant SFC = ISfc(0xFC00FACE00000000000000000000000000000000);
    /// @dev Any other status marks a validator that has withdrawn, was offline too long, or has double-signed.
    uint256 private constant ACTIVE = 0;

    error UnknownLayout(address validator);

    constructor(address registry_) StakeAdapter(registry_) {}

    /// @inheritdoc IStakeSource
    function totalStake() external view returns (uint256) {
        return SFC.totalActiveStake();
    }

    /// @inheritdoc IStakeSource
    function unbondingSeconds() external view returns (uint256) {
        return ISfcConstants(SFC.constsAddress()).withdrawalPeriodTime();
    }

    /// @inheritdoc StakeAdapter
    function weightOf(address validator) public view override returns (uint256) {
        uint256 id = SFC.getValidatorID(validator);
        if (id == 0) return 0;
        (uint256 status, uint256 stake, uint256 auth) = SFC.getValidator(id);
        // The SFC is upgradeable, and older versions order these fields differently. A misread field must not become stake.
        if (auth != uint160(validator)) revert UnknownLayout(validator);
        // If a validator's `auth` key is compromised, the SFC only redirects its payments and leaves it active.
        return status == ACTIVE && SFC.getRedirection(validator) == address(0) ? stake : 0;
    }
}
