/** English warnings and errors for authors. Ids and placeholder names are public. */
export const messages = {
  'attribute.invalid': '{attribute}="{value}" is not {allowed}; using {used}',
  'attribute.replaced': '{attribute}="{value}": {why}; using {used}',
  'attribute.unknown': '<{tag}> has no attribute {attribute}',
  'attribute.missing-unit': 'a number without a unit is in milliseconds, and a comma separates list items',
  'attribute.ambiguous-number': 'this number is ambiguous, so write it without thousands separators',
  'attribute.unused-names': 'there are not enough nodes for {names}',
  'attribute.curly-quotes': 'with curly quotes the value ends at the first space, so use straight quotes',
  'attribute.none': 'none',
  'allowed.integer': 'a whole number{range}',
  'allowed.number': 'a number{range}',
  'allowed.share': 'a fraction{range} or a percentage',
  'allowed.duration': 'a duration such as 150ms or 2s{range}',
  'allowed.duration-or-end': 'a duration such as 150ms or 2s{range}, or end',
  'allowed.duration-or-never': 'a duration such as 150ms or 2s{range}, or never',
  'allowed.duration-range': 'two durations, low then high{range}',
  'allowed.keywords': 'a list of {words}',
  'allowed.nothing': 'supported here (there are no options)',
  'allowed.numbers': 'a list of numbers{range}',
  'allowed.durations': 'a list of durations such as 150ms or 2s{range}',
  'allowed.list': 'a list of at most {most} items',
  'allowed.groups': 'groups of nodes separated by |',
  'allowed.keyword': 'one of {words}',
  'allowed.string': 'a string of at most {most} characters',
  'allowed.boolean': 'present or absent',
  'allowed.range': ' from {low} to {high}',
  'allowed.min': ' of at least {low}',
  'allowed.max': ' of at most {high}',
  'command.invalid': 'command="{value}": {why}',
  'command.too-long': 'longer than 4096 characters',
  'command.unclosed-quote': 'a quote is not closed',
  'command.too-many': 'more than 32 commands',
  'command.missing-action': 'the action is missing',
  'command.missing-hyphens': 'a command must start with two hyphens, as in --crash',
  'command.invalid-action': 'the action must be a single word',
  'command.invalid-argument': 'an argument name must be a single word',
  'command.multiple-targets': 'an action takes one target; separate actions with a semicolon, as in crash n1; crash n2',
  'command.unnamed-value': 'a value needs its name, as in slow api factor=3 or scale api replicas=3',
  'command.view-in-fault': 'this command only controls the playback, and breaks nothing',
  'command.pause-in-fault': 'pause only pauses the playback, so write freeze to pause a node',
  'command.invalid-seek': 'seek needs a time such as 2s',
  'command.invalid-step': 'step needs a whole number',
  'command.invalid-pace': 'pace needs a number of milliseconds, such as 20',
  'command.fixed-setting': '"{name}" is not a setting that can change during a run',
  'command.invalid-value': '{name} must be {allowed}',
  'step.until-and-message': 'data-ds-message already says where the step stops',
  'step.until-too-early': 'it is before the step starts',
  'child.too-many': 'There are more than 256 timed children; the rest are ignored',
  'child.also-step': '{child} cannot be both a child and a reading step; it is ignored',
  'child.blank-line':
    'A blank line closed the diagram before {child}, which was moved back inside. Remove the blank line',
  'child.invalid-time': '{child} time="{value}" is not a duration such as 2s; it is ignored',
  'child.negative-time': '{child} time="{value}" is before the run starts; using 0',
  'child.invalid-command': '{child} do="{value}": {why}; it is ignored',
  'child.invalid-until':
    '{child} until="{value}" must be a time after the note starts, such as 2s; it stays until the next note',
  'child.invalid-still':
    '{child} still="{value}" must be a time while the note is shown, such as +50ms after its start; it is ignored',
  'child.truncated': '{child} is truncated to 280 characters',
  'child.no-effect': '{child} has no effect: {why}',
  'child.unknown-argument': '{child}: {action} does not accept {names}',
  'for.invalid': 'for="{value}": {why}. Use the ids of diagrams on this page, separated by spaces',
  'for.unknown-id': 'no element has the id "{id}"',
  'for.not-a-diagram': 'no diagram has the id "{id}"',
  'sync.failed': '{attribute}="{value}": {why}; this diagram runs independently',
  'sync.unknown-diagram': 'no diagram has this id. Use the id of another diagram on this page',
  'sync.cycle': 'the diagrams would follow each other in a cycle. Remove sync from one of them',
  'saved-run.load-failed': '{attribute}="{value}": {why}; using the attributes instead',
  'saved-run.invalid-link': 'The saved run in the URL cannot be read: {why}; showing the default run',
  'saved-run.file-too-large': 'the file is larger than 8 MB',
  'saved-run.corrupt': 'it is truncated or corrupt',
  'saved-run.invalid-time': 'the snapshot time is out of range',
  'saved-run.too-large': 'the snapshot is larger than 64 KB',
  'saved-run.too-many-actions':
    'the run has {count} actions, but a saved run holds at most {most}. Repeat the run with fewer actions',
  'saved-run.too-long-for-link':
    'the run is larger than the 64 KB that a link holds. Repeat it with fewer actions, or save it with export("ds-json")',
  'error.no-webgl': 'view="3d" is not available: {why}; showing the 2D view',
  'error.load-layout': 'Please reload the page. The graph layout could not be loaded: {why}',
  'error.load-controls': 'Please reload the page. The controls could not be loaded: {why}',
  'error.load-language': 'Please reload the page. The translation for lang="{value}" could not be loaded: {why}',
  'error.model-stopped': 'The model stopped: {why} ({where}, scenario {scenario})',
  'error.did-you-mean': '{why}. Did you mean {other}?',
  'error.missing-node': '{why}. To get that node, write {attribute} on the diagram',
};

