/** Diagrams on a page share one WebGL context, and do no work while off screen. */
import { DsDiagram } from '../../../src/elements/base/diagram.ts';
import { assert } from '../../assert.ts';
import { needs } from '../../driver.ts';
import { isDeep } from '../../options.ts';
import { clear, elements, figureIn, frames, inside, isRepresentative, put, until } from '../support.ts';
import type { Figure } from '../support.ts';

const contexts: object[] = [];
let lost = 0;
for (const Surface of [HTMLCanvasElement, OffscreenCanvas]) {
  const prototype = Surface.prototype as { getContext(kind: string, ...rest: unknown[]): object | null };
  const { getContext } = prototype;
  prototype.getContext = function (this: EventTarget, kind: string, ...rest: unknown[]): object | null {
    const context = getContext.call(this, kind, ...rest);
    if (context && kind.startsWith('webgl') && !contexts.includes(context)) {
      contexts.push(context);
      this.addEventListener('webglcontextlost', () => {
        lost += 1;
      });
      this.addEventListener('contextlost', () => {
        lost += 1;
      });
    }
    return context;
  };
}

let draws = 0;
for (const name of ['drawElements', 'drawArrays', 'drawElementsInstanced', 'drawArraysInstanced', 'clear'] as const) {
  const prototype = WebGL2RenderingContext.prototype as unknown as { [name: string]: (...rest: unknown[]) => unknown };
  const original = prototype[name]!;
  prototype[name] = function (this: unknown, ...rest: unknown[]) {
    draws += 1;
    return original.apply(this, rest);
  };
}

const realFrame = requestAnimationFrame.bind(globalThis);
let asked = 0;
globalThis.requestAnimationFrame = (callback) => {
  asked += 1;
  return realFrame(callback);
};

/** Waits for frames without incrementing the `requestAnimationFrame` counter. */
async function quietFrames(count: number): Promise<void> {
  for (let i = 0; i < count; i++) await new Promise((resolve) => realFrame(resolve));
}

/** Counts the frame requests and draw calls during `count` frames. */
async function workIn(count: number): Promise<{ asked: number; draws: number }> {
  asked = draws = 0;
  await quietFrames(count);
  return { asked, draws };
}

/** Waits for `count` consecutive frames without a frame request or draw call. */
async function untilIdle(what: string, count = 20): Promise<void> {
  for (let idle = 0, left = 600; idle < count; left--) {
    assert.ok(left > 0, `${what}: it never comes to rest`);
    const work = await workIn(1);
    idle = work.asked + work.draws === 0 ? idle + 1 : 0;
  }
}

const painters = async () => {
  const renderer = (await DsDiagram.page(document).renderer()) as unknown as {
    readonly info: { readonly painters: number; readonly contexts: number };
  };
  return () => renderer.info;
};

/** Runs the garbage collector if the browser exposes it. */
async function collect(refs: readonly WeakRef<object>[]): Promise<void> {
  const { gc } = globalThis as { gc?: (how: { readonly type: 'major'; readonly execution: 'async' }) => Promise<void> };
  const turn = () => quietFrames(1);
  for (let i = 0; i < 60; i++) {
    // Collect in a separate task. A synchronous collection would treat stale stack values as references.
    await gc?.({ type: 'major', execution: 'async' });
    await turn();
    // `deref()` keeps its target alive until the end of the turn, so the next collection must wait for another.
    if (refs.every((ref) => !ref.deref())) return;
    await turn();
  }
}

/** A separate function, so that no test variable retains the element. */
async function comeAndGo(tag: string, at: number, box: HTMLElement, refs: WeakRef<object>[]): Promise<void> {
  const figure = document.createElement(tag) as HTMLElement as Figure;
  figure.id = `come-${at}`;
  figure.setAttribute('view', '3d');
  refs.push(new WeakRef(figure));
  box.append(figure);
  // Only a few elements live long enough to render.
  if (at % 40 === 0) await until(() => inside(figure).querySelector('.canvas canvas') !== null, 'a 3D surface');
  else if (at % 10 === 0) await quietFrames(1);
  figure.remove();
}

/** Browsers keep at most 16 contexts alive. */
const many = isDeep ? 64 : 18;

/** An element is removed once it has rendered, at once, or after a frame. */
const lives = (tag: string): number[] => (isRepresentative(tag) ? [...Array(41).keys()] : [0, 1, 10]);

