import { describe, expect, test } from 'vitest';
import { goModOf } from '../../../src/lab/images/go.ts';
import { isRecent } from '../../../src/lab/images/toolchain.ts';

describe('go.mod of a module that only compiles others', () => {
  test('requires a module and its siblings at one version, and asks for the Go that they ask for', () => {
    const programs = { module: 'example.org/server', siblings: ['example.org/client'], version: 'v3.5.35', packages: {} };
    expect(goModOf(programs, { Go: '1.26.0' })).toBe(`module programs
go 1.26.0
require example.org/server v3.5.35
require example.org/client v3.5.35
`);
  });
  test("replaces Kubernetes' staging modules with their published versions", () => {
    const programs = { module: 'k8s.io/kubernetes', version: 'v1.37.3', stagingVersion: 'v0.37.3', packages: {} };
    const Replace = [
      { Old: { Path: 'k8s.io/api' }, New: { Path: './staging/src/k8s.io/api' } },
      { Old: { Path: 'example.org/old' }, New: { Path: 'example.org/fork' } },
    ];
    expect(goModOf(programs, { Go: '1.26.0', Replace })).toBe(`module programs
go 1.26.0
require k8s.io/kubernetes v1.37.3
replace k8s.io/api => k8s.io/api v0.37.3
`);
  });
});

test.for([
  ['go version go1.26.8 linux/amd64', true],
  ['go version go1.27 linux/arm64', true],
  ['go version go2.0.1 linux/amd64', true],
  ['go version go1.24.11 linux/amd64', false],
  ['go version devel +a1b2c3 linux/amd64', false],
] as const)('%s is new enough: %s', ([version, expected]) => {
  expect(isRecent(version)).toBe(expected);
});
