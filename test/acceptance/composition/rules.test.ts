/** Every tag, figure and step of the guide follows the rules of composition, at 720 and 390 px and through its story. */
import { assertNoneBut } from '../../exceptions.ts';
import { slugs } from '../../golden.ts';
import { findingsOf } from './findings.ts';
import { knownFaults } from './known-faults.ts';
import { stories } from './stories.ts';

describe('the rules of composition', () => {
  for (const slug of slugs)
    it(`hold in every story of ${slug}`, async () => {
      const findings: string[] = [];
      for (const story of stories) if (story.slug === slug) findings.push(...(await findingsOf(story)));
      assertNoneBut(findings, knownFaults[slug]);
    });
});
