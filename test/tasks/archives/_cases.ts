import { both, type Case } from '../_cases.ts';
import { casesOf, COMMON, latin1Tree, script } from '../files/_cases.ts';

const TREE = 'mkdir -p top/sub to; echo a >top/a; echo b >top/sub/b.log; touch -d @1600000000 top/a top/sub/b.log';
const tree = script(TREE);
const tar = (before = ':') => script(`${TREE}; ${before}; tar --sort=name -czf t top; mv t t.tgz; rm -r top`);
const zip = (names: string, after = ':') => script(`${TREE}; zip -qX t.zip ${names}; ${after}`);
const src = '{dir}/t.zip';

const unarchive = casesOf('unarchive', { src: '{dir}/t.tgz', dest: '{dir}/to', remote_src: true }, [
  [{ ...COMMON, io_buffer_size: 1, validate_certs: false, decrypt: false }, tar()],
  [{ owner: 'root', group: 'root' }, tar('chmod 4755 top/a')],
  [{ mode: '0755' }, tar('chmod 2755 top/sub')],
  [{ keep_newer: true, creates: '{dir}/nothing' }, tar('mkdir to/top; echo mine >to/top/a')],
  [{ list_files: true, mode: '0700' }, both(latin1Tree, script('mkdir to; tar --sort=name -czf t.tgz d'))],
  [{ src, list_files: true }, zip('top top/a top/sub top/sub/b.log'), { skipsCheckMode: true }],
  [{ src, list_files: true, mode: '0700' }, zip('top/sub/b.log'), { skipsCheckMode: true }],
  [{ src, list_files: true, exclude: ['*.log'] }, zip('top/a top/sub/b.log'), { skipsCheckMode: true }],
  [{ src, list_files: true, include: ['*.log'] }, zip('top/a top/sub/b.log'), { skipsCheckMode: true }],
  [{ src, keep_newer: true }, zip('top/a top/sub/b.log', 'mkdir to/top; echo mine >to/top/a'), { skipsCheckMode: true }],
]);

const DESCRIBES_SOURCE = { unlike: 'the failure has the owner and mode of the source' };
const archive = casesOf('archive', { path: '{dir}/top', dest: '{dir}/out' }, [
  [COMMON, tree],
  [{ format: 'zip', exclusion_patterns: ['*.log'] }, tree],
  [{ format: 'xz', path: ['{dir}/top/*', '{dir}/gone'], exclude_path: ['{dir}/top/a'] }, tree],
  [{ format: 'tar', path: ['{dir}/top/a', '{dir}/top/sub/b.log'], exclusion_patterns: ['*.log'], remove: true }, tree],
  [{ format: 'bz2', path: '{dir}/top/a', force_archive: true }, tree],
  [{ path: '{dir}/top/a', dest: '', remove: true, mode: '0600' }, tree],
  [{ path: '{dir}/to' }, tree],
  [{ path: '{dir}/to', format: 'zip' }, tree],
  [{ path: '{dir}/nothing*' }],
  [{ dest: '' }, tree, DESCRIBES_SOURCE],
  [{ dest: '{dir}/top/out', remove: true }, tree, DESCRIBES_SOURCE],
]);

export const archiveCases: readonly Case[] = [...unarchive, ...archive];
