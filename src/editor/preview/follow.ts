import type { Session } from '../session.ts';

export function follow(session: Session): void {
  let shown: Session['post'] | undefined;
  const update = (): void => {
    if (shown !== session.post) void session.preview.show((shown = session.post));
  };
  session.subscribe(update);
  update();
}
