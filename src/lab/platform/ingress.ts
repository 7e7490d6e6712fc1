import type { Recipe } from '../images/recipe.ts';

export const INGRESS: readonly Recipe[] = [];
