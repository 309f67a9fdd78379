/**
 * Strips the parts of three that the 3D painter never uses. The renderer always references WebXR, shadow maps, lights,
 * textures, environment maps and the shaders of every built-in material, so they cannot be tree-shaken. This replaces
 * them with no-op modules that have the same interface. The painter has its own materials, lighting and soft shadows, and
 * uses no textures. `npm run check:build` verifies that it still draws.
 */
import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

const source = realpathSync(join(root, 'node_modules/three/src'));

const standIns = new Map([
  [
    'renderers/webxr/WebXRManager.js',
    `
    import { EventDispatcher } from '../../core/EventDispatcher.js';
    export class WebXRManager extends EventDispatcher {
      enabled = false;
      isPresenting = false;
      setAnimationLoop() {}
      getEnvironmentBlendMode() {}
      hasDepthSensing() { return false; }
      dispose() {}
    }`,
  ],
  [
    'renderers/webgl/WebGLShadowMap.js',
    `
    export class WebGLShadowMap {
      enabled = false;
      autoUpdate = false;
      needsUpdate = false;
      type = 1;
      render() {}
    }`,
  ],
  [
    'renderers/webgl/WebGLEnvironments.js',
    `
    export function WebGLEnvironments() {
      return { get: () => null, dispose() {} };
    }`,
  ],
  [
    'renderers/webgl/WebGLTextures.js',
    `
    const nothing = () => {};
    export function WebGLTextures() {
      for (const name of ['resetTextureUnits', 'setTextureUnits', 'setTexture2D', 'setTexture2DArray', 'setTexture3D', 'setTextureCube', 'rebindTextures', 'setupRenderTarget', 'updateRenderTargetMipmap', 'updateMultisampleRenderTarget', 'dispose']) this[name] = nothing;
      this.allocateTextureUnit = this.getTextureUnits = () => 0;
      this.useMultisampledRTT = () => false;
    }`,
  ],
  [
    'renderers/webgl/WebGLLights.js',
    `
    const kinds = ['probe', 'sun', 'sunShadow', 'sunShadowMap', 'sunShadowMatrix', 'sunShadowCascade', 'directional', 'directionalShadow', 'directionalShadowMap', 'directionalShadowMatrix', 'spot', 'spotLightMap', 'spotShadow', 'spotShadowMap', 'spotLightMatrix', 'rectArea', 'point', 'pointShadow', 'pointShadowMap', 'pointShadowMatrix', 'hemi'];
    export function WebGLLights() {
      const state = { version: 0, hash: {}, ambient: [0, 0, 0], rectAreaLTC1: null, rectAreaLTC2: null, numSpotLightShadowsWithMaps: 0, numLightProbes: 0 };
      for (const kind of kinds) state[kind] = [];
      return { setup() {}, setupView() {}, state };
    }`,
  ],
  [
    'renderers/webgl/WebGLBackground.js',
    `
    export function WebGLBackground(_renderer, _environments, state) {
      // Left alone, the state clears to black that nothing shines through.
      state.buffers.color.setClear(0, 0, 0, 0);
      return { getClearColor: () => ({}), setClearColor() {}, getClearAlpha: () => 0, setClearAlpha() {}, render() {}, addToRenderList() {}, dispose() {} };
    }`,
  ],
  // A program is just a pair of shaders: no material has defines, and lights and geometry do not affect compilation.
  [
    'renderers/webgl/WebGLPrograms.js',
    `
    import { WebGLProgram } from './WebGLProgram.js';
    export function WebGLPrograms(renderer, _environments, _extensions, _capabilities, bindingStates) {
      const programs = [];
      return {
        programs,
        acquireProgram({ vertexShader, fragmentShader, glslVersion, type, name }) {
          const key = vertexShader + fragmentShader;
          let program = programs.find(({ cacheKey }) => cacheKey === key);
          if (program) program.usedTimes += 1;
          else {
            const parameters = { vertexShader, fragmentShader, glslVersion, shaderType: type, shaderName: name, hasPositionAttribute: true };
            program = new WebGLProgram(renderer, key, parameters, bindingStates);
            programs.push(program);
          }
          return program;
        },
        releaseProgram(program) {
          program.usedTimes -= 1;
          if (program.usedTimes > 0) return;
          programs.splice(programs.indexOf(program), 1);
          program.destroy();
        },
        releaseShaderCache() {},
        dispose() {},
      };
    }`,
  ],
  [
    'renderers/webgl/WebGLMaterials.js',
    `
    export function WebGLMaterials() {
      return { refreshFogUniforms() {}, refreshMaterialUniforms(_uniforms, material) { material.uniformsNeedUpdate = false; } };
    }`,
  ],
  [
    'renderers/webgl/WebGLUniformsGroups.js',
    `
    export function WebGLUniformsGroups() {
      return { bind() {}, update() {}, dispose() {} };
    }`,
  ],
  [
    'renderers/webgl/WebGLMorphtargets.js',
    `
    export function WebGLMorphtargets() {
      return { update() {} };
    }`,
  ],
  ['renderers/webgl/WebGLOutput.js', 'export function WebGLOutput() { return null; }'],
  ['renderers/shaders/DFGLUTData.js', 'export const getDFGLUT = () => null;'],
  ['renderers/webgl/WebGLUtils.js', 'export function WebGLUtils() { return { convert: () => null }; }'],
  [
    'renderers/webgl/WebGLClipping.js',
    `
    export function WebGLClipping() {
      this.uniform = { value: null, needsUpdate: false };
      this.numPlanes = this.numIntersection = 0;
      this.init = () => false;
    }`,
  ],
  [
    'textures/Texture.js',
    `
    import { EventDispatcher } from '../core/EventDispatcher.js';
    export class Texture extends EventDispatcher {
      dispose() {}
    }`,
  ],
  [
    'core/RenderTarget.js',
    `
    import { EventDispatcher } from './EventDispatcher.js';
    export class RenderTarget extends EventDispatcher {
      dispose() {}
    }`,
  ],
  // Shaders get the palette's values without colour conversion.
  [
    'math/ColorManagement.js',
    `
    const same = (colour) => colour;
    export const SRGBToLinear = same;
    export const LinearToSRGB = same;
    export const ColorManagement = {
      workingColorSpace: 'srgb-linear',
      colorSpaceToWorking: same,
      workingToColorSpace: same,
      getTransfer: () => 'linear',
      getLuminanceCoefficients: same,
      _getMatrix: same,
      _getDrawingBufferColorSpace: () => 'srgb',
      _getUnpackColorSpace: () => 'srgb',
    };`,
  ],
  // No frustum culling: the scene contains only what is in the picture.
  [
    'math/Frustum.js',
    `
    export class Frustum {
      setFromProjectionMatrix() { return this; }
      intersectsObject() { return true; }
      intersectsSprite() { return true; }
    }`,
  ],
  ['math/FrustumArray.js', 'export class FrustumArray {}'],
  // Geometry is in world space, and the camera supplies its own matrices.
  ['math/Quaternion.js', 'export class Quaternion { _onChange() {} }'],
  ['math/Box3.js', 'export class Box3 {}'],
  ['math/Sphere.js', 'export class Sphere {}'],
  // Nothing uses Euler rotations.
  [
    'math/Euler.js',
    `
    export class Euler {
      _onChange() {}
      setFromQuaternion() {}
    }`,
  ],
  // Hit testing uses the scene's shapes, not raycasting.
  ['math/Ray.js', 'export class Ray {}'],
  ['math/Triangle.js', 'export class Triangle {}'],
  ['extras/ImageUtils.js', 'export class ImageUtils {}'],
  ['renderers/shaders/ShaderLib.js', 'export const ShaderLib = {};'],
  ['renderers/shaders/ShaderChunk.js', 'export const ShaderChunk = {};'],
]);

