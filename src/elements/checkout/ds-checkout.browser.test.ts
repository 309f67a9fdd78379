import { describeFigure } from '../../../test/base/suite.ts';
import { DsCheckout } from './ds-checkout.ts';

describeFigure('ds-checkout', DsCheckout);
