import * as z from 'zod';

/** Kubeconfig fields as Go reads them: null, empty and missing are equivalent. */
export const text = z
  .string()
  .nullish()
  .transform(value => value || undefined);
export const list = <Item extends z.ZodType>(item: Item) =>
  z
    .array(item)
    .nullish()
    .transform(items => items ?? []);
