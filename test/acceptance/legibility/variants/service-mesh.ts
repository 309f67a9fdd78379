const pair = 'services=cart,stock';

export const variants = [
  'mode=ambient',
  'mtls=off',
  `${pair}; split=v1:100`,
  `${pair}; split=v1:100; scenario=retry-storm`,
  `${pair}; mode=ambient`,
  pair,
  `${pair}; scenario=failing-service`,
  `${pair}; scenario=cert-expired`,
  `${pair}; scenario=config-push`,
  `${pair}; scenario=ab-header`,
  `${pair}; scenario=mtls-handshake`,
  'services=web,cart,payment',
  'services=web,cart,payment,stock,tax,mail',
  'split=v1:70,v2:10,v3:10,v4:10',
  'services=web,cart,payment,stock,tax,mail,ads,auth,db,log',
];