/** Loaded with the code that reads or replays a saved run. */
export const savedRunMessages = {
  'saved-run.other-version':
    'This run was saved by version {saved} and is replayed by version {version}, so the result may differ',
  'saved-run.incomplete': 'Part of the saved run could not be used, so this run differs from it',
  'saved-run.older-rules': 'The simulation rules were corrected after this run was saved, so the result may differ',
  'saved-run.newer-rules': 'This run was saved with newer simulation rules, so the result may differ',
  'saved-run.invalid-url': 'not a valid URL',
  'saved-run.invalid-protocol': 'only http and https URLs are supported',
  'saved-run.http-status': 'the server responded with {status}',
  'saved-run.invalid-encoding': 'the file must be uncompressed JSON, saved as UTF-8',
  'saved-run.too-deep': 'the data is nested more than 16 levels deep',
  'saved-run.file-not-json': 'the file is not JSON. Save the run with export("ds-json")',
  'saved-run.newer-format': 'its format is newer than this version of the library',
  'saved-run.invalid-format': 'not a run saved by export("ds-json")',
  'saved-run.unknown-scenario': 'the snapshot uses the unknown scenario {value}',
  'saved-run.missing-config': 'the snapshot is missing config or actions',
  'saved-run.missing-time': 'the snapshot is missing time or hash',
  'saved-run.invalid-action': 'an action in the snapshot is not an object',
  'saved-run.incomplete-action': 'an action in the snapshot has no name or time',
  'saved-run.not-a-time':
    '{name} is {value}, but must be a number of milliseconds that is at least 0 and has no quotes, such as 2250',
  'saved-run.too-many-for-html':
    'the run has {count} actions and notes, but HTML holds at most {most}. Repeat it with fewer actions, or save it with export("ds-json")',
  'saved-run.too-long-for-html':
    'an action of the run is longer than the {most} characters that HTML holds. Save the run with export("ds-json"), and open it with src',
  'saved-run.not-json': 'the snapshot is not JSON',
  'saved-run.wrong-element': 'the snapshot is for {other}, not {tag}',
};

