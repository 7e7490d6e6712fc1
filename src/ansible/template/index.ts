export { type FileKind, SpeculationRejected, type TemplateIo } from './io.ts';
export type { Inspection } from './language/inspect.ts';
export { controllerIo, type ControllerIoOptions } from './controller-io.ts';
export type { Difference, OnDifference } from './difference.ts';
export { isTemplate } from './language/syntax.ts';
export { type ResolveOptions, Templar, type TemplarOptions } from './templar.ts';
