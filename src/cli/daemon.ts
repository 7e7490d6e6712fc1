// The connection daemon: a process of its own that a run starts. Arguments: its folder, and the version it is for.
import { bundleLoader } from './load-bundle.ts';

const [folder = '', version = ''] = process.argv.slice(2);
process.umask(0o077);
// The run that waits for the name may be gone by now; others may not.
process.stdout.on('error', () => undefined);
const { serveDaemon } = await bundleLoader(process.env)();
process.stdout.write(`${await serveDaemon(folder, version)}\n`);