describe('many diagrams', () => {
  afterEach(clear);

  it('share one context, and are idle while off screen or paused', async function () {
    const one = (at: number) =>
      `<${elements[at % elements.length]!.tag} view="3d" loading="eager" paused seed="${at}" style="display:block;width:320px"></${elements[at % elements.length]!.tag}>`;
    const box = put(
      `<div style="display:grid;grid-template-columns:repeat(3,320px);gap:8px">${Array.from({ length: many }, (_, at) => one(at)).join('')}</div><div style="height:20000px"></div>`,
      1000,
    );
    const figures = [...box.querySelectorAll<Figure>(elements.map(({ tag }) => tag).join())];
    assert.equal(figures.length, many);
    await Promise.all(figures.map((figure) => figure.ready));
    const info = await painters();
    const near = () => figures.filter((figure) => figure.engine.visibility.state.near).length;
    await until(() => near() > 3 && info().painters >= near(), 'a 3D painter for each near one', 1500);
    await until(() => inside(figures[0]!).querySelector('.canvas canvas') !== null, 'a 3D surface in view');
    assert.equal(contexts.length, 1, 'contexts');
    assert.equal(lost, 0);
    // They play only from here, because software rendering would slow the start of the others.
    await untilIdle('before playing', 2);
    for (const figure of figures) figure.play();
    asked = draws = 0;
    for (let left = 600; left > 0 && draws === 0; left--) await quietFrames(1);
    assert.ok(asked > 0 && draws > 0, 'what is in view plays');

    scrollTo(0, document.documentElement.scrollHeight);
    await untilIdle('out of view');
    assert.ok(info().painters <= near() + 3, `${info().painters} painters`);
    assert.ok(
      figures.every((figure) => figure.playing),
      'they are still meant to run',
    );

    scrollTo(0, 0);
    await until(() => draws > 0, 'drawing again', 120);
    for (const figure of figures) figure.pause();
    await untilIdle('paused in view');
    assert.equal(contexts.length, 1);
    assert.equal(lost, 0);
  });

  it('leave no painters, global listeners or retained elements after being removed', async function () {
    const listening = new Map<string, number>();
    const count = (target: EventTarget, where: string) => {
      const { addEventListener, removeEventListener } = target;
      const held = new Map<unknown, Set<string>>();
      const change = () =>
        listening.set(
          where,
          [...held.values()].reduce((sum, types) => sum + types.size, 0),
        );
      target.addEventListener = function (this: EventTarget, type: string, listener: unknown, ...rest: unknown[]) {
        const types = held.get(listener) ?? new Set();
        held.set(listener, types.add(type));
        (rest[0] as AddEventListenerOptions | undefined)?.signal?.addEventListener('abort', () =>
          target.removeEventListener(type, listener as EventListener),
        );
        change();
        (addEventListener as (...all: unknown[]) => void).call(target, type, listener, ...rest);
      } as typeof target.addEventListener;
      target.removeEventListener = function (this: EventTarget, type: string, listener: unknown, ...rest: unknown[]) {
        const types = held.get(listener);
        types?.delete(type);
        // The map must not keep a diagram alive.
        if (types?.size === 0) held.delete(listener);
        change();
        (removeEventListener as (...all: unknown[]) => void).call(target, type, listener, ...rest);
      } as typeof target.removeEventListener;
      return () => {
        target.addEventListener = addEventListener;
        target.removeEventListener = removeEventListener;
      };
    };
    const stops = [count(document, 'document'), count(globalThis as unknown as EventTarget, 'window')];
    const removed = new Map<string, WeakRef<object>[]>();
    try {
      for (const { tag } of elements) {
        const refs = removed.set(tag, []).get(tag)!;
        const box = put('');
        for (const at of lives(tag)) await comeAndGo(tag, at, box, refs);
        await untilIdle(`${tag}, removed`, 10);
        assert.equal((await painters())().painters, 0, `${tag}: painters`);
        assert.equal(contexts.length, 1, `${tag}: contexts`);
        assert.equal(lost, 0);
        assert.equal(listening.get('document') ?? 0, 0, `${tag}: listeners on the document`);
      }
      assert.equal(listening.get('window') ?? 0, 0, 'listeners on the window');
    } finally {
      for (const stop of stops) stop();
    }
    await needs(this, 'garbage collection');
    await collect([...removed.values()].flat());
    for (const [tag, refs] of removed) {
      const kept = refs.flatMap((ref, at) => (ref.deref() ? [at] : []));
      assert.ok(kept.length === 0, `${tag}: kept are ${kept.join(', ')}`);
    }
  });

  it('render again after the last one has been removed', async () => {
    const figure = figureIn(put('<ds-raft-cluster view="3d"></ds-raft-cluster>'));
    await until(() => inside(figure).querySelector('.canvas canvas') !== null, 'a 3D surface');
    await frames(2);
    assert.equal(contexts.length, 1);
    assert.equal((await painters())().painters, 1);
  });
});
