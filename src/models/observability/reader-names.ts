/**
 * Takes the private values out of the names in a trace. The rest of a file is never kept, but its names are drawn,
 * saved and published, and many tracers put a whole URL or database query in them.
 */
import type { RawSpan } from './reader-fields.ts';

/** Stands for a value that was left out. */
const gap = '…';
const longestName = 64;

const isSql = (name: string): boolean =>
  /\b(?:select\b.*\sfrom|insert\s+into|update\s.*\sset|delete\s+from|where|values)[\s(]/i.test(name) ||
  /^(?:SELECT|CALL|EXEC|EXECUTE)\s/.test(name);

/** A URL may have the signs that mark a value in their encoded form. */
const withPlainSigns = (name: string): string => name.replace(/%(?:2[237f]|3[adf]|40)/gi, decodeURIComponent);

const withoutCredentials = (name: string): string =>
  name
    .replace(/(?<=\/\/)(?:[^\s/:]*:(?!(?<=https?:\/\/[^\s/]*)\d+\/)\S*|[^\s/]*)@/g, '')
    .replace(/[^\s/:]+:\S+@(?=\w+\()/g, '');

/** The `?` of a route such as `/{id?}` or of a prepared statement stays, and so does `UsersController#show`. */
const withoutQuery = (name: string): string => name.replace(/(?:(?<=[^\s(=,])\?(?=[^\s/,;)}]|;\S)|#(?<=\/\S*)).*/, '');

/** In SQL, double quotes and backticks also surround the names of tables and columns. */
const withBareIdentifiers = (sql: string): string =>
  sql.replace(/(?<=\b(?:from|join|into|update|table) |\.)"(\w+)"|"(\w+)"(?=\.)|`(\w+)`/gi, '$1$2$3');

/** A tracer may cut a name before its closing quote. The apostrophe of `user's cart` opens nothing. */
const withoutQuoted = (name: string): string =>
  name.replace(
    /(?<!\p{L}(?<!\b[bu]))'(?:\\.|''|[^'])*'?|"(?:\\.|""|[^"])*"?|`[^`]*`?|\$\$.*?(?:\$\$|$)|[“„‘«「][^“”’»」]*.?/gu,
    gap,
  );

const withoutSqlValues = (sql: string): string =>
  withoutQuoted(withBareIdentifiers(sql).replace(/(?<=\p{L})'/gu, " '"))
    .replace(/\/\*.*?(?:\*\/|$)|--.*/g, '')
    .replace(/(?<![\w$?:@])(?:0x[\da-f]+|\d[\d.]*)\b/gi, gap);

/** Values without quotes, which their place or their form gives away. */
const bareValues = [
  /(?<=\w=)[^\s,;&)}?$…][^\s,;&)}]*/g, // The value of a pair, as in `;jsessionid=…`
  /(?<=\bbearer |\b(?:authorization|cookie|password|secret|token|api[-_]?key): ).+/gi, // A header
  /(?<=^(?:hm?set|mset|p?setex|setnx|[lr]push|[sxz]add|set(?= \S+:)) \S+ ).+/gi, // What a Redis command stores
  /(?<=^AUTH |^(?:SET|PUBLISH) \S+ ).+/g, // In lower case, these commands are ordinary words.
  /[\p{L}\d._%+'-]+@[\p{L}\d-]+\.[\p{L}\d.-]*/gu, // An email address
  /eyJ[\w-]{8}[\w.-]*/gi, // A JSON Web Token
  /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{0,12}/gi, // A UUID
  /(?<![a-z\d])(?=[a-f:]*\d)(?:[\da-f]{0,4}:){2,7}(?:\d{1,3}(?:\.\d{1,3}){3}|[\da-f]{1,4}|(?<=::))(?![a-z\d])/gi, // An IPv6 or MAC address
];

/** These come last, because a key that has lost its digits would look like a word. */
const numbers = [
  /\d{1,3}(?:[._-]\d{1,3}){3}(?!\d)/g, // An IPv4 address, also as a part of a host's name
  /(?<![\p{L}\d])\d(?:[ .-]?\d){3,}(?![\p{L}\d])|\d{6,}/gu, // A long number, such as that of a customer or a phone
  /(?<=(?<!http)\/)\d+(?![^\s/])/gi, // A number in a path
];

/** Unlike a name such as `GetS3ObjectMetadataV2`, a key or a hash has digits all over, or hardly any syllables. */
function looksRandom(word: string): boolean {
  const digits = word.match(/\d+/g) ?? [];
  const syllables = word.match(/[A-Z]?[a-z]{2,}|[A-Z][a-z]/g)?.filter((each) => /[aeiouy]/i.test(each)) ?? [];
  const isOneWord = /^[A-Z]+$/.test(word);
  return digits.length > 2 || (!isOneWord && syllables.join('').length < 0.6 * word.length);
}

/** Hyphens and underscores usually separate words, but in a mix of both cases and digits they may be part of a key. */
const withoutKeys = (name: string): string =>
  name
    .replace(/[\w-]{16,}/g, (run) => (/[a-z][A-Z]/.test(run) && /\d/.test(run) && looksRandom(run) ? gap : run))
    .replace(/([A-Za-z\d]{16,})[\w+=-]*/g, (all, word: string) => (looksRandom(word) ? gap : all));

const without = (patterns: readonly RegExp[], name: string): string =>
  patterns.reduce((rest, pattern) => rest.replace(pattern, gap), name);

/** A name without its query, its quoted values, its addresses, and what looks like an id or a key. */
export function publicName(written: string): string {
  const name = withoutCredentials(withPlainSigns(written.replace(/\s+/g, ' ')));
  const unquoted = withoutQuery(isSql(name) ? withoutSqlValues(name) : withoutQuoted(name));
  const bare = without(numbers, withoutKeys(without(bareValues, unquoted)));
  // It is shortened last, because a part of a value could not be recognised.
  return (
    bare
      .replace(/…[.:…]*…/g, gap)
      .replace(/ +/g, ' ')
      .trim()
      .slice(0, longestName) || gap
  );
}

/** Services that differ only in a private value, such as their address, are numbered so that they stay apart. */
function publicServiceNames(services: readonly string[]): ReadonlyMap<string, string> {
  const names = new Map(
    services.filter((each) => each === '' || publicName(each) === each).map((each) => [each, each]),
  );
  const taken = new Set(names.values());
  for (const service of services.filter((each) => !names.has(each))) {
    const bare = publicName(service);
    const stem = /\p{L}/u.test(bare) ? bare : 'service';
    let name = stem;
    for (let number = 2; taken.has(name); number++) name = `${stem.slice(0, longestName - 5)} ${number}`;
    names.set(service, name);
    taken.add(name);
  }
  return names;
}

export function withPublicNames(spans: readonly RawSpan[]): readonly RawSpan[] {
  const services = new Set(spans.flatMap(({ service, remote, namespace }) => [service, remote, namespace]));
  const names = publicServiceNames([...services]);
  return spans.map((span) => ({
    ...span,
    name: publicName(span.name),
    service: names.get(span.service)!,
    remote: names.get(span.remote)!,
    namespace: names.get(span.namespace)!,
  }));
}
