/** The editor block. It stores one diagram's plain markup, so that the fallback text survives without the plugin. */
(({ blocks, blockEditor, components, element, i18n }, tags) => {
  const { createElement: h, RawHTML, useEffect, useRef } = element;
  const { __ } = i18n;
  const names = Object.keys(tags).filter((tag) => tags[tag].attributes.scenario);

  const parsed = (markup) => new window.DOMParser().parseFromString(markup, 'text/html').body;
  const diagramIn = (body) => body.querySelector(names.join());

  /** WordPress treats the first `>` as the end of a tag, so the post would break if the plugin were deactivated. */
  const escapeValues = (markup) =>
    markup
      // The editor would reject the block on reopening if a flowchart had a bare `<-->`.
      .replace(/<(?![a-z/!])/gi, '&lt;')
      .replace(
        /<[a-z](?:[^<>"']|"[^"]*"|'[^']*')*>/gi,
        (tag) => `<${tag.slice(1, -1).replaceAll('<', '&lt;').replaceAll('>', '&gt;')}>`,
      );

  /** Copies our markup and nothing that could run script: an administrator may be reviewing an author's post. */
  const copied = (node, page) => {
    if (node.nodeType === 3) return page.createTextNode(node.data);
    const known = node.localName?.startsWith('ds-') && tags[node.localName];
    const copy = page.createElement(
      known || /^(?:pre|br|p|div|button)$/.test(node.localName) ? node.localName : 'span',
    );
    for (const { name, value } of node.attributes ?? [])
      if (
        /^(?:slot|lang|data-ds-[a-z-]+)$/.test(name) ||
        (known && (name === 'id' || Object.hasOwn(known.attributes, name)))
      )
        copy.setAttribute(name, value);
    for (const child of node.childNodes) copy.append(copied(child, page));
    return copy;
  };

  function Preview({ content }) {
    const place = useRef();
    useEffect(() => {
      const nodes = [...parsed(content).childNodes];
      // Debounce typing.
      const timer = setTimeout(
        () => place.current.replaceChildren(...nodes.map((node) => copied(node, place.current.ownerDocument))),
        400,
      );
      return () => clearTimeout(timer);
    }, [content]);
    return h('div', { ref: place });
  }

  function Edit({ attributes: { content = '' }, setAttributes }) {
    const diagram = diagramIn(parsed(content));
    const tag = diagram?.localName ?? '';
    const choose = (next) => setAttributes({ content: `<${next}>\n${tags[next].summary ?? ''}\n</${next}>` });
    const setScenario = (scenario) => {
      if (scenario) diagram.setAttribute('scenario', scenario);
      else diagram.removeAttribute('scenario');
      setAttributes({ content: diagram.ownerDocument.body.innerHTML });
    };
    const option = (value) => ({ value, label: value.replace(/^ds-/, '').replaceAll('-', ' ') });
    return h(
      'div',
      blockEditor.useBlockProps(),
      h(components.SelectControl, {
        label: __('Diagram', 'ds-elements'),
        value: tag,
        options: [{ value: '', label: __('Choose one', 'ds-elements'), disabled: true }, ...names.map(option)],
        onChange: choose,
      }),
      diagram &&
        h(components.SelectControl, {
          label: __('Scenario', 'ds-elements'),
          value: diagram.getAttribute('scenario') ?? '',
          options: [{ value: '', label: __('Automatic', 'ds-elements') }, ...tags[tag].attributes.scenario.map(option)],
          onChange: setScenario,
        }),
      diagram && h(Preview, { content }),
      h(components.TextareaControl, {
        label: __('Markup', 'ds-elements'),
        help: __(
          'Attributes, timed actions and notes. You can paste markup from the ds-elements editor.',
          'ds-elements',
        ),
        value: content,
        rows: 6,
        onChange: (next) => setAttributes({ content: next }),
      }),
    );
  }

  blocks.registerBlockType('ds-elements/diagram', {
    edit: Edit,
    save: ({ attributes }) => h(RawHTML, null, escapeValues(attributes.content ?? '')),
  });
})(window.wp, window.dsElementsTags);
