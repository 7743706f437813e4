// Usage: node sdk-encodings.cjs CASES RESULTS
// Encodes the cases of SdkEncodingsTest with Algorand's JavaScript SDK, which contracts-abi pins.
const fs = require('node:fs');
const { createRequire } = require('node:module');
const path = require('node:path');

const sdk = createRequire(path.join(__dirname, '../../../../../contracts-abi/package.json'))('algosdk');

const bytes = (text) => (text === undefined ? undefined : Uint8Array.from(Buffer.from(text.slice(2), 'hex')));
const hex = (array) => `0x${Buffer.from(array).toString('hex')}`;
const address = (text) => (text === undefined ? undefined : new sdk.Address(bytes(text)));

function signer({ seed, program, args, signsId }) {
  if (seed) {
    const account = sdk.mnemonicToSecretKey(sdk.mnemonicFromSeed(bytes(seed)));
    return { address: account.addr, sign: (txn) => txn.signTxn(account.sk) };
  }
  const logic = (values) => new sdk.LogicSigAccount(bytes(program), values);
  return {
    address: logic([]).address(),
    sign: (txn) => sdk.signLogicSigTransactionObject(txn, logic(signsId ? [txn.rawTxID()] : args.map(bytes))).blob,
  };
}

function transaction(fields, sender, params) {
  const common = {
    sender,
    note: bytes(fields.note),
    lease: bytes(fields.lease),
    rekeyTo: address(fields.rekeyTo),
    suggestedParams: {
      flatFee: true,
      fee: BigInt(fields.fee),
      minFee: 0,
      genesisID: params.genesisId,
      genesisHash: bytes(params.genesisHash),
      firstValid: BigInt(params.firstValid),
      lastValid: BigInt(params.lastValid),
    },
  };
  if (fields.asset) {
    return sdk.makeAssetTransferTxnWithSuggestedParamsFromObject({
      ...common,
      assetIndex: BigInt(fields.asset),
      receiver: address(fields.receiver),
      amount: BigInt(fields.amount),
    });
  }
  if (fields.receiver) {
    return sdk.makePaymentTxnWithSuggestedParamsFromObject({
      ...common,
      receiver: address(fields.receiver),
      amount: BigInt(fields.amount),
      closeRemainderTo: address(fields.closeTo),
    });
  }
  return sdk.makeApplicationCallTxnFromObject({
    ...common,
    appIndex: BigInt(fields.application),
    onComplete: sdk.OnApplicationComplete[fields.onCompletion],
    appArgs: fields.arguments.map(bytes),
    approvalProgram: bytes(fields.approval),
    clearProgram: bytes(fields.clearState),
    numGlobalInts: fields.globalUints,
    numGlobalByteSlices: fields.globalByteSlices,
    extraPages: fields.extraPages,
    accounts: fields.accounts.map(address),
    foreignApps: fields.applications.map(BigInt),
    foreignAssets: fields.assets.map(BigInt),
    boxes: fields.boxes.map((box) => ({ appIndex: BigInt(box.application), name: bytes(box.name) })),
  });
}

function group({ params, transactions }) {
  const signers = transactions.map((each) => signer(each.signer));
  const txns = transactions.map((each, i) => transaction(each, signers[i].address, params));
  if (txns.length > 1) sdk.assignGroupID(txns);
  return {
    senders: signers.map((each) => each.address.toString()),
    ids: txns.map((txn) => txn.txID()),
    signed: hex(Buffer.concat(txns.map((txn, i) => signers[i].sign(txn)))),
  };
}

function account({ publicKey, application }) {
  return { text: address(publicKey).toString(), ofApplication: sdk.getApplicationAddress(BigInt(application)).toString() };
}

const cases = JSON.parse(fs.readFileSync(process.argv[2], 'utf8'));
fs.writeFileSync(process.argv[3], JSON.stringify(cases.map((each) => (each.transactions ? group(each) : account(each)))));
