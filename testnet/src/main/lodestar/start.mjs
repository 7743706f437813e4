// Starts Lodestar for a local test network: node start.mjs FOLDER ARGUMENTS…, where npm has installed it in FOLDER.
import path from 'node:path';
import { pathToFileURL } from 'node:url';

const [folder] = process.argv.splice(2, 1);
const load = (file) => import(pathToFileURL(path.join(folder, 'node_modules', file)));

// Only the search for peers uses bcrypto, so its C part is not compiled.
process.env.NODE_BACKEND = 'js';

// Node 20 lacks it.
Promise.withResolvers ??= () => {
  const ends = {};
  ends.promise = new Promise((resolve, reject) => Object.assign(ends, { resolve, reject }));
  return ends;
};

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
