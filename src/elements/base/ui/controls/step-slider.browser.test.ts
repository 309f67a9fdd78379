import { sendKeys } from '@web/test-runner-commands';
import { assert } from '../../../../../test/assert.ts';
import { clear, figureIn, inside, put, until } from '../../../../../test/acceptance/support.ts';
import '../../../script/ds-script.ts';

const messages = 'A->>B: one\nB->>A: two\nA->>B: three\nB->>A: four\nA->>B: five';

describe('the slider of a script', () => {
  afterEach(clear);

  it('moves by one step for each arrow key, and stays within the script', async () => {
    const box = put(`<ds-script paused view="2d"><pre>sequenceDiagram\n${messages}</pre></ds-script>`, 720);
    const figure = figureIn(box, 'ds-script');
    await figure.ready;
    const slider = () => inside(figure).querySelector<HTMLElement>('.scrubber input');
    await until(() => slider() !== null, 'the slider');
    slider()!.focus();

    const steps: string[] = [];
    for (const press of [
      'Home',
      'ArrowRight',
      'ArrowUp',
      'ArrowRight',
      'ArrowLeft',
      'End',
      'ArrowRight',
      'Home',
      'ArrowDown',
    ]) {
      await sendKeys({ press });
      await figure.updateComplete;
      steps.push(/\d+/.exec(figure.engine.view.timeText(figure.engine.view.destination))?.[0] ?? '0');
    }
    assert.equal(steps.join(), '0,1,2,3,2,5,5,0,0');
  });
});
