import { beforeAll, type RunnerTask } from 'vitest';

/** A quorum that is lost one time in two is lost: these tests get one attempt, whatever their project or their own options allow. */
const ABOUT_QUORUM = /^test\/(?:cluster|app\/operator)\//;

const forbidRetries = (task: RunnerTask): void => {
  task.retry = 0;
  if (task.type === 'suite') task.tasks.forEach(forbidRetries);
};

// oxlint-disable-next-line no-empty-pattern -- Vitest reads the fixtures that a hook wants from this pattern.
beforeAll(({}, suite) => {
  if (ABOUT_QUORUM.test(suite.file.name)) forbidRetries(suite);
});