/**
 * The painter uses only `RawShaderMaterial` and draws only meshes, which makes some conditions constant. Maps each path
 * to replacements that let the dead branches be removed.
 */
const changesOf = new Map([
  [
    'renderers/webgl/WebGLProgram.js',
    [
      ['if ( parameters.isRawShaderMaterial ) {', 'if ( true ) {'],
      ['if ( parameters.isRawShaderMaterial !== true ) {', 'if ( false ) {'],
      // These shaders have no includes, light counts or loops to unroll.
      [/^\t(vertex|fragment)Shader = \w+\( .*\);\n/gm, ''],
    ],
  ],
  [
    'renderers/WebGLRenderer.js',
    [
      [
        /function getProgram\( [^]*?\n\t\t\}\n/,
        `function getProgram( material ) {
          const own = properties.get( material );
          const before = own.programs;
          if ( ! before ) material.addEventListener( 'dispose', onMaterialDispose );
          own.currentProgram = programCache.acquireProgram( material );
          own.programs = [ own.currentProgram ];
          before?.forEach( programCache.releaseProgram );
          own.uniforms = material.uniforms;
          own.uniformsList = null;
        }
        `,
      ],
      [
        /const fog = scene\.fog;[^]*?(?=let refreshProgram = false;)/,
        `const materialProperties = properties.get( material );
        if ( material.version !== materialProperties.__version ) {
          materialProperties.__version = material.version;
          getProgram( material );
        }
        const program = materialProperties.currentProgram;
        `,
      ],
      [/const morphAttributes = geometry\.morphAttributes;[^]*?\n\t\t\t\}\n/, ''],
      [
        /fog && material\.fog === true|m_uniforms\.dfgLUT !== undefined|uCamPos !== undefined|object\.isMesh && object\.matrixWorld\.determinantAffine\(\) < 0/g,
        'false',
      ],
      [
        /^\s*(object\.(modelView|normal)Matrix\.|p_uniforms\.setValue\( _gl, '(modelViewMatrix|normalMatrix|modelMatrix|receiveShadow|toneMappingExposure|isOrthographic)'|_projScreenMatrix\.multiply|_frustum\.set|const uCamPos|if \( (scene|camera\.parent === null && camera)\.matrixWorldAutoUpdate).*\n/gm,
        '\n',
      ],
      [/^\s*if \( transmissiveObjects\.length > 0 \) renderTransmissionPass\(.*\n/gm, '\n'],
      [
        /camera\.isArrayCamera|material\.wireframe === true|xr\.isPresenting === true|object\.is(Light|Sprite|Line|LineSegments|LineLoop|Points|SkinnedMesh|BatchedMesh|InstancedMesh|Group|LOD)\b|material\.is(Mesh\w+|Shadow|Sprite)Material\b|Array\.isArray\( material \)|materialProperties\.needsLights(?! =)/g,
        'false',
      ],
      // Meshes are sorted by `renderOrder`, not by distance.
      [/if \( sortObjects \) \{\s*if \( object\.boundingSphere[^]*?_projScreenMatrix \);\s*\}/, ''],
    ],
  ],
  [
    'renderers/webgl/WebGLState.js',
    [
      [/^\t\t(compressedT|t)ex\w+: \w+,\n|^\temptyTextures\[.*\n/gm, ''],
      ['new StencilBuffer()', '{ setTest() {}, setMask() {}, setClear() {}, reset() {} }'],
      ['if ( stencilWrite ) {', 'if ( false ) {'],
    ],
  ],
  [
    'objects/Mesh.js',
    [
      [/^import \{ MeshBasicMaterial \}.*\n/m, ''],
      ['material = new MeshBasicMaterial()', 'material'],
    ],
  ],
  [
    'core/Object3D.js',
    [
      ['quaternion.setFromEuler( rotation, false );', ''],
      [/modelViewMatrix: \{[^]*?(?=\} \);)/, ''],
    ],
  ],
  ['math/MathUtils.js', [[/function generateUUID\(\) \{[^]*?\n\}/, 'function generateUUID() {}']]],
  // Colours are always numeric, never CSS names.
  [
    'math/Color.js',
    [
      [/(const _colorKeywords = )\{[^}]*\}/, '$1{}'],
      ['this.setStyle( value );', ''],
    ],
  ],
]);

/**
 * Unused methods whose names also occur elsewhere, such as `scale` on a canvas, so they and their dependencies would be
 * kept. No mesh is copied, moved or measured, and vectors are only used for storage.
 */
const neverCalled = [
  [
    /^(core\/(Object3D|BufferGeometry|InstancedBufferGeometry|BufferAttribute|Interleaved\w+|Instanced\w+)|materials\/\w+|objects\/Mesh|cameras\/Camera|scenes\/Scene)\.js$/,
    'copy|clone|applyMatrix4|computeBounding\\w+|translate|scale|center|setFromPoints|updateMatrix\\w*',
  ],
  [
    /^math\/(Vector|Matrix)\d\.js$/,
    'add|addScaledVector|sub|project|unproject|divideScalar|min|max|ceil|dot|length|normalize|distance\\w+|fromBufferAttribute|setX|setY|scale|getNormalMatrix|premultiply|multiplyMatrices|makeScale|invert|transpose',
  ],
].map(([files, names]) => [files, new RegExp(`\\n\\t(${names})\\([^]*?\\n\\t\\}(?=\\n)`, 'g')]);

export const isThree = (id) => id.startsWith(source);
const pathOf = (id) => id.slice(source.length + 1).replaceAll('\\', '/');

export const leanThree = {
  name: 'lean-three',
  resolveId: (asked) => (asked === 'three' ? join(source, 'Three.js') : null),
  // Rewritten on load, so that source maps show the code that ships.
  load(id) {
    if (!isThree(id)) return null;
    const code = standIns.get(pathOf(id)) ?? readFileSync(id, 'utf8');
    const [, methods] = neverCalled.find(([files]) => files.test(pathOf(id))) ?? [];
    const own = methods ? code.replace(methods, '\n') : code;
    return (changesOf.get(pathOf(id)) ?? []).reduce((text, [from, to]) => {
      const changed = text.replace(from, to);
      if (changed === text) throw new Error(`three has changed: ${pathOf(id)} no longer holds ${from}`);
      return changed;
    }, own);
  },
};
