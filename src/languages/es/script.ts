/** Spanish strings for `<ds-script>`. */
import type { reasons } from '../../models/script/reasons.ts';
import type * as english from '../en/script.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english, keyof typeof reasons> = {
  'script.title': 'Diagrama de secuencia',
  'script.subtitle': '{participants} {participants|participante|participantes}',
  'script.opening': 'Un guion, no una simulación',
  'script.opening.rest': 'Reproduce los mensajes tal como se escribieron.',
  'script.step': 'Paso',
  'script.step.of': '{step} de {steps}',
  'script.position': 'Paso {step}',
  'script.kind': 'Guion',
  'script.kind.value': 'no es una simulación',
  'script.message': '{from} a {to}',
  'script.message.two-way': 'Entre {from} y {to}',
  'script.message.self': '{from} a sí mismo',
  'script.note': 'Nota sobre {from}',
  'script.note.pair': 'Nota sobre {from} y {to}',
  'script.said': '{who}: {text}',
  'script.choice': '¿Por dónde sigue?',
  'script.choice.options': 'Opciones: {options}.',
  'script.chosen': 'Rama: {text}',
  'script.skip': 'Omitir',
  'script.skipped': 'Omitido: {text}',
  'script.otherwise': 'En otro caso',
  'script.unlabelled': 'Reproducir esto',
  'script.block.loop': 'Se repite',
  'script.block.alt': 'Caso',
  'script.block.opt': 'Opcional',
  'script.block.par': 'En paralelo',
  'script.block.critical': 'Crítico',
  'script.block.break': 'Termina antes',
  'script.participant': 'Participante',
  'script.actor': 'Actor',
  'script.active': 'activo',
  'script.destroyed': 'destruido',
  'script.was': 'antes {value}',
  'script.count': '{count} de {limit}',
  'script.none': 'nada',
  'script.word.status': 'estado',
  'script.word.role': 'rol',
  'script.word.network': 'red',
  'script.word.instances': 'instancias',
  'script.word.delayed': 'retrasado',
  'script.word.up': 'activo',
  'script.word.crashed': 'caído',
  'script.word.down': 'inactivo',
  'script.word.slow': 'lento',
  'script.word.frozen': 'congelado',
  'script.word.starting': 'arrancando',
  'script.word.overloaded': 'sobrecargado',
  'script.word.leader': 'líder',
  'script.word.primary': 'primario',
  'script.word.replica': 'réplica',
  'script.word.stale': 'obsoleto',
  'script.word.lost': 'perdido',
  'script.word.wrong': 'erróneo',
  'script.word.cut': 'cortada',
  'script.word.committed': 'confirmado',
  'script.word.ok': 'ok',
  'script.word.pending': 'pendiente',
  'script.changed': '{value}, {was}',
  'script.resumed': 'llega con retraso',
  'script.held': 'Estado actual: {values}',
  'script.waiting': 'Aún en tránsito: {who}, «{text}»',
  'script.sentence': '{text}.',
  'script.at-start': 'Al principio',
  'script.column.state': 'Estado',
  'script.switched': 'El interruptor elige la rama.',
  'script.column.who': 'Participantes',
  'script.column.text': 'Texto',
  'script.column.block': 'Bloque',
  'script.field.box': 'Grupo',
  'script.field.sent': 'Enviados hasta ahora',
  'script.field.received': 'Recibidos hasta ahora',
  'script.summary': 'Un guion de {messages} {messages|mensaje|mensajes} entre {names}.',
  'script.error.at-line': 'Línea {line} del diagrama de secuencia: {why}',
  'script.error.empty': 'no hay texto. Ponlo en un <pre> y empieza con sequenceDiagram',
  'script.error.no-header':
    'empieza con «{value}». Empieza con sequenceDiagram o usa <ds-system> para un diagrama de flujo',
  'script.error.no-messages': 'no hay ningún mensaje. Añade uno en su propia línea, como Alice->>Bob: Hola',
  'script.error.too-long': 'el texto tiene más de {most} caracteres. Divídelo en varios diagramas',
  'script.error.too-many-participants': 'hay más de {most} participantes. Divídelo en varios diagramas',
  'script.error.too-many-rows':
    'hay más de {most} mensajes, notas y líneas de bloque, o tantas activaciones. Divídelo en varios diagramas',
  'script.error.too-deep': 'los bloques se anidan más de {most} niveles. Saca algunos',
  'script.error.long-text': 'este texto tiene más de {most} caracteres. Acórtalo',
  'script.error.unknown-statement': '«{value}» no es una instrucción y se omite. Un comentario empieza con %%',
  'script.error.after-fence': 'el bloque de código termina aquí. Quita esta línea y el texto que sigue',
  'script.error.bad-message': '«{value}» se omite. Escribe un mensaje como Alice->>Bob: Hola',
  'script.error.bad-note': '«{value}» se omite. Escribe Note over Alice: texto, o usa left of o right of',
  'script.error.bad-participant': '«{value}» se omite. Escribe participant A o participant A as Alice',
  'script.error.bad-type': '«{value}» no es un tipo de participante. Usa uno de {types}',
  'script.error.bad-number': '«{value}» se omite. Escribe autonumber, autonumber 10 5 o autonumber off',
  'script.error.bad-colour': '«{value}» no se dibuja. Da a rect solo un color, como rgb(200, 220, 255)',
  'script.error.stray-branch':
    '{keyword} se omite porque no está directamente dentro de {block}. Revisa las líneas end',
  'script.error.stray-end': 'este end no cierra ningún bloque. Quítalo',
  'script.error.unclosed': '{keyword} no está cerrado. Añade una línea con end',
  'script.error.not-active': '{name} se desactiva, pero no está activo. Actívalo antes o quita la desactivación',
  'script.error.unknown-participant': '{name} se activa, pero no es un participante. Revisa cómo está escrito',
  'script.error.no-message-follows': '{keyword} no tiene efecto. Pon después un mensaje hacia o desde {name}',
  'script.error.keyword-sender':
    'esto se lee como un mensaje de «{name}». Si es la etiqueta de {keyword}, escribe #58; en lugar de los dos puntos',
  'script.error.keyword-label':
    'esto se lee como la etiqueta de {keyword}. Si es un mensaje de «{name}», añade la línea participant {name}',
  'script.error.semicolon-splits':
    '«{value}» sigue a un punto y coma, así que se lee como una instrucción. Para dejarlo en el texto, escribe #59; en lugar del punto y coma',
  'script.error.semicolon-kept':
    '«{value}» se queda en el texto, pero Mermaid lo lee como una instrucción. Escribe #59; en lugar del punto y coma, o empieza otra línea',
  'script.error.similar-name':
    '«{name}» se convierte en otro participante. Escribe {meant} si te referías a ese, o decláralo con participant',
  'script.error.pace-in-text':
    'auto-pace no tiene efecto dentro de un <pre>. Ponlo en la etiqueta, como en <ds-script auto-pace>',
  'script.error.too-many-values': 'un participante tiene más de {most} nombres. Quita algunos o ponlos en una lista',
  'script.error.too-many-scales':
    'el guion tiene más de {most} escalas distintas. Reutiliza una escala o divide el guion en varias figuras',
  'script.error.too-many-pins':
    'en las escalas podría haber más de {most} números distintos. Quita algunos o divide el guion en varias figuras',
  'script.error.unspaced-value':
    '«{value}» se muestra como texto. Escribe {meant}, con espacios, o termínalo con un punto si es una frase',
  'script.error.not-a-name':
    '«{value}» se muestra como texto. Un nombre tiene hasta {most} palabras y empieza por una letra o un dígito. Acórtalo, o termina la línea con un punto si es una frase',
  'script.error.long-name':
    '«{value}» se muestra como texto porque su nombre tiene más de {most} caracteres. Acorta el nombre',
  'script.error.long-value':
    '«{value}» se muestra como texto porque «{text}» tiene más de {most} caracteres. Acórtalo, o termina la línea con un punto si es una frase',
  'script.error.several-values':
    '«{value}» se muestra como texto. Pon cada valor en su propia línea, como x = 1<br/>y = 2',
  'script.error.unclosed-list':
    '«{value}» se muestra como texto porque su lista no está cerrada. Añade ] en la misma línea',
  'script.error.shared-value':
    '«{value}» se muestra como texto porque su nota abarca a varios participantes. Escribe una nota para cada uno',
  'script.error.bad-network': '«{value}» se muestra como texto. Escribe Note over A,B: network = cut, o network = ok',
  'script.error.similar-value': '«{name}» pasa a ser otro valor. Escribe {meant} si te referías a ese',
  'script.error.never-arrives':
    '«{value}» está retrasado y nunca llega. Repite el mismo mensaje donde llega, sin (delayed), o márcalo con (lost)',
  'script.error.end-note':
    'se omite una nota con end note. Escríbela en una sola línea y une sus líneas con <br/>, como en Note over A: uno<br/>dos',
  'script.error.wide-network':
    '«{value}» se muestra como texto porque su nota nombra a más de dos participantes. Escribe una nota para cada par',
  'script.error.operator':
    '«{value}» se muestra como texto porque un guion no calcula nada. Escribe directamente el nuevo valor, como en {meant}',
  'script.error.near-fate':
    '«{value}» es un mensaje normal. Si querías marcarlo, termínalo con un espacio y exactamente ({keyword})',
  'script.error.value-as-sentence':
    '«{value}» termina como una frase, así que se muestra como texto y no cambia {name}. Para asignar el valor, quita el último signo o pon el valor entre comillas',
  'script.error.value-in-value':
    '«{value}» se lee como un solo valor. Pon cada valor en su propia línea, como x = 1<br/>y = 2, o ponlo entre comillas si es uno solo',
  'script.error.unclear-list':
    '{value} se puede dividir de varias formas. Separa los elementos con una coma y un espacio, y pon entre comillas los que contengan una coma o un corchete',
  'script.error.still-cut':
    'esta nota solo afecta al enlace {value}, así que {meant} sigue cortado. Añade después Note over {meant}: network = ok, o network = cut si es intencionado',
  'script.error.not-destroyed':
    'destroy no tiene efecto en una rama sin mensajes para o de {name}. Añade uno, o mueve destroy a la rama que corresponda',
  'script.error.menu': '{keyword} no se dibuja porque los participantes no tienen menús. Quita la línea',
  'script.error.configuration': '«{value}» configura Mermaid y aquí no tiene efecto. Quítalo',
  'script.refusal.only-choose': 'un guion no es una simulación, así que no tiene {action}. Su única acción es choose',
  'script.refusal.no-choice': 'no sigue ningún bloque alt, opt, break o critical',
  'script.refusal.unknown-branch': 'no hay ninguna rama «{target}». Las siguientes son {branches}',
};
