/** Replaces Markdown links with their text. */
export const withoutLinks = (markdown: string): string => markdown.replaceAll(/\[([^\]]+)\]\([^)]+\)/g, '$1');
export const plainText = (markdown: string): string => withoutLinks(markdown).replaceAll('`', '');
