/**
 * A shell function: is this executable file a program, by its first bytes? A kernel refuses others, and a shell would take the text for commands. What cannot
 * be read no shell reads either.
 */
export const IS_PROGRAM = `kplay_is_program() {
  [ ! -r "$1" ] || case $(head -c 4 -- "$1" 2>/dev/null) in '#!'* | ?ELF | MZ* | PK*) ;; *) return 1 ;; esac
}`;
