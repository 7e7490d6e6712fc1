/** What stands before the host of an HTTP address: often a token, so it is never shown and never handed on in a command line. */
export interface UrlCredentials {
  readonly name: string;
  readonly password: string;
}

/** Up to the last `@` before the path, as URL parsers read it. */
const HTTP_LOGIN = /^((?:git\+)?https?:\/\/)([^/:]*)(?::([^/]*))?@/i;

export const withoutUrlCredentials = (url: string): string => url.replace(HTTP_LOGIN, '$1');
/** The same for all addresses in a text. */
export const withoutAnyUrlCredentials = (text: string): string => text.replaceAll(/(https?:\/\/)[^/\s]*@/gi, '$1');
export const urlCredentials = (url: string): UrlCredentials | undefined => {
  const [found, , name = '', password = ''] = HTTP_LOGIN.exec(url) ?? [];
  return found === undefined ? undefined : { name: decodeURIComponent(name), password: decodeURIComponent(password) };
};

/** For the lock file: also without the passwords of other schemes, whose user names are no secret, and without tokens in the query. */
export const withoutCredentials = (url: string): string =>
  withoutUrlCredentials(url)
    .replace(/^([a-z+]+:\/\/[^/:]*):[^/]*@/i, '$1@')
    .replaceAll(/([?&][\w.-]*(?:token|pass|secret|key|sig|credential|auth)[\w.-]*=)[^&#,]*/gi, '$1');