/** Loaded with the checks that report them. */
export const checkMessages = {
  'markup.unknown-tag': 'Unknown element {tag}',
  'markup.unclosed-tag':
    'The closing tag </{tag}> is missing, so the rest of the page is inside the diagram. Custom elements cannot self-close: write <{tag}></{tag}>, not <{tag} />',
  'markup.unclosed-quote': '{attribute}: the closing quote is missing, so the value runs into the next attribute',
  'markup.duplicate-id':
    'Duplicate id "{value}": references to this diagram may go to an earlier <{tag}>. Use a unique id, or an <article> for each post',
  'markup.unknown-diagram': '{attribute}="{value}": no diagram on this page has this id. Choose from: {ids}',
  'markup.no-diagram-id': '{attribute}="{value}": no diagram on this page has an id. Add one to the diagram',
  'markup.not-a-button': '<{tag}> cannot send commands. Use a <button>',
  'markup.unsupported-child': '{child} is not shown inside a diagram. Move it after </{tag}>',
  'markup.outside-diagram':
    '{child} has no effect outside a diagram. A blank line may have closed the diagram early; if so, remove it',
  'markup.brief-note':
    '{child} is replaced before it can be read. Leave more time between notes, or slow the story down',
  'markup.argument-limit': '{child}: {name} must be {allowed}, so it was changed to fit that limit',
  'markup.cut-replaces':
    '{child} replaces the earlier partition, so {from} can reach {to} again. Set add="true" to keep both cuts, or add="false" if this is intended',
  'markup.fault-not-taken':
    'fault="{value}" is ignored, because this element does not take fault. Write scenario="none", and a child such as <ds-at time="1s" do="crash n1"></ds-at> for each request and fault',
  'markup.fault-in-script':
    'fault="{value}" is ignored, because a script shows only what its text says. Write the fault as a line of the script',
  'markup.fault-unread': 'fault="{value}": {why}; the step "{step}" is left out',
  'markup.fault-gave-up':
    'fault="{value}": the system was still reacting to step {step} when the search for its result gave up, after {seconds} s. The story stops before that result. Lower the rates or shorten the timers',
  'markup.not-for-node': '{action} does not apply to {name}',
  'markup.fault-too-long':
    'fault="{value}" has more than {most} steps, and the later ones are left out. Join actions with a semicolon, or use a second diagram',
  'markup.indented-child':
    '{child} became a code block, because it is indented after a blank line. Remove the blank lines or the indentation',
  'markup.outside-system': '{child} has no effect here. It must be inside <ds-system>',
  'markup.step-unknown-diagram':
    'data-ds-for="{value}": no diagram on this page has this id, so the step has no effect',
  'markup.steps-without-diagram': 'The first child of <ds-steps> must be its diagram',
  'markup.misplaced-alternative':
    'data-ds-alternative works only on a command button in a reading step, and not in a challenge. Move the button, or remove the attribute',
  'markup.answer-outside-step':
    'data-ds-answer works only inside a reading step. Move it into the element that has data-ds-for',
  'markup.moment-outside-step':
    'data-ds-moment has no effect outside a reading step. Move it into an element with data-ds-for',
  'markup.moment-outside':
    '{child} on "{words}" is outside its step, so no clause is marked. Use a time from {from} ms and before {to} ms',
  'markup.moment-out-of-order':
    '{child} on "{words}" is out of order, so no clause is marked. Use a time after {before} ms, when the previous clause starts',
  'markup.point-outside-step':
    'data-ds-point has no effect outside a reading step. Move it into an element with data-ds-for',
  'markup.step-missing-for': 'A reading step must name its diagram: <{tag} data-ds-for="{id}">',
  'markup.until-without-unit': '{attribute} is in milliseconds, so the run ends almost immediately',
  'markup.message-without-script': 'only a <ds-script> has messages that a step can name. Use data-ds-time',
  'markup.message-on-other-branch':
    'that message is on a branch that does not play. Pick the branch with data-ds-do="choose …"',
  'markup.unknown-message': 'no message or note has this text',
  'markup.after-end': '{child} has no effect: the run ends earlier, at {end} ms',
  'markup.name-in-run': '{attribute}: the run depends on “{name}”. Change it in the <ds-at> of the figure’s source',
  'markup.unknown-node': '{attribute}: nothing is called “{name}” (nodes: {nodes}; other names: {words})',
  'markup.unknown-layer': '{attribute}: there is no layer or node “{name}” (layers: {layers}; nodes: {nodes})',
  'markup.unknown-role': '{attribute}: there is no node or role “{name}” (nodes: {nodes}; roles: {roles})',
  'markup.unknown-body': '{attribute}: there is no body “{name}” (bodies: {names})',
  'markup.idle-look':
    '{written} changed nothing in the picture "{picture}" at any moment that was checked. Remove it, or choose another picture',
  'markup.idle-cargo':
    '{written} changed nothing in the picture "{picture}" at any moment that was checked. Use a key that it draws: {kinds}',
  'markup.idle-loop': 'loop has no effect, because the story has no end. Set until to a time',
  'markup.idle-pace': 'auto-pace has no effect with reading steps or a challenge. Remove it',
  'markup.no-trail':
    '{attribute}: this diagram has no trail, so remove the attribute. Trails exist for {tags}, and for a protocol with the trail option',
  'markup.unfit-picture':
    '{attribute}="{value}" can only show {limit}, so “{used}” is drawn instead. Change the system, or choose another picture',
  'markup.outgrown-picture':
    '{attribute}="{value}" can only show {limit}, so at {time} ms “{used}” is drawn instead. Change the story, or choose another picture',
  'markup.unknown-cargo-kind': '{attribute}: there is no kind of cargo “{name}” (kinds: {names})',
  'markup.unknown-look': '{attribute}="{value}": the diagram does not show {name}',
  'markup.never-comes':
    '{attribute} did not come true between {from} and {until}, where the wait gives up: {why}. Change the condition, or put the action that causes it earlier',
  'markup.ends-with': 'it ends with {actual}',
  'markup.ends-without': '“{condition}” does not hold',
  'markup.unknown-condition': '“{name}” is not a readout, a setting or a named condition',
  'markup.setting-comparison': '{name} is a setting; compare it with = or !=',
  'markup.not-for-switch':
    '{attribute} does not work on the switch inside a diagram. For an ordinary slider, move it after </{tag}> and set for',
  'markup.second-switch': 'A diagram has only one switch. Move this <ds-slider> after </{tag}> and set for',
  'markup.invalid': '{attribute}: {why}',
  'markup.syntax': '{why}. Syntax: {form}',
  'markup.choices': '{why}. Choose from: {names}',
  'expect.failed': '{attribute}="{value}" at {time} ms: {why}',
  'expect.failed-before-step': '{attribute}="{value}" just before the next step at {time} ms: {why}',
  'expect.actual-value': '{name} is {actual}; change the time or the expectation',
  'expect.unknown-readout': '{name} is not a readout; use one of {names}',
  'expect.syntax': 'write comparisons separated by semicolons, such as a=0; b>=1',
  'expect.invalid-value': 'compare {name} with a value such as {example}',
  'expect.not-numeric': 'only numbers can be compared with < or >; use = or !=',
  'expect.after-end': 'the story ends at {end} ms; use an earlier time',
  'expect.event-limit': 'only the first {count} events are checked; use an earlier time',
};

