/** The value of an Authorization header for HTTP Basic authentication (RFC 7617). */
export const basicAuth = (user: string, password: string): string => `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`;
