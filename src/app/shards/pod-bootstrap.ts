import { relative } from 'node:path';
import type { FileBundle } from './file-bundle.ts';
import { lineOf } from './protocol.ts';

/** On the pod's loopback interface, which only the API server's port forwarding reaches. */
export const PORT = 7200;
/** Where a volume is mounted writable. It is also mounted read-only at its original path. */
export const writablePathOf = (volume: number): string => `/.kplay/${volume}`;

/**
 * The pod's entry point, for any Node.js. It accepts one connection, writes the files it receives (one per line), and starts the program
 * named in the last line on that connection. It accepts no second connection, so no shard runs twice.
 */
export const POD_BOOTSTRAP = `
const fs = require('fs');
const late = setTimeout(() => process.exit(1), 15 * 60000);
process.on('SIGTERM', () => process.exit(143));
const server = require('net').createServer(socket => {
  server.close();
  socket.on('error', () => process.exit(1)).write('\\n');
  const lines = require('readline').createInterface({ input: socket });
  lines.on('line', line => {
    const { path, mode, mtimeMs, base64, start } = JSON.parse(line);
    if (!start) {
      fs.mkdirSync(require('path').dirname(path), { recursive: true });
      fs.writeFileSync(path, base64, 'base64');
      fs.utimesSync(path, mtimeMs / 1000, mtimeMs / 1000);
      return fs.chmodSync(path, mode | 0o400);
    }
    clearTimeout(late);
    lines.close();
    const child = require('child_process').spawn(process.execPath, start, { stdio: ['pipe', 'pipe', 'inherit'] });
    socket.pipe(child.stdin.on('error', () => {}));
    child.stdout.pipe(socket);
    socket.removeAllListeners('error').on('error', () => child.stdin.end());
    process.removeAllListeners('SIGTERM').on('SIGTERM', () => child.stdin.end());
    child.on('close', code => socket.end(() => process.exit(code ?? 1)));
  });
}).listen(${PORT}, '127.0.0.1');
`;

/** The input for `POD_BOOTSTRAP`. `start` has the arguments for Node.js. */
export const bootstrapPayload = ({ roots, files }: FileBundle, start: readonly string[], placeOf = writablePathOf): Buffer => {
  const lines = files.map(({ path, bytes, ...about }) => {
    const volume = roots.findIndex(root => path.startsWith(`${root}/`));
    return { path: `${placeOf(volume)}/${relative(roots[volume]!, path)}`, ...about, base64: bytes.toString('base64') };
  });
  return Buffer.concat([...lines, { start }].map(line => Buffer.from(lineOf(line))));
};
