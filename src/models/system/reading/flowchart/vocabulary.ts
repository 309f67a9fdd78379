/** Words that architecture diagrams use for nodes and arrows. Products that `flow` also knows are in `../kinds.ts`. */

/** Lower-case words separated by single spaces. `split` also separates `OrderWorker2` into three words. */
function normalise(text: string, split: boolean): string {
  const short = text.slice(0, 256);
  return (split ? short.replace(/(\p{Ll})(?=\p{Lu})|(\p{L})(?=\d)/gu, '$1$2 ') : short)
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, ' ')
    .trim();
}

export const wordsIn = (text: string): readonly string[] => normalise(text, true).split(' ');

/** The rules test each label dozens of times. The limit keeps an editor from collecting every label ever typed. */
const forms = new Map<string, readonly string[]>();
const mostForms = 2048;

function formsOf(text: string): readonly string[] {
  if (forms.size > mostForms) forms.clear();
  if (!forms.has(text)) forms.set(text, [...new Set([normalise(text, false), normalise(text, true)])]);
  return forms.get(text)!;
}

/**
 * In a list, a hyphen matches an optional space and `*` matches any ending. Plurals match, and Chinese needs no spaces.
 */
function matcher(list: string, suffix: string): (text: string) => boolean {
  const words = list.split(/\s+/).map((word) => word.replace(/-/g, ' ?').replace('*', '[a-z]*'));
  const pattern = new RegExp(`(?<![a-z])(?:${words.join('|')})s?${suffix}`);
  return (text) => formsOf(text).some((form) => pattern.test(form));
}

const contains = (list: string) => matcher(list, '(?![a-z])');
/** The last noun determines what something is. An instance number or letter can follow it. */
const endsWith = (list: string) => matcher(list, '(?: \\d+| [a-z])?$');

export const nodeIs = {
  person:
    endsWith(`actor admin administrator analyst buyer customer developer driver-app employee engineer guest member operator
    owner people person player reader rider shopper staff student user usuario utilisateur benutzer visitor 用户`),
  client: contains(`agent android browser cli client dashboard desktop device front-end internet ios kiosk laptop mobile
    phone portal pwa sensor smartphone spa synthetic load-generator locust tablet tv ui wearable web-app 前端 客户端 小程序 浏览器`),
  device: endsWith(
    '(?:android|desktop|device|ios|mobile|phone|smartphone|tablet|tv|watch|wearable)(?:-app)? recipient 手机',
  ),
  code: endsWith(`adapter bot builder client connector consumer controller dao debezium dispatcher dns exporter
    front-end function generator handler importer indexer listener loader logic manager middleware module orchestrator
    orm pages parser processor producer publisher relay repository router routes runner scheduler sdk sink subscriber
    tunnel ui validator worker`),
  helper: endsWith('agent auth feed feeder migrator monitor poller updater warmer watcher'),
  database: contains(`bucket cosmos dynamo faiss chroma file-system object-store object-storage postgis vector-store
    file-storage event-store lakehouse`),
  store: endsWith('storage store table backup snapshot 存储'),
  files: contains('blob bucket gcs object-store s3 storage 存储'),
  disk: contains('disk hyperdisk volume pvc pv ebs efs nfs claim'),
  queue: contains('bullmq dlq jetstream event-stream queue topic pub-sub 队列'),
  deadLetters: contains('dead-letter dlq dlt 死信'),
  broker: endsWith('broker bus'),
  external: contains('external externo third-part* 3rd-part* vendor saas 外部 第三方'),
  vendor: contains('bedrock claude discord gemini gmail groq open-router razorpay resend youtube'),
  codeHost: contains('bitbucket circle-ci docker-hub gitee git-hub git-lab travis'),
  monitor: contains(`alert-manager alloy apm app-insights application-insights aws-x-ray azure-monitor cloud-watch
    datadog dynatrace elk filebeat fluent-bit fluentd grafana graylog honeycomb jaeger kibana langfuse langsmith logging
    logs logstash loki metrics mimir monitoring new-relic observability open-telemetry otel pager-duty prometheus promtail
    sentry splunk stats-d stderr stdout telegraf tempo thanos tracing zabbix zipkin 监控 日志`),
  delivery: contains(`acme-sh ansible argo-cd cert-manager certbot ci ci-cd circle-ci code-build code-pipeline
    container-registry docker-hub docker-registry ecr flux-cd ghcr git-hub-actions harbor helm hpa jenkins terraform travis`),
  setup:
    endsWith(`cert certificate config config-map configuration credential env env-file environment-variable flag iam
    identity key
    manifest permission policies policy registry role schema secret secrets-manager service-account setting vault`),
  directory: contains('config-server config-service discovery schema-registry service-registry 注册中心 配置中心'),
  signIn: endsWith('idp oauth sso'),
  check: endsWith(`allow-list auth authentication authenticator authorisation authorization check checker filter
    limit limiter sanitiz* validation validator verification verifier 鉴权 认证`),
  guard: contains('authorizer cors guard jwt middleware quota rate-limit* throttl* token-valid* waf 限流'),
  notifier: contains('alert e-mail* mail* notif* push sms smtp 短信 邮件 通知'),
  failover: contains('fail-over'),
  scheduled: contains('airflow beat cron cron-job migration monitor quartz scheduled scheduler timer 定时'),
  worker: contains('background-job celery consumer job-runner listener processor sidekiq subscriber worker 消费者'),
  replica: contains('backup follower replica secondary slave snapshot standby 从库 备份'),
  shard: contains('partition shard'),
  balancer: contains('alb balancer elb glb haproxy lb load-balanc* nlb traffic-manager 负载均衡'),
  router: contains(`api-management apim caddy cdn cloud-front cloudflare dns envoy front-door gateway gw ingress kong
    nginx proxies proxy route-53 router traefik waf 网关`),
  workQueue: contains('beanstalkd bullmq celery job queue resque sidekiq sqs task 队列'),
  topic: contains('event-bridge event-bus exchange fan-out pub-sub sns topic'),
  log: contains('event-hub kafka kinesis nats pulsar redpanda stream'),
};

