import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fsPath } from '../../../src/model/text/bytes-as-text.ts';
import { both, type Case, fileWith } from '../_cases.ts';

type Row = readonly [args: Case['args'], prepare?: Case['prepare'], more?: Partial<Case>];
export const casesOf = (module: string, common: Case['args'], rows: readonly Row[]): readonly Case[] =>
  rows.map(([args, prepare, more]) => ({ module, args: { ...common, ...args }, ...(prepare && { prepare }), ...more }));

/** Prepares a case with a shell script. */
export const script =
  (text: string) =>
  (dir: string): void =>
    void execFileSync('sh', ['-ec', text], { cwd: dir, env: { ...process.env, LC_ALL: 'C.UTF-8' } });

/** Every argument that the file modules share. Without SELinux, both tools leave the context alone. */
export const COMMON = {
  owner: 'nobody',
  group: 'nogroup',
  mode: '0750',
  attributes: '+d',
  seuser: 'system_u',
  serole: 'object_r',
  setype: '_default',
  selevel: 's0',
  unsafe_writes: true,
};

const f = '{dir}/f';
const text = fileWith('one\ntwo\n');
/** `café` in Latin-1. */
export const LATIN1 = 'caf\udce9';
export const latin1Tree = (dir: string): void => {
  mkdirSync(fsPath(join(dir, 'd', LATIN1)), { recursive: true });
  writeFileSync(fsPath(join(dir, 'd', LATIN1, LATIN1)), fsPath(`${LATIN1}\n`));
  symlinkSync(fsPath(`${LATIN1}/${LATIN1}`), join(dir, 'd/link'));
};
const latin1File = `{dir}/d/${LATIN1}/${LATIN1}`;
const setuid = both(text, dir => chmodSync(join(dir, 'f'), 0o4755));

const file = casesOf('file', { path: f }, [
  [COMMON, text],
  [{ ...COMMON, state: 'directory' }],
  [{ state: 'directory', recurse: true, attributes: '+d' }, script('mkdir -p f/sub; touch f/sub/a f/b')],
  [{ attributes: '-d' }, script('touch f; chattr +d f')],
  [{ attributes: 'de' }, text],
  [{ owner: 'root', group: 'root', state: 'touch' }, setuid],
  [{ owner: 'root', path: '{dir}/h', src: f, state: 'hard' }, setuid],
  [{ owner: 'root', path: '{dir}/l', src: f, state: 'link' }, setuid],
  [{ state: 'touch', src: '' }],
  [{ state: 'directory', src: '' }],
  [{ state: 'link', src: '/tmp/$HOME/x', force: true }],
  [
    {
      modification_time: '2020-02-03',
      modification_time_format: '%Y-%m-%d',
      access_time: '03.02.21 04',
      access_time_format: '%d.%m.%y %H',
    },
    text,
  ],
  [{ modification_time: '2020-02-30', modification_time_format: '%Y-%m-%d' }, text],
  [
    { state: 'link', src: 'g', follow: false, modification_time: '202001020304.05', access_time: '202001020304.05' },
    script('touch g; ln -s g f'),
  ],
  [{ path: '{dir}/d', recurse: true, mode: 'u=rwX,go=', owner: 'nobody' }, latin1Tree],
  [{ path: latin1File, mode: '0600' }, latin1Tree],
  [{ path: `{dir}/d/${LATIN1}`, state: 'absent' }, latin1Tree],
  [{ state: 'link', src: latin1File }, latin1Tree],
  [{ path: `{dir}/it's ${LATIN1}\udcff/x`, state: 'directory' }],
]);

