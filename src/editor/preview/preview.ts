/** Shows a post in an isolated frame, with a line below it that says where the picture differs from the text. */
import { Channel } from './channel.ts';
import type { FrameOptions } from './channel.ts';
import type { FigureState } from './frame/playback.ts';

interface Post {
  readonly html: string;
  readonly figures: readonly { readonly tag: string }[];
}

export class Preview extends Channel {
  constructor(host: HTMLElement, options: FrameOptions = {}) {
    super(host, options);
    this.frame.title = 'Preview';
    host.classList.add('preview-host');
  }

  async show(post: Post): Promise<void> {
    await this.call('show', { html: post.html, tags: post.figures.map(({ tag }) => tag) });
  }

  /** Pauses a figure at a time. */
  seek(figure: number, ms: number): Promise<void> {
    return this.call('seek', figure, ms);
  }

  reveal(figure: number): Promise<void> {
    return this.call('reveal', figure);
  }

  state(figure: number): Promise<FigureState> {
    return this.call('state', figure);
  }

  reset(): Promise<void> {
    return this.call('reset');
  }

  setTheme(theme: 'light' | 'dark'): Promise<void> {
    return this.call('setTheme', theme);
  }
}
