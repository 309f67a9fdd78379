/** What happens in each scenario of `<ds-checkout>`, other than its figures. */
export const summaries = {
  default:
    'The bank charges a card, but its reply is lost. The shop retries with the same idempotency key, so the card is charged only once.',
  intro:
    'This scenario has the same run as `default`, with captions: a reply is lost, and the retry does not charge the card again.',
};
