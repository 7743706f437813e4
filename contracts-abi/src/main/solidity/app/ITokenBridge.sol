// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.20;

/// @title What moves tokens between chains: it locks or burns them here, and releases or mints them there
interface ITokenBridge {
    /// @notice What it costs to send a transfer, in wei; `send` takes it with the coins that are sent, if any.
    /// @param callGas as for `send`
    /// @param dataBytes length of the data
    function quote(uint64 destination, uint32 callGas, uint256 dataBytes) external view returns (uint256 fee);

    /// @notice Sends tokens to another chain; with gas for it, calls the recipient after they have arrived
    /// (`ITokenReceiver`). What fails or comes too late is refunded. The bridge takes the tokens from the caller, who
    /// must have approved them; what comes with the call is the fee, and the coins if they are what is sent.
    /// @param token the token's address here; zero for the native coin
    /// @param recipient who gets them there; the address of a contract here may be nobody's there
    /// @param deadline latest time of arrival, in seconds; 0 for none
    /// @param callGas gas for the recipient's code, which is called then, even without data, and what it doesn't take
    /// comes back; 0 for no call. An externally owned account needs some only if a token that returns to its
    /// origin chain is unusually expensive to transfer
    /// @param refundTo who gets value that is over now, and everything if the transfer fails; zero for the caller. A
    /// contract must name somebody: itself, or the user that it sends for
    /// @return index the message's number in the stream to that chain
    function send(
        address token,
        uint64 destination,
        address recipient,
        uint256 amount,
        uint64 deadline,
        uint32 callGas,
        bytes calldata data,
        address refundTo
    ) external payable returns (uint64 index);

    /// @notice The token here that stands for one of another chain; zero if there is none.
    function bridged(uint64 homeChain, address homeToken) external view returns (address token);

    /// @notice Where a token comes from: this chain, if it is not a bridged one.
    function homeOf(address token) external view returns (uint64 homeChain, address homeToken);

    /// @notice A payment that waits for a rate limit, for the end of a pause, or for a recipient that takes it.
    /// @param id as the event `TransferDelayed` says
    /// @return token its address here; zero for the native coin
    /// @return readyAt when it may be released, in seconds
    /// @return recipient who gets it
    /// @return chain that it came from
    /// @return amount in the token's smallest unit
    function delayed(uint256 id)
        external
        view
        returns (address token, uint64 readyAt, address recipient, uint64 chain, uint256 amount);

    /// @notice Pays what had to wait, once its time has come and no pause is on. Any externally owned account may call;
    /// a contract may call only for itself, so that no third party chooses the call stack in which a recipient is paid.
    function release(uint256 id) external;

    /// @notice As `release`, to an account that the recipient names; only the recipient may call.
    function releaseTo(uint256 id, address to) external;
}
