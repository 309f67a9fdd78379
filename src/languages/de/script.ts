/** German strings for `<ds-script>`. */
import type { reasons } from '../../models/script/reasons.ts';
import type * as english from '../en/script.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english, keyof typeof reasons> = {
  'script.title': 'Sequenzdiagramm',
  'script.subtitle': '{participants} Teilnehmer',
  'script.opening': 'Ein Skript, keine Simulation',
  'script.opening.rest': 'Es spielt die Nachrichten so ab, wie sie geschrieben wurden.',
  'script.step': 'Schritt',
  'script.step.of': '{step} von {steps}',
  'script.position': 'Schritt {step}',
  'script.kind': 'Skript',
  'script.kind.value': 'keine Simulation',
  'script.message': '{from} an {to}',
  'script.message.two-way': 'Zwischen {from} und {to}',
  'script.message.self': '{from} an sich selbst',
  'script.note': 'Notiz zu {from}',
  'script.note.pair': 'Notiz zu {from} und {to}',
  'script.said': '{who}: {text}',
  'script.choice': 'Wie geht es weiter?',
  'script.choice.options': 'Möglichkeiten: {options}.',
  'script.chosen': 'Zweig: {text}',
  'script.skip': 'Überspringen',
  'script.skipped': 'Übersprungen: {text}',
  'script.otherwise': 'Sonst',
  'script.unlabelled': 'Abspielen',
  'script.block.loop': 'Wiederholt sich',
  'script.block.alt': 'Fall',
  'script.block.opt': 'Optional',
  'script.block.par': 'Parallel',
  'script.block.critical': 'Kritisch',
  'script.block.break': 'Bricht ab',
  'script.participant': 'Teilnehmer',
  'script.actor': 'Akteur',
  'script.active': 'aktiv',
  'script.destroyed': 'beendet',
  'script.was': 'vorher {value}',
  'script.count': '{count} von {limit}',
  'script.none': 'leer',
  'script.word.status': 'Status',
  'script.word.role': 'Rolle',
  'script.word.network': 'Netz',
  'script.word.instances': 'Instanzen',
  'script.word.delayed': 'verzögert',
  'script.word.up': 'läuft',
  'script.word.crashed': 'abgestürzt',
  'script.word.down': 'ausgefallen',
  'script.word.slow': 'langsam',
  'script.word.frozen': 'eingefroren',
  'script.word.starting': 'startet',
  'script.word.overloaded': 'überlastet',
  'script.word.leader': 'Leader',
  'script.word.primary': 'Primary',
  'script.word.replica': 'Replikat',
  'script.word.stale': 'veraltet',
  'script.word.lost': 'verloren',
  'script.word.wrong': 'falsch',
  'script.word.cut': 'getrennt',
  'script.word.committed': 'bestätigt',
  'script.word.ok': 'ok',
  'script.word.pending': 'ausstehend',
  'script.changed': '{value}, {was}',
  'script.resumed': 'kommt mit Verspätung an',
  'script.held': 'Aktueller Stand: {values}',
  'script.waiting': 'Noch unterwegs: {who}, „{text}“',
  'script.sentence': '{text}.',
  'script.at-start': 'Zu Beginn',
  'script.column.state': 'Zustand',
  'script.switched': 'Der Schalter wählt den Zweig.',
  'script.column.who': 'Teilnehmer',
  'script.column.text': 'Text',
  'script.column.block': 'Block',
  'script.field.box': 'Gruppe',
  'script.field.sent': 'Bisher gesendet',
  'script.field.received': 'Bisher empfangen',
  'script.summary': 'Ein Skript mit {messages} {messages|Nachricht|Nachrichten} zwischen {names}.',
  'script.error.at-line': 'Zeile {line} des Sequenzdiagramms: {why}',
  'script.error.empty': 'es gibt keinen Text. Schreibe ihn in ein <pre> und beginne mit sequenceDiagram',
  'script.error.no-header':
    'es beginnt mit „{value}“. Beginne mit sequenceDiagram oder verwende <ds-system> für ein Flussdiagramm',
  'script.error.no-messages':
    'es gibt keine Nachricht. Füge eine in einer eigenen Zeile hinzu, etwa Alice->>Bob: Hallo',
  'script.error.too-long': 'der Text hat mehr als {most} Zeichen. Teile ihn in mehrere Diagramme auf',
  'script.error.too-many-participants': 'es gibt mehr als {most} Teilnehmer. Teile es in mehrere Diagramme auf',
  'script.error.too-many-rows':
    'es gibt mehr als {most} Nachrichten, Notizen und Blockzeilen oder ebenso viele Aktivierungen. Teile es in mehrere Diagramme auf',
  'script.error.too-deep': 'Blöcke sind tiefer als {most} Ebenen verschachtelt. Nimm einige heraus',
  'script.error.long-text': 'dieser Text hat mehr als {most} Zeichen. Kürze ihn',
  'script.error.unknown-statement': '„{value}“ ist keine Anweisung und wird übersprungen. Ein Kommentar beginnt mit %%',
  'script.error.after-fence': 'der Codeblock endet hier. Entferne diese Zeile und den Text danach',
  'script.error.bad-message': '„{value}“ wird übersprungen. Schreibe eine Nachricht als Alice->>Bob: Hallo',
  'script.error.bad-note':
    '„{value}“ wird übersprungen. Schreibe Note over Alice: Text oder verwende left of oder right of',
  'script.error.bad-participant': '„{value}“ wird übersprungen. Schreibe participant A oder participant A as Alice',
  'script.error.bad-type': '„{value}“ ist kein Teilnehmertyp. Verwende einen von {types}',
  'script.error.bad-number': '„{value}“ wird übersprungen. Schreibe autonumber, autonumber 10 5 oder autonumber off',
  'script.error.bad-colour': '„{value}“ wird nicht gezeichnet. Gib rect nur eine Farbe, etwa rgb(200, 220, 255)',
  'script.error.stray-branch':
    '{keyword} wird übersprungen, weil es nicht direkt in {block} steht. Prüfe die end-Zeilen',
  'script.error.stray-end': 'dieses end schließt keinen Block. Entferne es',
  'script.error.unclosed': '{keyword} ist nicht geschlossen. Füge eine Zeile mit end hinzu',
  'script.error.not-active':
    '{name} wird deaktiviert, ist aber nicht aktiv. Aktiviere es zuerst oder entferne die Deaktivierung',
  'script.error.unknown-participant': '{name} wird aktiviert, ist aber kein Teilnehmer. Prüfe die Schreibweise',
  'script.error.no-message-follows': '{keyword} hat keine Wirkung. Lass eine Nachricht an oder von {name} folgen',
  'script.error.keyword-sender':
    'dies wird als Nachricht von „{name}“ gelesen. Ist es die Beschriftung von {keyword}, schreibe #58; für den Doppelpunkt',
  'script.error.keyword-label':
    'dies wird als Beschriftung von {keyword} gelesen. Ist es eine Nachricht von „{name}“, füge die Zeile participant {name} hinzu',
  'script.error.semicolon-splits':
    '„{value}“ folgt auf ein Semikolon und wird daher als Anweisung gelesen. Soll es im Text bleiben, schreibe #59; für das Semikolon',
  'script.error.semicolon-kept':
    '„{value}“ bleibt im Text, aber Mermaid liest es als Anweisung. Schreibe #59; für das Semikolon oder beginne eine neue Zeile',
  'script.error.similar-name':
    '„{name}“ wird ein weiterer Teilnehmer. Schreibe {meant}, wenn dieser gemeint ist, oder deklariere ihn mit participant',
  'script.error.pace-in-text':
    'auto-pace hat in einem <pre> keine Wirkung. Schreibe es in das Tag, etwa <ds-script auto-pace>',
  'script.error.too-many-values':
    'ein Teilnehmer hat mehr als {most} Namen. Entferne einige oder fasse sie in einer Liste zusammen',
  'script.error.too-many-scales':
    'das Skript hat mehr als {most} verschiedene Skalen. Verwende eine Skala mehrmals oder teile das Skript auf mehrere Abbildungen auf',
  'script.error.too-many-pins':
    'auf den Skalen könnten mehr als {most} verschiedene Zahlen stehen. Entferne einige oder teile das Skript auf mehrere Abbildungen auf',
  'script.error.unspaced-value':
    '„{value}“ erscheint als Text. Schreibe {meant}, mit Leerzeichen, oder setze einen Punkt ans Ende, wenn es ein Satz ist',
  'script.error.not-a-name':
    '„{value}“ erscheint als Text. Ein Name hat bis zu {most} Wörter und beginnt mit einem Buchstaben oder einer Ziffer. Kürze ihn oder setze einen Punkt ans Ende, wenn es ein Satz ist',
  'script.error.long-name': '„{value}“ erscheint als Text, weil der Name mehr als {most} Zeichen hat. Kürze den Namen',
  'script.error.long-value':
    '„{value}“ erscheint als Text, weil „{text}“ mehr als {most} Zeichen hat. Kürze es oder setze einen Punkt ans Ende, wenn es ein Satz ist',
  'script.error.several-values': '„{value}“ erscheint als Text. Gib jedem Wert eine eigene Zeile, etwa x = 1<br/>y = 2',
  'script.error.unclosed-list':
    '„{value}“ erscheint als Text, weil die Liste nicht geschlossen ist. Ergänze ] in derselben Zeile',
  'script.error.shared-value':
    '„{value}“ erscheint als Text, weil die Notiz über mehreren Teilnehmern steht. Schreibe für jeden eine eigene Notiz',
  'script.error.bad-network': '„{value}“ erscheint als Text. Schreibe Note over A,B: network = cut oder network = ok',
  'script.error.similar-value': '„{name}“ wird ein weiterer Wert. Schreibe {meant}, wenn du diesen meinst',
  'script.error.never-arrives':
    '„{value}“ ist verzögert und kommt nie an. Schreibe dieselbe Nachricht ohne (delayed) noch einmal dort, wo sie ankommt, oder markiere sie mit (lost)',
  'script.error.end-note':
    'eine Notiz mit end note wird übersprungen. Schreibe sie in eine Zeile und verbinde ihre Zeilen mit <br/>, etwa Note over A: eins<br/>zwei',
  'script.error.wide-network':
    '„{value}“ erscheint als Text, weil die Notiz mehr als zwei Teilnehmer nennt. Schreibe für jedes Paar eine eigene Notiz',
  'script.error.operator':
    '„{value}“ erscheint als Text, weil ein Skript nichts berechnet. Schreibe den neuen Wert selbst, etwa {meant}',
  'script.error.near-fate':
    '„{value}“ ist eine gewöhnliche Nachricht. Wenn du die Markierung meinst, beende sie mit einem Leerzeichen und genau ({keyword})',
  'script.error.value-as-sentence':
    '„{value}“ endet wie ein Satz, erscheint daher als Text und ändert {name} nicht. Um den Wert zu setzen, entferne das letzte Zeichen oder setze ihn in Anführungszeichen',
  'script.error.value-in-value':
    '„{value}“ wird als ein Wert gelesen. Gib jedem Wert eine eigene Zeile, etwa x = 1<br/>y = 2, oder setze ihn in Anführungszeichen, wenn es nur einer ist',
  'script.error.unclear-list':
    '{value} lässt sich auf mehrere Arten aufteilen. Trenne Einträge mit Komma und Leerzeichen, und setze einen Eintrag mit Komma oder Klammer in Anführungszeichen',
  'script.error.still-cut':
    'diese Notiz gilt nur für die Verbindung {value}, daher bleibt {meant} getrennt. Schreibe danach Note over {meant}: network = ok, oder network = cut, wenn das gewollt ist',
  'script.error.not-destroyed':
    'destroy hat in einem Zweig ohne Nachricht an oder von {name} keine Wirkung. Ergänze eine solche Nachricht oder verschiebe destroy in den passenden Zweig',
  'script.error.menu': '{keyword} wird nicht gezeichnet, weil Teilnehmer keine Menüs haben. Entferne die Zeile',
  'script.error.configuration': '„{value}“ konfiguriert Mermaid und hat hier keine Wirkung. Entferne es',
  'script.refusal.only-choose':
    'ein Skript ist keine Simulation und hat daher kein {action}. Seine einzige Aktion ist choose',
  'script.refusal.no-choice': 'es folgt kein Block alt, opt, break oder critical',
  'script.refusal.unknown-branch': 'es gibt keinen Zweig „{target}“. Die nächsten sind {branches}',
};
