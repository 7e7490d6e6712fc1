// A module of its own, so that a run without SSH hosts does not load the library.
export { default as ssh2 } from 'ssh2';