export const gestureMessages = {
  'gesture.invalid': '{attribute}: {why}',
  'gesture.not-a-control': 'this element is not a control. Move it to a <ds-slider> or to a button with a command',
  'gesture.unknown': 'unknown gesture',
  'gesture.needs-slider': '{kind} works only on a <ds-slider>',
  'gesture.needs-button': '{kind} works only on a button',
  'gesture.needs-drop': 'the command of the button must include drop or delay, such as --drop n1>n2',
  'gesture.needs-target': 'it needs a target',
  'gesture.unknown-node': 'the picture has no node called {name}',
  'gesture.no-link': 'the picture has no such link. Name two nodes that a link joins',
  'gesture.no-part': 'the picture has no {part} for {name}. Name a node that has one',
  'gesture.no-track': 'the slider does not move that object. Name one that it moves, or remove the gesture',
};

export const fenceMessages = {
  'fence.line': 'Code fence, line {line}: {why}',
  'fence.forbidden-tag': '<{tag}> is not allowed here. Move it outside the fence',
  'fence.undefined-tag':
    '<{tag}> is not allowed here. If it is a protocol, load the file that defines it first. Otherwise move it outside the fence',
  'fence.forbidden-attribute': '{attribute} is not allowed on <{tag}> here. Remove it',
  'fence.unclosed-tag': '<{tag}> is missing a closing quote or >',
  'fence.unsupported-entity': '{value} is not supported here. Type the character itself',
  'fence.too-long': 'It is longer than {most} characters. Split it into several fences',
  'fence.empty': 'It is empty. Write markup, a flowchart, or a flow such as users > api > db',
  'fence.unknown-tag': 'Unknown element {tag}',
  'fence.too-deep': 'Elements are nested more than 16 levels deep',
  'fence.did-you-mean': '{why}. Did you mean {other}?',
};
