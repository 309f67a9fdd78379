/** Reports runtime problems in a protocol: errors in the author's code, and nondeterminism. */
import type { Protocol } from '../../models/protocol/definition.ts';
import type { ProtocolConfig, ProtocolState } from '../../models/protocol/state.ts';
import type { DiagramParts } from '../base/parts.ts';
import { Run } from '../../story/run/run.ts';
import { defineMessages } from '../../story/text/message.ts';
import { strings } from '../../languages/en/protocol.ts';
import { problemsIn } from './protocol.words.ts';

type Parts = DiagramParts<ProtocolConfig, ProtocolState>;

const message = defineMessages(strings);

/** Long enough to reach any story's timed actions. The event limit bounds the work. */
const replayUs = 3_600_000_000;
const replayEvents = 200;

/** Stops the diagram at a failure, and lets it run again after a rewind. Warnings stay, because the code has not changed. */
function showProblems({ context: { problems }, session }: Parts): void {
  const { state } = session;
  for (const { topic, phrase, isFatal } of problemsIn(state, session.run.recipe.seed)) {
    const key = isFatal ? 'protocol' : `protocol ${topic}`;
    if (isFatal || !problems.has(key))
      problems.report(key, { code: 'invariant', topic, recoverable: !isFatal, phrase });
  }
  if (state.failure) {
    session.halted = true;
    // Pausing a follower would pause the diagram that it follows.
    if (!session.leader) session.clock.pause('author');
  } else if (problems.has('protocol')) {
    session.halted = false;
    problems.clear('protocol');
    session.pacer.wake();
  }
}

/** Replays the start of the story twice. The results differ if handlers read the clock or keep state outside the node. */
async function checkDeterminism({ context: { host, problems, settings }, session }: Parts): Promise<void> {
  await host.firstFrame;
  const { recipe } = session.run;
  const replay = (): string => {
    const { timeline } = new Run(session.concept, settings.specs, recipe);
    timeline.advance(replayUs, replayEvents);
    return timeline.hash();
  };
  const first = replay();
  // Lets Date.now() advance.
  await new Promise((resolve) => setTimeout(resolve, 20));
  if (replay() === first) return;
  const phrase = message('protocol.error.not-deterministic');
  problems.report('determinism', { code: 'invariant', topic: 'determinism', phrase });
}

export function supervise(parts: Parts, { lateFailureListeners }: Protocol): void {
  const { changes, host } = parts.context;
  changes.listen(() => {
    if (parts.session.hasRun) showProblems(parts);
  });
  const onLateFailure = (): void => {
    if (parts.session.hasRun && parts.session.state.failure && !parts.session.halted) changes.emit('jump');
  };
  host.addController({
    hostConnected: () => lateFailureListeners.add(onLateFailure),
    hostDisconnected: () => lateFailureListeners.delete(onLateFailure),
  });
  void checkDeterminism(parts);
}
