// Starts Lodestar for a local test network: node start.mjs FOLDER ARGUMENTS…, where npm has installed it in FOLDER.
import path from 'node:path';
import { pathToFileURL } from 'node:url';

const [folder] = process.argv.splice(2, 1);
const load = (file) => import(pathToFileURL(path.join(folder, 'node_modules', file)));

// The preset must be chosen and changed before anything else of Lodestar loads.
process.env.LODESTAR_PRESET = 'minimal';
const { minimalPreset } = await load('@lodestar/params/lib/presets/minimal.js');
// A block is final after two to three epochs. Lodestar's native state transition has 8 slots built in, so it is turned off.
minimalPreset.SLOTS_PER_EPOCH = 4;
// Otherwise the beacon node reserves gigabytes for the keys of future validators.
minimalPreset.MAX_PENDING_DEPOSITS_PER_EPOCH = 0;

// After an epoch without blocks Lodestar believes that it is behind, and waits for peers for ever.
// The only beacon node of a chain is never behind.
const { BeaconSync, SyncState } = await load('@lodestar/beacon-node/lib/sync/index.js');
Object.defineProperty(BeaconSync.prototype, 'state', { value: SyncState.Synced });

// The sync committee serves light clients only. It is most of the work, and makes votes late on a busy machine.
const { SyncCommitteeDutiesService } = await load('@lodestar/validator/lib/services/syncCommitteeDuties.js');
SyncCommitteeDutiesService.prototype.getDutiesAtSlot = async () => [];

await load('@chainsafe/lodestar/lib/index.js');
