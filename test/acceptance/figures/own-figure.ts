/** An author's own figure, with every kind of markup that figures have. */
export const ownFigure = `<ds-raft-cluster scenario="none" label="No majority" nodes="3" view="2d" time="400ms" until="1500ms" auto-pace readout="leader: Boss">
  Two of three servers must be up.
  <ds-at time="500ms" do="crash n1; crash n2; crash n3"></ds-at>
  <ds-at id="cure" time="never" do="recover"></ds-at>
  <ds-note time="400ms">{n1} is one of three.</ds-note>
  <ds-note time="500ms" when="leader=none">Nobody leads.</ds-note>
  <ds-note time="500ms" when="leader!=none; nodes=3">A leader is back.</ds-note>
  <ds-slider target="cure" name="time" values="never 700ms">Restart</ds-slider>
</ds-raft-cluster>`;

/** The form for editors that strip unknown tags. */
export const withStandIns = (markup: string): string =>
  markup
    .replace(/<\/ds-[a-z-]+>/g, '</div>')
    .replace(/<ds-([a-z-]+)([^>]*)>/g, (_, slug: string, attributes: string) => {
      const prefixed = attributes.replace(/ (?!id=)([a-z-]+(?:="[^"]*")?)/g, ' data-ds-$1');
      return `<div data-ds="${slug}"${prefixed}>`;
    });
