interface Login {
  readonly user: string;
  readonly password: string;
}

/** A host's login in the text of a .netrc file, or else the `default` one. Undefined unless it has a user and a password. */
export const netrcLogin = (text: string, host: string): Login | undefined => {
  const code = text.replace(/^\s*macdef\s.*(?:\n.+)*/gm, '').replace(/^\s*#.*/gm, '');
  const words = (code.match(/"(?:\\.|[^"\\])*"|\S+/g) ?? []).map(word => word.replace(/^"(.*)"$/s, '$1').replace(/\\(.)/g, '$1'));
  const entries = new Map<string, Map<string, string>>();
  let entry = new Map<string, string>();
  for (let at = 0; at < words.length; at++) {
    const keyword = words[at]!;
    const value = keyword === 'default' ? keyword : (words[++at] ?? '');
    if (keyword === 'default' || keyword === 'machine') entries.set(value, (entry = new Map()));
    else entry.set(keyword === 'user' ? 'login' : keyword, value);
  }
  const found = entries.get(host) ?? entries.get('default');
  const [user, password] = [found?.get('login'), found?.get('password')];
  return user && password ? { user, password } : undefined;
};