export const arrowSays = {
  replication: contains('replicat* replica backup binlog log-shipping mirror* snapshot wal 复制 主从 备份'),
  telemetry: contains(
    'logs logging log-line metrics monitor* otlp scrap* spans telemetry traces tracing 监控 日志 指标',
  ),
  async: contains(`async asynchronous* background cdc fire-and-forget fire-forget non-blocking object-created on-upload
    upload-event 异步`),
  event: contains('emit event notif* publish* trigger* webhook'),
  push: contains('alert broadcast* live notif* push* realtime real-time sse web-socket ws 推送'),
  upload: contains('sync upload*'),
  failure: contains('dead-letter dlq dlt error exhausted fail* poison reject* retries retry 失败 失敗'),
  check: contains(`authenticate authorise authorize introspect* rate-limit
    (?:check|validate|verify|verifie)-(?:api-key|auth|jwt|session|token) (?:auth|jwt|token)-(?:check|validation|verification)`),
  supply: contains(
    'authorises authorizes config configuration credential grant* inject* permission provides rbac schema secret',
  ),
  take: contains('blpop brpop claim* consum* dequeu* poll* pop 消费'),
  optional: contains('best-effort degrad* if-enabled optional* 可选'),
  standby: contains('alternative fail-over fall-back standby'),
  drawn: contains('blocked configures denied deploy deployed future health-check planned provision 部署'),
  hosting: contains('hosts manages orchestrates runs scales'),
  response: contains('ack answer replies reply respond response result return 响应 返回'),
  consume: contains('blpop brpop consum* dequeu* fetch* listen* poll* pop pull read receive subscrib* 消费 订阅'),
  enqueue: contains('enqueu* lpush rpush xadd 入队'),
  produce: contains('emit enqueu* produc* publish* push* send write 发布'),
  read: contains('crud fetch* get load lookup miss queries query r-w read rw select sql 读'),
  sharedState: contains('lock presence rate-limit* session throttl*'),
  write: contains('create crud delete insert persist r-w rw save store truncate update upsert write 写'),
};
