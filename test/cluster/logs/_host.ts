import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { folder } from '../../cli/_kplay.ts';

export const dockerLine = (second: number, escaped: string): string =>
  `{"log":"${escaped}","stream":"stderr","time":"2020-05-01T03:00:0${second}Z"}\n`;

const PROGRAMS = {
  'bin/ctr': `#!/bin/sh
case $* in
  *'name"=="shop"'* | *'uid"=="u1"'*) echo sandbox ;;
  *'info sandbox') echo '"io.kubernetes.pod.uid": "u1",' ;;
esac`,
  'bin/journalctl': `#!/bin/sh
case $* in *kubelet.service*) echo '{"__REALTIME_TIMESTAMP":"1588302000000042","_SYSTEMD_UNIT":"kubelet.service","MESSAGE":[27,10,97]}' ;; esac`,
  'bin/id': '#!/bin/sh\necho 0',
};

/** A host's folders, and a PATH on which its containerd and its journal answer. */
export const hostWith = (files: Readonly<Record<string, string>>): { readonly root: string; readonly PATH: string } => {
  const root = folder({ ...PROGRAMS, 'containers/1/config.v2.json': '{"Name":"/etcd","MountPoints":{"/a":{"Name":""}}}', ...files });
  for (const program of Object.keys(PROGRAMS)) chmodSync(join(root, program), 0o755);
  return { root, PATH: `${root}/bin:${process.env['PATH']}` };
};
