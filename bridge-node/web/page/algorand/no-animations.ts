// The build gives Pera's and Defly's libraries this module in place of their Lottie players. Those only draw a toast
// that the page switches off, and a spinner from a host that its content security policy blocks.
export default { loadAnimation: (): void => undefined };
