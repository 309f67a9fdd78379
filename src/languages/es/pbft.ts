/** Spanish strings for `<ds-pbft>`. */
import type * as english from '../en/pbft.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'pbft.title': 'PBFT',
  'pbft.node.client1': 'Ana',
  'pbft.node.client2': 'Beto',
  'pbft.node.client3': 'Eva',
  'pbft.node.client': 'Cliente {number}',
  'pbft.primary': 'Primario',
  'pbft.backup': 'Respaldo {number}',
  'pbft.text.idle': 'En espera',
  'pbft.text.client': 'Cliente',
  'pbft.text.agreement': 'Acuerdo',
  'pbft.text.replica': 'Réplica',
  'pbft.text.append': 'Añadir',
  'pbft.text.appending': 'Añade {value}',
  'pbft.text.call': 'añadir({value})',
  'pbft.text.call-result': 'añadir({value}) → {number}',
  'pbft.text.position': '{value} confirmado',
  'pbft.text.liar': 'Miente',
  'pbft.text.votes': '{number} de {count} votos',
  'pbft.text.backup': 'Respaldo',
  'pbft.text.matching-votes': 'Votos iguales',
  'pbft.text.ignored-votes': 'Votos (sin usar)',
  'pbft.text.accepted': 'Aceptados',
  'pbft.text.committed': 'Confirmadas',
  'pbft.text.commits': 'Confirma {value}',
  'pbft.text.not-committed': 'Sin confirmar',
  'pbft.text.pre-prepare': 'Propuesta',
  'pbft.text.prepare': 'Preparación',
  'pbft.text.commit': 'Confirmación',
  'pbft.text.lie': 'Mentira',
  'pbft.text.commit-message': 'confirmar',
  'pbft.text.reply': 'respuesta: n.º {number}',
  'pbft.text.enough': '{node} tiene suficientes respuestas iguales: {value} es la entrada {number}.',
  'pbft.text.differ': '{node} confirmó {value} como número {number}, pero {peer} confirmó {other}.',
  'pbft.text.traffic': 'Solicitud, respuesta',
  'pbft.text.request': 'solicitud {value}',
  'pbft.text.order': 'propuesta {value}',
  'pbft.text.vote': 'preparación {value}',
  'pbft.text.blocked':
    'Ninguna solicitud nueva puede terminar, porque necesita al primario y un cuórum de {countNeeded} réplicas conectadas.',
  'pbft.text.divided': 'Ninguna solicitud nueva de {nodes} puede terminar, pero otro cliente aún llega a un cuórum.',
  'pbft.text.no-primary':
    'Sin el primario no se confirma ninguna solicitud nueva. PBFT lo sustituiría con un cambio de vista, que este modelo omite.',
  'pbft.text.liar-decides': 'Sigue conectado un cuórum de {countNeeded}, pero depende del voto del mentiroso.',
  'pbft.text.tolerated': 'Siguen conectadas suficientes réplicas honestas para un cuórum de {countNeeded}.',
  'pbft.text.client-stopped': 'Solo las réplicas cuentan para el cuórum, así que ningún otro cliente se ve afectado.',
  'pbft.text.awaits-replies':
    '{node} espera {count} respuestas iguales, para que al menos una sea de una réplica honesta.',
  'pbft.text.at-rest':
    'Ningún cliente está esperando. Una solicitud solo se confirma con un cuórum, es decir, {count} de {countAll} réplicas.',
  'pbft.text.rule-1': 'De 3f + 1 réplicas, hasta f pueden mentir. El cliente envía su solicitud a todas.',
  'pbft.text.rule-2':
    'Propuesta (pre-prepare): el primario asigna a la solicitud el siguiente número de secuencia y avisa a los respaldos.',
  'pbft.text.rule-3': 'Preparación: un respaldo acepta una sola solicitud por número y dice cuál a las demás réplicas.',
  'pbft.text.rule-4':
    'Confirmación: con la propuesta y 2f preparaciones iguales, una réplica envía una confirmación y espera a tener 2f + 1.',
  'pbft.text.rule-5':
    'Las réplicas ejecutan en orden las solicitudes confirmadas y responden. El cliente espera f + 1 respuestas iguales.',
  'pbft.figure.lying-primary': 'Tolerancia a fallos bizantinos',
  'pbft.figure.lying-primary.question': 'Ignorar los votos',
  'pbft.figure.lying-primary.readout-1': 'Acuerdo',
  'pbft.note.requested': 'Las réplicas deben acordar su próxima entrada.',
  'pbft.note.lied': 'El primario miente: repite a una minoría la entrada anterior.',
  'pbft.note.voted': 'Los respaldos comparan. Cada uno necesita un cuórum, y el mentiroso vota por ambas.',
  'pbft.note.trust': 'Los respaldos creen al primario e ignoran lo que recibieron los demás.',
  'pbft.note.safe':
    'A la mentira le faltan votos: un respaldo engañado se atrasa, pero no la confirma. Más de dos tercios de las réplicas deben ser honestas.',
  'pbft.note.split': 'Si nunca comparan, un mentiroso puede hacer que réplicas honestas confirmen entradas distintas.',
};
