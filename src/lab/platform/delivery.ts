import { BUSYBOX, type Recipe } from '../images/recipe.ts';

/** A stack to build on, and what carries a source that is mounted. */
export const DELIVERY: readonly Recipe[] = [BUSYBOX];
