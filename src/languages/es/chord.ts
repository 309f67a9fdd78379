/** Spanish strings for `<ds-chord>`. */
import type * as english from '../en/chord.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'chord.title': 'Chord',
  'chord.figure.finger-lookup': 'Búsqueda en Chord',
  'chord.figure.finger-lookup.question': 'Usar fingers',
  'chord.figure.finger-lookup.readout-1': 'Saltos',
  'chord.note.looks-up': '{n1} busca una clave. Tiene atajos a unos pocos nodos: sus fingers.',
  'chord.note.no-shortcuts': '{n1} busca una clave, pero solo puede preguntar al siguiente nodo del anillo.',
  'chord.note.jumps': 'Cada nodo pregunta a su finger más lejano anterior a la clave.',
  'chord.note.walks': 'Sin atajos, la consulta recorre el anillo nodo a nodo.',
  'chord.note.answers': 'Una clave pertenece al siguiente nodo del anillo, así que el anterior puede responder.',
  'chord.note.few-hops':
    'La búsqueda encontró al dueño. Los fingers la acortan aunque el anillo crezca, pero hay que mantenerlos al día.',
  'chord.note.many-hops':
    'La búsqueda pasó por cada nodo anterior a la clave. Sin fingers, el doble de nodos supone cerca del doble de saltos.',
  'chord.node.node': 'Nodo {number}',
  'chord.text.status-gap':
    'El anillo se corta tras {node}, así que pueden fallar búsquedas. Este modelo omite las listas de sucesores que lo reparan.',
  'chord.text.status-no-detour': 'Pueden fallar búsquedas, porque este modelo no busca otra ruta ante un fallo.',
  'chord.text.status-incomplete': 'El anillo está incompleto: {node} no tiene a {peer} como sucesor.',
  'chord.text.status-waiting':
    '{node} espera saber a quién pertenece la clave {number}. Aquí, una búsqueda perdida no se reintenta.',
  'chord.text.status-whole': 'Cada nodo conoce a su sucesor, así que los nodos forman un solo anillo.',
  'chord.text.rule-ring':
    'Los nodos y las claves tienen ID en un anillo, aquí de 0 a 31. Una clave pertenece al primer nodo a partir de su posición.',
  'chord.text.rule-fingers':
    'Los fingers de un nodo apuntan a los dueños de su ID más 1, 2, 4, 8 y 16. El primero es su sucesor.',
  'chord.text.rule-lookup':
    'Un nodo responde a una búsqueda si la clave es de su sucesor. Si no, pregunta a su último finger anterior a la clave.',
  'chord.text.rule-join':
    'Un nodo nuevo pide a cualquier miembro que busque su sucesor. Cada nodo renueva periódicamente uno de sus fingers.',
  'chord.text.rule-stabilize':
    'Un nodo pregunta periódicamente por el predecesor de su sucesor, lo adopta si está más cerca y avisa a su sucesor.',
  'chord.text.looks-up': '{node} busca la clave {number}.',
  'chord.text.learns': '{node} averigua que la clave {number} es de {owner}, tras {count} {count|salto|saltos}.',
  'chord.text.takes-successor': '{node} toma a {peer} como sucesor.',
  'chord.text.changes-successor': '{node} cambia su sucesor a {peer}.',
  'chord.text.takes-predecessor': '{node} toma a {peer} como predecesor.',
  'chord.text.joins': '{node} se une con el identificador {number}.',
  'chord.text.skips': '{node} tomó a {peer} como sucesor, saltándose a {skipped}.',
  'chord.text.question': '¿Quién tiene {number}?',
  'chord.text.answer': 'La tiene {node}',
  'chord.text.key': 'Clave {number}',
  'chord.text.find': 'buscar',
  'chord.text.found': 'encontrado',
  'chord.text.stabilize': 'estabilizar',
  'chord.text.predecessor': 'predecesor',
  'chord.text.notify': 'avisar',
  'chord.text.joining': 'Uniéndose',
  'chord.text.fingers': 'Atajos (fingers)',
  'chord.text.lookup': 'Búsqueda',
  'chord.text.members': 'Miembros',
  'chord.text.correct-successors': 'Sucesores correctos',
  'chord.text.owner': 'Dueño',
  'chord.text.hops': 'Saltos',
  'chord.text.ring-order': 'Orden del anillo',
  'chord.text.id': 'ID {number}',
};
