/** German strings for `<ds-pbft>`. */
import type * as english from '../en/pbft.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'pbft.title': 'PBFT',
  'pbft.node.client1': 'Anna',
  'pbft.node.client2': 'Ben',
  'pbft.node.client3': 'Eva',
  'pbft.node.client': 'Client {number}',
  'pbft.primary': 'Primary',
  'pbft.backup': 'Backup {number}',
  'pbft.text.idle': 'Bereit',
  'pbft.text.client': 'Client',
  'pbft.text.agreement': 'Einigkeit',
  'pbft.text.replica': 'Replikat',
  'pbft.text.append': 'Anhängen',
  'pbft.text.appending': 'Hängt {value} an',
  'pbft.text.call': 'anhängen({value})',
  'pbft.text.call-result': 'anhängen({value}) → {number}',
  'pbft.text.position': '{value} bestätigt',
  'pbft.text.liar': 'Lügner',
  'pbft.text.votes': '{number}/{count} Stimmen',
  'pbft.text.backup': 'Backup',
  'pbft.text.matching-votes': 'Gleiche Stimmen',
  'pbft.text.ignored-votes': 'Stimmen (ignoriert)',
  'pbft.text.accepted': 'Akzeptiert',
  'pbft.text.committed': 'Committet',
  'pbft.text.commits': 'Committet {value}',
  'pbft.text.not-committed': 'Nicht committet',
  'pbft.text.pre-prepare': 'Pre-Prepare',
  'pbft.text.prepare': 'Prepare',
  'pbft.text.commit': 'Commit',
  'pbft.text.lie': 'Lüge',
  'pbft.text.commit-message': 'Commit',
  'pbft.text.reply': 'Antwort: Nr. {number}',
  'pbft.text.enough': '{node} hat genug gleiche Antworten: {value} ist Eintrag {number}.',
  'pbft.text.differ': '{node} hat {value} als Nummer {number} committet, {peer} aber {other}.',
  'pbft.text.traffic': 'Anfrage, Antwort',
  'pbft.text.request': 'Anfrage {value}',
  'pbft.text.order': 'Pre-Prepare {value}',
  'pbft.text.vote': 'Prepare {value}',
  'pbft.text.blocked':
    'Keine neue Anfrage kann enden, denn sie braucht den Primary und ein Quorum von {countNeeded} verbundenen Replikaten.',
  'pbft.text.divided': 'Keine neue Anfrage von {nodes} kann enden, aber ein anderer Client erreicht noch ein Quorum.',
  'pbft.text.no-primary':
    'Ohne den Primary wird keine neue Anfrage committet. PBFT würde ihn durch einen View-Wechsel ersetzen, den dieses Modell auslässt.',
  'pbft.text.liar-decides':
    'Ein Quorum von {countNeeded} bleibt verbunden, aber es hängt von der Stimme des Lügners ab.',
  'pbft.text.tolerated': 'Es bleiben genug ehrliche Replikate für ein Quorum von {countNeeded} verbunden.',
  'pbft.text.client-stopped': 'Für ein Quorum zählen nur Replikate, also ist kein anderer Client betroffen.',
  'pbft.text.awaits-replies':
    '{node} wartet auf {count} gleiche Antworten, damit mindestens eine von einem ehrlichen Replikat stammt.',
  'pbft.text.at-rest':
    'Kein Client wartet. Eine Anfrage wird nur mit einem Quorum committet, also mit {count} von {countAll} Replikaten.',
  'pbft.text.rule-1': 'Von 3f + 1 Replikaten dürfen bis zu f lügen. Der Client sendet seine Anfrage an alle.',
  'pbft.text.rule-2':
    'Pre-Prepare: Der Primary gibt der Anfrage die nächste Sequenznummer und teilt sie den Backups mit.',
  'pbft.text.rule-3':
    'Prepare: Ein Backup akzeptiert pro Nummer nur eine Anfrage und nennt sie allen anderen Replikaten.',
  'pbft.text.rule-4':
    'Commit: Mit dem Pre-Prepare und 2f passenden Prepares sendet ein Replikat ein Commit und wartet, bis es 2f + 1 hat.',
  'pbft.text.rule-5':
    'Replikate führen committete Anfragen der Reihe nach aus und antworten. Der Client wartet auf f + 1 gleiche Antworten.',
  'pbft.figure.lying-primary': 'Byzantinische Fehlertoleranz',
  'pbft.figure.lying-primary.question': 'Stimmen ignorieren',
  'pbft.figure.lying-primary.readout-1': 'Einigkeit',
  'pbft.note.requested': 'Die Replikate müssen sich auf den nächsten Log-Eintrag einigen.',
  'pbft.note.lied': 'Der Primary lügt: Er nennt einer Minderheit erneut den vorigen Eintrag.',
  'pbft.note.voted': 'Die Backups vergleichen. Jedes braucht ein Quorum, und der Lügner stimmt für beides.',
  'pbft.note.trust': 'Die Backups glauben dem Primary und ignorieren, was die anderen gehört haben.',
  'pbft.note.safe':
    'Der Lüge fehlen Stimmen: Ein belogenes Backup fällt zurück, committet sie aber nicht. Über zwei Drittel der Replikate müssen ehrlich sein.',
  'pbft.note.split':
    'Vergleichen sie Einträge nie, genügt ein Lügner, damit ehrliche Replikate verschiedene Logs committen.',
};
