import type { Recipe } from '../images/recipe.ts';

export const DELIVERY: readonly Recipe[] = [];
