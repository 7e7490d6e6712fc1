import * as z from 'zod';

/** Fields of a kubeconfig as Go reads them: null, empty and missing are one. */
export const text = z
  .string()
  .nullish()
  .transform(value => value || undefined);
export const list = <Item extends z.ZodType>(item: Item) =>
  z
    .array(item)
    .nullish()
    .transform(items => items ?? []);
