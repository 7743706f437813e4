// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";
import {IStakeModule} from "../Interfaces.sol";
import {Signing} from "../Signing.sol";
import {IStakeSource} from "./IStakeSource.sol";
import {ValidatorAccount} from "./ValidatorAccount.sol";

/// @title The base of adapters for chains whose validators should not send transactions with their own keys
/// @notice Each validator has one `ValidatorAccount`, which is its operator in the StakeRegistry. The validator's key only
/// signs which owner controls that account, and can do so offline. The registry allows each operator one bridge key, and
/// tombstones an operator that misbehaves. The account never changes, so a validator cannot evade either rule by naming
/// another owner.
abstract contract StakeAdapter is IStakeSource {
    /// @param issuedAt when the validator signed, in Unix seconds; it orders a validator's authorizations
    struct Authorization {
        address owner;
        uint64 issuedAt;
    }

    bytes32 private constant AUTHORIZATION_TYPE =
        keccak256("Authorization(address validator,address owner,uint64 issuedAt)");
    /// @dev How far `issuedAt` may be ahead of the chain. Without a bound, one signature made with a wrong clock would keep
    /// the validator from ever naming another owner.
    uint256 private constant CLOCK_SKEW_SECONDS = 1 days;

    /// @notice The StakeRegistry that this adapter serves.
    /// @dev Not immutable, so that all deployments have the same runtime code and commands can recognize it.
    address public registry;
    /// @notice The newest authorization that each validator has signed.
    mapping(address validator => Authorization) public authorizations;
    /// @notice The validator that an account stands for; zero for any other address.
    mapping(address account => address validator) public validatorOf;

    event Authorized(address indexed validator, address indexed owner, uint64 issuedAt);

    error WrongAuthorization(address validator);
    error AuthorizationSuperseded(uint256 newestIssuedAt);
    error AuthorizationFromFuture(uint256 issuedAt);
    error NotAuthorized(address validator, address caller);

    constructor(address registry_) {
        registry = registry_;
    }

    /// @notice Puts a validator's account under the control of an owner, in place of any earlier one. Any account may call.
    /// @param owner the new owner; zero revokes the earlier owner without naming another
    /// @param signature the validator's signature of `authorizationDigest`, 64 bytes (EIP-2098). It is ignored if the
    /// validator itself calls, which is the only way for a validator that is a contract.
    function authorize(address validator, address owner, uint64 issuedAt, bytes calldata signature) external {
        address signer = msg.sender == validator
            ? validator
            : Signing.signerOf(authorizationDigest(validator, owner, issuedAt), signature);
        if (signer == address(0) || signer != validator) revert WrongAuthorization(validator);
        uint64 newest = authorizations[validator].issuedAt;
        if (issuedAt <= newest) revert AuthorizationSuperseded(newest);
        if (issuedAt > block.timestamp + CLOCK_SKEW_SECONDS) revert AuthorizationFromFuture(issuedAt);
        authorizations[validator] = Authorization(owner, issuedAt);
        if (newest == 0) validatorOf[address(new ValidatorAccount{salt: _salt(validator)}())] = validator;
        emit Authorized(validator, owner, issuedAt);
    }

    /// @notice Calls the StakeRegistry from a validator's account. Only the validator's current owner may call.
    function execute(address validator, bytes calldata data) external {
        if (msg.sender != authorizations[validator].owner) revert NotAuthorized(validator, msg.sender);
        ValidatorAccount(accountOf(validator)).forward(registry, data);
    }

    /// @inheritdoc IStakeModule
    /// @dev Only a validator's account has stake. The validator's own address has none, or its stake would count twice.
    function stakeOf(address operator) external view returns (uint256) {
        address validator = validatorOf[operator];
        return validator == address(0) ? 0 : weightOf(validator);
    }

    /// @notice Returns the address of a validator's account, also before its first authorization creates it.
    function accountOf(address validator) public view returns (address) {
        return Create2.computeAddress(_salt(validator), keccak256(type(ValidatorAccount).creationCode));
    }

    /// @notice Returns the EIP-712 digest that a validator signs. Its domain names the chain and the StakeRegistry.
    function authorizationDigest(address validator, address owner, uint64 issuedAt) public view returns (bytes32) {
        bytes32 message = keccak256(abi.encode(AUTHORIZATION_TYPE, validator, owner, issuedAt));
        return keccak256(abi.encodePacked(hex"1901", Signing.domainOf(block.chainid, registry), message));
    }

    /// @notice Returns a validator's weight in the chain's consensus, or 0 if it is not an active validator.
    function weightOf(address validator) public view virtual returns (uint256);

    function _salt(address validator) private pure returns (bytes32) {
        return bytes32(uint256(uint160(validator)));
    }
}
