import { expect, test } from 'vitest';
import { decodeIni, decodeTemplate, decodeText } from '../../../src/model/text/decode-text.ts';

const TEXT = 'name: Grüße 😀\nlast: "ÿ"\n';
const utf16 = Buffer.from(`\ufeff${TEXT}`, 'utf16le');

test.for<[how: string, bytes: Buffer]>([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16, little end first', utf16],
  ['UTF-16, big end first', Buffer.from(utf16).swap16()],
  ['UTF-16 without a mark', utf16.subarray(2)],
  ['with the line ends of an old Mac', Buffer.from(TEXT.replaceAll('\n', '\r'))],
])('%s', ([, bytes]) => {
  expect(decodeText(bytes, 'f')).toBe(TEXT);
});

test('the line ends of Windows stay', () => {
  expect(decodeText(Buffer.from('a\r\nb\r\n'), 'f')).toBe('a\r\nb\r\n');
});

test.for([
  ['a: 1\r\nb: Gr\xfc\xdfe\r\n', 2, 6],
  ['\xc4', 1, 1],
] as const)('another encoding is an error that names the place', ([text, line, col]) => {
  expect(() => decodeText(Buffer.from(text, 'latin1'), 'f.yml')).toThrow(
    expect.objectContaining({
      code: 'E_FILE',
      message: 'f.yml is not valid UTF-8',
      at: { file: 'f.yml', line, col },
      hint: 'save it as UTF-8',
    }),
  );
});

test('UTF-32 is named', () => {
  expect(() => decodeText(Buffer.from('a\0\0\0b\0\0\0'), 'f')).toThrow('f is encoded as UTF-32, which is not supported');
});

test('a template in an older encoding keeps its bytes', () => {
  expect(decodeTemplate(utf16, 'f')).toBe(TEXT);
  expect(decodeTemplate(Buffer.from('a: \xfc\n', 'latin1'), 'f')).toBe('a: \udcfc\n');
});

test('the comments of an INI file may be in another encoding, and nothing else', () => {
  expect(decodeIni(Buffer.from('# Gr\xfc\xdfe\na=1\n', 'latin1'), 'f')).toBe('# Gr??e\na=1\n');
  expect(() => decodeIni(Buffer.from('a=Gr\xfc\xdfe\n', 'latin1'), 'f')).toThrow('f is not valid UTF-8');
});

test('a template keeps its UTF-8 byte order mark, as in Ansible', () => {
  expect(decodeTemplate(Buffer.from('\ufeffa\n'), 'f')).toBe('\ufeffa\n');
});
