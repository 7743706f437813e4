// Starts Lodestar for a local test network: node start.mjs FOLDER ARGUMENTS…, where npm has installed it in FOLDER.
import { registerHooks } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

const [folder] = process.argv.splice(2, 1);
const load = (file) => import(pathToFileURL(path.join(folder, 'node_modules', file)));

// Only the search for peers uses bcrypto, so its C part is not compiled.
process.env.NODE_BACKEND = 'js';

// blst's bindings do not compile for Node 26, so Lodestar falls back on a BLS library in WebAssembly.
// One file imports blst itself, for a constant that @chainsafe/bls has too.
registerHooks({
  resolve(specifier, context, next) {
    const isForConstant = specifier === '@chainsafe/blst' && context.parentURL?.endsWith('/lodestar/lib/util/format.js');
    return next(isForConstant ? '@chainsafe/bls/types' : specifier, context);
  },
});

// A block is final after two to three epochs. This must be set before anything else of Lodestar loads.
const { setActivePreset } = await load('@lodestar/params/lib/setPreset.js');
setActivePreset('minimal', { SLOTS_PER_EPOCH: 4 });

// After an epoch without blocks Lodestar believes that it is behind, and waits for peers for ever.
// The only beacon node of a chain is never behind.
const { BeaconSync, SyncState } = await load('@lodestar/beacon-node/lib/sync/index.js');
Object.defineProperty(BeaconSync.prototype, 'state', { value: SyncState.Synced });

// The sync committee serves light clients only. It is most of the work, and makes votes late on a busy machine.
const { SyncCommitteeDutiesService } = await load('@lodestar/validator/lib/services/syncCommitteeDuties.js');
SyncCommitteeDutiesService.prototype.getDutiesAtSlot = async () => [];

await load('@chainsafe/lodestar/lib/index.js');
