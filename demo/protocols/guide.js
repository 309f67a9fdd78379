// Every protocol of the guide, for the `--import` option of the command line. The page itself uses `lazy.js`.
import './mug-clocks.js';
import './mug-race.js';
