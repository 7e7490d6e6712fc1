/** What the tables say in Markdown, for where that is not shown. */
export const withoutLinks = (markdown: string): string => markdown.replaceAll(/\[([^\]]+)\]\([^)]+\)/g, '$1');
export const plainText = (markdown: string): string => withoutLinks(markdown).replaceAll('`', '');
