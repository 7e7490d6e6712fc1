import { accessSync, closeSync, constants, openSync, readSync } from 'node:fs';

/** The first bytes of an executable: a shebang line, ELF, Mach-O (thin or universal), and Windows programs, which WSL runs. */
const BEGINNINGS = /^(?:#![ \t]*[^ \t\n\0]|\x7fELF|[\xce\xcf]\xfa\xed\xfe|\xca\xfe\xba\xbe|MZ\x90\0)/;

/** May this user run it? */
export const isExecutable = (file: string): boolean => {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
};

/**
 * Whether an executable file is a program, and not just text on a file system where everything is executable. execvp(3), and so Node.js,
 * would run such text as shell commands.
 */
export const isProgram = (file: string): boolean => {
  const start = beginning(file);
  return start === undefined || BEGINNINGS.test(start);
};

/** Why an existing program did not start. For a missing interpreter, the system only reports ENOENT. */
export const startFailure = (file: string, error: NodeJS.ErrnoException): string => {
  const interpreter = error.code === 'ENOENT' ? /^#![ \t]*([^ \t\n]+)/.exec(beginning(file) ?? '')?.[1] : undefined;
  if (interpreter === undefined) return error.message;
  return interpreter.endsWith('\r')
    ? 'its shebang line ends with CRLF: convert the file to Unix line endings'
    : `its interpreter ${interpreter} does not exist`;
};

/** Undefined where it cannot be read: then no shell can read it either. */
const beginning = (file: string): string | undefined => {
  const start = Buffer.alloc(256);
  try {
    const opened = openSync(file, 'r');
    try {
      readSync(opened, start);
    } finally {
      closeSync(opened);
    }
  } catch {
    return undefined;
  }
  return start.toString('latin1');
};
