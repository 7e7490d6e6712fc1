// An import of node:fs would evaluate all that it exports, streams among them, which takes a tenth of the start-up time.
const { existsSync, readFileSync, writeSync } = process.getBuiltinModule('node:fs');

const argv = process.argv.slice(2);

/** Help pages are prebuilt files, so that printing one loads nothing else. */
const helpPage = (): string | undefined => {
  const typed = argv.slice(0, 2).join(' ');
  const name = /^(?:(\w+) )?(?:-h|--help)$/.exec(typed);
  const page = `${import.meta.dirname}/help/${name?.[1] ?? 'kplay'}.txt`;
  return name && argv.length <= 2 && existsSync(page) ? readFileSync(page, 'utf8') : undefined;
};

const page = helpPage();
if (page !== undefined) writeSync(1, page);
else process.exitCode = await (await import('./start.ts')).start(argv);
