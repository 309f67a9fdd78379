/** German strings for a system's crash table. */
import type { WhatIfWords } from '../words.ts';

export const strings: WhatIfWords = {
  'what-if.heading': 'Was, wenn ein Teil ausfällt?',
  'what-if.progress': 'Jeder Teil fällt der Reihe nach aus …',
  'what-if.method':
    'Jeder Teil fällt mit allen Replikaten aus, in einem Lauf ohne die Ereignisse der Geschichte. Gemessen {from} bis {until} s danach.',
  'what-if.play': 'Wähle einen Teil, um seinen Ausfall zu sehen.',
  'what-if.single-point': 'Einzelner Ausfallpunkt',
  'what-if.others': '{count} weitere',
  'what-if.all-fail': 'Alle Anfragen von {names} schlagen fehl.',
  'what-if.some-fail': 'Etwa {percent} % der Anfragen von {name} schlagen fehl.',
  'what-if.few': 'Fehlgeschlagene Anfragen von {name}: {failed} von nur {requests} gemessenen.',
  'what-if.interrupted': 'Anfragen von {names} schlagen zunächst fehl und gelingen dann wieder.',
  'what-if.all-succeed': 'Anfragen gelingen weiterhin.',
  'what-if.succeed': 'Anfragen von {names} gelingen weiterhin.',
  'what-if.as-usual': 'Manche Anfragen von {names} schlagen fehl, aber nicht merklich mehr als ohne den Ausfall.',
  'what-if.anyway': 'Alle Anfragen von {names} schlagen fehl, wie auch ohne den Ausfall.',
  'what-if.unknown': 'In dieser Zeit endet keine Anfrage von {names}.',
  'what-if.substitutes': '{names} {count|übernimmt|übernehmen}.',
  'what-if.overloaded': '{names} {count|ist|sind} überlastet.',
  'what-if.backlog': 'Der Rückstau in {names} wächst.',
  'what-if.undelivered': 'Nachrichten an {names} schlagen fehl und werden schließlich verworfen.',
  'what-if.starved': 'Bei {names} kommt nichts mehr an.',
  'what-if.replicas': 'Dabei fallen alle {count} Replikate aus.',
  'what-if.rare': 'In dieser Zeit kommen dort zu wenige Anfragen an, um die volle Wirkung zu zeigen.',
  'what-if.unused': 'Nichts ändert sich, denn dort kommen keine Anfragen an.',
  'what-if.unread':
    'Ein Teil der Beschreibung war nicht lesbar, daher ist die Wirkung von Ausfällen unbekannt. Korrigiere zuerst die Fehler.',
  'what-if.hidden-point': 'Einzelner Ausfallpunkt, sobald der Cache leer ist',
  'what-if.hardly-any-fail': 'Unter {percent} % der Anfragen von {name} schlagen fehl.',
  'what-if.most-fail': 'Über {percent} % der Anfragen von {name} schlagen fehl.',
  'what-if.share.about': 'etwa {percent} %',
  'what-if.share.under': 'unter {percent} %',
  'what-if.share.over': 'über {percent} %',
  'what-if.usual': 'Ohne den Ausfall schlagen {share} fehl.',
  'what-if.hit-rate': 'Das gilt, solange {name} eine Trefferquote von {share} hat.',
  'what-if.restart.outage': 'Die Störung dauert etwa {seconds} s, bis zum Neustart.',
  'what-if.restart.late': 'Bis zum Neustart vergehen mindestens {seconds} s.',
  'what-if.restart.unnoticed': 'Nach etwa {seconds} s läuft der Teil wieder.',
  'what-if.restart.no-recovery':
    'Nach etwa {seconds} s läuft der Teil wieder, aber eine Sekunde später schlagen noch Anfragen fehl.',
};
