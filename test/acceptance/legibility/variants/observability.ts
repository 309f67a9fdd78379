const twelve = 'services=gateway,cart,catalog,payment,db,search,index,tax,images,fraud,cache,rates';

export const variants = [
  'signals=metrics',
  'signals=logs',
  'signals=traces',
  'services=shop,stock',
  'services=shop,payment,stock',
  'services=shop,payment,stock; scenario=error-burst',
  'services=shop,cart,stock,database; signals=metrics',
  'services=gateway,cart,catalog,payment,db,search,index,tax',
  twelve,
  `${twelve}; scenario=error-burst`,
  'sampling=0.1; log-format=text',
  'tail-sampling=slow',
];
