import { AsyncLocalStorage } from 'node:async_hooks';
import * as fs from 'node:fs';
import * as promises from 'node:fs/promises';
import { fsPath } from '../text/bytes-as-text.ts';

/*
 * Node's functions that read the controller's disk, for everything that is an input of a playbook. They report each path to the listener of
 * the current call chain, so a plan learns its inputs without knowing what kinds there are. test/architecture.test.ts forbids other ways to
 * read.
 */

/**
 * `entry`: whether the path exists, and as what. `glob`: the path is a pattern. `tree`: a file, or a directory with everything below it.
 */
export type ReadKind = 'entry' | 'content' | 'listing' | 'glob' | 'tree';
/** Called before the read, which it may prevent by throwing. */
export type ReadListener = (kind: ReadKind, path: string) => void;

const listeners = new AsyncLocalStorage<ReadListener>();

export const withReadListener = <T>(listener: ReadListener, work: () => T): T => listeners.run(listener, work);

/** For what another program reads on kplay's behalf. */
export const reportRead: ReadListener = (kind, path) => listeners.getStore()?.(kind, path);

const reporting = <Read extends (...args: never[]) => unknown>(kind: ReadKind, read: Read): Read =>
  new Proxy(read, {
    apply(target, self, args: unknown[]) {
      if (typeof args[0] !== 'string') return Reflect.apply(target, self, args);
      reportRead(kind, args[0]);
      return Reflect.apply(target, self, args.with(0, fsPath(args[0])));
    },
  });

export const existsSync = reporting('entry', fs.existsSync);
export const statSync = reporting('entry', fs.statSync);
export const lstatSync = reporting('entry', fs.lstatSync);
export const realpathSync = reporting('entry', fs.realpathSync);
export const readFileSync = reporting('content', fs.readFileSync);
export const createReadStream = reporting('content', fs.createReadStream);
export const readdirSync = reporting('listing', fs.readdirSync);
export const globSync = reporting('glob', fs.globSync);

export const stat = reporting('entry', promises.stat);
export const readlink = reporting('entry', promises.readlink);
export const realpath = reporting('entry', promises.realpath);
export const readFile = reporting('content', promises.readFile);
export const open = reporting('content', promises.open);
export const readdir = reporting('listing', promises.readdir);
