/** Failures with their reasons, then the closing line. */
export default async function* report(source) {
  let passed = 0;
  let failed = 0;
  let skipped = 0;
  for await (const { type, data } of source) {
    const isTest = data?.details?.type !== 'suite';
    // Why a file could not even be read.
    if (type === 'test:stderr') yield data.message;
    if (type === 'test:pass' && isTest) data.skip === undefined ? (passed += 1) : (skipped += 1);
    const error = data?.details?.error;
    // A suite fails with its tests, or by itself before they begin.
    if (type === 'test:fail' && (isTest || error.failureType !== 'subtestsFailed')) {
      failed += 1;
      yield `\n✗ ${data.name}\n    ${(error.cause?.stack ?? error.stack ?? String(error)).split('\n').slice(0, 8).join('\n    ')}\n`;
    }
  }
  yield `\n${passed} passed, ${failed} failed${skipped ? `, ${skipped} skipped` : ''}\n`;
}
