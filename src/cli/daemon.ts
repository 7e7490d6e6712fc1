// The entry point of the connection daemon, which a run starts. Arguments: its directory and its version.
import { bundleLoader } from './load-bundle.ts';

const [directory = '', version = ''] = process.argv.slice(2);
process.umask(0o077);
// The run that started it may have exited by now; other runs may still need the daemon.
process.stdout.on('error', () => undefined);
const { serveDaemon } = await bundleLoader(process.env)();
process.stdout.write(`${await serveDaemon(directory, version)}\n`);
