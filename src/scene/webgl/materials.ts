/** The materials: satin for bodies, and flat for floor marks and glows. Colours are used as given, in sRGB. */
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
import { SATIN } from '../palette.ts';

/** Per-diagram uniforms, shared by all materials. */
export interface SharedUniforms {
  readonly dark: { value: number };
  readonly shade: { value: number };
  readonly lit: { value: number };
  /** Half the frame size in CSS px, so that outline widths can be given in px. */
  readonly half: { value: Vector2 };
}

export function makeSharedUniforms(): SharedUniforms {
  return { dark: { value: 1 }, shade: { value: 0.26 }, lit: { value: 0.1 }, half: { value: new Vector2(1, 1) } };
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

const bodyVertex = `
${cameraVertex}in vec3 position;
in vec3 normal;
in float top;
in vec4 place;
in vec4 size;
in vec4 base;
in vec4 line;
out vec3 vNormal;
out vec4 vBase;
out vec3 vLine;
out float vHeight;
vec2 turned(vec2 v, float sine) {
  float cosine = sqrt(1.0 - sine * sine);
  return vec2(v.x * cosine - v.y * sine, v.x * sine + v.y * cosine);
}
vec3 placed() {
  vec3 at = vec3(position.x * size.x, position.y * size.z + top * size.w, position.z * size.y);
  at.xz = turned(at.xz, place.w);
  return at;
}
`;

const satinVertex = `${bodyVertex}
void main() {
  vec3 at = placed();
  vNormal = normalize(vec3(turned(normal.xz, place.w), normal.y).xzy);
  vBase = base;
  vLine = line.rgb;
  vHeight = at.y / clamp(size.z, 0.2, 1.0);
  gl_Position = onScreen(at + place.xyz);
}`;

const satinFragment = `
precision highp float;
uniform float dark;
uniform float shade;
uniform float lit;
in vec3 vNormal;
in vec4 vBase;
in vec3 vLine;
in float vHeight;
out vec4 colour;
const vec3 light = vec3(${SATIN.light.map((part) => part.toFixed(6)).join()});
const vec3 view = vec3(0.0, ${Math.sin((32 * Math.PI) / 180).toFixed(6)}, ${Math.cos((32 * Math.PI) / 180).toFixed(6)});
const vec3 between = normalize(light + view);
const vec4 steps = vec4(${SATIN.steps.join()});
void main() {
  vec3 n = normalize(vNormal);
  float halfLambert = 0.5 + 0.5 * dot(n, light) + ${SATIN.fill} * max(0.0, n.z);
  vec3 body = mix(vBase.rgb * shade, vBase.rgb, smoothstep(steps.x, steps.y, halfLambert));
  body = mix(body, vec3(1.0), lit * smoothstep(steps.z, steps.w, halfLambert));
  float side = 1.0 - smoothstep(0.55, 0.85, n.y);
  body *= 1.0 - side * mix(0.08, 0.35, dark) * (1.0 - smoothstep(0.0, 0.26, vHeight));
  // To the 46th and 3rd power: without a GPU, pow() costs as much as all the rest.
  float g = max(dot(n, between), 0.0);
  float g2 = g * g, g4 = g2 * g2, g8 = g4 * g4, g32 = g8 * g8 * g8 * g8;
  float gleam = g32 * g8 * g4 * g2 * 0.5;
  body = mix(body, mix(vec3(1.0), vBase.rgb, 0.25), gleam);
  float away = 1.0 - max(dot(n, view), 0.0);
  float rim = away * away * away;
  body = mix(body, mix(vLine, body * 0.4 + vec3(0.5, 0.56, 0.66), dark), rim * mix(0.55, 0.3, dark));
  colour = vec4(body * vBase.a, vBase.a);
}`;

/** Draws the body again, slightly enlarged, so that its edge shows as an outline. */
const contourVertex = `${bodyVertex}
uniform vec2 halfSize;
void main() {
  vec4 clip = onScreen(placed() + place.xyz);
  vec3 n = vec3(turned(normal.xz, place.w), normal.y).xzy;
  vec2 out2 = (viewMatrix * vec4(n, 0.0)).xy;
  float reach = max(length(out2), 0.001);
  clip.xy += out2 / reach * line.w * clip.w / halfSize * min(1.0, reach * 4.0);
  vBase = vec4(line.rgb, base.a * step(0.01, line.w));
  vNormal = n; vLine = line.rgb; vHeight = 0.0;
  gl_Position = line.w > 0.01 ? clip : vec4(2.0, 2.0, 2.0, 1.0);
}`;

const contourFragment = `
precision highp float;
in vec4 vBase;
in vec3 vNormal;
in vec3 vLine;
in float vHeight;
out vec4 colour;
void main() { colour = vec4(vBase.rgb * vBase.a, vBase.a); }`;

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

const flatFragment = `
precision highp float;
in vec4 vColour;
in vec4 vSoft;
out vec4 colour;
void main() {
  float alpha = vColour.a;
  if (vSoft.z > 0.5) {
    vec2 from = vSoft.xy - 1.0;
    float fall = max(0.0, 1.0 - dot(from, from));
    alpha *= fall * fall;
  }
  colour = vec4(vColour.rgb * alpha, alpha * vSoft.w);
}`;

/**
 * Fades out the bottom edge, where plates and shadows would otherwise be cut off. A CSS mask would cost more than the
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
  readonly satin: RawShaderMaterial;
  /** Satin without blending, which is faster for opaque bodies. */
  readonly solid: RawShaderMaterial;
  readonly contour: RawShaderMaterial;
  /** For floor marks, which need no depth test. */
  readonly floor: RawShaderMaterial;
  /** For marks in the air and on top faces, which bodies in front can hide. */
  readonly overlay: RawShaderMaterial;
  /** Fades out the bottom edge of the picture. */
  readonly end: RawShaderMaterial;
}

/** One set per renderer. A diagram's uniforms are set before its scene is drawn. */
export function makeMaterials(surroundings: SharedUniforms): Materials {
  const { dark, shade, lit, half } = surroundings;
  const make = (vertexShader: string, fragmentShader: string, more: object): RawShaderMaterial =>
    new RawShaderMaterial({ glslVersion: GLSL3, vertexShader, fragmentShader, ...blending, ...more });
  return {
    satin: make(satinVertex, satinFragment, { uniforms: { dark, shade, lit } }),
    solid: make(satinVertex, satinFragment, { uniforms: { dark, shade, lit }, blending: NoBlending }),
    contour: make(contourVertex, contourFragment, { uniforms: { halfSize: half }, depthWrite: false }),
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
