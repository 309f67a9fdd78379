/** The materials: lit for bodies, and flat for floor marks and glows. Colours are used as given, in sRGB. */
import {
  CustomBlending,
  DoubleSide,
  GLSL3,
  NoBlending,
  OneFactor,
  OneMinusSrcAlphaFactor,
  RawShaderMaterial,
  SrcAlphaFactor,
  Vector2,
  ZeroFactor,
} from 'three';
import { LIGHT } from '../light.ts';

/** Per-diagram uniforms, shared by all materials. */
export interface SharedUniforms {
  /** Half the frame size in CSS px, so that outline widths can be given in px. */
  readonly half: { value: Vector2 };
}

export function makeSharedUniforms(): SharedUniforms {
  return { half: { value: new Vector2(1, 1) } };
}

/** The height in px of the fade at the bottom edge of a picture. */
export const SOFT_END = 14;

const blending = {
  blending: CustomBlending,
  blendSrc: OneFactor,
  blendDst: OneMinusSrcAlphaFactor,
  blendSrcAlpha: OneFactor,
  blendDstAlpha: OneMinusSrcAlphaFactor,
  transparent: true,
} as const;

/** Multiplies right to left. A matrix-matrix product per vertex would cost more than the rest of the shader. */
const cameraVertex = `
precision highp float;
uniform mat4 viewMatrix;
uniform mat4 projectionMatrix;
vec4 onScreen(vec3 at) { return projectionMatrix * (viewMatrix * vec4(at, 1.0)); }
`;

const vector = (parts: readonly number[]): string => `vec3(${parts.join()})`;

/**
 * Bodies are lit for each vertex, as in `lit()`. `tint.a` says what a vertex is: 0 has the colour `tint.rgb`, and 1 the
 * instance's. 2 and 3 mean the same for the outline, which is an enlarged shell behind the body. `place.w` is
 * the roll.
 */
const bodyVertex = `
precision highp float;
uniform mat4 viewMatrix;
uniform mat4 projectionMatrix;
uniform vec2 halfSize;
in vec3 position;
in vec3 normal;
in float top;
in vec4 tint;
in vec4 place;
in vec4 size;
in vec4 base;
in vec4 line;
centroid out vec4 vColour;
vec2 turned(vec2 v, float sine, float cosine) { return vec2(v.x * cosine - v.y * sine, v.x * sine + v.y * cosine); }
vec3 lit(vec3 own, vec3 n) {
  float brightest = max(own.r, max(own.g, own.b));
  vec3 shade = own * (0.44 + 0.36 * own * own) + vec3(0.0, 0.0, 0.05);
  vec3 face = mix(shade, own, smoothstep(-0.55, 0.75, dot(n, ${vector(LIGHT.key)})));
  face = mix(face, mix(min(own * ${LIGHT.lift}, 1.0), vec3(1.0), ${LIGHT.top} * brightest), smoothstep(0.25, 1.0, n.y));
  return mix(face, vec3(1.0), ${LIGHT.gleam} * brightest * smoothstep(0.86, 1.0, dot(n, ${vector(LIGHT.glint)})));
}
void main() {
  vec3 at = vec3(position.x * size.x, position.y * size.z + (top - 0.5) * size.w, position.z * size.y);
  vec3 seen = mat3(viewMatrix) * at;
  vec2 spin = vec2(-sin(place.w), cos(place.w));
  seen.xy = turned(seen.xy, spin.x, spin.y);
  vec4 eye = viewMatrix * vec4(place.x, place.y + 0.5 * size.w, place.z, 1.0) + vec4(seen, 0.0);
  bool isShell = tint.a > 1.5;
  if (isShell) eye.z -= 1.2 * min(1.0, max(size.x, size.z));
  gl_Position = projectionMatrix * eye;
  if (isShell) {
    vec2 outwards = turned((mat3(viewMatrix) * normal).xy, spin.x, spin.y);
    gl_Position.xy += outwards / max(length(outwards), 0.25) * line.w / halfSize;
    if (line.w == 0.0) gl_Position = vec4(2.0, 2.0, 2.0, 1.0);
  }
  vColour = vec4(isShell ? mix(tint.rgb, line.rgb, tint.a - 2.0) : lit(mix(tint.rgb, base.rgb, tint.a), normal), 1.0) * base.a;
}`;

/** Without `centroid`, thin bevels sparkle under antialiasing. */
const bodyFragment = `
precision highp float;
centroid in vec4 vColour;
out vec4 colour;
void main() { colour = vColour; }`;

const flatVertex = `
${cameraVertex}in vec3 position;
in vec4 colour;
in vec4 soft;
out vec4 vColour;
out vec4 vSoft;
void main() {
  vColour = colour;
  vSoft = soft;
  gl_Position = onScreen(position);
}`;

/** `vSoft.xy` is a place in a soft disc, and `vSoft.z` the steepness of its edge, or 0 for a plain fill. */
const flatFragment = `
precision highp float;
in vec4 vColour;
in vec4 vSoft;
out vec4 colour;
void main() {
  float alpha = vColour.a;
  if (vSoft.z > 0.5) {
    vec2 from = vSoft.xy - 1.0;
    float fall = clamp(vSoft.z * (1.0 - dot(from, from)), 0.0, 1.0);
    alpha *= fall * fall;
  }
  colour = vec4(vColour.rgb * alpha, alpha * vSoft.w);
}`;

/**
 * Fades out the bottom edge, where cliffs would otherwise be cut off. A CSS mask would cost more than the
 * picture.
 */
const endVertex = `
precision highp float;
uniform vec2 halfSize;
in vec3 position;
out float share;
void main() {
  share = position.y;
  gl_Position = vec4(position.x, position.y * ${SOFT_END.toFixed(1)} / halfSize.y - 1.0, 0.0, 1.0);
}`;

const endFragment = `
precision highp float;
in float share;
out vec4 colour;
void main() { colour = vec4(share); }`;

export interface Materials {
  /** For bodies that are fading in or out. */
  readonly fading: RawShaderMaterial;
  /** The same without blending, which is faster. */
  readonly solid: RawShaderMaterial;
  /** For floor marks, which need no depth test. */
  readonly floor: RawShaderMaterial;
  /** For marks in the air and on top faces, which bodies in front can hide. */
  readonly overlay: RawShaderMaterial;
  /** Fades out the bottom edge of the picture. */
  readonly end: RawShaderMaterial;
}

/** One set per renderer. A diagram's uniforms are set before its scene is drawn. */
export function makeMaterials(surroundings: SharedUniforms): Materials {
  const { half } = surroundings;
  const make = (vertexShader: string, fragmentShader: string, more: object): RawShaderMaterial =>
    new RawShaderMaterial({ glslVersion: GLSL3, vertexShader, fragmentShader, ...blending, ...more });
  return {
    fading: make(bodyVertex, bodyFragment, { uniforms: { halfSize: half } }),
    solid: make(bodyVertex, bodyFragment, { uniforms: { halfSize: half }, blending: NoBlending }),
    floor: make(flatVertex, flatFragment, { depthTest: false, depthWrite: false, side: DoubleSide }),
    overlay: make(flatVertex, flatFragment, { depthWrite: false, side: DoubleSide }),
    end: make(endVertex, endFragment, {
      uniforms: { halfSize: half },
      depthTest: false,
      depthWrite: false,
      blendSrc: ZeroFactor,
      blendSrcAlpha: ZeroFactor,
      blendDst: SrcAlphaFactor,
      blendDstAlpha: SrcAlphaFactor,
    }),
  };
}
