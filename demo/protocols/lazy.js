// Loads each of the guide's protocols when its chapter nears the viewport, so the first screen does not pay for them.
const nextFrame = () => new Promise(requestAnimationFrame);

/** A link scrolls smoothly, and flies past the chapters on its way. */
async function slowedDown() {
  await nextFrame();
  for (let before = Infinity; Math.abs(scrollY - before) > innerHeight / 4; await nextFrame()) before = scrollY;
}

for (const tag of ['mug-clocks', 'mug-race']) {
  // A scene is hidden until its step is near, so watch its chapter.
  const diagram = document.querySelector(tag);
  let isNear = false;
  const nearby = new IntersectionObserver(
    async (entries) => {
      isNear = entries.at(-1)?.isIntersecting === true;
      if (isNear) await slowedDown();
      if (isNear) await import(`./${tag}.js`);
    },
    { rootMargin: '150% 0px' },
  );
  if (diagram) nearby.observe(diagram.closest('section') ?? diagram);
}
