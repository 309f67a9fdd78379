export const subjects = {
  'intro-split':
    'The share of the calls that reaches each version. Without `split`, only the header of `match` leads to its version.',
  'intro-faults':
    'How many calls are slow or fail, although every host is healthy. A delay meets a timeout only if you write `timeout`, which then stands for the caller’s own deadline.',
  'intro-breaker': 'Whether the proxy ejects a failing host or opens its circuit, and what the caller gets.',
  'intro-retries':
    'What the caller gets while a host fails. The host stays in use, and retries have no budget unless you write one.',
  'intro-mtls': 'What happens to a caller without a certificate.',
  'intro-ambient': 'What the ztunnels and the waypoint do, and which of them ejects a failing host.',
};

export const layers = {
  'control-plane': 'The control plane, its lines to the proxies, and the configuration number on each proxy.',
  versions: 'Version names. Without them, hosts are numbered.',
  weights: 'Each host’s share of the calls.',
  locks: 'The padlocks, double lines and certificates of mutual TLS, and the handshakes that open a connection.',
  results:
    'What became of the calls to a host: ticks and crosses, the calls that it keeps waiting, and those that bounce off it. The marks are the last ten calls to the service. With `weights`, each row has its own last ten while a host fails only a `share` of its calls. In `whole`, a callout counts the failures or retries since the latest fault.',
  calls: 'The calls between services and, with sidecars, their links.',
};

export const optionalLayers = {
  'host-names':
    'The names that captions use for the hosts, and room for them. Hosts go by their versions in `retries` too, and by their full names in ambient mode.',
  policies:
    'What the proxies are configured to do: the faults that the caller’s proxy injects and, in `data-plane` and `requests`, the padlocks of mutual TLS and the weights of several versions. It also keeps the callout at the caller’s proxy in a `minimal` diagram.',
  outcomes:
    'How many of the caller’s calls have succeeded, failed or been slow so far. After a reader changes the system, they count from that change.',
  'call-counts': 'In `split`, the number of calls that each version has received, instead of its latest results.',
  outsider:
    'The caller without a certificate, from the start. The answer that it gets stays, even if other requests follow.',
};