const copy = casesOf('copy', { src: f, dest: '{dir}/g', remote_src: true }, [
  [COMMON, text],
  [{ dest: '{dir}/d', attributes: 'de' }, script('echo a >f; mkdir d; chattr +d d')],
  [{ attributes: 'de' }, script('echo a >f; echo b >g; chattr +d g')],
  [{ force: false }, both(text, fileWith('old', 0o600, 'g'))],
  [{ checksum: 'c708d7ef841f7e1748436b8ef5670d0b2de1a227' }, text],
  [{ checksum: 'wrong' }, text],
  [{ checksum: '', validate: '' }, text],
  [{ validate: 'test -f %s -a $HOME = ~ -a $dest != {dir}/g' }, text],
  [{ src: latin1File, dest: '{dir}/', backup: true }, latin1Tree],
  [{ src: `{dir}/d/${LATIN1}/` }, latin1Tree],
]);

const find = casesOf('find', { paths: '{dir}' }, [
  [{ paths: '{dir}//./d/../d/', recurse: true, file_type: 'any', get_checksum: true }, latin1Tree],
  [{ patterns: 'caf?', recurse: true }, latin1Tree],
  [{ paths: '' }],
  [{ age: '0' }, text],
  [{ age: '1w', age_stamp: 'atime' }, script('touch -a -d 2020-01-01 f; touch -m -d 2020-01-01 g')],
  [{ age: '1w', age_stamp: 'ctime' }, script('touch -d 2020-01-01 f')],
  [{ contains: 'two$' }, fileWith('one\r\ntwo\r\n')],
  [{ contains: 'two' }, fileWith('one\rtwo\r')],
  [{ contains: 'café', encoding: 'latin-1' }, fileWith(Buffer.from('café', 'latin1'))],
]);

const stat = casesOf('stat', { path: f }, [
  [{ get_checksum: false }, text],
  [{ path: '{dir}/f/below/that' }, text],
  [{ path: '{dir}/missing/below' }],
  [{}, script('mknod f c 259 70000')],
  [{ path: latin1File }, latin1Tree],
  [{ path: '{dir}/d/link' }, latin1Tree],
]);

const linked = script('echo one >g; ln -s g f');
const edits = [
  ...casesOf('lineinfile', { path: f, line: 'new' }, [
    [COMMON, text],
    [{ insertbefore: '', validate: '' }, text],
    [{ insertafter: '', firstmatch: true }, text],
    [{ regexp: 'x', backrefs: true, create: true }],
    [{ attributes: 'de' }, script('touch f; chattr +d f')],
    [{ backup: true }, linked],
    [{ path: latin1File, regexp: `^${LATIN1}`, line: `${LATIN1}!`, backup: true }, latin1Tree],
  ]),
  ...casesOf('blockinfile', { path: f, block: 'new' }, [
    [{ ...COMMON, validate: 'grep -q new %s' }, text],
    [{ block: LATIN1 }, text],
  ]),
  ...casesOf('replace', { path: f, regexp: 'o', replace: '0' }, [
    [{ ...COMMON, validate: 'grep -q 0 %s' }, text],
    [{ regexp: 'ä.', replace: 'x' }, fileWith(Buffer.concat([Buffer.from('äöü'), Buffer.from([0xff])]))],
    [{ regexp: 'é', replace: 'è', encoding: 'latin-1' }, fileWith(Buffer.from('café', 'latin1'))],
    [{ regexp: '€', replace: '“', encoding: 'cp1252' }, fileWith(Buffer.from([0x31, 0x80]))],
    [{ encoding: 'nonsense' }, text],
  ]),
  ...casesOf('ini_file', { path: f, section: 'a', option: 'b', value: 'c' }, [[COMMON], [{ option: '' }, fileWith('[a]\n')]]),
  ...casesOf('assemble', { src: `{dir}/d/${LATIN1}`, dest: f }, [
    [{ ...COMMON, remote_src: true, decrypt: false }, latin1Tree],
    [{ validate: 'sh -c "echo out; echo err >&2" %s' }, latin1Tree],
  ]),
];

export const fileCases: readonly Case[] = [
  ...file,
  ...copy,
  ...find,
  ...stat,
  ...edits,
  ...casesOf('slurp', {}, [[{ src: latin1File }, latin1Tree]]),
];
