// All that kplay's two programs load when there is work to do; the build makes one file of it.
export { serveDaemon } from './serve-daemon.ts';
export { askKeys } from '../app/input/keypress.ts';
export { askLine, askPassword } from '../app/input/password.ts';
export { runCli } from './program.ts';
