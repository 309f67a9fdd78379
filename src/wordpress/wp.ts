/** The parts of WordPress's `wp` global that the block uses. All of them exist since WordPress 6.1. */

export const blockName = 'ds-elements/diagram';

export interface Attributes {
  readonly content?: string;
  /** The plugin adds this style to the block's script or system when it renders the post. */
  readonly heights?: string;
}

export interface Block {
  readonly name: string;
  readonly clientId: string;
  /** The content of a core block may be an object that converts to its HTML. */
  readonly attributes: { readonly content?: { toString(): string } };
}

interface Category {
  readonly slug: string;
  readonly title: string;
}

interface WordPress {
  readonly blocks: {
    registerBlockType(name: string, settings: object): void;
    createBlock(name: string, attributes: Attributes): Block;
    pasteHandler(paste: { HTML: string; mode: 'BLOCKS' }): Block[];
    getCategories(): Category[];
    setCategories(categories: Category[]): void;
  };
  readonly blockEditor: { readonly BlockControls: unknown; useBlockProps(props: object): object };
  readonly components: Record<
    'Button' | 'Placeholder' | 'SelectControl' | 'TextareaControl' | 'ToolbarButton',
    unknown
  >;
  readonly data: {
    subscribe(listener: () => void): void;
    select(store: 'core/block-editor'): {
      getBlock(id: string): Block;
      getSelectedBlockClientIds(): string[];
      getBlockParents(id: string, ascending: true): string[];
      getBlockRootClientId(id: string): string;
      getBlockIndex(id: string): number;
      canInsertBlockType(name: string, parentId: string): boolean;
      canRemoveBlock(id: string): boolean;
    };
    dispatch(store: 'core/block-editor'): {
      insertBlocks(blocks: Block[], index: number, parentId: string): void;
      replaceBlocks(id: string, blocks: Block[]): void;
      __unstableMarkNextChangeAsNotPersistent?(): void;
    };
  };
  readonly element: {
    readonly RawHTML: unknown;
    createElement(type: unknown, props: object | null, ...children: unknown[]): unknown;
    useEffect(effect: () => (() => void) | void, inputs: unknown[]): void;
    useMemo<T>(make: () => T, inputs: unknown[]): T;
    useRef<T>(initial: T): { current: T };
    useState<T>(initial: T): [T, (next: T | ((last: T) => T)) => void];
  };
  readonly i18n: { __(text: string, domain: 'ds-elements'): string };
}

export const { wp } = globalThis as unknown as { readonly wp: WordPress };

const script = new URL((document.currentScript as HTMLScriptElement).src);

/** The URL of one of the plugin's files. The query has the plugin's version. */
export const pluginUrl = (path: string): string => new URL(path + script.search, script).href;