export const pictures = {
  whole: {
    description: 'Proxies carry every call between services, and a control plane configures them.',
    markup: '<ds-service-mesh picture="whole" scenario="default" time="520ms"></ds-service-mesh>',
  },
  'data-plane': {
    description: 'The proxies share the calls among the hosts, and route around one that fails.',
    markup: '<ds-service-mesh picture="data-plane" scenario="default" time="720ms"></ds-service-mesh>',
  },
  requests: {
    description: 'A request goes from proxy to proxy, and its answer comes back the same way.',
    markup:
      '<ds-service-mesh picture="requests" scenario="none" request-rate="0" mtls="off" time="210ms"><ds-at time="100ms" do="request"></ds-at></ds-service-mesh>',
  },
  retries: {
    description: 'The caller’s proxy retries a failed call on another host, and ejects a host that keeps failing.',
    markup:
      '<ds-service-mesh picture="retries" services="cart,stock" split="v1:100" scenario="none" time="2s"><ds-at time="0s" do="fail h2"></ds-at></ds-service-mesh>',
  },
  canary: {
    description: 'A new version gets a small share of the calls, so few of them meet its bug.',
    markup:
      '<ds-service-mesh picture="canary" services="cart,stock" scenario="none" request-rate="40" retries="0" time="1s"><ds-at time="0s" do="fail v2"></ds-at></ds-service-mesh>',
  },
  mtls: {
    description: 'Both ends of a connection show a certificate, and a caller without one is rejected.',
    markup:
      '<ds-service-mesh picture="mtls" services="cart,stock" scenario="none" request-rate="0" time="900ms"><ds-at time="0s" do="request"></ds-at><ds-at time="500ms" do="request h2 plain=true"></ds-at></ds-service-mesh>',
  },
  configuration: {
    description: 'The control plane sends its configuration to every proxy, and one that is cut off keeps the old one.',
    markup:
      '<ds-service-mesh picture="configuration" services="cart,stock" split="v1:100" scenario="none" time="600ms"><ds-at time="0s" do="cut p1-h3"></ds-at><ds-at time="100ms" do="push-config"></ds-at></ds-service-mesh>',
  },
  sidecars: {
    description: 'A service hands its call to its own proxy, which passes it to the proxy of a host.',
    markup: '<ds-service-mesh picture="sidecars" scenario="sidecar-proxy" time="400ms"></ds-service-mesh>',
  },
  encryption: {
    description: 'The same proxies as in `sidecars`, with the locks and certificates of mutual TLS.',
    markup:
      '<ds-service-mesh picture="encryption" scenario="sidecar-proxy" mtls="strict" time="400ms"></ds-service-mesh>',
  },
  breaker: {
    description:
      'The switch on the line to an ejected host stands open, so its calls go elsewhere. Until then, a label counts the host’s errors in a row.',
    markup: '<ds-service-mesh picture="breaker" scenario="outlier-detection" time="2500ms"></ds-service-mesh>',
  },
  rules: {
    description:
      'As `configuration`, but each proxy holds a sheet with the new or old configuration instead of a number.',
    markup: '<ds-service-mesh picture="rules" scenario="control-plane" time="1200ms"></ds-service-mesh>',
  },
  split: {
    description:
      'One host stands for each version, at the end of an arrow as wide as that version’s share of the calls. With `match`, the header is named at its arrow.',
    markup: '<ds-service-mesh picture="split" scenario="canary-release" time="1300ms"></ds-service-mesh>',
  },
  injection: {
    description: 'The caller’s proxy injects faults, so calls fail although the hosts are healthy.',
    markup:
      '<ds-service-mesh picture="injection" services="cart,stock" split="v1:100" scenario="none" fault-abort="503@25%" time="3s"></ds-service-mesh>',
  },
};

export const targets =
  'A target is a host (`h1`, …), the `control-plane` (`p1`), or a host role: `crashed`, `failing`, `ejected` or `random`. A service’s id (`s1`, …), its name or a version selects its first healthy host. Ambient mode adds ztunnels (`z1`, …) and the waypoint `w1`.';

export const guarantees = {
  available: 'No call hangs, or fails after its last retry.',
};

export const events = {
  'mesh.request':
    'Request `id` for `path`, which entered at `node` and was routed to `version`, ended with HTTP `status` after `latency` ms. `peer` is the caller, if it is outside the mesh.',
  'mesh.handshake':
    'A connection attempt from `node` to `peer` finished. `identity` is the SPIFFE ID that was checked. If `ok` is false, `reason` says why.',
  'mesh.retry':
    'Proxy `node` got `status` from host `peer` for request `id`, and will make `attempt` after `delay` ms.',
  'mesh.retry-denied': 'Proxy `node` did not retry request `id`, for the given `reason`.',
  'mesh.overflow': 'Proxy `node` rejected a call to `service` because of this `limit`.',
  'mesh.eject': 'Proxy `node` ejected `host` (also in `peer`). `until` is the earliest time it can return, in ms.',
  'mesh.return': 'Proxy `node` put the ejected `host` (also in `peer`) back in rotation.',
  'mesh.circuit': 'The circuit breaker of proxy `node` for this `service` and `version` changed to `state`.',
  'mesh.fault':
    'Proxy `node` injected a fault of this `kind` into request `id`: a `delay` in ms, or an error `status`.',
  'mesh.config': 'Proxy `node` accepted or rejected configuration `version`, as given by `result`.',
  'mesh.cert': '`node` received a certificate for `service` that expires at `notAfter`, in ms.',
  'mesh.cert-expired': 'An action expired the certificate that `node` holds for `service`.',
  'mesh.fail': '`host` (also in `node`) now answers this `share` of requests with `status`.',
};
