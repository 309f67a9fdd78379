import { assert } from '../../../test/assert.ts';
import { publicName } from './reader-names.ts';
import { readTraces } from './reader.ts';

const cleaned: readonly (readonly [written: string, shown: string])[] = [
  ['GET /reset?token=abc def', 'GET /reset'],
  ['GET /reset%3Ftoken%3Dabc', 'GET /reset'],
  ['GET /callback#access_token=abc', 'GET /callback'],
  ['GET /cart;jsessionid=abc', 'GET /cart;jsessionid=…'],
  ['GET /users/47/orders/4711', 'GET /users/…/orders/…'],
  ['GET /users/pat%40example.com/orders', 'GET /users/…/orders'],
  ['GET /orders/123e4567-e89b-12d3-a456-426614174000', 'GET /orders/…'],
  ['GET /reset/9f86d081884c7d659a2feaa0', 'GET /reset/…'],
  ['POST https://hooks.example.com/qZxKwTbNrVmPdLsGhJcF', 'POST https://hooks.example.com/…'],
  ['GET https://k3j9x0q7m2w8z5v1.example.com/', 'GET https://….example.com/'],
  ['GET https://pat:a?b/c@d@example.com/feed', 'GET https://example.com/feed'],
  ['redis://:abc@cache/', 'redis://cache/'],
  ['pat:a!b@tcp(db)/shop', 'tcp(db)/shop'],
  ['GET http://10.1.2.3:8080/health', 'GET http://…/health'],
  ['connect [2001:db8::1]', 'connect […]'],
  ['connect [::ffff:10.0.0.1]:80', 'connect […]:80'],
  ['connect 2001:db8::', 'connect …'],
  ['postgres://pat:123/4@db/shop', 'postgres://db/shop'],
  ['GET /files/?;pat', 'GET /files/'],
  ['ip-10-1-2-3.internal', 'ip-….internal'],
  ["mail to pat.o'neil+news@example.co.uk", 'mail to …'],
  ['text +1 555 010 0199', 'text +…'],
  ['verify eyJhbGciOiJub25lIn0.e30.abc', 'verify …'],
  ['Authorization: Basic abc', 'Authorization: …'],
  ['AUTH abc', 'AUTH …'],
  ['SET session:4711 abc', 'SET session:… …'],
  ['hset cart:a name pat', 'hset cart:a …'],
  ['GET /invite/qZ3x-KwT_b7NrVm-PdLs', 'GET /invite/…'],
  ['users.find({"name":"Pat"})', 'users.find({…})'],
  ['search “back pain” again', 'search … again'],
  ["SELECT * FROM users WHERE email='pat@example.com'", 'SELECT * FROM users WHERE email=…'],
  [
    "select a from t where b = 'O''Neil' and c like'Pat?' and d > 42.5",
    'select a from t where b = … and c like … and d > …',
  ],
  ['SELECT "users".* FROM "users"\n  WHERE "users"."name" = "Pat"', 'SELECT users.* FROM users WHERE users.name = …'],
  ["INSERT INTO notes VALUES (7, $$Pat$$, 'cut off by the trac", 'INSERT INTO notes VALUES (…, …, …'],
  ['SELECT a FROM t /* for Pat */ -- and Sam', 'SELECT a FROM t'],
  [`${'a '.repeat(28)}pat.smith@example.com`, `${'a '.repeat(28)}…`],
];

const useful = [
  'GET /users/{id?}/edit',
  'get /devices/:deviceid/',
  'GET ^api/(?P<pk>[^/.]+)/$',
  'HTTP/2 GET',
  'post /location/update/v4',
  'retry after 503',
  'SELECT shop.orders',
  'SELECT a FROM t2 WHERE b=? AND c IN (?, ?) AND d = $1',
  'UsersController#show',
  'UserController@show',
  'Feed::add',
  'set up the database',
  'ORDER_CREATED_EVENT_v2',
  'oteldemo.ProductCatalogService/ListProducts',
  'GetS3ObjectMetadataV2',
  'findAllByUserIdAndOrgIdIn',
  'getuserbyssotoken',
  'access_token-select-by-oauth_token',
  'receive iot-events360',
  "load the user's cart",
  '个人信息查询',
];

describe('The names of an imported trace', () => {
  for (const [written, shown] of cleaned)
    it(`lose the private part of ${JSON.stringify(written)}`, () => assert.equal(publicName(written), shown));

  it('stay as they are if they only name an operation', () => assert.deepEqual(useful.map(publicName), useful));

  it('lose the addresses of services, which stay apart', () => {
    const file = ['service', '10.1.2.3', '10.1.2.4', 'postgres://pat:abc@db/shop'].map((serviceName, at) => ({
      traceId: 'a',
      id: String(at + 1),
      timestamp: at + 1,
      duration: 5,
      localEndpoint: { serviceName },
      ...(at === 3 && { kind: 'PRODUCER', remoteEndpoint: { serviceName: 'kafka-10-1-2-5' } }),
    }));
    const recording = readTraces(JSON.stringify(file));
    assert.deepEqual(recording.services, ['service', 'service 2', 'service 3', 'postgres://db/shop', 'kafka-…']);
    assert.ok(!/10[.-]1|abc/.test(JSON.stringify(recording)));
  });
});
