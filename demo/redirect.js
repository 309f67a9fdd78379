// Sends the URLs of the two earlier editors to the editor, which knows a kind of link by its first parameter.
const { parameter = '', fallback = '' } = document.documentElement.dataset;
const given = new URLSearchParams(location.hash.slice(1));
const first = [parameter, given.get(parameter) ?? fallback];
given.delete(parameter);
location.replace(`editor.html#${new URLSearchParams([first, ...given])}`);
