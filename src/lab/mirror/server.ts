import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import type { Registry } from '../images/registry.ts';
import type { Lab } from '../lab.ts';
import { exists } from '../prerequisites.ts';
import { run } from '../run.ts';
import type { Service } from '../service.ts';
import { serve } from '../service.ts';

const MIRROR_PORT = 10502;
/** The registry behind the mirror. Images are pushed to it directly; the mirror itself is read-only. */
export const MIRROR_REGISTRY: Registry = { name: 'mirror-registry', port: 10503 };

export const mirrorUrlOf = (lab: Lab): string => `https://${lab.gateway}:${MIRROR_PORT}`;
export const mirrorCaOf = (lab: Lab): string => join(lab.dir, 'mirror-ca.crt');
export const registryOriginOf = (lab: Lab): string => `http://${lab.gateway}:${MIRROR_REGISTRY.port}`;
const directoryOf = (lab: Lab): string => join(lab.dir, 'mirror');
export const filesRootOf = (lab: Lab): string => join(directoryOf(lab), 'files');
const configOf = (lab: Lab): string => join(directoryOf(lab), 'nginx.conf');

export const httpsService = (lab: Lab): Service => ({
  name: 'mirror',
  port: MIRROR_PORT,
  command: ['nginx', '-e', 'stderr', '-p', directoryOf(lab), '-c', configOf(lab)],
  word: configOf(lab),
});

export const startHttps = async (lab: Lab): Promise<void> => {
  makeDirectory(filesRootOf(lab));
  if (!(await exists(join(directoryOf(lab), 'server.crt')))) await issueCertificates(lab);
  await writeFile(configOf(lab), nginxConfig(lab));
  await serve(lab, httpsService(lab));
};

const issueCertificates = async (lab: Lab): Promise<void> => {
  const issue = (subject: string, key: string, certificate: string, ...more: readonly string[]): Promise<string> =>
    run('openssl', [...NEW_CERTIFICATE, '-subj', `/CN=${subject}`, '-keyout', key, '-out', certificate, ...more], directoryOf(lab));
  await issue('kplay lab CA', 'ca.key', mirrorCaOf(lab), '-addext', 'keyUsage=critical,keyCertSign');
  const extensions = [`subjectAltName=IP:${lab.gateway}`, 'basicConstraints=critical,CA:FALSE', 'extendedKeyUsage=serverAuth'];
  const signer = ['-CA', mirrorCaOf(lab), '-CAkey', 'ca.key'];
  await issue('kplay lab mirror', 'server.key', 'server.crt', ...signer, ...extensions.flatMap(extension => ['-addext', extension]));
};
const NEW_CERTIFICATE = ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-noenc', '-days', '3650'];

// Paths are relative to the mirror's directory. A master process would overwrite its command line, by which the lab finds it.
const nginxConfig = (lab: Lab): string => `daemon off;
master_process off;
user root;
pid nginx.pid;
events {}
http {
  access_log access.log;
${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(name => `  ${name}_temp_path temp;`).join('\n')}
  default_type application/octet-stream;
  server {
    listen ${lab.gateway}:${MIRROR_PORT} ssl;
    ssl_certificate server.crt;
    ssl_certificate_key server.key;
    ssl_protocols TLSv1.2 TLSv1.3;
    location /v2/ {
      limit_except GET { deny all; }
      proxy_pass ${registryOriginOf(lab)};
      proxy_buffering off;
    }
    location /assets/ { alias files/; }
    # GitHub redirects a download to a URL with a query.
    location / {
      root files;
      if (!-f $request_filename) { return 404; }
      return 302 /assets$uri?request=$request_id;
    }
  }
}
`;
