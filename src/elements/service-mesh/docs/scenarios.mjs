/** What happens in each scenario of `<ds-service-mesh>`, other than its figures. */
export const summaries = {
  default:
    'One payment host returns errors, so the caller’s proxy retries on another host and then ejects the failing one. Later, the host recovers, and the control plane pushes a new configuration.',
  'mtls-handshake':
    'A client without a certificate calls a service in plaintext three times. Strict mutual TLS rejects the first and last calls, and permissive mode allows the one between them.',
  'cert-rotation':
    'Certificates last only four seconds, and are renewed halfway through their lifetime. No request fails.',
  'cert-expired':
    'One service’s certificate expires, so new connections to it fail the handshake until it gets a new certificate.',
  'failing-service':
    'One payment host keeps failing, so it is ejected three times, and each ejection is longer than the last. Retries on other hosts hide its errors.',
  'retry-storm':
    'Every payment host fails most of its calls, and retries at two levels multiply the load. A retry budget then limits the retries, and finally the hosts recover.',
  canary: 'Version 2 gets a tenth of the calls, and then half. It starts to return errors, so its weight is set to 0.',
  'ab-header':
    'Requests with the header `user=beta` go to version 2, and all others go to version 1. Then the rule is removed.',
  chaos:
    'The proxy delays a quarter of the calls to the payment service, and fails a quarter with 503. The injected errors are switched off first, and then the delays.',
  'config-push':
    'The control plane pushes a configuration while one proxy is cut off, and repeats it after the link heals. Every proxy then rejects a bad configuration, and keeps the last good one.',
  ambient:
    'The mesh has a ztunnel on each machine instead of sidecars. One ztunnel crashes, and every service on its machine is cut off until it recovers.',
  intro:
    'One of a service’s two hosts fails. The caller’s proxy retries on the other host, and ejects the failing one after too many errors.',
  'intro-full':
    'This scenario tells the same story as `intro`, in the default mesh, where one of the payment hosts fails.',
  'intro-mtls':
    'A client outside the mesh calls a service in plaintext. Strict mutual TLS rejects the call before it reaches the service.',
  'intro-split':
    'The proxy picks a version for each call at random, by weight. Over many calls, the shares come close to the weights of 90 and 10.',
  'intro-faults':
    'One service calls another whose hosts are all healthy. Nothing goes wrong unless you set `fault-delay` or `fault-abort`.',
  'intro-breaker':
    'A host fails, and the proxy ejects it after five errors in a row. The healthy host takes its calls.',
  'intro-retries': 'A host fails but is not ejected. The proxy retries on the other host, so no call fails.',
  'intro-ambient':
    'Calls pass through ztunnels and a waypoint instead of sidecars. A host fails, and the waypoint, which can see HTTP errors, ejects it.',
};
