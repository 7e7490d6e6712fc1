import { expect, test } from 'vitest';
import { importsOf } from '../../../src/ansible/python/imports.ts';

const PACKAGE = 'ansible_collections.acme.tools.plugins.modules';

test.each([
  ['import json', ['json']],
  ['import ansible.module_utils.basic as b, os', ['ansible.module_utils.basic', 'os']],
  ['from a.b import c, d as e', ['a.b', 'a.b.c', 'a.b.d']],
  ['from a import (  # noqa\n    b,  # why\n    c as d,\n)', ['a', 'a.b', 'a.c']],
  ['from a import b, \\\n    c', ['a', 'a.b', 'a.c']],
  ['try:\n    from a import b\nexcept ImportError:\n    pass', ['a', 'a.b']],
  ['try: import a\nexcept ImportError: a = None', ['a']],
  [
    'from ..module_utils.api import Client',
    [`${PACKAGE.replace('.modules', '')}.module_utils.api`, `${PACKAGE.replace('.modules', '')}.module_utils.api.Client`],
  ],
  ['from . import other', [PACKAGE, `${PACKAGE}.other`]],
  ['# from a import b\nx = "import y"', []],
])('%j', (source, names) => {
  expect(importsOf(source, PACKAGE)).toEqual(names);
});
